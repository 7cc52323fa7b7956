// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {Bps} from "../types/Bps.sol";
import {Duration} from "../types/Duration.sol";
import {MarketId} from "../types/MarketId.sol";
import {IProposalOracle} from "./IProposalOracle.sol";
import {IRiskOracle} from "./IRiskOracle.sol";

/// @notice A Governor whose proposals need more votes, and wait longer, the riskier the committee finds them.
interface IGovernorRiskGate {
    /// @dev Ascending: what a class asks for, a higher one asks for too.
    enum RiskClass {
        Low,
        Elevated,
        Strict
    }

    /// @notice Why a proposal has its class.
    enum RiskReason {
        /// @dev All that it does is remove the committee or bring it back: Low, whatever is scored.
        Exempt,
        /// @dev A score fixed it.
        Scored,
        /// @dev Strict until a score fixes it, for as long as one can.
        AwaitingScore,
        /// @dev Strict for good: no fresh score was brought in time.
        NoScoreInTime
    }

    /// @notice What governance sets. A proposal has what stands when its vote begins.
    /// @param elevatedFrom Score + spread from which a proposal is Elevated; 1 to `strictFrom`.
    /// @param strictFrom From which it is Strict; up to 100_00.
    /// @param elevatedQuorumBps Quorum of an Elevated proposal, in bps of the governor's own: 100_00 leaves it.
    /// @param strictQuorumBps Of a Strict one; not below the Elevated one's, not above the limit.
    /// @param elevatedDelay Added to the timelock's delay for an Elevated proposal; may be 0.
    /// @param strictDelay For a Strict one; not below the Elevated one's, not above the limit.
    /// @param scoreWindow How long after the start of the vote a score can fix the class, in the governor's clock; 1 or
    /// more, and cut to half of the vote as it was proposed. Long enough for the committee's next round to be reported.
    struct RiskSettings {
        Bps elevatedFrom;
        Bps strictFrom;
        uint16 elevatedQuorumBps;
        uint16 strictQuorumBps;
        Duration elevatedDelay;
        Duration strictDelay;
        uint32 scoreWindow;
    }

    /// @notice What no settings exceed; for good (V4).
    /// @param quorumBps Most that a class makes of the governor's quorum; 100_00 to 400_00 bps.
    /// @param quorumShare Most of all votes that a class makes a quorum, up to 50_00; a governor's own quorum may be more.
    /// @param extraDelay Most that a class adds to the timelock's delay; up to 30 days.
    struct RiskLimits {
        uint16 quorumBps;
        Bps quorumShare;
        Duration extraDelay;
    }

    /// @notice What is known of a proposal's risk, and what follows from it; before its vote begins, by the present
    /// settings.
    /// @param class What counts now; Strict while no score has fixed it.
    /// @param isFinal Whether nothing can change it any more.
    /// @param score Of the record that fixed the class; zero where none did.
    /// @param spread Of that record.
    /// @param fixedAt When the class was fixed, in the governor's clock; for an exempt proposal when it was made; zero
    /// where nothing fixed it.
    /// @param opensAt First time at which a score can fix it: the vote has begun.
    /// @param closesAt Last such time.
    /// @param quorumRequired Votes for and abstaining that it needs; zero as long as the vote has not begun.
    /// @param extraDelay Seconds that its execution waits besides the timelock's own delay.
    struct ProposalRisk {
        RiskClass class;
        RiskReason reason;
        bool isFinal;
        Bps score;
        Bps spread;
        uint48 fixedAt;
        uint48 opensAt;
        uint48 closesAt;
        uint256 quorumRequired;
        Duration extraDelay;
    }

    /// @notice The oracle is the zero address.
    /// @custom:advice Pass the address of the `ProposalOracle`.
    error ZeroOracle();

    /// @notice The settings have a higher value for Elevated than for Strict. `field` is "bands", "quorums" or
    /// "delays".
    /// @custom:advice Make `strictFrom`, `strictQuorumBps` and `strictDelay` at least as large as their Elevated
    /// counterparts.
    error ClassesNotAscending(bytes32 field, uint256 elevated, uint256 strict);

    /// @notice The target is the governor or its timelock. Both can pass on any call, so neither can be an exempt
    /// target.
    /// @custom:advice Exempt the contract that should be switched off, such as the committee or a hook, and let
    /// proposals call it directly.
    error TargetCarriesCalls(address target);

    /// @notice This function cannot be exempt on any contract (V3).
    /// @custom:advice Pass the selector of the committee's `suspend`, the registry's or proposal oracle's `retire`, or
    /// the `disable` of a hook or the deleverager. Every other call must pass the gate.
    error CallNeverExempt(bytes4 selector);

    /// @notice The proposal's class has already been fixed, by a score or because the proposal is exempt.
    /// @custom:advice Nothing is left to do, because a class is fixed only once. `proposalRisk` returns it.
    error RiskFixedAlready(uint256 proposalId, uint48 fixedAt);

    /// @notice The proposal's vote has not begun, or its score window has closed. The times are in the governor's
    /// clock.
    /// @custom:advice Call `fixRisk` from `opensAt` to `closesAt`. After that the proposal stays Strict, and only a new
    /// proposal can get a lower class.
    error OutsideScoreWindow(uint256 proposalId, uint48 timepoint, uint48 opensAt, uint48 closesAt);

    /// @notice The proposal's score is missing, stale, or flagged for degraded or unfamiliar inputs, as `status` says.
    /// @custom:advice Call `fixRisk` again after a report with a fresh score. If none comes before the score window
    /// closes, the proposal stays Strict.
    error ScoreNotFresh(uint256 proposalId, IRiskOracle.Status status);

    /// @notice The score was observed at or before the proposal's snapshot, when it was not yet settled who holds the
    /// votes.
    /// @custom:advice Wait for a report that was observed after `snapshot`, and call `fixRisk` again before the score
    /// window closes.
    error ScoreBeforeVote(uint256 proposalId, uint256 observed, uint256 snapshot);

    /// @notice The score's block number is not behind the governor's clock, so that clock counts another chain's
    /// blocks, as `block.number` does on Arbitrum.
    /// @custom:advice No retry helps, and the proposal stays Strict. On such a chain, the governor needs a clock that
    /// counts seconds, which it usually takes from its token.
    error ScoreOfAnotherClock(uint256 proposalId, uint256 observed, uint48 timepoint);

    /// @notice Emitted when the risk settings are set, also at deployment. Votes that have already begun keep their
    /// earlier settings.
    event RiskSettingsSet(RiskSettings settings);
    /// @notice Emitted when the oracle that `fixRisk` reads is set, also at deployment. Classes that are already fixed
    /// do not change.
    event RiskOracleSet(IProposalOracle oracle);
    /// @notice Every function of the contract's that can be exempt is, or none is any more.
    event ExemptTargetSet(address indexed target, bool exempt);
    /// @notice Emitted when one function of `target` becomes exempt, or stops being exempt. A new proposal that makes
    /// only exempt calls has the class Low, whatever its score.
    event ExemptCallSet(address indexed target, bytes4 indexed selector, bool exempt);
    /// @notice A proposal is Low for good, since all its calls are exempt. Every other one is Strict from its proposal on,
    /// until `RiskFixed`.
    event ProposalExempt(uint256 indexed proposalId);
    /// @notice The class stands; nothing that is scored later changes it (V1).
    event RiskFixed(uint256 indexed proposalId, RiskClass class, Bps score, Bps spread, uint64 round);
    /// @notice A proposal's operation was scheduled anew, `extraDelay` later than the timelock's own delay would have it.
    event RiskDelayed(uint256 indexed proposalId, uint48 eta, Duration extraDelay);

    /// @notice Fixes the class of a proposal by the oracle's present score of it. Anyone may call, once the vote has begun
    /// and until the window closes; the first call with a fresh score that was observed since the vote began decides.
    function fixRisk(uint256 proposalId) external;

    /// @notice Sets bands, quorums, delays and window, for votes that begin from here on. Only by a proposal; gated itself.
    function setRiskSettings(RiskSettings calldata newSettings) external;

    /// @notice Listens to another oracle, whatever class is fixed from here on. Only by a proposal; gated itself (V3).
    function setRiskOracle(IProposalOracle newOracle) external;

    /// @notice Names a function of one contract, or takes it off: a proposal that calls nothing but these is exempt. Only by
    /// a proposal; gated itself.
    /// @param target Of the committee's own; no proxy that anyone but the DAO can upgrade.
    /// @param selector One of `ExemptCalls`.
    function setExemptCall(address target, bytes4 selector, bool exempt) external;

    /// @notice `setExemptCall` for every function of a contract's that can be exempt.
    function setExemptTarget(address target, bool exempt) external;

    /// @notice Explains a proposal's class; reverts for a proposal that does not exist.
    function proposalRisk(uint256 proposalId) external view returns (ProposalRisk memory);

    /// @notice Votes for and abstaining that a proposal needs. Settled with the class; reverts before the vote begins.
    function quorumRequired(uint256 proposalId) external view returns (uint256);

    /// @notice The market that a proposal's score is of (V1: an id commits to targets, values and calls).
    function proposalMarketId(uint256 proposalId) external view returns (MarketId);

    /// @notice What holds for a vote that begins now.
    function riskSettings() external view returns (RiskSettings memory);

    /// @notice Whose score fixes a class now.
    function riskOracle() external view returns (IProposalOracle);

    /// @notice Returns the limits on how far a risk class can raise the quorum (in bps) and extend the delay (in
    /// seconds). They are fixed at deployment.
    function riskLimits() external view returns (RiskLimits memory);

    /// @notice Whether a call of this function of this contract is exempt.
    function isExemptCall(address target, bytes4 selector) external view returns (bool);

    /// @notice Whether any function of this contract is exempt.
    function isExemptTarget(address target) external view returns (bool);
}
