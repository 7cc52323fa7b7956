// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ILendingPauseAdapter} from "../interfaces/ILendingPauseAdapter.sol";
import {IPauseAdapter, Rung} from "../interfaces/IPauseAdapter.sol";
import {IAavePool} from "../interfaces/aave/IAavePool.sol";
import {IAavePoolAddressesProvider} from "../interfaces/aave/IAavePoolAddressesProvider.sol";
import {IAavePoolConfigurator} from "../interfaces/aave/IAavePoolConfigurator.sol";
import {AaveReserve} from "../libraries/adapters/AaveReserve.sol";

/// @title AaveV3PauseAdapter
/// @notice Raises a reserve's ladder on one Aave v3 market. Holds the market's EMERGENCY_ADMIN, and RISK_ADMIN for the two
/// lower rungs; obeys one guardian, keeps no state. Both roles could also loosen; this code calls each setter with the
/// tightening value only (G1).
///
/// The rungs on Aave
/// - BorrowOff stops new borrowing OF the asset, not against it. For collateral it is the mildest step, of use where a
///   wrong price would let the asset itself be borrowed too cheaply; policies for collateral may well leave it unused.
/// - LtvZero stops new borrowing AGAINST the asset, in the reserve and in every eMode category that takes it as
///   collateral. Existing positions stay, can be repaid and liquidated. Aave v3.6 lets whoever owes something and has the
///   asset as collateral withdraw no other one before it, and that is what ends new loans: at an LTV of 1 bp a borrower
///   could still supply the asset and withdraw what the debt rested on.
/// - Freeze stops supplying and borrowing too; Aave sets the LTV to 0 with it. Repaying, withdrawing, liquidating go on.
/// - Pause stops everything, repaying and liquidating included: not always the safe side.
/// A higher rung sets the lower ones too, so lifting it leaves the lower ones for the DAO to lift one by one. (Aave itself
/// gives the LTV back only on a second call after unfreezing.) Without RISK_ADMIN, Freeze and Pause leave borrowing on in
/// the configuration, where it has no effect until the DAO lifts them.
///
/// Lent assets: BorrowOff and LtvZero also stop new borrowing of the assets that the pool lends against a falling collateral,
/// such as its stablecoins. BorrowOff is then the rung for a fall on honest feeds. Borrowers can still top up, repay and
/// withdraw, and keepers can deleverage: a freeze ends top-ups, and an LTV of 0 holds back a borrower's other collateral. An
/// eMode category has its own list of what can be borrowed, which stays. Freeze and Pause answer a fault of one asset, and
/// leave the lent assets alone.
contract AaveV3PauseAdapter is IPauseAdapter, ILendingPauseAdapter {
    using AaveReserve for uint256;

    /// @dev Bits 1 to 4: the whole ladder.
    uint8 private constant EVERY_RUNG = 0x1E;

    /// @notice Returns the addresses provider of the Aave pool that this adapter acts on.
    IAavePoolAddressesProvider public immutable provider;
    /// @notice Returns the guardian, which alone may call `raise`.
    address public immutable guardian;
    /// @notice One bit for the reserve id of each lent asset.
    uint256 public immutable lentIds;

    /// @param lent Listed reserves. It may be empty.
    constructor(IAavePoolAddressesProvider newProvider, address newGuardian, address[] memory lent) {
        provider = newProvider;
        guardian = newGuardian;

        uint256 ids = 0;
        for (uint256 i = 0; i < lent.length; ++i) {
            address pool = newProvider.getPool();
            AaveReserve.configurationOf(newProvider, pool, lent[i]);
            (, , , , , , , uint16 id) = IAavePool(pool).getReserveData(lent[i]);
            ids |= 1 << id;
        }
        lentIds = ids;
    }

    function raise(address target, address asset, Rung rung) public virtual override {
        // Check:
        if (msg.sender != guardian) revert OnlyGuardian(msg.sender, guardian);
        uint256 configuration = AaveReserve.configurationOf(provider, target, asset);

        // Interaction: each step only where it is missing, since Aave reverts on a repeat.
        IAavePoolConfigurator configurator = IAavePoolConfigurator(provider.getPoolConfigurator());
        if (rung < Rung.Freeze) {
            if (rung >= Rung.BorrowOff && configuration.isBorrowingOn()) {
                configurator.setReserveBorrowing({asset: asset, enabled: false});
            }
            if (rung == Rung.LtvZero) {
                if (configuration.ltvBps() != 0) configurator.setReserveLtvzero({asset: asset, ltvZero: true});
                // The reserve's LTV does not count inside an eMode category: each that takes the asset is closed too.
                AaveReserve.setEModes(configurator, asset, _openEModes(target, asset), true);
            }
            if (rung != Rung.None) _stopLending(configurator, target);
            return;
        }
        // Aave sets the LTV to 0 and closes the eModes with it.
        if (!configuration.isFrozen()) configurator.setReserveFreeze({asset: asset, freeze: true});
        if (rung == Rung.Pause && !configuration.isPaused()) {
            configurator.setReservePause({asset: asset, paused: true});
        }
        // Last, and free to fail: it alone asks for RISK_ADMIN, and nobody can borrow what is frozen.
        try configurator.setReserveBorrowing({asset: asset, enabled: false}) {} catch {}
    }

    function supportedRungs(address target, address asset) external view override returns (uint8) {
        AaveReserve.configurationOf(provider, target, asset);
        return EVERY_RUNG;
    }

    /// @dev A rung stands only with every lower one, else a breach of a lower one would find nothing to do. The eMode
    /// categories are walked only where the answer hangs on them: borrowing off, and LTV 0 in the reserve.
    function rungOf(address target, address asset) public view virtual override returns (Rung) {
        uint256 configuration = AaveReserve.configurationOf(provider, target, asset);
        // Another admin's pause is no freeze: the reserve would be open as soon as that pause is lifted.
        if (configuration.isFrozen()) return configuration.isPaused() ? Rung.Pause : Rung.Freeze;
        if (configuration.isBorrowingOn() || isPoolLending()) return Rung.None;
        if (configuration.ltvBps() != 0) return Rung.BorrowOff;
        return _openEModes(target, asset) == 0 ? Rung.LtvZero : Rung.BorrowOff;
    }

    /// @inheritdoc ILendingPauseAdapter
    function isPoolLending() public view override returns (bool) {
        address pool = provider.getPool();
        for (uint16 id = 0; lentIds >> id != 0; ++id) {
            if (_stillLent(pool, id) != address(0)) return true;
        }
        return false;
    }

    function _stopLending(IAavePoolConfigurator configurator, address pool) private {
        for (uint16 id = 0; lentIds >> id != 0; ++id) {
            address lent = _stillLent(pool, id);
            if (lent != address(0)) configurator.setReserveBorrowing({asset: lent, enabled: false});
        }
    }

    /// @dev The reserve with this id if it is a lent asset and can be borrowed; else zero.
    function _stillLent(address pool, uint16 id) private view returns (address) {
        if ((lentIds >> id) & 1 == 0) return address(0);
        address asset = IAavePool(pool).getReserveAddressById(id);
        return IAavePool(pool).getConfiguration(asset).isBorrowingOn() ? asset : address(0);
    }

    /// @dev Categories in which one can borrow against the asset.
    function _openEModes(address target, address asset) private view returns (uint256 open) {
        (open, ) = AaveReserve.eModes(IAavePool(target), asset, AaveReserve.ALL_EMODES);
    }
}
