// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ICollateralSteward} from "../../interfaces/ICollateralSteward.sol";
import {IRiskOracle} from "../../interfaces/IRiskOracle.sol";
import {Bps} from "../../types/Bps.sol";
import {MarketId} from "../../types/MarketId.sol";
import {CodeStore} from "../shared/CodeStore.sol";
import {ParameterBundle} from "./ParameterBundle.sol";
import {StewardAssessment} from "./StewardAssessment.sol";
import {StewardBaselines} from "./StewardBaselines.sol";
import {StewardBook} from "./StewardBook.sol";
import {StewardBounds} from "./StewardBounds.sol";
import {StewardPolicy} from "./StewardPolicy.sol";
import {StewardState} from "./StewardState.sol";

/// @notice A market's policy, and what its book says. Linked, as `StewardActions` is.
library StewardSetup {
    using StewardAssessment for StewardState.Book;
    using StewardBook for StewardState.Book;

    /// @notice Checks a policy and stores it. It forgives nothing: what was spent stays spent, and doubt stays. What was
    /// queued, announced or closed for a category that is no longer followed was of the old policy.
    function setPolicy(
        StewardState.Book storage book,
        IRiskOracle oracle,
        MarketId marketId,
        ICollateralSteward.Policy calldata policy
    ) external {
        StewardPolicy.validate(policy, oracle);
        book.dropQueue(marketId, type(uint256).max, address(this));
        book.dropRamp(marketId);
        book.forget(marketId, book.closedEModes & ~policy.eModes.followed);
        ICollateralSteward.Policy memory old;
        if (book.policy != address(0)) old = book.policyOf();
        for (uint256 i = 0; i < ParameterBundle.COUNT; ++i) {
            if (policy.rules[i].anchor == 0) continue;
            _carryBudget(book.tracks[i], old.rules[i], policy.rules[i]);
            StewardBaselines.follow(book.baselines[i], old.rules[i].anchor, policy.rules[i].anchor);
        }
        StewardState.Market storage market = book.market;
        // Safe cast: a policy has at most eight bands.
        uint8 bands = uint8(policy.bands.length);
        if (market.band > bands) market.band = bands;
        if (market.slowBand > bands) market.slowBand = bands;
        (market.enabled, market.row) = (true, 0);
        book.policy = CodeStore.write(abi.encode(policy));
        emit ICollateralSteward.PolicySet(marketId, policy);
    }

    /// @notice See `ICollateralSteward.adopt`. It never raises a calm value.
    function adopt(StewardState.Book storage book, MarketId marketId, uint8 parameters, uint256 categories) external {
        uint256 closed = book.closedEModes & categories;
        bool adopted = closed != 0;
        book.forget(marketId, closed);
        for (uint256 i = 0; i < ParameterBundle.COUNT; ++i) {
            ICollateralSteward.Baseline memory baseline = book.baselines[i];
            if ((parameters >> i) & 1 == 0 || baseline.seen >= baseline.calm) continue;
            adopted = true;
            StewardBaselines.adopt(book, marketId, i, baseline.seen);
        }
        if (!adopted) revert ICollateralSteward.NothingToAdopt(marketId);
    }

    /// @notice See `ICollateralSteward.policyOf`.
    function policyOf(StewardState.Book storage book) external view returns (ICollateralSteward.Policy memory policy) {
        if (book.policy != address(0)) policy = book.policyOf();
    }

    /// @notice See `ICollateralSteward.stateOf`; of a book with a policy.
    function stateOf(
        StewardState.Book storage book
    ) external view returns (ICollateralSteward.MarketState memory state) {
        ICollateralSteward.Policy memory policy = book.policyOf();
        StewardState.Market memory market = book.market;
        (state.enabled, state.band, state.slowBand) = (market.enabled, market.band, market.slowBand);
        (state.row, state.rampTo, state.rampStartsAt) = (market.row, Bps.wrap(market.rampTo), market.rampStartsAt);
        // Safe casts, here and below: seconds fit 64 bits, and a budget is at most 100_00.
        state.rampExpiresAt = uint64(StewardBounds.expiresAt(market.rampStartsAt, policy.ramp.expiry));
        (state.closedEModes, state.eModesOpenAt) = (book.closedEModes, market.eModesAt);
        for (uint256 i = 0; i < ParameterBundle.COUNT; ++i) {
            StewardState.Track memory track = book.tracks[i];
            state.parameters[i] = ICollateralSteward.ParameterState({
                lastTightenAt: track.lastTightenAt,
                lastChangeAt: track.lastChangeAt,
                budgetLeft: Bps.wrap(uint16(StewardBounds.budgetNow(track, policy.rules[i], block.timestamp))),
                queued: track.executableAt == 0 ? 0 : book.queued[i],
                executableAt: track.executableAt,
                expiresAt: uint64(StewardBounds.expiresAt(track.executableAt, policy.loosenExpiry))
            });
        }
    }

    /// @dev A budget's clock starts again at what was left, so that no recharge is counted twice. A parameter that the
    /// old policy left out recharged under no rule: it is judged by the new one.
    function _carryBudget(
        StewardState.Track storage track,
        ICollateralSteward.Rule memory old,
        ICollateralSteward.Rule calldata rule
    ) private {
        uint256 budget = rule.tightenBudget.toUint();
        if (track.budgetAt != 0) {
            uint256 left = StewardBounds.budgetNow(track, old.anchor == 0 ? rule : old, block.timestamp);
            if (left < budget) budget = left;
        }
        // Safe casts: at most 100_00, and seconds fit 40 bits for 34,000 years.
        (track.budgetLeft, track.budgetAt) = (uint16(budget), uint40(block.timestamp));
    }
}
