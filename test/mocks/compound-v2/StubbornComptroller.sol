// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Proxy} from "@openzeppelin/contracts/proxy/Proxy.sol";
import {IUnitroller} from "./TwoGenerations.sol";

/// @notice A comptroller that answers one call with an error code and does nothing. All other calls run the real code.
contract StubbornComptroller is Proxy {
    address private immutable _real;
    bytes32 private immutable _refused;

    constructor(address real, bytes memory refusedCall) {
        _real = real;
        _refused = keccak256(refusedCall);
    }

    function _become(IUnitroller unitroller) external {
        unitroller._acceptImplementation();
    }

    function _fallback() internal override {
        if (keccak256(msg.data) != _refused) super._fallback();

        // Safe: the call ends here.
        assembly {
            mstore(0, 1)
            return(0, 0x20)
        }
    }

    function _implementation() internal view override returns (address) {
        return _real;
    }
}
