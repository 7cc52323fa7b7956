// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {BasicAdapter, Rung} from "../../contracts/adapters/BasicAdapter.sol";

/// @notice A lender's settings in any unit. Anybody sets them.
contract RatioLender {
    mapping(address asset => BasicAdapter.Reading) private _readings;
    bool private _isLocked;

    function set(address asset, BasicAdapter.Reading calldata reading) external {
        require(!_isLocked, "locked");
        _readings[asset] = reading;
    }

    function lock() external {
        _isLocked = true;
    }

    function read(address asset) external view returns (BasicAdapter.Reading memory) {
        return _readings[asset];
    }
}

contract RatioLenderAdapter is BasicAdapter {
    constructor(
        address newLender,
        address newSteward,
        address newGuardian,
        uint256 one,
        Rung rung
    ) BasicAdapter(newLender, newSteward, newGuardian, one, rung) {}

    function _setLtv(address asset, uint256 ltv) internal override {
        Reading memory reading = _read(asset);
        reading.ltv = ltv;
        RatioLender(lender).set(asset, reading);
    }

    function _stop(address asset) internal override {
        Reading memory reading = _read(asset);
        reading.isStopped = true;
        RatioLender(lender).set(asset, reading);
    }

    function _read(address asset) internal view override returns (Reading memory) {
        return RatioLender(lender).read(asset);
    }
}
