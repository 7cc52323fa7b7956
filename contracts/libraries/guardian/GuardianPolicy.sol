// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ICommittee} from "../../interfaces/ICommittee.sol";
import {IPauseAdapter, Rung} from "../../interfaces/IPauseAdapter.sol";
import {IPauseGuardian} from "../../interfaces/IPauseGuardian.sol";
import {IRiskOracle} from "../../interfaces/IRiskOracle.sol";
import {IRoster} from "../../interfaces/IRoster.sol";
import {ONE_BPS} from "../../types/Bps.sol";
import {MarketId, MarketKind} from "../../types/MarketId.sol";
import {CommitteeRules} from "../committee/CommitteeRules.sol";
import {requireInRange} from "../shared/InRange.sol";

/// @notice What a guardian's policy may say.
library GuardianPolicy {
    uint256 internal constant RUNGS = 4;

    /// @notice A rung's `exit` is not below its `enter` (G2). `rung` is 1 for BorrowOff, up to 4 for Pause.
    /// @custom:advice Lower that rung's `exit`, or raise its `enter`.
    error RungWithoutHysteresis(uint256 rung, uint256 exitBps, uint256 enterBps);

    /// @notice A rung has a lower `enter` than a milder rung. `rung` is 1 for BorrowOff, up to 4 for Pause.
    /// @custom:advice Raise its `enter` to at least `lowerEnterBps`, or set it to 0 to leave the rung unused.
    error RungBelowLower(uint256 rung, uint256 enterBps, uint256 lowerEnterBps);

    /// @notice The policy uses no rung and allows no emergency order, so it could never act.
    /// @custom:advice Give a rung an `enter` above 0, or set an emergency `ceiling`. To switch the guardian off for a
    /// market, call `disable` instead.
    error NoRungUsed();

    /// @notice Reverts unless the policy names what the market names: else one market's score would stop another.
    function checkMarket(
        IPauseGuardian.Policy memory policy,
        MarketId marketId,
        IRiskOracle.Market memory market
    ) internal pure {
        if (market.kind == MarketKind.Proposal) revert IPauseGuardian.KindNotGuarded(marketId, market.kind);
        if (market.target == policy.target && market.subject == bytes32(uint256(uint160(policy.asset)))) return;
        revert IPauseGuardian.PolicyOfAnotherMarket(policy.target, policy.asset, market.target, market.subject);
    }

    /// @notice Reverts unless every field is in its bound, the rungs hang together, and the protocol has them.
    function validate(IPauseGuardian.Policy memory policy, IRoster committee) internal view {
        requireInRange("budget", policy.budget, 1, 16);
        requireInRange("budgetPeriod", policy.budgetPeriod.toSeconds(), 1 days, 90 days);
        requireInRange("silence", policy.silence.toSeconds(), 1 days, 90 days);
        policy.adapter.rungOf(policy.target, policy.asset);
        uint8 supported = policy.adapter.supportedRungs(policy.target, policy.asset);
        uint256 quorum = CommitteeRules.quorumOf(committee);
        uint256 lower = 0;
        for (uint256 i = 0; i < RUNGS; ++i) {
            IPauseGuardian.RungPolicy memory rung = policy.rungs[i];
            if (rung.enter.toUint() == 0) continue;
            _checkSupported(Rung(i + 1), supported);
            _validateRung(rung, i + 1, lower, quorum);
            lower = rung.enter.toUint();
        }
        if (policy.emergency.ceiling != Rung.None) {
            _checkSupported(policy.emergency.ceiling, supported);
            _validateEmergency(policy, committee, quorum);
        } else if (lower == 0) {
            revert NoRungUsed();
        }
    }

    /// @dev `lower` is the threshold of the next lower rung in use.
    function _validateRung(
        IPauseGuardian.RungPolicy memory rung,
        uint256 number,
        uint256 lower,
        uint256 quorum
    ) private pure {
        uint256 enter = rung.enter.toUint();
        requireInRange("enter", enter, 1, ONE_BPS);
        if (rung.exit >= rung.enter) revert RungWithoutHysteresis(number, rung.exit.toUint(), enter);
        if (enter < lower) revert RungBelowLower(number, enter, lower);
        requireInRange("dwell", rung.dwell, 1, 48);
        requireInRange("minContributors", rung.minContributors, 1, quorum);
    }

    /// @dev Against the present committee; the quorum of a later one holds when an order is used.
    function _validateEmergency(IPauseGuardian.Policy memory policy, IRoster committee, uint256 quorum) private view {
        IPauseGuardian.EmergencyPolicy memory emergency = policy.emergency;
        uint256 members = ICommittee(address(committee)).memberCount();
        requireInRange("signers", emergency.signers, quorum, members);
        requireInRange("operators", emergency.operators, 1, emergency.signers);
        requireInRange("emergencyBudget", emergency.budget, 1, policy.budget);
        requireInRange("validity", emergency.validity.toSeconds(), 5 minutes, 1 days);
    }

    function _checkSupported(Rung rung, uint8 supported) private pure {
        if ((supported >> uint8(rung)) & 1 == 0) revert IPauseAdapter.RungUnsupported(rung, supported);
    }
}
