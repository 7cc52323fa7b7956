// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Rung} from "../interfaces/IPauseAdapter.sol";
import {IAaveLoans} from "../interfaces/aave/IAaveLoans.sol";
import {IAavePoolAddressesProvider} from "../interfaces/aave/IAavePoolAddressesProvider.sol";
import {IAavePoolConfigurator} from "../interfaces/aave/IAavePoolConfigurator.sol";
import {AaveReserve} from "../libraries/adapters/AaveReserve.sol";
import {AaveV3PauseAdapter} from "./AaveV3PauseAdapter.sol";

/// @title AaveV3LendingPauseAdapter
/// @notice Aave's pause adapter, whose rungs BorrowOff and LtvZero also stop new borrowing of the assets that the pool lends
/// against a falling collateral, such as its stablecoins.
///
/// BorrowOff is then the rung for a fall on honest feeds. Borrowers can still top up, repay and withdraw, and keepers can
/// deleverage: a freeze ends top-ups, and an LTV of 0 holds back a borrower's other collateral. An eMode category has its own
/// list of what can be borrowed, which stays.
///
/// Freeze and Pause answer a fault of one asset, and leave the lent assets alone.
contract AaveV3LendingPauseAdapter is AaveV3PauseAdapter {
    using AaveReserve for uint256;

    /// @notice One bit for the reserve id of each lent asset.
    uint256 public immutable lentIds;

    /// @param lent Listed reserves.
    constructor(
        IAavePoolAddressesProvider newProvider,
        address newGuardian,
        address[] memory lent
    ) AaveV3PauseAdapter(newProvider, newGuardian) {
        address pool = newProvider.getPool();
        uint256 ids = 0;
        for (uint256 i = 0; i < lent.length; ++i) {
            AaveReserve.configurationOf(newProvider, pool, lent[i]);
            (, , , , , , , uint16 id) = IAaveLoans(pool).getReserveData(lent[i]);
            ids |= 1 << id;
        }
        lentIds = ids;
    }

    function raise(address target, address asset, Rung rung) public override {
        // Check and interaction: the guardian, the target and the asset's own rung.
        super.raise(target, asset, rung);
        if (!_stopsLending(rung)) return;

        // Interaction:
        IAavePoolConfigurator configurator = IAavePoolConfigurator(provider.getPoolConfigurator());
        for (uint16 id = 0; lentIds >> id != 0; ++id) {
            address lent = _stillLent(target, id);
            if (lent != address(0)) configurator.setReserveBorrowing({asset: lent, enabled: false});
        }
    }

    function rungOf(address target, address asset) public view override returns (Rung rung) {
        rung = super.rungOf(target, asset);
        if (!_stopsLending(rung)) return rung;
        for (uint16 id = 0; lentIds >> id != 0; ++id) {
            if (_stillLent(target, id) != address(0)) return Rung.None;
        }
    }

    /// @dev The reserve with this id if it is a lent asset and can be borrowed; else zero.
    function _stillLent(address pool, uint16 id) private view returns (address) {
        if ((lentIds >> id) & 1 == 0) return address(0);
        address asset = IAaveLoans(pool).getReserveAddressById(id);
        return IAaveLoans(pool).getConfiguration(asset).isBorrowingOn() ? asset : address(0);
    }

    function _stopsLending(Rung rung) private pure returns (bool) {
        return rung == Rung.BorrowOff || rung == Rung.LtvZero;
    }
}
