// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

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
import {RiskClasses} from "../libraries/governance/RiskClasses.sol";
import {requireInRange} from "../libraries/shared/InRange.sol";
import {Bps} from "../types/Bps.sol";
import {Duration} from "../types/Duration.sol";
import {MarketId, MarketKind, toMarketId} from "../types/MarketId.sol";
import {PackedScore} from "../types/PackedScore.sol";

/// @title CancellerClasses
/// @notice The part of `RiskCanceller` that says which proposals are gated, and which class and quorum each has (X3, X5).
abstract contract CancellerClasses is IRiskCanceller {
    using Checkpoints for Checkpoints.Trace208;
    using RiskClasses for IGovernorRiskGate.RiskSettings;

    /// @dev One slot. The class is Strict for as long as `fixedAt` is zero.
    struct Risk {
        uint48 fixedAt;
        IGovernorRiskGate.RiskClass class;
        Bps score;
        Bps spread;
    }

    bytes32 internal constant CANCELLER_ROLE = keccak256("CANCELLER_ROLE");

    ITimelockGovernor internal immutable GOVERNOR;
    TimelockController internal immutable TIMELOCK;
    uint16 private immutable MAX_QUORUM_BPS;
    Bps private immutable MAX_QUORUM_SHARE;
    uint256 private immutable FIRST_VOTING_DELAY;

    /// @inheritdoc IRiskCanceller
    IProposalOracle public immutable override riskOracle;

    /// @inheritdoc IRiskCanceller
    uint48 public override gatedAfter;

    /// @dev As `RiskClasses` packs them, by the governor's clock.
    Checkpoints.Trace208 private _settings;
    mapping(uint256 proposalId => Risk) private _risks;

    modifier onlyTimelock() {
        if (msg.sender != address(TIMELOCK)) revert OnlyTimelock(msg.sender);
        _;
    }

    constructor(
        ITimelockGovernor newGovernor,
        IProposalOracle newOracle,
        IGovernorRiskGate.RiskSettings memory newSettings,
        IGovernorRiskGate.RiskLimits memory newLimits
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

        _setSettings(newSettings);
    }

    /// @inheritdoc IRiskCanceller
    /// @dev X3. A governor does not store when a proposal was made, only its snapshot, which lies one voting delay later.
    /// The DAO may have shortened that delay since the deployment, so the longer of the two counts.
    function activate() external override onlyTimelock {
        // X6. A later `gatedAfter` would free the proposals that are under way.
        if (isActive()) revert AlreadyActive();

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
    function setRiskSettings(IGovernorRiskGate.RiskSettings calldata newSettings) external override onlyTimelock {
        _setSettings(newSettings);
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

    function _setSettings(IGovernorRiskGate.RiskSettings memory newSettings) private {
        newSettings.validate(riskLimits());

        _settings.push(GOVERNOR.clock(), newSettings.pack());
        emit IGovernorRiskGate.RiskSettingsSet(newSettings);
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

    function _isGated(uint48 snapshot) internal view returns (bool) {
        return snapshot > gatedAfter && isActive();
    }

    function _snapshotOf(uint256 proposalId) internal view returns (uint48 snapshot) {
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
