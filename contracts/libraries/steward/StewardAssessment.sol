// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ICollateralAdapter, UNLIMITED} from "../../interfaces/ICollateralAdapter.sol";
import {ICollateralSteward} from "../../interfaces/ICollateralSteward.sol";
import {IEModeAdapter} from "../../interfaces/IEModeAdapter.sol";
import {IRiskOracle} from "../../interfaces/IRiskOracle.sol";
import {Bps, ONE_BPS} from "../../types/Bps.sol";
import {MarketId} from "../../types/MarketId.sol";
import {CommitteeRules} from "../committee/CommitteeRules.sol";
import {CodeStore} from "../shared/CodeStore.sol";
import {ParameterBundle} from "./ParameterBundle.sol";
import {ScoreBands} from "./ScoreBands.sol";
import {StewardState} from "./StewardState.sol";

/// @notice Everything that a decision about one market needs, read once at execution; and the write that follows from it.
library StewardAssessment {
    using ParameterBundle for ICollateralAdapter.Parameters;
    using ParameterBundle for uint128[4];

    /// @param closedEModes Categories that the steward closed and nobody has opened since.
    /// @param tracks By `Parameter`; read only where the policy has a rule. `queued` likewise.
    /// @param reported What the protocol reports; `current` its parameters by `Parameter`.
    /// @param outside By `Parameter`: somebody else has written it since the last call.
    /// @param targets Of the bands, by `Parameter`.
    /// @param blocked Why the market may not move at all.
    /// @param doubt Why it may not loosen (H3).
    struct Assessment {
        MarketId marketId;
        ICollateralSteward.Policy policy;
        StewardState.Market market;
        uint256 closedEModes;
        StewardState.Track[4] tracks;
        uint128[4] queued;
        ICollateralAdapter.CollateralState reported;
        uint128[4] current;
        bool[4] outside;
        IRiskOracle.ScoreRecord record;
        uint128[4] targets;
        ICollateralSteward.Reason blocked;
        ICollateralSteward.Reason doubt;
    }

    /// @notice Reads the protocol and the score, and picks the bands.
    function assess(
        StewardState.Book storage book,
        IRiskOracle oracle,
        MarketId marketId
    ) internal view returns (Assessment memory a) {
        a.marketId = marketId;
        if (book.policy == address(0)) {
            a.blocked = ICollateralSteward.Reason.NoPolicy;
            return a;
        }
        _load(a, book);
        a.reported = a.policy.adapter.collateralState(a.policy.target, a.policy.asset);
        a.current = a.reported.parameters.toArray();
        uint128[4] memory calm = _compare(a, book);
        IRiskOracle.Status status;
        (a.record, status) = oracle.score(marketId);
        a.blocked = _blocked(a, status);
        if (a.blocked != ICollateralSteward.Reason.None) return a;

        a.doubt = _doubt(a.policy, a.record, status, oracle);
        ScoreBands.advance({
            market: a.market,
            bands: a.policy.bands,
            riskBps: a.record.score.toUint() + a.record.spread.toUint(),
            round: a.record.round,
            mayFall: a.doubt == ICollateralSteward.Reason.None,
            dwell: a.policy.dwell
        });
        for (uint256 i = 0; i < ParameterBundle.COUNT; ++i) {
            if (!isKept(a, i)) _aim(a, i, calm[i]);
        }
    }

    /// @notice The policy of a book that has one.
    function policyOf(StewardState.Book storage book) internal view returns (ICollateralSteward.Policy memory) {
        return abi.decode(CodeStore.read(book.policy), (ICollateralSteward.Policy));
    }

    /// @notice Whether the policy leaves the parameter out.
    function isKept(Assessment memory a, uint256 index) internal pure returns (bool) {
        return a.policy.rules[index].anchor == 0;
    }

    /// @notice Those of the named categories in which the asset is collateral. At least one is named, which only a policy
    /// does whose adapter knows categories.
    function eModes(
        ICollateralSteward.Policy memory policy,
        uint256 named
    ) internal view returns (uint256 open, uint256 closed) {
        return IEModeAdapter(address(policy.adapter)).namedEModes(policy.target, policy.asset, named);
    }

    /// @notice Writes, then compares what the protocol reports with what was validated (H4).
    function write(Assessment memory a, uint128[4] memory next) internal {
        ICollateralSteward.Policy memory policy = a.policy;
        ICollateralAdapter.CollateralState memory validated = ICollateralAdapter.CollateralState({
            parameters: next.toParameters(),
            liquidationBonusBps: a.reported.liquidationBonusBps,
            held: false
        });
        policy.adapter.write({
            target: policy.target,
            asset: policy.asset,
            next: validated.parameters,
            liquidationGrace: uint32(policy.ramp.liquidationGrace.toSeconds())
        });
        ParameterBundle.requireSame(validated, policy.adapter.collateralState(policy.target, policy.asset));
    }

    /// @notice Closes or opens eMode categories, then asks the protocol whether it is so (H4). At least one.
    function writeEModes(Assessment memory a, uint256 categories, bool close) internal {
        ICollateralSteward.Policy memory policy = a.policy;
        IEModeAdapter(address(policy.adapter)).setEModesClosed(policy.target, policy.asset, categories, close);
        (uint256 open, uint256 closed) = eModes(policy, categories);
        uint256 reported = close ? closed : open;
        if (reported != categories) revert ICollateralSteward.EModesViolated(categories, reported);
    }

    function _load(Assessment memory a, StewardState.Book storage book) private view {
        a.policy = policyOf(book);
        a.market = book.market;
        uint256 closed = a.policy.eModes.followed == 0 ? 0 : book.closedEModes;
        if (closed != 0) (, a.closedEModes) = eModes(a.policy, closed);
        for (uint256 i = 0; i < ParameterBundle.COUNT; ++i) {
            if (isKept(a, i)) continue;
            a.tracks[i] = book.tracks[i];
            if (a.tracks[i].executableAt != 0) a.queued[i] = book.queued[i];
        }
    }

    /// @dev Finds what somebody else wrote, and returns the calm values. A held market shows the guardian's values, not an
    /// admin's: it is compared once it is free again.
    function _compare(
        Assessment memory a,
        StewardState.Book storage book
    ) private view returns (uint128[4] memory calm) {
        if (a.reported.held) return calm;
        for (uint256 i = 0; i < ParameterBundle.COUNT; ++i) {
            if (isKept(a, i)) continue;
            ICollateralSteward.Baseline memory baseline = book.baselines[i];
            a.outside[i] = a.current[i] != baseline.seen;
            calm[i] = a.outside[i] ? a.current[i] : baseline.calm;
            if (!a.outside[i]) continue;
            a.tracks[i].executableAt = 0;
            // Loans may rest on a raised threshold: its fall needs a notice of its own (H7).
            if (i == ParameterBundle.THRESHOLD && a.current[i] > baseline.seen) {
                (a.market.rampTo, a.market.rampStartsAt) = (0, 0);
            }
        }
    }

    /// @dev Sets a parameter's target: the calm value, or less where its band asks for less than the anchor. The LTV follows
    /// the score at once, the rest after the dwell.
    function _aim(Assessment memory a, uint256 index, uint128 calm) private pure {
        ICollateralSteward.Rule memory rule = a.policy.rules[index];
        uint256 band = index == ParameterBundle.LTV ? a.market.band : a.market.slowBand;
        uint128 asked = band == 0 ? rule.anchor : a.policy.bands[band - 1].targets[index];
        a.targets[index] = asked < rule.anchor && asked < calm ? asked : calm;
        // From a raised value the way down to the targets, which keep the drift, is open, and a cap's steps are parts of
        // that value. No step leads down from an unlimited cap.
        if (calm > rule.anchor && calm != UNLIMITED) (rule.anchor, rule.drift) = (calm, Bps.wrap(uint16(ONE_BPS)));
    }

    /// @dev What stops both directions.
    function _blocked(Assessment memory a, IRiskOracle.Status status) private pure returns (ICollateralSteward.Reason) {
        if (!a.market.enabled) return ICollateralSteward.Reason.Disabled;
        if (status == IRiskOracle.Status.Unknown) return ICollateralSteward.Reason.ScoreUnknown;
        if (status == IRiskOracle.Status.Stale) return ICollateralSteward.Reason.ScoreStale;
        if (a.reported.held) return ICollateralSteward.Reason.MarketHeld;
        return ICollateralSteward.Reason.None;
    }

    /// @dev What stops loosening only.
    function _doubt(
        ICollateralSteward.Policy memory policy,
        IRiskOracle.ScoreRecord memory record,
        IRiskOracle.Status status,
        IRiskOracle oracle
    ) private view returns (ICollateralSteward.Reason) {
        if (record.outOfDistribution) return ICollateralSteward.Reason.OutOfDistribution;
        if (record.degraded || status != IRiskOracle.Status.Fresh) return ICollateralSteward.Reason.ScoreDegraded;
        if (record.spread > policy.maxSpreadToLoosen) return ICollateralSteward.Reason.SpreadTooWide;
        // The committee may have shrunk since the policy was set.
        uint256 contributors = record.contributors;
        if (contributors < policy.minContributorsToLoosen && contributors < CommitteeRules.quorumBehind(oracle)) {
            return ICollateralSteward.Reason.TooFewContributors;
        }
        return ICollateralSteward.Reason.None;
    }
}
