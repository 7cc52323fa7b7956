// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Arrays} from "@openzeppelin/contracts/utils/Arrays.sol";
import {IPauseAdapter, Rung} from "../interfaces/IPauseAdapter.sol";
import {IPoolWidePauseAdapter} from "../interfaces/IPoolWidePauseAdapter.sol";
import {IVaiController, IVenusComptroller, VenusAction} from "../interfaces/venus/IVenusComptroller.sol";
import {CompoundV2Market} from "../libraries/adapters/CompoundV2Market.sol";
import {GuardedPause} from "../libraries/adapters/GuardedPause.sol";
import {VenusSwitches} from "../libraries/adapters/VenusSwitches.sol";

/// @title VenusPauseAdapter
/// @notice Raises the ladder of Venus's core pool or of an isolated pool. Obeys one guardian, and keeps no state. It needs the
/// access control manager's permission to pause actions, and in a core pool that mints VAI to set VAI's mint cap. The target
/// is the comptroller. The asset is a market's token, or ERC-7528's address for the native market.
///
/// The rungs on Venus
/// - BorrowOff stops borrowing in every market and e-mode, and sets VAI's mint cap to 0.
/// - LtvZero does not exist.
/// - Freeze also stops supplying the asset, in each market that has it. Repaying, withdrawing and liquidating go on.
/// - Pause also stops every way of taking collateral out, in every market: withdrawing, transferring shares, leaving the
///   market, and liquidating. Repaying goes on. The guardian takes it from an emergency order only, never from a score.
///
/// The markets are read at every call. A market that is listed or reopened later therefore lowers `rungOf` to None, and the
/// next raise closes it. A market that does not tell its asset blocks no raise, and is frozen with every asset.
///
/// Trusts: the comptroller to obey its own switches, and to lend nothing from a market that it has unlisted.
contract VenusPauseAdapter is GuardedPause, IPoolWidePauseAdapter {
    using VenusSwitches for IVenusComptroller;

    uint8 private constant SUPPORTED = uint8(
        (1 << uint8(Rung.BorrowOff)) | (1 << uint8(Rung.Freeze)) | (1 << uint8(Rung.Pause))
    );

    /// @notice The pool's comptroller, at the address of its proxy.
    IVenusComptroller public immutable comptroller;
    /// @notice Whether it is the core pool, and not an isolated one.
    bool public immutable isCorePool;

    constructor(IVenusComptroller newComptroller, bool newIsCorePool, address newGuardian) GuardedPause(newGuardian) {
        comptroller = newComptroller;
        isCorePool = newIsCorePool;
    }

    /// @inheritdoc IPoolWidePauseAdapter
    function isFreezeUndone(address target, address asset) external view override returns (bool) {
        (, address[] memory own) = CompoundV2Market.list(address(comptroller), target, asset);
        if (comptroller.isOpenInAny(own, VenusAction.Mint) || !comptroller.isLending(isCorePool)) return false;

        for (uint256 i = 0; i < own.length; ++i) {
            if (comptroller.backsLoans(isCorePool, own[i])) return true;
        }
        return comptroller.isOpenInAny(own, VenusAction.Borrow);
    }

    /// @inheritdoc IPoolWidePauseAdapter
    function isPauseByOrderOnly() external pure override returns (bool) {
        return true;
    }

    /// @inheritdoc IPauseAdapter
    function rungOf(address target, address asset) public view override(GuardedPause, IPauseAdapter) returns (Rung) {
        (address[] memory all, address[] memory own) = CompoundV2Market.list(address(comptroller), target, asset);
        if (comptroller.isLending(isCorePool)) return Rung.None;
        if (comptroller.isOpenInAny(own, VenusAction.Mint)) return Rung.BorrowOff;

        VenusAction[4] memory exits = _listExits();
        for (uint256 i = 0; i < exits.length; ++i) {
            if (comptroller.isOpenInAny(all, exits[i])) return Rung.Freeze;
        }
        return Rung.Pause;
    }

    function _raise(address target, address asset, Rung rung) internal override {
        (address[] memory all, address[] memory own) = CompoundV2Market.list(address(comptroller), target, asset);

        _pause(all, VenusAction.Borrow);
        IVaiController minter = comptroller.findOpenMinter(isCorePool);
        if (address(minter) != address(0)) minter.setMintCap(0);
        if (rung == Rung.BorrowOff) return;

        _pause(own, VenusAction.Mint);
        if (rung == Rung.Freeze) return;

        VenusAction[4] memory exits = _listExits();
        for (uint256 i = 0; i < exits.length; ++i) _pause(all, exits[i]);
    }

    function _supported() internal pure override returns (uint8) {
        return SUPPORTED;
    }

    /// @dev It leaves out what is paused already, so that the events name exactly what a lifting has to reopen. An isolated
    /// pool limits markets times actions in one call, and that limit always admits all of its markets with one action.
    function _pause(address[] memory markets, VenusAction action) private {
        address[] memory open = new address[](markets.length);
        uint256 count = 0;
        for (uint256 i = 0; i < markets.length; ++i) {
            if (comptroller.isOpen(markets[i], action)) open[count++] = markets[i];
        }
        if (count == 0) return;

        VenusAction[] memory actions = new VenusAction[](1);
        actions[0] = action;
        if (isCorePool) comptroller._setActionsPaused(Arrays.slice(open, 0, count), actions, true);
        else comptroller.setActionsPaused(Arrays.slice(open, 0, count), actions, true);
    }

    /// @dev Collateral in a market that its owner has left cannot be seized.
    function _listExits() private pure returns (VenusAction[4] memory) {
        return [VenusAction.Redeem, VenusAction.Transfer, VenusAction.ExitMarket, VenusAction.Seize];
    }
}
