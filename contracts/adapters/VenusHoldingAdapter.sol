// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Arrays} from "@openzeppelin/contracts/utils/Arrays.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Rung} from "../interfaces/IPauseAdapter.sol";
import {ICToken} from "../interfaces/compound-v2/ICToken.sol";
import {
    IVaiController,
    IVenusComptroller,
    IVenusCorePool,
    VenusAction
} from "../interfaces/venus/IVenusComptroller.sol";
import {CompoundV2Market} from "../libraries/adapters/CompoundV2Market.sol";
import {PriceHolds} from "../libraries/holds/PriceHolds.sol";
import {VenusPauseAdapter} from "./VenusPauseAdapter.sol";

/// @title VenusHoldingAdapter
/// @notice The pause adapter of a pool of Venus, with holds. Its kinds of switch are Venus's actions, by their numbers. No hold
/// stops deposits, so bit 0 of the kind Mint stands for VAI's mint cap of 0.
///
/// The holds on Venus. The freeze stops withdrawals against an overpriced collateral, and repaying stays open.
/// - A price that is too low stops liquidations in every market, or a borrower would lose the other collateral.
/// - If the asset is owed, a price that is too high does the same, because it inflates debts. One that is too low then also
///   stops borrowing, minting VAI and every way of taking collateral out, because collateral of those borrowers seems spare.
contract VenusHoldingAdapter is VenusPauseAdapter, PriceHolds {
    uint256 private constant VAI = uint256(VenusAction.Mint);
    uint256 private constant BORROW = uint256(VenusAction.Borrow);
    uint256 private constant SEIZE = uint256(VenusAction.Seize);
    uint256 private constant KINDS = uint256(type(VenusAction).max) + 1;

    uint256 private _formerMintCap;

    constructor(
        IVenusComptroller newComptroller,
        bool newIsCorePool,
        address newGuardian,
        uint8 hoursPerWeek
    ) VenusPauseAdapter(newComptroller, newIsCorePool, newGuardian) PriceHolds(newGuardian, hoursPerWeek, KINDS, 0) {}

    function debtOf(address asset) external view returns (uint256 sum) {
        (, address[] memory own) = CompoundV2Market.list(address(comptroller), address(comptroller), asset);
        for (uint256 i = 0; i < own.length; ++i) {
            (bool isAnswered, uint256 debt) = CompoundV2Market.tryRead(own[i], ICToken.totalBorrows.selector);
            sum = Math.saturatingAdd(sum, isAnswered ? debt : type(uint256).max);
        }
    }

    function rungOf(address target, address asset) public view override returns (Rung rung) {
        rung = super.rungOf(target, asset);
        if (rung < Rung.Freeze || !_isHolding()) return rung;

        if (_held[BORROW] & _bitsOf(asset) != 0) return Rung.None;
        for (uint256 kind = 0; kind < KINDS && rung == Rung.Pause; ++kind) {
            if (_held[kind] != 0) rung = Rung.Freeze;
        }
    }

    function isPoolLending() public view override returns (bool) {
        return _held[BORROW] | _held[VAI] != 0 || super.isPoolLending();
    }

    /// @dev A comptroller never takes a market off this list.
    function subjects() public view override returns (address[] memory) {
        return comptroller.getAllMarkets();
    }

    function wouldStop(bool isTooLow, bool isOwed) public pure override returns (bool) {
        return isTooLow || isOwed;
    }

    function _raise(address target, address asset, Rung rung) internal override {
        if (_isHolding()) {
            uint256[] memory kept = rung == Rung.Pause ? _listAll(type(uint256).max) : new uint256[](KINDS);
            kept[BORROW] = rung == Rung.Freeze ? _bitsOf(asset) : type(uint256).max;
            kept[VAI] = rung == Rung.Freeze ? 0 : 1;
            _keep(kept);
        }

        super._raise(target, asset, rung);
    }

    function _write(uint256 kind, address[] memory all, uint256 bits, bool isSet) internal override {
        if (kind == VAI) {
            if (isSet) _formerMintCap = _minter().mintCap();
            return _minter().setMintCap(isSet ? 0 : _formerMintCap);
        }

        address[] memory markets = new address[](all.length);
        uint256 count = 0;
        for (uint256 i = 0; i < all.length; ++i) {
            if ((bits >> i) & 1 != 0) markets[count++] = all[i];
        }

        VenusAction[] memory actions = new VenusAction[](1);
        actions[0] = VenusAction(kind);
        if (isCorePool) comptroller._setActionsPaused(Arrays.slice(markets, 0, count), actions, isSet);
        else comptroller.setActionsPaused(Arrays.slice(markets, 0, count), actions, isSet);
    }

    function _listNeeded(
        Hold memory hold,
        address[] memory all
    ) internal view override returns (uint256[] memory words) {
        uint256 listed = 0;
        for (uint256 i = 0; i < all.length; ++i) {
            if (comptroller.isMarketListed(all[i])) listed |= 1 << i;
        }

        words = hold.isTooLow && hold.isOwed ? _listAll(listed) : new uint256[](KINDS);
        words[SEIZE] = listed;
    }

    /// @dev The comptroller refuses to change a market that it has unlisted.
    function _read(uint256 kind, address[] memory all) internal view override returns (uint256 bits) {
        if (kind == VAI) return address(_minter()) != address(0) && _minter().mintCap() == 0 ? 1 : 0;

        for (uint256 i = 0; i < all.length; ++i) {
            if (comptroller.actionPaused(all[i], VenusAction(kind)) && comptroller.isMarketListed(all[i]))
                bits |= 1 << i;
        }
    }

    /// @dev Every switch that a hold may set in these markets.
    function _listAll(uint256 markets) private view returns (uint256[] memory words) {
        words = new uint256[](KINDS);
        words[BORROW] = markets;
        words[VAI] = address(_minter()) == address(0) ? 0 : 1;

        VenusAction[4] memory exits = _listExits();
        for (uint256 i = 0; i < exits.length; ++i) words[uint256(exits[i])] = markets;
    }

    function _bitsOf(address asset) private view returns (uint256 bits) {
        (address[] memory all, address[] memory own) = CompoundV2Market.list(
            address(comptroller),
            address(comptroller),
            asset
        );

        // The asset's markets keep their order.
        uint256 found = 0;
        for (uint256 i = 0; found < own.length; ++i) {
            if (all[i] != own[found]) continue;

            bits |= 1 << i;
            ++found;
        }
    }

    function _minter() private view returns (IVaiController) {
        return isCorePool ? IVenusCorePool(address(comptroller)).vaiController() : IVaiController(address(0));
    }
}
