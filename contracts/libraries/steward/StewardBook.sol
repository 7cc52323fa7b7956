// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Parameter} from "../../interfaces/ICollateralAdapter.sol";
import {ICollateralSteward} from "../../interfaces/ICollateralSteward.sol";
import {Bps} from "../../types/Bps.sol";
import {MarketId} from "../../types/MarketId.sol";
import {ParameterBundle} from "./ParameterBundle.sol";
import {StewardAssessment} from "./StewardAssessment.sol";
import {StewardBaselines} from "./StewardBaselines.sol";
import {StewardBounds} from "./StewardBounds.sol";
import {StewardMoves} from "./StewardMoves.sol";
import {StewardState} from "./StewardState.sol";

/// @notice Enters into a market's book what a call does, and says so in events from which the book can be rebuilt.
library StewardBook {
    using StewardBounds for StewardState.Track;

    uint256 private constant LTV = ParameterBundle.LTV;
    uint256 private constant THRESHOLD = ParameterBundle.THRESHOLD;

    /// @notice Keeps what was looked at: values that somebody else wrote, the bands, a ramp that is over, a queued opening
    /// that the score no longer allows, and that eMode categories are not the steward's to open because somebody opened them
    /// or holds the market.
    function remember(StewardState.Book storage book, StewardAssessment.Assessment memory a) internal {
        for (uint256 i = 0; i < ParameterBundle.COUNT; ++i) {
            if (a.outside[i]) StewardBaselines.adopt(book, a.marketId, i, a.current[i]);
        }
        if (a.market.rampTo == 0) dropRamp(book, a.marketId);
        if (a.blocked == ICollateralSteward.Reason.MarketHeld) a.closedEModes = 0;
        if (a.policy.eModes.followed != 0) forget(book, a.marketId, book.closedEModes & ~a.closedEModes);
        if (a.blocked != ICollateralSteward.Reason.None) return;
        StewardState.Market memory market = a.market;
        if (market.band != book.market.band || market.slowBand != book.market.slowBand) {
            emit ICollateralSteward.BandChanged(a.marketId, a.record.round, market.band, market.slowBand);
        }
        bool rampOver =
            block.timestamp >= StewardBounds.expiresAt(market.rampStartsAt, a.policy.ramp.expiry) ||
                a.targets[THRESHOLD] >= a.current[THRESHOLD];
        if (market.rampTo != 0 && rampOver) {
            (market.rampTo, market.rampStartsAt) = (0, 0);
            emit ICollateralSteward.RampEnded(a.marketId);
        }
        if (market.eModesAt != 0 && market.band >= a.policy.eModes.fromBand) {
            market.eModesAt = 0;
            emit ICollateralSteward.EModesOpeningCancelled(a.marketId, address(this));
        }
        book.market = market;
    }

    /// @notice Says what is due and stays.
    /// @return first The first reason; AlreadyThere where nothing is due.
    function reportStaying(
        MarketId marketId,
        StewardMoves.Plan memory plan
    ) internal returns (ICollateralSteward.Reason first) {
        first = ICollateralSteward.Reason.AlreadyThere;
        for (uint256 i = 0; i < ParameterBundle.COUNT; ++i) {
            if (!StewardMoves.isDue(plan, i)) continue;
            if (first == ICollateralSteward.Reason.AlreadyThere) first = plan.reasons[i];
            emit ICollateralSteward.ParameterSkipped(marketId, Parameter(i), plan.reasons[i]);
        }
    }

    /// @notice Books what a plan takes: budgets are spent, a queued loosening of the same parameter is dropped, a ramp that
    /// has arrived is over, and a new one is announced.
    function tighten(
        StewardState.Book storage book,
        StewardAssessment.Assessment memory a,
        StewardMoves.Plan memory plan
    ) internal {
        for (uint256 i = 0; i < ParameterBundle.COUNT; ++i) {
            if (plan.reasons[i] != ICollateralSteward.Reason.None) continue;
            StewardState.Track memory track = a.tracks[i];
            if (track.executableAt != 0) {
                track.executableAt = 0;
                emit ICollateralSteward.LooseningCancelled(a.marketId, Parameter(i), address(this));
            }
            track.spend({
                rule: a.policy.rules[i],
                taken: a.current[i] - plan.next[i],
                isCap: ParameterBundle.isCap(i),
                timestamp: block.timestamp
            });
            book.tracks[i] = track;
            book.baselines[i].seen = plan.next[i];
            emit ICollateralSteward.Tightened({
                marketId: a.marketId,
                round: a.record.round,
                parameter: Parameter(i),
                from: a.current[i],
                to: plan.next[i],
                score: a.record.score,
                spread: a.record.spread
            });
        }
        if (plan.next[THRESHOLD] <= a.market.rampTo) dropRamp(book, a.marketId);
        if (plan.eModes != 0) {
            book.closedEModes = a.closedEModes | plan.eModes;
            emit ICollateralSteward.EModesClosed(a.marketId, a.record.round, plan.eModes);
        }
        if (plan.rampTo != 0) _announce(book, a, plan.rampTo);
    }

    /// @notice Queues what a plan loosens; what is queued already is marked so in the plan.
    function queue(
        StewardState.Book storage book,
        StewardAssessment.Assessment memory a,
        StewardMoves.Plan memory plan
    ) internal returns (bool queues) {
        for (uint256 i = 0; i < ParameterBundle.COUNT; ++i) {
            if (plan.reasons[i] != ICollateralSteward.Reason.None) continue;
            if (_expiresAt(a, a.tracks[i].executableAt) > block.timestamp) {
                plan.reasons[i] = ICollateralSteward.Reason.AlreadyQueued;
                continue;
            }
            queues = true;
            uint64 executableAt = _afterWait(a, i);
            book.tracks[i].executableAt = uint40(executableAt);
            book.queued[i] = plan.next[i];
            emit ICollateralSteward.LooseningQueued({
                marketId: a.marketId,
                round: a.record.round,
                parameter: Parameter(i),
                to: plan.next[i],
                executableAt: executableAt,
                expiresAt: _expiresAt(a, executableAt)
            });
        }
        if (plan.eModes == 0 || _expiresAt(a, a.market.eModesAt) > block.timestamp) return queues;
        uint64 opensAt = _afterWait(a, LTV);
        book.market.eModesAt = uint40(opensAt);
        emit ICollateralSteward.EModesOpeningQueued({
            marketId: a.marketId,
            round: a.record.round,
            categories: plan.eModes,
            executableAt: opensAt,
            expiresAt: _expiresAt(a, opensAt)
        });
        return true;
    }

    /// @notice Books what a plan gives back: each executes once.
    function loosen(
        StewardState.Book storage book,
        StewardAssessment.Assessment memory a,
        StewardMoves.Plan memory plan
    ) internal {
        for (uint256 i = 0; i < ParameterBundle.COUNT; ++i) {
            if (plan.reasons[i] != ICollateralSteward.Reason.None) continue;
            (book.tracks[i].executableAt, book.tracks[i].lastChangeAt) = (0, uint40(block.timestamp));
            book.baselines[i].seen = plan.next[i];
            emit ICollateralSteward.Loosened({
                marketId: a.marketId,
                round: a.record.round,
                parameter: Parameter(i),
                from: a.current[i],
                to: plan.next[i],
                score: a.record.score,
                spread: a.record.spread
            });
        }
        if (plan.eModes == 0) return;
        (book.closedEModes, book.market.eModesAt) = (0, 0);
        emit ICollateralSteward.EModesOpened(a.marketId, a.record.round, plan.eModes);
    }

    /// @notice Drops what is queued for `latest` or before.
    function dropQueue(
        StewardState.Book storage book,
        MarketId marketId,
        uint256 latest,
        address canceller
    ) internal returns (bool dropped) {
        for (uint256 i = 0; i < ParameterBundle.COUNT; ++i) {
            uint256 executableAt = book.tracks[i].executableAt;
            if (executableAt == 0 || executableAt > latest) continue;
            dropped = true;
            book.tracks[i].executableAt = 0;
            emit ICollateralSteward.LooseningCancelled(marketId, Parameter(i), canceller);
        }
        uint256 opensAt = book.market.eModesAt;
        if (opensAt == 0 || opensAt > latest) return dropped;
        book.market.eModesAt = 0;
        emit ICollateralSteward.EModesOpeningCancelled(marketId, canceller);
        return true;
    }

    function dropRamp(StewardState.Book storage book, MarketId marketId) internal {
        if (book.market.rampTo == 0) return;
        (book.market.rampTo, book.market.rampStartsAt) = (0, 0);
        emit ICollateralSteward.RampEnded(marketId);
    }

    /// @notice What was closed is no longer the steward's to open.
    function forget(StewardState.Book storage book, MarketId marketId, uint256 categories) internal {
        if (categories == 0) return;
        book.closedEModes &= ~categories;
        emit ICollateralSteward.EModesForgotten(marketId, categories);
    }

    function _announce(StewardState.Book storage book, StewardAssessment.Assessment memory a, uint256 to) private {
        uint256 startsAt = block.timestamp + a.policy.ramp.notice.toSeconds();
        // Safe casts: ratios are at most 100_00, and seconds fit 40 bits for 34,000 years.
        (book.market.rampTo, book.market.rampStartsAt) = (uint16(to), uint40(startsAt));
        emit ICollateralSteward.RampAnnounced({
            marketId: a.marketId,
            round: a.record.round,
            from: Bps.wrap(uint16(a.current[THRESHOLD])),
            to: Bps.wrap(uint16(to)),
            startsAt: uint64(startsAt),
            expiresAt: uint64(StewardBounds.expiresAt(startsAt, a.policy.ramp.expiry))
        });
    }

    function _afterWait(StewardAssessment.Assessment memory a, uint256 i) private view returns (uint64) {
        return uint64(block.timestamp + a.policy.rules[i].loosenDelay.toSeconds());
    }

    function _expiresAt(StewardAssessment.Assessment memory a, uint256 executableAt) private pure returns (uint64) {
        return uint64(StewardBounds.expiresAt(executableAt, a.policy.loosenExpiry));
    }
}
