// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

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
contract AaveV3PauseAdapter is IPauseAdapter {
    using AaveReserve for uint256;

    /// @dev Bits 1 to 4: the whole ladder.
    uint8 private constant EVERY_RUNG = 0x1E;

    /// @notice Returns the addresses provider of the Aave pool that this adapter acts on.
    IAavePoolAddressesProvider public immutable provider;
    /// @notice Returns the guardian, which alone may call `raise`.
    address public immutable guardian;

    constructor(IAavePoolAddressesProvider newProvider, address newGuardian) {
        provider = newProvider;
        guardian = newGuardian;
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
        if (configuration.isBorrowingOn()) return Rung.None;
        if (configuration.ltvBps() != 0) return Rung.BorrowOff;
        return _openEModes(target, asset) == 0 ? Rung.LtvZero : Rung.BorrowOff;
    }

    /// @dev Categories in which one can borrow against the asset.
    function _openEModes(address target, address asset) private view returns (uint256 open) {
        (open, ) = AaveReserve.eModes(IAavePool(target), asset, AaveReserve.ALL_EMODES);
    }
}
