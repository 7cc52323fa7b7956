// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {Checkpoints} from "@openzeppelin/contracts/utils/structs/Checkpoints.sol";
import {IGovernorRiskGate} from "../interfaces/IGovernorRiskGate.sol";
import {IProposalOracle} from "../interfaces/IProposalOracle.sol";
import {IRiskCanceller} from "../interfaces/IRiskCanceller.sol";
import {IRiskOracle} from "../interfaces/IRiskOracle.sol";
import {ITimelockGovernor} from "../interfaces/openzeppelin/ITimelockGovernor.sol";
import {GatedPeriods} from "../libraries/governance/GatedPeriods.sol";
import {GovernorReader} from "../libraries/governance/GovernorReader.sol";
import {RiskClasses} from "../libraries/governance/RiskClasses.sol";
import {requireInRange} from "../libraries/shared/InRange.sol";
import {Bps} from "../types/Bps.sol";
import {Duration} from "../types/Duration.sol";
import {MarketId, MarketKind, toMarketId} from "../types/MarketId.sol";
import {PackedScore} from "../types/PackedScore.sol";

/// @title CancellerClasses
/// @notice The part of a canceller that says which proposals are gated, and which class and quorum each has (X3, X5, X7).
abstract contract CancellerClasses is IRiskCanceller, GovernorReader {
    using Checkpoints for Checkpoints.Trace208;
    using GatedPeriods for GatedPeriods.Period[];
    using RiskClasses for IGovernorRiskGate.RiskSettings;

    /// @dev The class is Strict for as long as `fixedAt` is zero.
    struct Risk {
        uint48 fixedAt;
        IGovernorRiskGate.RiskClass class;
        Bps score;
        Bps spread;
        /// @dev Kept since governors before version 4.7.2 apply a new quorum to past votes too. Zero for a Low proposal.
        uint256 quorumRequired;
    }

    bytes32 internal constant CANCELLER_ROLE = keccak256("CANCELLER_ROLE");

    uint16 private immutable MAX_QUORUM_BPS;
    Bps private immutable MAX_QUORUM_SHARE;
    uint256 private immutable FIRST_VOTING_DELAY;

    /// @inheritdoc IRiskCanceller
    IProposalOracle public immutable override riskOracle;

    GatedPeriods.Period[] private _periods;
    /// @dev As `RiskClasses` packs them, by the governor's clock.
    Checkpoints.Trace208 private _settings;
    mapping(uint256 proposalId => Risk) private _risks;
    /// @dev The creation in unix seconds and in the governor's clock, from which that clock's pace is measured.
    uint48 private _createdAt;
    uint48 private _clockAtCreation;

    modifier onlyTimelock() {
        if (msg.sender != address(TIMELOCK)) revert OnlyTimelock(msg.sender);
        _;
    }

    constructor(
        ITimelockGovernor newGovernor,
        IProposalOracle newOracle,
        IGovernorRiskGate.RiskSettings memory newSettings,
        IGovernorRiskGate.RiskLimits memory newLimits
    ) GovernorReader(newGovernor) {
        if (address(newOracle) == address(0)) revert IGovernorRiskGate.ZeroOracle();
        requireInRange("extraDelay", newLimits.extraDelay.toSeconds(), 0, 0);
        RiskClasses.validate(newLimits);

        MAX_QUORUM_BPS = newLimits.quorumBps;
        MAX_QUORUM_SHARE = newLimits.quorumShare;
        (FIRST_VOTING_DELAY, ) = _readPeriods();
        riskOracle = newOracle;
        _createdAt = SafeCast.toUint48(block.timestamp);
        _clockAtCreation = _readClock();

        _setSettings(newSettings);
    }

    /// @inheritdoc IRiskCanceller
    function activate() external override onlyTimelock {
        _periods.open(_findLatestSnapshot(0), isActive());

        emit Activated(gatedAfter());
    }

    /// @inheritdoc IRiskCanceller
    function fixRisk(uint256 proposalId) external override {
        // Check:
        uint48 snapshot = _snapshotOf(proposalId);
        if (!_isGated(proposalId, snapshot)) revert ProposalNotGated(proposalId);

        Risk storage risk = _risks[proposalId];
        if (risk.fixedAt != 0) revert IGovernorRiskGate.RiskFixedAlready(proposalId, risk.fixedAt);

        IGovernorRiskGate.RiskSettings memory settings = _settingsAt(snapshot);
        uint48 closesAt = _closesAt(proposalId, snapshot, settings);
        uint48 timepoint = _readClock();
        if (timepoint <= snapshot || timepoint > closesAt) {
            revert IGovernorRiskGate.OutsideScoreWindow(proposalId, timepoint, snapshot + 1, closesAt);
        }

        PackedScore packed = _readScore(proposalId, snapshot, timepoint);

        // Effect:
        risk.fixedAt = timepoint;
        risk.class = settings.classOf(uint256(packed.score()) + packed.spread());
        risk.score = Bps.wrap(packed.score());
        risk.spread = Bps.wrap(packed.spread());
        if (risk.class != IGovernorRiskGate.RiskClass.Low) {
            risk.quorumRequired = _raiseQuorum(snapshot, settings, risk.class);
        }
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
    function gatedAfter() public view override returns (uint48) {
        return _periods.latest().start;
    }

    /// @inheritdoc IRiskCanceller
    function isGated(uint256 proposalId) external view override returns (bool) {
        return _isGated(proposalId, _snapshotOf(proposalId));
    }

    /// @inheritdoc IRiskCanceller
    function riskSettings() external view override returns (IGovernorRiskGate.RiskSettings memory) {
        return RiskClasses.unpack(_settings.latest());
    }

    /// @inheritdoc IRiskCanceller
    function isActive() public view override returns (bool) {
        return _periods.length != 0 && _canCancel() && _readTimelock() == address(TIMELOCK);
    }

    /// @inheritdoc IRiskCanceller
    function proposalRisk(
        uint256 proposalId
    ) public view override returns (IGovernorRiskGate.ProposalRisk memory explained) {
        uint48 snapshot = _snapshotOf(proposalId);
        uint48 timepoint = _readClock();

        // The empty struct says Low and Exempt.
        explained.isFinal = true;
        if (!_isGated(proposalId, snapshot)) {
            explained.quorumRequired = timepoint > snapshot ? _readQuorum(snapshot) : 0;
            return explained;
        }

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

        explained.quorumRequired =
            risk.quorumRequired != 0 ? risk.quorumRequired : _raiseQuorum(snapshot, settings, explained.class);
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

    /// @dev X2, X7. Returns the latest snapshot that stays gated. Whoever executes a retirement chooses the moment, so the
    /// notice leaves the DAO one voting period to propose `activate`, and then the time to vote on it and execute it.
    function _retire() internal returns (uint48) {
        (uint256 delay, uint256 period) = _readPeriods();
        uint256 decision = delay + period + _toClockUp(_readTimelockDelay());
        _periods.close(_findLatestSnapshot(period + decision));

        return _gatedUntil();
    }

    function _gatedUntil() internal view returns (uint48) {
        return _periods.endOf();
    }

    /// @dev Whether this contract holds what it needs to cancel a proposal.
    function _canCancel() internal view virtual returns (bool) {
        return TIMELOCK.hasRole(CANCELLER_ROLE, address(this));
    }

    /// @dev In seconds.
    function _readTimelockDelay() internal view virtual returns (uint256) {
        return TIMELOCK.getMinDelay();
    }

    /// @dev Seconds in the governor's clock, at its average pace since the creation. That is exact for a clock in seconds.
    function _toClockUp(uint256 duration) private view returns (uint256) {
        uint256 elapsed = block.timestamp - _createdAt;

        return elapsed > 0 ? Math.ceilDiv(duration * (_readClock() - _clockAtCreation), elapsed) : duration;
    }

    /// @dev X3. The latest snapshot of a proposal that is made within `time`. A governor does not store when a proposal was
    /// made, only its snapshot, which lies one voting delay later. The DAO may have shortened that delay since the
    /// deployment, so the longer of the two counts.
    function _findLatestSnapshot(uint256 time) private view returns (uint48) {
        (uint256 delay, ) = _readPeriods();

        return SafeCast.toUint48(_readClock() + time + Math.max(delay, FIRST_VOTING_DELAY));
    }

    function _setSettings(IGovernorRiskGate.RiskSettings memory newSettings) private {
        newSettings.validate(riskLimits());

        _settings.push(_readClock(), newSettings.pack());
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

    function _raiseQuorum(
        uint48 snapshot,
        IGovernorRiskGate.RiskSettings memory settings,
        IGovernorRiskGate.RiskClass class
    ) private view returns (uint256) {
        (uint16 quorumBps, ) = settings.termsOf(class);

        return
            RiskClasses.raisedQuorum({
                base: _readQuorum(snapshot),
                quorumBps: quorumBps,
                totalVotes: _readAllVotes(snapshot),
                shareBps: MAX_QUORUM_SHARE.toUint()
            });
    }

    /// @dev A fixed class shows that the gate was on for that vote, even if the role was taken away and granted again since.
    function _isGated(uint256 proposalId, uint48 snapshot) internal view returns (bool) {
        return (_periods.covers(snapshot) || _risks[proposalId].fixedAt != 0) && isActive();
    }

    function _snapshotOf(uint256 proposalId) internal view returns (uint48 snapshot) {
        snapshot = SafeCast.toUint48(_readSnapshot(proposalId));
        if (snapshot == 0) revert ProposalUnknown(proposalId);
    }

    function _settingsAt(uint48 snapshot) private view returns (IGovernorRiskGate.RiskSettings memory) {
        return RiskClasses.unpack(_settings.upperLookupRecent(snapshot));
    }

    /// @dev X5. A late quorum does not open the window again.
    function _closesAt(
        uint256 proposalId,
        uint48 snapshot,
        IGovernorRiskGate.RiskSettings memory settings
    ) private view returns (uint48) {
        uint256 halfOfVote = _readVoteLength(proposalId, snapshot) / 2;
        return snapshot + uint48(Math.min(settings.scoreWindow, halfOfVote));
    }
}
