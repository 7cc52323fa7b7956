// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ICollateralAdapter, Parameter, UNLIMITED} from "@breakwater/contracts/interfaces/ICollateralAdapter.sol";
import {IPauseAdapter, Rung} from "@breakwater/contracts/interfaces/IPauseAdapter.sol";
import {SimpleLender} from "./SimpleLender.sol";

/// @title SimpleLenderAdapter
/// @notice The example adapter of docs/your-own-market.md: the steward moves a collateral's LTV and supply cap on a
/// `SimpleLender`, the guardian freezes it.
contract SimpleLenderAdapter is ICollateralAdapter, IPauseAdapter {
    error NotListed(address target, address asset);

    SimpleLender public immutable lender;
    address public immutable steward;
    address public immutable guardian;

    constructor(SimpleLender newLender, address newSteward, address newGuardian) {
        (lender, steward, guardian) = (newLender, newSteward, newGuardian);
    }

    /// @inheritdoc ICollateralAdapter
    function write(address target, address asset, Parameters calldata next, uint32) external {
        if (msg.sender != steward) revert OnlySteward(msg.sender, steward);
        CollateralState memory state = collateralState(target, asset);
        if (state.held) revert MarketHeld(asset);
        if (next.liquidationThresholdBps != state.parameters.liquidationThresholdBps) {
            revert NotAdjustable(asset, Parameter.LiquidationThreshold);
        }
        if (next.borrowCap != UNLIMITED) revert NotAdjustable(asset, Parameter.BorrowCap);
        if (next.ltvBps == 0) revert ZeroRefused(asset, Parameter.Ltv);
        if (next.supplyCap == 0) revert ZeroRefused(asset, Parameter.SupplyCap);
        lender.setLimits(asset, next.ltvBps, next.supplyCap);
    }

    /// @inheritdoc IPauseAdapter
    function raise(address target, address asset, Rung rung) external {
        if (msg.sender != guardian) revert OnlyGuardian(msg.sender, guardian);
        if (rungOf(target, asset) >= rung) return;
        if (rung != Rung.Freeze) revert RungUnsupported(rung, supportedRungs(target, asset));
        lender.setFrozen(asset, true);
    }

    /// @inheritdoc ICollateralAdapter
    function adjustable(address target, address asset) external view returns (uint8) {
        _termsOf(target, asset);
        if (!lender.isRiskAdmin(address(this))) return 0;
        return uint8((1 << uint8(Parameter.Ltv)) | (1 << uint8(Parameter.SupplyCap)));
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
        bool
    ) external view returns (Parameters memory) {
        _termsOf(target, asset);
        return wanted;
    }

    /// @inheritdoc ICollateralAdapter
    function collateralState(address target, address asset) public view returns (CollateralState memory) {
        SimpleLender.Terms memory terms = _termsOf(target, asset);
        return
            CollateralState({
                parameters: Parameters(terms.ltvBps, terms.liquidationThresholdBps, terms.supplyCap, UNLIMITED),
                liquidationBonusBps: uint16(lender.LIQUIDATION_BONUS_BPS()),
                held: terms.frozen || terms.ltvBps == 0
            });
    }

    /// @inheritdoc IPauseAdapter
    function supportedRungs(address target, address asset) public view returns (uint8) {
        _termsOf(target, asset);
        return uint8(1 << uint8(Rung.Freeze));
    }

    /// @inheritdoc IPauseAdapter
    function rungOf(address target, address asset) public view returns (Rung) {
        return _termsOf(target, asset).frozen ? Rung.Freeze : Rung.None;
    }

    function _termsOf(address target, address asset) private view returns (SimpleLender.Terms memory terms) {
        terms = lender.termsOf(asset);
        if (target != address(lender) || terms.feed == address(0)) revert NotListed(target, asset);
    }
}
