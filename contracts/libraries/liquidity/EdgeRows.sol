// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IRiskOracle} from "../../interfaces/IRiskOracle.sol";
import {ITreasuryRebalancer} from "../../interfaces/ITreasuryRebalancer.sol";
import {ONE_BPS} from "../../types/Bps.sol";
import {CommitteeRules} from "../committee/CommitteeRules.sol";
import {requireInRange} from "../shared/InRange.sol";

/// @notice What an edge may say, and what the oracle says about it: rounds in a row of a breach and of calm along it, and the rates that its
/// vaults had in the last two rounds of the row.
library EdgeRows {
    /// @param notedAt Unix seconds; 0 for none.
    /// @param fromRate Assets for a million whole shares; 0 where the vault did not say. `refugeRate` likewise.
    struct Note {
        uint40 notedAt;
        uint104 fromRate;
        uint104 refugeRate;
    }

    /// @param last The rates when `lastRound` was counted.
    /// @param before When the round before it was, if it was the next lower one.
    /// @param outstanding Shares of the refuge that are to come back.
    struct State {
        bool enabled;
        uint64 lastRound;
        uint8 highRow;
        uint8 calmRow;
        Note last;
        Note before;
        uint256 outstanding;
        bytes32 eventHash;
    }

    uint256 private constant MAX_ROW = type(uint8).max;
    /// @dev Most gas for asking both vaults for their rates.
    uint256 private constant RATE_GAS = 1_500_000;

    /// @notice Reverts unless every field is in its bound.
    function validate(ITreasuryRebalancer.Edge memory edge, IRiskOracle oracle) internal view {
        if (address(edge.from) == address(edge.refuge)) revert ITreasuryRebalancer.SameVault(edge.from);
        uint256 enter = edge.enter.toUint();
        requireInRange("enter", enter, 1, ONE_BPS);
        if (edge.exit >= edge.enter) revert ITreasuryRebalancer.EdgeWithoutHysteresis(edge.exit.toUint(), enter);
        requireInRange("dwell", edge.dwell, 2, 48);
        requireInRange("calmDwell", edge.calmDwell, edge.dwell, 255);
        requireInRange("minContributors", edge.minContributors, 1, CommitteeRules.quorumBehind(oracle));
        requireInRange("maxLoss", edge.maxLoss.toUint(), 1, 5_00);
        requireInRange("maxScoreAge", edge.maxScoreAge.toSeconds(), 1, 7 days);
        requireInRange("referenceAge", edge.referenceAge.toSeconds(), 1 minutes, 1 days);
        requireInRange("dailyCap", edge.dailyCap, 1, type(uint128).max);
        requireInRange("minMove", edge.minMove, 1, edge.dailyCap);
    }

    /// @notice Counts the latest round, if it is new. Reverts where the oracle does.
    /// @param state As it is remembered; changed to what it is after that round.
    function look(
        State memory state,
        ITreasuryRebalancer.Edge memory edge,
        IRiskOracle oracle,
        bool vaultsApproved
    ) internal view returns (ITreasuryRebalancer.Direction direction, bool counted, ITreasuryRebalancer.Reason reason) {
        if (address(edge.from) == address(0)) return (direction, false, ITreasuryRebalancer.Reason.EdgeUnknown);
        if (!state.enabled) return (direction, false, ITreasuryRebalancer.Reason.Halted);
        if (!vaultsApproved) return (direction, false, ITreasuryRebalancer.Reason.VaultNotApproved);
        (IRiskOracle.ScoreRecord memory record, IRiskOracle.Status status) = oracle.score(edge.marketId);
        if (status == IRiskOracle.Status.Unknown) return (direction, false, ITreasuryRebalancer.Reason.ScoreUnknown);
        // A degraded score counts towards leaving: a crisis looks like neither the training data nor a quiet network.
        bool old = block.timestamp > record.observedAt + edge.maxScoreAge.toSeconds();
        if (old || status == IRiskOracle.Status.Stale) {
            return (direction, false, ITreasuryRebalancer.Reason.ScoreTooOld);
        }
        if (keccak256(abi.encode(oracle.marketOf(edge.marketId))) != state.eventHash) {
            return (direction, false, ITreasuryRebalancer.Reason.EventChanged);
        }
        // The committee may have shrunk since the edge was set: its present quorum is enough.
        if (record.contributors < edge.minContributors && record.contributors >= CommitteeRules.quorumBehind(oracle)) {
            edge.minContributors = record.contributors;
        }
        counted = record.round > state.lastRound;
        if (counted) count(state, edge, record, status == IRiskOracle.Status.Fresh, _note(edge));
        direction = due(state, edge);
        reason =
            direction == ITreasuryRebalancer.Direction.Hold
                ? ITreasuryRebalancer.Reason.NotDue
                : waiting(state, edge, block.timestamp);
    }

    /// @notice Counts a new round. A skipped or thin one, or one of another kind, breaks a row.
    /// @param fresh Whether the score is without doubt: only such a round counts towards coming back.
    function count(
        State memory state,
        ITreasuryRebalancer.Edge memory edge,
        IRiskOracle.ScoreRecord memory record,
        bool fresh,
        Note memory note
    ) internal pure {
        bool inARow = record.round == state.lastRound + 1;
        bool thick = record.contributors >= edge.minContributors;
        bool high = thick && record.score >= edge.enter;
        uint256 risk = record.score.toUint() + record.spread.toUint();
        bool calm = thick && fresh && risk < edge.exit.toUint();
        state.highRow = _next(state.highRow, inARow, high);
        state.calmRow = _next(state.calmRow, inARow, calm);
        Note memory none;
        state.before = inARow ? state.last : none;
        state.last = note;
        state.lastRound = record.round;
    }

    /// @notice Where the rows lead. Never both ways: a round above `enter` is not below `exit`.
    function due(
        State memory state,
        ITreasuryRebalancer.Edge memory edge
    ) internal pure returns (ITreasuryRebalancer.Direction) {
        if (state.highRow >= edge.dwell) return ITreasuryRebalancer.Direction.Out;
        if (state.calmRow >= edge.calmDwell && state.outstanding != 0) return ITreasuryRebalancer.Direction.Back;
        return ITreasuryRebalancer.Direction.Hold;
    }

    /// @notice Why a move that is due has to wait for rates to be measured against.
    function waiting(
        State memory state,
        ITreasuryRebalancer.Edge memory edge,
        uint256 timestamp
    ) internal pure returns (ITreasuryRebalancer.Reason) {
        Note memory before = state.before;
        if (before.fromRate == 0 || before.refugeRate == 0) return ITreasuryRebalancer.Reason.ReferenceMissing;
        if (timestamp < before.notedAt + edge.referenceAge.toSeconds()) {
            return ITreasuryRebalancer.Reason.ReferenceTooYoung;
        }
        return ITreasuryRebalancer.Reason.None;
    }

    /// @dev Without rates where a vault fails: the next round's moves have nothing to be measured against, and wait.
    function _note(ITreasuryRebalancer.Edge memory edge) private view returns (Note memory note) {
        // Safe cast: seconds fit 40 bits for 34,000 years.
        note.notedAt = uint40(block.timestamp);
        try ITreasuryRebalancer(address(this)).ratesOf{gas: RATE_GAS}(edge.from, edge.refuge) returns (
            uint104 fromRate,
            uint104 refugeRate
        ) {
            (note.fromRate, note.refugeRate) = (fromRate, refugeRate);
        } catch {
            return note;
        }
    }

    function _next(uint256 row, bool inARow, bool counts) private pure returns (uint8) {
        if (!counts) return 0;
        uint256 next = inARow ? row + 1 : 1;
        // Safe cast: at most 255.
        return uint8(next > MAX_ROW ? MAX_ROW : next);
    }
}
