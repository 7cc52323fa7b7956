// SPDX-License-Identifier: MIT
pragma solidity ^0.8.20;

import {BasicAdapter, Rung} from "@breakwater/contracts/adapters/BasicAdapter.sol";
import {SimpleLender} from "./SimpleLender.sol";

contract SimpleLenderAdapter is BasicAdapter {
    constructor(
        address newLender,
        address newSteward,
        address newGuardian
    ) BasicAdapter(newLender, newSteward, newGuardian, 100_00, Rung.Freeze) {}

    function _setLtv(address asset, uint256 ltv) internal override {
        SimpleLender(lender).setLimits(asset, uint16(ltv), SimpleLender(lender).termsOf(asset).supplyCap);
    }

    function _stop(address asset) internal override {
        SimpleLender(lender).setFrozen(asset, true);
        _setLtv(asset, 0); // or an overpriced collateral would still back withdrawals
    }

    function _read(address asset) internal view override returns (Reading memory) {
        SimpleLender.Terms memory terms = SimpleLender(lender).termsOf(asset);
        bool isStopped = terms.frozen && terms.ltvBps == 0;
        bool hasRole = SimpleLender(lender).isRiskAdmin(address(this));

        return Reading(terms.ltvBps, terms.liquidationThresholdBps, terms.feed != address(0), isStopped, hasRole);
    }
}
