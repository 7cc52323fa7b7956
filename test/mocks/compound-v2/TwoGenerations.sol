// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Proxy} from "@openzeppelin/contracts/proxy/Proxy.sol";

interface IUnitroller {
    function _acceptImplementation() external returns (uint256);
}

/// @notice A comptroller that has both pause switches and caps, as Compound's has. No single generation in Venus's package
/// has both, but all share one storage. So the four setters of pauses run the older code, and all else runs the newer.
contract TwoGenerations is Proxy {
    address private immutable _older;
    address private immutable _newer;

    constructor(address older, address newer) {
        _older = older;
        _newer = newer;
    }

    function _become(IUnitroller unitroller) external {
        unitroller._acceptImplementation();
    }

    function _implementation() internal view override returns (address) {
        bool setsPause =
            msg.sig == bytes4(keccak256("_setMintPaused(address,bool)")) ||
                msg.sig == bytes4(keccak256("_setBorrowPaused(address,bool)")) ||
                msg.sig == bytes4(keccak256("_setTransferPaused(bool)")) ||
                msg.sig == bytes4(keccak256("_setSeizePaused(bool)"));

        return setsPause ? _older : _newer;
    }
}
