// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IAccessControl} from "@openzeppelin/contracts/access/IAccessControl.sol";
import {IGovernor} from "@openzeppelin/contracts/governance/IGovernor.sol";
import {TimelockController} from "@openzeppelin/contracts/governance/TimelockController.sol";
import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {Checkpoints} from "@openzeppelin/contracts/utils/structs/Checkpoints.sol";
import {IGovernorRiskGate} from "../interfaces/IGovernorRiskGate.sol";
import {IProposalOracle} from "../interfaces/IProposalOracle.sol";
import {IRiskCanceller} from "../interfaces/IRiskCanceller.sol";
import {IRiskOracle} from "../interfaces/IRiskOracle.sol";
import {ITimelockGovernor} from "../interfaces/openzeppelin/ITimelockGovernor.sol";
import {ExemptCalls} from "../libraries/governance/ExemptCalls.sol";
import {RiskClasses} from "../libraries/governance/RiskClasses.sol";
import {requireInRange} from "../libraries/shared/InRange.sol";
import {Bps} from "../types/Bps.sol";
import {Duration} from "../types/Duration.sol";
import {MarketId, MarketKind, toMarketId} from "../types/MarketId.sol";
import {PackedScore} from "../types/PackedScore.sol";

/// @title RiskCanceller
/// @notice The risk gate for an OpenZeppelin Governor of version 4.9 or 5 that stays as it is. This contract holds only
/// `CANCELLER_ROLE` in the governor's timelock, and lets anybody cancel a queued proposal that missed its class's quorum.
///
/// Time model: the governor's clock. As in `GovernorRiskGate`, a score counts if it was observed after the vote began, and
/// if somebody calls `fixRisk` within the score window, which ends at half of the vote at the latest.
///
/// Guarantees
/// - X1 It never cancels a proposal that is Low, or that reached the quorum of its class. That quorum stays within limits
///   that are fixed at deployment.
/// - X2 It never cancels a proposal while that is exempt. One that only revokes its role is always exempt.
/// - X3 It never cancels a proposal from before its last activation, unless that was made under a longer voting delay
///   than the governor had both at the deployment and at the activation.
/// - X4 It cancels only the operation that the governor counts as the proposal's, and each proposal once at most.
/// - X5 A class is fixed once, under the settings that stood when the vote began. Without a score in time it is Strict.
/// - X6 Anybody can cancel every other gated proposal that the governor queued, from when its class is final until it is
///   executed. `cancel` never asks the oracle.
///
/// It adds no delay, and does nothing unless somebody calls `cancel` within the timelock's delay.
///
/// Trusts: the governor with its votes and states; the oracle with the class, within the limits; and the deployer with
/// `countsAbstentions`, which `breakwater check` compares with the governor's counting mode.
contract RiskCanceller is IRiskCanceller {
    using Checkpoints for Checkpoints.Trace208;
    using RiskClasses for IGovernorRiskGate.RiskSettings;

    /// @dev One slot. The class is Strict for as long as `fixedAt` is zero.
    struct Risk {
        uint48 fixedAt;
        IGovernorRiskGate.RiskClass class;
        Bps score;
        Bps spread;
        bool cancelled;
    }

    bytes32 private constant CANCELLER_ROLE = keccak256("CANCELLER_ROLE");
    /// @dev The ERC-165 id of `IGovernorTimelock`, which version 4.9 has and version 5 dropped.
    bytes4 private constant VERSION_4_INTERFACE = 0x6e665ced;

    ITimelockGovernor private immutable GOVERNOR;
    TimelockController private immutable TIMELOCK;
    uint16 private immutable MAX_QUORUM_BPS;
    Bps private immutable MAX_QUORUM_SHARE;
    uint256 private immutable FIRST_VOTING_DELAY;

    /// @inheritdoc IRiskCanceller
    IProposalOracle public immutable override riskOracle;
    /// @inheritdoc IRiskCanceller
    bool public immutable override countsAbstentions;

    /// @inheritdoc IRiskCanceller
    uint48 public override gatedAfter;
    /// @inheritdoc IRiskCanceller
    mapping(address target => bool) public override isExemptTarget;

    /// @dev As `RiskClasses` packs them, by the governor's clock.
    Checkpoints.Trace208 private _settings;
    mapping(uint256 proposalId => Risk) private _risks;

    modifier onlyTimelock() {
        if (msg.sender != address(TIMELOCK)) revert OnlyTimelock(msg.sender);
        _;
    }

    /// @param newCountsAbstentions Whether the governor's `COUNTING_MODE` counts abstentions towards the quorum.
    /// @param newLimits Its `extraDelay` must be 0.
    /// @param exemptTargets As `setExemptTarget` takes them.
    constructor(
        ITimelockGovernor newGovernor,
        IProposalOracle newOracle,
        bool newCountsAbstentions,
        IGovernorRiskGate.RiskSettings memory newSettings,
        IGovernorRiskGate.RiskLimits memory newLimits,
        address[] memory exemptTargets
    ) {
        if (address(newOracle) == address(0)) revert IGovernorRiskGate.ZeroOracle();
        requireInRange("extraDelay", newLimits.extraDelay.toSeconds(), 0, 0);
        RiskClasses.validate(newLimits);

        GOVERNOR = newGovernor;
        TIMELOCK = TimelockController(payable(newGovernor.timelock()));
        MAX_QUORUM_BPS = newLimits.quorumBps;
        MAX_QUORUM_SHARE = newLimits.quorumShare;
        FIRST_VOTING_DELAY = newGovernor.votingDelay();
        riskOracle = newOracle;
        countsAbstentions = newCountsAbstentions;

        _setSettings(newSettings);
        for (uint256 i = 0; i < exemptTargets.length; ++i) _setExemptTarget(exemptTargets[i], true);
    }

    /// @inheritdoc IRiskCanceller
    /// @dev X3. A governor does not store when a proposal was made, only its snapshot, which lies one voting delay later.
    /// The DAO may have shortened that delay since the deployment, so the longer of the two counts.
    function activate() external override onlyTimelock {
        uint48 latestSnapshot = SafeCast.toUint48(
            GOVERNOR.clock() + Math.max(GOVERNOR.votingDelay(), FIRST_VOTING_DELAY)
        );

        gatedAfter = latestSnapshot;
        emit Activated(latestSnapshot);
    }

    /// @inheritdoc IRiskCanceller
    function fixRisk(uint256 proposalId) external override {
        // Check:
        uint48 snapshot = _snapshotOf(proposalId);
        if (!_isGated(snapshot)) revert ProposalNotGated(proposalId);

        Risk storage risk = _risks[proposalId];
        if (risk.fixedAt != 0) revert IGovernorRiskGate.RiskFixedAlready(proposalId, risk.fixedAt);

        IGovernorRiskGate.RiskSettings memory settings = _settingsAt(snapshot);
        uint48 closesAt = _closesAt(proposalId, snapshot, settings);
        uint48 timepoint = GOVERNOR.clock();
        if (timepoint <= snapshot || timepoint > closesAt) {
            revert IGovernorRiskGate.OutsideScoreWindow(proposalId, timepoint, snapshot + 1, closesAt);
        }

        PackedScore packed = _readScore(proposalId, snapshot, timepoint);

        // Effect:
        risk.fixedAt = timepoint;
        risk.class = settings.classOf(uint256(packed.score()) + packed.spread());
        risk.score = Bps.wrap(packed.score());
        risk.spread = Bps.wrap(packed.spread());
        emit IGovernorRiskGate.RiskFixed(proposalId, risk.class, risk.score, risk.spread, packed.round());
    }

    /// @inheritdoc IRiskCanceller
    /// @dev X4. The governor keeps the id of a proposal's operation private. But it calls the proposal Canceled once that
    /// very operation is gone, so the last line proves that the calls, and with them the exemption, were the proposal's.
    function cancel(
        uint256 proposalId,
        address[] calldata targets,
        uint256[] calldata values,
        bytes[] calldata calldatas,
        bytes32 descriptionHash
    ) external override {
        // Check:
        if (isExempt(targets, values, calldatas)) revert ProposalIsExempt(proposalId);
        bytes32 operationId = _findOperation(proposalId, targets, values, calldatas, descriptionHash);

        _cancel(proposalId, operationId);
    }

    /// @inheritdoc IRiskCanceller
    function setRiskSettings(IGovernorRiskGate.RiskSettings calldata newSettings) external override onlyTimelock {
        _setSettings(newSettings);
    }

    /// @inheritdoc IRiskCanceller
    function setExemptTarget(address target, bool exempt) external override onlyTimelock {
        _setExemptTarget(target, exempt);
    }

    /// @inheritdoc IRiskCanceller
    function governor() external view override returns (address) {
        return address(GOVERNOR);
    }

    /// @inheritdoc IRiskCanceller
    function timelock() external view override returns (address) {
        return address(TIMELOCK);
    }

    /// @inheritdoc IRiskCanceller
    function isGated(uint256 proposalId) external view override returns (bool) {
        return _isGated(_snapshotOf(proposalId));
    }

    /// @inheritdoc IRiskCanceller
    function riskSettings() external view override returns (IGovernorRiskGate.RiskSettings memory) {
        return RiskClasses.unpack(_settings.latest());
    }

    /// @inheritdoc IRiskCanceller
    function isActive() public view override returns (bool) {
        return
            gatedAfter != 0 &&
            TIMELOCK.hasRole(CANCELLER_ROLE, address(this)) &&
            GOVERNOR.timelock() == address(TIMELOCK);
    }

    /// @inheritdoc IRiskCanceller
    function isExempt(
        address[] calldata targets,
        uint256[] calldata values,
        bytes[] calldata calldatas
    ) public view override returns (bool) {
        for (uint256 i = 0; i < targets.length; ++i) {
            if (values[i] != 0 || !_isExemptCall(targets[i], calldatas[i])) return false;
        }
        return true;
    }

    /// @inheritdoc IRiskCanceller
    function proposalRisk(
        uint256 proposalId
    ) public view override returns (IGovernorRiskGate.ProposalRisk memory explained) {
        uint48 snapshot = _snapshotOf(proposalId);
        uint48 timepoint = GOVERNOR.clock();
        uint256 normalQuorum = timepoint > snapshot ? GOVERNOR.quorum(snapshot) : 0;

        // The empty struct says Low and Exempt.
        explained.isFinal = true;
        explained.quorumRequired = normalQuorum;
        if (!_isGated(snapshot)) return explained;

        IGovernorRiskGate.RiskSettings memory settings = _settingsAt(snapshot);
        explained.opensAt = snapshot + 1;
        explained.closesAt = _closesAt(proposalId, snapshot, settings);

        Risk memory risk = _risks[proposalId];
        if (risk.fixedAt != 0) {
            explained.class = risk.class;
            explained.reason = IGovernorRiskGate.RiskReason.Scored;
            explained.score = risk.score;
            explained.spread = risk.spread;
            explained.fixedAt = risk.fixedAt;
        } else {
            explained.class = IGovernorRiskGate.RiskClass.Strict;
            explained.isFinal = timepoint > explained.closesAt;
            explained.reason =
                explained.isFinal
                    ? IGovernorRiskGate.RiskReason.NoScoreInTime
                    : IGovernorRiskGate.RiskReason.AwaitingScore;
        }
        if (timepoint <= snapshot) return explained;

        (uint16 quorumBps, ) = settings.termsOf(explained.class);
        uint256 allVotes = IVotes(GOVERNOR.token()).getPastTotalSupply(snapshot);
        explained.quorumRequired = RiskClasses.raisedQuorum(
            normalQuorum,
            quorumBps,
            allVotes,
            MAX_QUORUM_SHARE.toUint()
        );
    }

    /// @inheritdoc IRiskCanceller
    function quorumVotes(uint256 proposalId) public view override returns (uint256) {
        (, uint256 forVotes, uint256 abstainVotes) = GOVERNOR.proposalVotes(proposalId);
        return countsAbstentions ? forVotes + abstainVotes : forVotes;
    }

    /// @inheritdoc IRiskCanceller
    function proposalMarketId(uint256 proposalId) public view override returns (MarketId) {
        return toMarketId(block.chainid, MarketKind.Proposal, address(GOVERNOR), bytes32(proposalId));
    }

    /// @inheritdoc IRiskCanceller
    function riskLimits() public view override returns (IGovernorRiskGate.RiskLimits memory) {
        return
            IGovernorRiskGate.RiskLimits({
                quorumBps: MAX_QUORUM_BPS,
                quorumShare: MAX_QUORUM_SHARE,
                extraDelay: Duration.wrap(0)
            });
    }

    function _cancel(uint256 proposalId, bytes32 operationId) private {
        // Check:
        if (!_isGated(_snapshotOf(proposalId))) revert ProposalNotGated(proposalId);
        if (_risks[proposalId].cancelled || !_isIn(proposalId, IGovernor.ProposalState.Queued)) {
            revert ProposalNotQueued(proposalId);
        }

        IGovernorRiskGate.ProposalRisk memory risk = proposalRisk(proposalId);
        if (!risk.isFinal) revert ClassNotFinal(proposalId, risk.closesAt);

        uint256 votes = quorumVotes(proposalId);
        if (risk.class == IGovernorRiskGate.RiskClass.Low || votes >= risk.quorumRequired) {
            revert QuorumReached(proposalId, votes, risk.quorumRequired);
        }
        if (!_isDueWith(proposalId, operationId)) revert NotTheProposalsOperation(proposalId, operationId);

        // Effect:
        _risks[proposalId].cancelled = true;
        emit ProposalCancelled(proposalId, operationId, votes, risk.quorumRequired);

        // Interaction:
        TIMELOCK.cancel(operationId);
        if (!_isIn(proposalId, IGovernor.ProposalState.Canceled))
            revert NotTheProposalsOperation(proposalId, operationId);
    }

    function _setSettings(IGovernorRiskGate.RiskSettings memory newSettings) private {
        newSettings.validate(riskLimits());

        _settings.push(GOVERNOR.clock(), newSettings.pack());
        emit IGovernorRiskGate.RiskSettingsSet(newSettings);
    }

    function _setExemptTarget(address target, bool exempt) private {
        bool carriesCalls = target == address(GOVERNOR) || target == address(TIMELOCK);
        if (exempt && carriesCalls) revert IGovernorRiskGate.TargetCarriesCalls(target);

        isExemptTarget[target] = exempt;
        emit IGovernorRiskGate.ExemptTargetSet(target, exempt);
    }

    /// @dev Reverts unless the oracle has a fresh score that was observed after the snapshot.
    function _readScore(uint256 proposalId, uint48 snapshot, uint48 timepoint) private view returns (PackedScore) {
        (PackedScore packed, IRiskOracle.Status status) = riskOracle.packedScore(proposalMarketId(proposalId));
        if (status != IRiskOracle.Status.Fresh) revert IGovernorRiskGate.ScoreNotFresh(proposalId, status);

        bool countsSeconds = timepoint == block.timestamp;
        uint256 observed = countsSeconds ? packed.observedAt() : packed.blockNumber();
        if (!countsSeconds && observed >= timepoint) {
            revert IGovernorRiskGate.ScoreOfAnotherClock(proposalId, observed, timepoint);
        }
        if (observed <= snapshot) revert IGovernorRiskGate.ScoreBeforeVote(proposalId, observed, snapshot);

        return packed;
    }

    /// @dev Version 5 mixes the governor's address into the operation's salt. Version 4.9 takes the description's hash.
    /// Another proposer can schedule the same calls for the same time with the other salt. Then the version decides (X6).
    function _findOperation(
        uint256 proposalId,
        address[] calldata targets,
        uint256[] calldata values,
        bytes[] calldata calldatas,
        bytes32 descriptionHash
    ) private view returns (bytes32) {
        bytes32 salt = bytes20(address(GOVERNOR)) ^ descriptionHash;
        bytes32 newer = keccak256(abi.encode(targets, values, calldatas, bytes32(0), salt));
        bytes32 older = keccak256(abi.encode(targets, values, calldatas, bytes32(0), descriptionHash));
        if (!_isDueWith(proposalId, newer)) return older;

        return _isDueWith(proposalId, older) && GOVERNOR.supportsInterface(VERSION_4_INTERFACE) ? older : newer;
    }

    /// @dev Whether the timelock holds the operation for the same time that the governor gives the proposal.
    function _isDueWith(uint256 proposalId, bytes32 operationId) private view returns (bool) {
        return TIMELOCK.getTimestamp(operationId) == GOVERNOR.proposalEta(proposalId);
    }

    function _isExemptCall(address target, bytes calldata data) private view returns (bool) {
        if (target != address(TIMELOCK)) return isExemptTarget[target] && ExemptCalls.bitOf(bytes4(data)) != 0;

        return keccak256(data) == keccak256(abi.encodeCall(IAccessControl.revokeRole, (CANCELLER_ROLE, address(this))));
    }

    function _isGated(uint48 snapshot) private view returns (bool) {
        return snapshot > gatedAfter && isActive();
    }

    function _isIn(uint256 proposalId, IGovernor.ProposalState state) private view returns (bool) {
        return GOVERNOR.state(proposalId) == uint8(state);
    }

    function _snapshotOf(uint256 proposalId) private view returns (uint48 snapshot) {
        snapshot = SafeCast.toUint48(GOVERNOR.proposalSnapshot(proposalId));
        if (snapshot == 0) revert ProposalUnknown(proposalId);
    }

    function _settingsAt(uint48 snapshot) private view returns (IGovernorRiskGate.RiskSettings memory) {
        return RiskClasses.unpack(_settings.upperLookupRecent(snapshot));
    }

    /// @dev X5. A late quorum moves the deadline, and must not open the window again. So the voting period caps the vote.
    function _closesAt(
        uint256 proposalId,
        uint48 snapshot,
        IGovernorRiskGate.RiskSettings memory settings
    ) private view returns (uint48) {
        uint256 halfOfVote = Math.min(GOVERNOR.proposalDeadline(proposalId) - snapshot, GOVERNOR.votingPeriod()) / 2;
        return snapshot + uint48(Math.min(settings.scoreWindow, halfOfVote));
    }
}
