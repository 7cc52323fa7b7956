// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

/// @notice A route that gives the answers that a test has set. Any other call reverts, or burns all its gas.
contract ScriptedRouteDouble {
    bool private immutable _burnsGas;
    mapping(bytes4 selector => bytes) private _answers;

    constructor(bool burnsGas) {
        _burnsGas = burnsGas;
    }

    function setAnswer(bytes4 selector, bytes calldata answer) external {
        _answers[selector] = answer;
    }

    fallback(bytes calldata) external returns (bytes memory answer) {
        answer = _answers[msg.sig];
        if (answer.length != 0) return answer;

        require(_burnsGas);
        assembly {
            invalid()
        }
    }
}
