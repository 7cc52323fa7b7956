// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ICollateralSteward} from "../../interfaces/ICollateralSteward.sol";
import {ONE_BPS} from "../../types/Bps.sol";
import {Duration} from "../../types/Duration.sol";
import {StewardState} from "./StewardState.sol";

/// @notice How far one parameter may move from what stands, and when (H1, H2, H7). A ratio's bounds are bps as they
/// stand; a cap's are parts of its anchor, rounded down.
library StewardBounds {
    /// @notice A bound of the rule in the parameter's own unit.
    function amount(ICollateralSteward.Rule memory rule, uint256 boundBps, bool isCap) internal pure returns (uint256) {
        return isCap ? (uint256(rule.anchor) * boundBps) / ONE_BPS : boundBps;
    }

    /// @notice What a tightening may still take, in bps, rounded down.
    function budgetNow(
        StewardState.Track memory track,
        ICollateralSteward.Rule memory rule,
        uint256 timestamp
    ) internal pure returns (uint256) {
        uint256 full = rule.tightenBudget.toUint();
        uint256 period = rule.budgetPeriod.toSeconds();
        uint256 elapsed = timestamp - track.budgetAt;
        return elapsed >= period ? full : _min(track.budgetLeft + (full * elapsed) / period, full);
    }

    /// @notice The value after tightening from `current` towards `target`, and why not.
    function tightened(
        StewardState.Track memory track,
        ICollateralSteward.Rule memory rule,
        uint256 current,
        uint256 target,
        bool isCap,
        uint256 timestamp
    ) internal pure returns (uint256 next, ICollateralSteward.Reason reason) {
        if (current <= target) return (current, ICollateralSteward.Reason.AlreadyThere);
        if (timestamp < track.lastTightenAt + rule.tightenDelay.toSeconds()) {
            return (current, ICollateralSteward.Reason.TooSoon);
        }
        uint256 budget = amount(rule, budgetNow(track, rule, timestamp), isCap);
        if (budget == 0) return (current, ICollateralSteward.Reason.BudgetSpent);
        uint256 step = amount(rule, rule.tightenStep.toUint(), isCap);
        next = current - _min(_min(step, budget), current - target);
        if (!withinDrift(rule, next, isCap)) return (current, ICollateralSteward.Reason.DriftReached);
    }

    /// @notice The value after loosening from `current` towards `target`, and why not; the waits are for `waiting`.
    function loosened(
        ICollateralSteward.Rule memory rule,
        uint256 current,
        uint256 target,
        bool isCap
    ) internal pure returns (uint256 next, ICollateralSteward.Reason reason) {
        if (current >= target) return (current, ICollateralSteward.Reason.AlreadyThere);
        next = current + _min(amount(rule, rule.loosenStep.toUint(), isCap), target - current);
        if (!withinDrift(rule, next, isCap)) return (current, ICollateralSteward.Reason.DriftReached);
    }

    /// @notice Books a tightening: what it took leaves the budget, rounded up.
    function spend(
        StewardState.Track memory track,
        ICollateralSteward.Rule memory rule,
        uint256 taken,
        bool isCap,
        uint256 timestamp
    ) internal pure {
        uint256 takenBps = isCap ? (taken * ONE_BPS + rule.anchor - 1) / rule.anchor : taken;
        // Safe casts: a budget is at most 100_00, and seconds fit 40 bits for 34,000 years.
        track.budgetLeft = uint16(budgetNow(track, rule, timestamp) - takenBps);
        track.budgetAt = track.lastTightenAt = track.lastChangeAt = uint40(timestamp);
    }

    /// @notice From when what was put off to `startsAt` may no longer happen; 0 where nothing was.
    function expiresAt(uint256 startsAt, Duration expiry) internal pure returns (uint256) {
        return startsAt == 0 ? 0 : startsAt + expiry.toSeconds();
    }

    /// @notice Why what was put off to `startsAt` may not happen now.
    function waiting(
        uint256 startsAt,
        Duration expiry,
        uint256 timestamp
    ) internal pure returns (ICollateralSteward.Reason) {
        if (startsAt == 0) return ICollateralSteward.Reason.NotQueued;
        if (timestamp < startsAt) return ICollateralSteward.Reason.StillWaiting;
        if (timestamp >= expiresAt(startsAt, expiry)) return ICollateralSteward.Reason.Expired;
        return ICollateralSteward.Reason.None;
    }

    /// @dev Drift holds for whatever is written, tightening included: the policy does not describe a market outside it.
    function withinDrift(ICollateralSteward.Rule memory rule, uint256 value, bool isCap) internal pure returns (bool) {
        uint256 anchor = rule.anchor;
        uint256 distance = value > anchor ? value - anchor : anchor - value;
        return distance <= amount(rule, rule.drift.toUint(), isCap);
    }

    /// @dev A branch, which the proofs can follow: `Math.min` multiplies.
    function _min(uint256 a, uint256 b) private pure returns (uint256) {
        return a < b ? a : b;
    }
}
