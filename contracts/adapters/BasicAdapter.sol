// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {ICollateralAdapter, Parameter, UNLIMITED} from "../interfaces/ICollateralAdapter.sol";
import {IPauseAdapter, Rung} from "../interfaces/IPauseAdapter.sol";

/// @title BasicAdapter
/// @notice The base of an adapter for a lender with one LTV and one switch for each collateral. The steward moves the LTV,
/// and the guardian turns the switch on. You write `_read`, `_setLtv` and `_stop`, and this contract makes every check.
///
/// Trust: your three functions. `_setLtv` must limit only new loans and withdrawals, and make no loan liquidatable.
abstract contract BasicAdapter is ICollateralAdapter, IPauseAdapter {
    /// @notice What the lender says of one asset. Both ratios are in the lender's own unit.
    /// @param ltv The share of the collateral's value that may be borrowed.
    /// @param threshold The share from which a loan can be liquidated. Give 100 % if your lender never liquidates.
    /// @param isListed Whether the lender takes the asset as collateral.
    /// @param isStopped Whether the switch is on.
    /// @param hasRole Whether the lender lets this adapter set the LTV.
    struct Reading {
        uint256 ltv;
        uint256 threshold;
        bool isListed;
        bool isStopped;
        bool hasRole;
    }

    /// @notice The target is another lender, or the lender does not list the asset.
    error NotListed(address target, address asset);
    /// @notice The value of 100 % is neither a multiple nor a divisor of 100_00.
    error UnitUnsupported(uint256 one);
    /// @notice The lender reports more than 100 %: the unit is wrong, or the ratio is that of collateral to debt.
    error RatioAboveOne(uint256 ratio, uint256 one);
    /// @notice The lender's address has no code.
    error LenderWithoutCode(address lender);
    /// @notice `Rung.None` was given as the rung of the switch.
    error SwitchWithoutRung();

    uint256 private constant BPS = 100_00;

    /// @notice The lending contract that this adapter changes, which is the target of its markets.
    address public immutable lender;
    /// @notice The only account that may change an LTV.
    address public immutable steward;
    /// @notice The only account that may turn a switch on.
    address public immutable guardian;

    uint256 private immutable _one;
    Rung private immutable _rung;

    /// @param one How the lender writes 100 %, such as 100, 100_00 or 1e18.
    /// @param rung What the switch does. It must be `Rung.Pause` if it stops repayments or liquidations.
    constructor(address newLender, address newSteward, address newGuardian, uint256 one, Rung rung) {
        if (newLender.code.length == 0) revert LenderWithoutCode(newLender);
        if (one == 0 || (one % BPS != 0 && BPS % one != 0)) revert UnitUnsupported(one);
        if (rung == Rung.None) revert SwitchWithoutRung();

        lender = newLender;
        steward = newSteward;
        guardian = newGuardian;
        _one = one;
        _rung = rung;
    }

    /// @inheritdoc ICollateralAdapter
    function write(address target, address asset, Parameters calldata next, uint32) external {
        // Check: the steward changes nothing but the LTV of an open market.
        if (msg.sender != steward) revert OnlySteward(msg.sender, steward);

        CollateralState memory state = collateralState(target, asset);
        if (state.held) revert MarketHeld(asset);
        if (next.liquidationThresholdBps != state.parameters.liquidationThresholdBps) {
            revert NotAdjustable(asset, Parameter.LiquidationThreshold);
        }
        if (next.supplyCap != UNLIMITED) revert NotAdjustable(asset, Parameter.SupplyCap);
        if (next.borrowCap != UNLIMITED) revert NotAdjustable(asset, Parameter.BorrowCap);
        if (next.ltvBps == state.parameters.ltvBps) return;

        // Check: the lender takes that LTV from this adapter.
        if (adjustable(target, asset) == 0) revert NotAdjustable(asset, Parameter.Ltv);
        if (next.ltvBps == 0) revert ZeroRefused(asset, Parameter.Ltv);

        uint16 nearest = _round(next.ltvBps, false);
        if (nearest != next.ltvBps) revert NotRepresentable(asset, Parameter.Ltv, next.ltvBps, nearest);

        // Interaction: the steward reads the result back (H4).
        _setLtv(asset, (next.ltvBps * _one) / BPS);
    }

    /// @inheritdoc IPauseAdapter
    function raise(address target, address asset, Rung rung) external {
        // Check: the guardian asks for the switch, and it is still off.
        if (msg.sender != guardian) revert OnlyGuardian(msg.sender, guardian);
        if (rungOf(target, asset) >= rung) return;
        if (rung != _rung) revert RungUnsupported(rung, supportedRungs(target, asset));

        // Interaction: the guardian reads the result back.
        _stop(asset);
    }

    /// @inheritdoc ICollateralAdapter
    function eModesOf(address, address) external pure returns (uint256) {
        return 0;
    }

    /// @inheritdoc ICollateralAdapter
    function quantise(
        address target,
        address asset,
        Parameters calldata wanted,
        bool up
    ) external view returns (Parameters memory rounded) {
        _readListed(target, asset);

        rounded = wanted;
        rounded.ltvBps = _round(wanted.ltvBps, up);
    }

    /// @inheritdoc ICollateralAdapter
    /// @dev An LTV that equals the liquidation threshold stays: if both are one setting, a cut makes loans liquidatable.
    function adjustable(address target, address asset) public view returns (uint8) {
        Reading memory reading = _readListed(target, asset);

        return reading.hasRole && reading.ltv != reading.threshold ? uint8(1 << uint8(Parameter.Ltv)) : 0;
    }

    /// @inheritdoc ICollateralAdapter
    /// @dev Ratios are rounded down to basis points. No bonus is reported, because it bounds only the threshold.
    function collateralState(address target, address asset) public view returns (CollateralState memory state) {
        Reading memory reading = _readListed(target, asset);

        state.parameters = Parameters({
            ltvBps: _toBps(reading.ltv),
            liquidationThresholdBps: _toBps(reading.threshold),
            supplyCap: UNLIMITED,
            borrowCap: UNLIMITED
        });

        // With only borrowing off, the LTV still limits withdrawals, so the steward goes on.
        state.held = (reading.isStopped && _rung != Rung.BorrowOff) || state.parameters.ltvBps == 0;
    }

    /// @inheritdoc IPauseAdapter
    function supportedRungs(address target, address asset) public view returns (uint8) {
        _readListed(target, asset);

        return uint8(1 << uint8(_rung));
    }

    /// @inheritdoc IPauseAdapter
    function rungOf(address target, address asset) public view returns (Rung) {
        return _readListed(target, asset).isStopped ? _rung : Rung.None;
    }

    /// @dev Sets the asset's LTV, which is in the lender's own unit, and changes nothing else.
    function _setLtv(address asset, uint256 ltv) internal virtual;

    /// @dev Turns the asset's switch on. It is called only while the switch is off. If the switch leaves withdrawals open,
    /// also set the LTV to 0: otherwise a borrower can take out collateral that seems spare only at a wrong price.
    function _stop(address asset) internal virtual;

    /// @dev Reads the asset from the lender. For an unknown asset, it reverts or sets `isListed` to false.
    function _read(address asset) internal view virtual returns (Reading memory);

    function _readListed(address target, address asset) private view returns (Reading memory reading) {
        reading = _read(asset);
        if (target != lender || !reading.isListed) revert NotListed(target, asset);
    }

    function _toBps(uint256 ratio) private view returns (uint16) {
        if (ratio > _one) revert RatioAboveOne(ratio, _one);

        // Safe cast: at most 100_00.
        return uint16((ratio * BPS) / _one);
    }

    /// @dev The next LTV that the lender can hold, which is at most 100 %. Only 0 becomes 0.
    function _round(uint256 ltvBps, bool up) private view returns (uint16) {
        uint256 step = _one < BPS ? BPS / _one : 1;
        uint256 rounded = ltvBps - (ltvBps % step);
        if (rounded != ltvBps && (up || rounded == 0)) rounded += step;

        // Safe cast: at most 100_00.
        return uint16(rounded < BPS ? rounded : BPS);
    }
}
