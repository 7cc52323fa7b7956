// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Rung} from "../interfaces/IPauseAdapter.sol";
import {IComet} from "../interfaces/comet/IComet.sol";
import {PriceHolds} from "../libraries/holds/PriceHolds.sol";
import {CometV3PauseAdapter} from "./CometV3PauseAdapter.sol";

/// @title CometV3HoldingAdapter
/// @notice The pause adapter of a Compound v3 market, with holds. Its two kinds of switch are the flags for absorbing and buying.
///
/// The holds on Comet. The freeze stops withdrawals, and repaying stays open.
/// - Any wrong price stops absorbing. One that is too low takes sound loans, and one that is too high credits their borrowers
///   with more than the collateral is worth.
/// - A price that is too low also stops the sale of absorbed collateral.
contract CometV3HoldingAdapter is CometV3PauseAdapter, PriceHolds {
    uint256 private constant ABSORB = 0;
    uint256 private constant BUY = 1;
    uint256 private constant KINDS = 2;

    constructor(
        IComet newComet,
        address newGuardian,
        address newMultisig,
        uint8 hoursPerWeek
    ) CometV3PauseAdapter(newComet, newGuardian, newMultisig) PriceHolds(newGuardian, hoursPerWeek, KINDS, 0) {}

    /// @dev Comet lends no collateral.
    function debtOf(address) external pure returns (uint256) {
        return 0;
    }

    function rungOf(address target, address asset) public view override returns (Rung rung) {
        rung = super.rungOf(target, asset);
        if (rung == Rung.Pause && _held[ABSORB] | _held[BUY] != 0) return Rung.Freeze;
    }

    function subjects() public view override returns (address[] memory all) {
        all = new address[](1);
        all[0] = address(comet);
    }

    function wouldStop(bool, bool) public pure override returns (bool) {
        return true;
    }

    /// @dev A freeze repeats the flags as it reads them. The event tells nodes that this is no other admin's pause.
    function _raise(address target, address asset, Rung rung) internal override {
        if (_isHolding()) _keep(rung == Rung.Pause ? _toWords(true) : new uint256[](0));

        super._raise(target, asset, rung);
    }

    function _write(uint256 kind, address[] memory, uint256, bool isSet) internal override {
        comet.pause({
            supplyPaused: comet.isSupplyPaused(),
            transferPaused: comet.isTransferPaused(),
            withdrawPaused: comet.isWithdrawPaused(),
            absorbPaused: kind == ABSORB ? isSet : comet.isAbsorbPaused(),
            buyPaused: kind == BUY ? isSet : comet.isBuyPaused()
        });
    }

    function _listNeeded(Hold memory hold, address[] memory) internal pure override returns (uint256[] memory) {
        return _toWords(hold.isTooLow);
    }

    function _read(uint256 kind, address[] memory) internal view override returns (uint256) {
        return (kind == ABSORB ? comet.isAbsorbPaused() : comet.isBuyPaused()) ? 1 : 0;
    }

    function _toWords(bool hasBuying) private pure returns (uint256[] memory words) {
        words = new uint256[](KINDS);
        words[ABSORB] = 1;
        if (hasBuying) words[BUY] = 1;
    }
}
