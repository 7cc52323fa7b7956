// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

/// @notice A contract of any dialect: it emits the events and gives the answers that it is told to, and reverts otherwise.
contract ScriptedGovernor {
    error NotScripted(bytes question);

    mapping(bytes question => bytes) private _answers;

    fallback(bytes calldata question) external returns (bytes memory result) {
        result = _answers[question];
        if (result.length == 0) revert NotScripted(question);
    }

    function answer(bytes calldata question, bytes calldata result) external {
        _answers[question] = result;
    }

    function tell(bytes32[] calldata topics, bytes memory data) external {
        bytes32[4] memory t;
        for (uint256 i = 0; i < topics.length; ++i) t[i] = topics[i];
        // Safe: only reads memory.
        assembly ("memory-safe") {
            let start := add(data, 0x20)
            let size := mload(data)
            switch topics.length
            case 1 {
                log1(start, size, mload(t))
            }
            case 2 {
                log2(start, size, mload(t), mload(add(t, 0x20)))
            }
            case 3 {
                log3(start, size, mload(t), mload(add(t, 0x20)), mload(add(t, 0x40)))
            }
            default {
                log4(start, size, mload(t), mload(add(t, 0x20)), mload(add(t, 0x40)), mload(add(t, 0x60)))
            }
        }
    }
}
