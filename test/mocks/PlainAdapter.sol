// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ICollateralAdapter, Parameter, UNLIMITED} from "../../contracts/interfaces/ICollateralAdapter.sol";
import {IPauseAdapter, Rung} from "../../contracts/interfaces/IPauseAdapter.sol";

/// @notice The least that a lender can offer: one collateral factor, and a pause that stops no liquidation.
contract PlainLender {
    uint16 public factorBps = 80_00;
    bool public paused;

    function setFactor(uint16 newFactorBps) external {
        factorBps = newFactorBps;
    }

    function setPaused(bool isPaused) external {
        paused = isPaused;
    }
}

/// @notice Takes each liberty that the interfaces leave: no cap, threshold or bonus, settings in storage, a revert with a
/// string, and a check of the rung before all else.
contract PlainAdapter is ICollateralAdapter, IPauseAdapter {
    PlainLender private _lender;
    address private _steward;
    address private _guardian;

    constructor(PlainLender lender, address steward, address guardian) {
        (_lender, _steward, _guardian) = (lender, steward, guardian);
    }

    function write(address target, address asset, Parameters calldata next, uint32) external {
        if (msg.sender != _steward) revert OnlySteward(msg.sender, _steward);
        if (collateralState(target, asset).held) revert MarketHeld(asset);
        if (next.liquidationThresholdBps != 100_00) revert NotAdjustable(asset, Parameter.LiquidationThreshold);
        if (next.supplyCap != UNLIMITED) revert NotAdjustable(asset, Parameter.SupplyCap);
        if (next.borrowCap != UNLIMITED) revert NotAdjustable(asset, Parameter.BorrowCap);
        if (next.ltvBps == 0) revert ZeroRefused(asset, Parameter.Ltv);
        _lender.setFactor(next.ltvBps);
    }

    function raise(address target, address asset, Rung rung) external {
        if (msg.sender != _guardian) revert OnlyGuardian(msg.sender, _guardian);
        uint8 supported = supportedRungs(target, asset);
        if (rung != Rung.Pause) revert RungUnsupported(rung, supported);
        _lender.setPaused(true);
    }

    function adjustable(address, address) external pure returns (uint8) {
        return uint8(1 << uint8(Parameter.Ltv));
    }

    function eModesOf(address, address) external pure returns (uint256) {
        return 0;
    }

    function quantise(
        address target,
        address,
        Parameters calldata wanted,
        bool
    ) external view returns (Parameters memory) {
        _check(target);
        return wanted;
    }

    function collateralState(address target, address) public view returns (CollateralState memory) {
        _check(target);
        return CollateralState(Parameters(_lender.factorBps(), 100_00, UNLIMITED, UNLIMITED), 0, _lender.paused());
    }

    function supportedRungs(address target, address) public view returns (uint8) {
        _check(target);
        return uint8(1 << uint8(Rung.Pause));
    }

    function rungOf(address target, address) external view returns (Rung) {
        _check(target);
        return _lender.paused() ? Rung.Pause : Rung.None;
    }

    function _check(address target) private view {
        require(target == address(_lender), "another lender");
    }
}
