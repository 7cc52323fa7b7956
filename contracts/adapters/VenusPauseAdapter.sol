// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Arrays} from "@openzeppelin/contracts/utils/Arrays.sol";
import {ILendingPauseAdapter} from "../interfaces/ILendingPauseAdapter.sol";
import {IPauseAdapter, Rung} from "../interfaces/IPauseAdapter.sol";
import {IPoolWidePauseAdapter} from "../interfaces/IPoolWidePauseAdapter.sol";
import {
    IVaiController,
    IVenusComptroller,
    IVenusCorePool,
    IVenusIsolatedPool,
    VenusAction
} from "../interfaces/venus/IVenusComptroller.sol";
import {CompoundV2Market} from "../libraries/adapters/CompoundV2Market.sol";
import {GuardedPause} from "../libraries/adapters/GuardedPause.sol";
import {VenusSwitches} from "../libraries/adapters/VenusSwitches.sol";

/// @title VenusPauseAdapter
/// @notice Raises the ladder of Venus's core pool or of an isolated pool. Obeys one guardian, and keeps no state. It needs the
/// access control manager's permission to pause actions and to set collateral factors, and in a core pool that mints VAI to
/// set VAI's mint cap. The target is the comptroller. The asset is a market's token, or ERC-7528's address for the native one.
///
/// The rungs on Venus
/// - BorrowOff stops borrowing in every market and e-mode, and sets VAI's mint cap to 0.
/// - LtvZero does not exist.
/// - Freeze sets only the asset's own switches: nobody supplies or borrows it, and its collateral factor is 0, also in
///   e-modes. It then backs no new loan and no withdrawal. Its liquidation threshold stays, so no loan becomes liquidatable.
/// - Pause does both, and stops every way of taking collateral out, in every market: withdrawing, transferring shares, leaving
///   the market, and liquidating. Repaying goes on. The guardian takes it from an emergency order only, never from a score.
///
/// The markets and e-modes are read at every call. One that is listed or reopened later therefore lowers `rungOf`, and the
/// next raise closes it. A market that does not tell its asset blocks no raise, and is frozen with every asset.
///
/// Trusts: the comptroller to obey its own switches, and to lend nothing from a market that it has unlisted.
contract VenusPauseAdapter is GuardedPause, IPoolWidePauseAdapter, ILendingPauseAdapter {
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

        return !comptroller.isOpenInAny(own, VenusAction.Mint) && _isInUse(own);
    }

    /// @inheritdoc IPoolWidePauseAdapter
    function isPauseByOrderOnly() external pure override returns (bool) {
        return true;
    }

    /// @inheritdoc IPauseAdapter
    function rungOf(
        address target,
        address asset
    ) public view virtual override(GuardedPause, IPauseAdapter) returns (Rung) {
        (address[] memory all, address[] memory own) = CompoundV2Market.list(address(comptroller), target, asset);
        bool isFrozen = !comptroller.isOpenInAny(own, VenusAction.Mint) && !_isInUse(own);
        if (isPoolLending()) return isFrozen ? Rung.Freeze : Rung.None;
        if (!isFrozen) return Rung.BorrowOff;

        VenusAction[4] memory exits = _listExits();
        for (uint256 i = 0; i < exits.length; ++i) {
            if (comptroller.isOpenInAny(all, exits[i])) return Rung.Freeze;
        }
        return Rung.Pause;
    }

    /// @inheritdoc ILendingPauseAdapter
    function isPoolLending() public view virtual override returns (bool) {
        return comptroller.isLending(isCorePool);
    }

    function _raise(address target, address asset, Rung rung) internal virtual override {
        (address[] memory all, address[] memory own) = CompoundV2Market.list(address(comptroller), target, asset);

        if (rung >= Rung.Freeze) {
            _pause(own, VenusAction.Mint);
            _pause(own, VenusAction.Borrow);
            for (uint256 i = 0; i < own.length; ++i) _zeroFactors(own[i]);
        }
        if (rung == Rung.Freeze) return;

        _pause(all, VenusAction.Borrow);
        IVaiController minter = comptroller.findOpenMinter(isCorePool);
        if (address(minter) != address(0)) minter.setMintCap(0);
        if (rung == Rung.BorrowOff) return;

        VenusAction[4] memory exits = _listExits();
        for (uint256 i = 0; i < exits.length; ++i) _pause(all, exits[i]);
    }

    function _isLeftOut(Rung rung) internal view override returns (bool) {
        return rung == Rung.BorrowOff && isPoolLending();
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

    /// @dev One call writes the factor and the liquidation threshold, so the threshold is repeated as it is read. The core
    /// pool may refuse with a code, which the guardian notices when it reads the rung back.
    function _zeroFactors(address market) private {
        address pool = address(comptroller);

        if (isCorePool) {
            uint256 last = IVenusCorePool(pool).lastPoolId();
            for (uint96 eMode = 0; eMode <= last; ++eMode) {
                (, uint256 factor, , uint256 threshold, ) = IVenusCorePool(pool).poolMarkets(eMode, market);
                if (factor == 0) continue;

                if (eMode == 0) comptroller.setCollateralFactor(market, 0, threshold);
                else IVenusCorePool(pool).setCollateralFactor(eMode, market, 0, threshold);
            }
        } else {
            (, uint256 factor, uint256 threshold) = IVenusIsolatedPool(pool).markets(market);
            if (factor != 0) comptroller.setCollateralFactor(market, 0, threshold);
        }
    }

    /// @dev Whether one of the markets lends, or backs loans.
    function _isInUse(address[] memory markets) private view returns (bool) {
        for (uint256 i = 0; i < markets.length; ++i) {
            if (comptroller.backsLoans(isCorePool, markets[i])) return true;
        }
        return comptroller.isOpenInAny(markets, VenusAction.Borrow);
    }

    /// @dev Collateral in a market that its owner has left cannot be seized.
    function _listExits() internal pure returns (VenusAction[4] memory) {
        return [VenusAction.Redeem, VenusAction.Transfer, VenusAction.ExitMarket, VenusAction.Seize];
    }
}
