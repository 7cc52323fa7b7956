// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {Bps} from "../types/Bps.sol";
import {Duration} from "../types/Duration.sol";
import {MarketId, MarketKind} from "../types/MarketId.sol";
import {PackedScore} from "../types/PackedScore.sol";

/// @notice One risk score per market, from a quorum of signed observations.
interface IRiskOracle {
    /// @notice A market and the event that its score forecasts: within `horizon` seconds the reference feed's
    /// lowest price is at least `thresholdBps` below the price at observation.
    struct Market {
        MarketKind kind;
        address target;
        bytes32 subject;
        Bps threshold;
        Duration horizon;
        address referenceFeed;
    }

    /// @notice What one member signed, less what the report's header and the committee already say.
    /// @param member Index in the committee; strictly ascending in a report.
    /// @param snapshotRoot Root of all inputs, read at the report's block.
    /// @param explanationRoot Root of the explanations of every score.
    /// @param scores Two bytes for each market in the order of `marketIds()`, big-endian: bits 0-13 the score in
    /// bps or 0x3FFF for an abstention, bit 14 out of distribution, bit 15 degraded input.
    /// @param r First half of the EIP-2098 signature.
    /// @param vs Second half.
    struct SignedObservation {
        uint8 member;
        bytes32 snapshotRoot;
        bytes32 explanationRoot;
        bytes scores;
        bytes32 r;
        bytes32 vs;
    }

    /// @notice What one member signs, whole (EIP-712; domain "Breakwater RiskOracle", version "1").
    struct Observation {
        bytes32 configDigest;
        uint64 round;
        uint64 observedAt;
        uint64 blockNumber;
        bytes32 blockHash;
        bytes32 snapshotRoot;
        bytes32 modelHash;
        bytes32 explanationRoot;
        bytes scores;
    }

    /// @notice A quorum of observations of the same round and the same block.
    /// @param observedAt Timestamp of the snapshot block, unix seconds.
    /// @param marketMask Bit i: store market i's score. The signed vectors always carry every market.
    struct Report {
        uint64 round;
        uint64 observedAt;
        uint64 blockNumber;
        bytes32 blockHash;
        uint64 marketMask;
        SignedObservation[] observations;
    }

    /// @notice One market's latest score.
    /// @param score Weighted median of the contributors.
    /// @param spread Weighted median absolute deviation of the contributors from `score`.
    /// @param contributors Members who did not abstain.
    /// @param models Distinct models among them.
    /// @param outOfDistribution More than f contributors flagged their inputs as unlike their training data, or fewer than
    /// 2f + 1 did not.
    /// @param degraded The same of missing or stale inputs.
    /// @param observedAt Timestamp of the snapshot block, never of the transaction.
    struct ScoreRecord {
        Bps score;
        Bps spread;
        uint8 contributors;
        uint8 models;
        bool outOfDistribution;
        bool degraded;
        uint64 round;
        uint64 observedAt;
        uint64 blockNumber;
    }

    /// @notice How far a score may be relied on, weakest first.
    ///
    /// - Unknown: there is no score of the market's present event. The record's numbers mean nothing.
    /// - Stale: older than `maxAge`. It was true once; it says nothing about now.
    /// - Degraded: fresh, and flagged for degraded or unfamiliar inputs. It may tighten, never loosen.
    /// - Fresh: none of these.
    enum Status {
        Unknown,
        Stale,
        Degraded,
        Fresh
    }

    /// @notice The constructor's committee is the zero address.
    /// @custom:advice Deploy the committee first, and pass its address.
    error ZeroCommittee();

    /// @notice The constructor's round length is zero.
    /// @custom:advice Pass the length of a round in seconds.
    error RoundLengthZero();

    /// @notice The constructor's `maxAge` is shorter than one round, or longer than seven days.
    /// @custom:advice Choose from `minimum` to `maximum` seconds.
    error MaxAgeOutOfRange(uint256 maxAge, uint256 minimum, uint256 maximum);

    /// @notice The market set has more than `maximum` markets.
    /// @custom:advice Remove markets until at most `maximum` remain.
    error TooManyMarkets(uint256 markets, uint256 maximum);

    /// @notice Two markets in the set have the same kind, target and subject, and therefore the same id.
    /// @custom:advice Remove one of them. An oracle scores only one event for each market.
    error DuplicateMarket(MarketId marketId);

    /// @notice A market's `target`, or the governor that is being registered, is the zero address.
    /// @custom:advice Pass the address of the pool, token or governor that should be scored.
    error TargetZero(MarketId marketId);

    /// @notice The event's `threshold` is zero, or 100 % or more.
    /// @custom:advice Choose a fall from 1 to 99_99 bps.
    error ThresholdOutOfRange(MarketId marketId, Bps threshold);

    /// @notice The event's `horizon` is zero.
    /// @custom:advice Pass the length of the forecast's window in seconds.
    error HorizonZero(MarketId marketId);

    /// @notice The event's `referenceFeed` is the zero address.
    /// @custom:advice Pass the address of the AggregatorV3 feed whose fall the score forecasts.
    error ReferenceFeedZero(MarketId marketId);

    /// @notice The report's `round` is not `observedAt / roundLength`.
    /// @custom:advice Copy both fields from the signed observations. If they are copied correctly, check that the nodes
    /// use this oracle's `roundLength`.
    error WrongRound(uint64 round, uint64 expected);

    /// @notice The report's `observedAt` is more than 60 seconds ahead of the chain's time.
    /// @custom:advice Check that `observedAt` is the snapshot block's timestamp in seconds. If it is, submit the report
    /// again when the chain has caught up.
    error ObservedInFuture(uint64 observedAt, uint256 latest);

    /// @notice The report was observed more than `maxAge` ago.
    /// @custom:advice Discard the report, and submit one of a newer round.
    error ReportTooOld(uint64 observedAt, uint256 earliest);

    /// @notice The report's snapshot block is not earlier than the block in which the call runs.
    /// @custom:advice Submit the report again in a later block. If the error stays, check that your RPC endpoint is in
    /// sync, and serves the chain that the members read.
    error BlockNotPast(uint64 blockNumber, uint256 current);

    /// @notice The chain has another hash for the report's snapshot block, usually after a reorganisation.
    /// @custom:advice Discard the report, and wait for the next round. Members must not sign a `RiskOracle` round
    /// again, because two different observations of one round get their signer slashed.
    error WrongBlockHash(uint64 blockNumber, bytes32 blockHash, bytes32 expected);

    /// @notice The report's `marketMask` selects no market.
    /// @custom:advice Set bit i for each market i whose score should be stored. For a proposal, the mask is 1.
    error MarketMaskEmpty();

    /// @notice The report's `marketMask` has a bit for a market that the oracle does not list.
    /// @custom:advice Use only the lowest `markets` bits. If the market set has changed since the members signed, wait
    /// for the next round.
    error MarketMaskOutOfRange(uint64 marketMask, uint256 markets);

    /// @notice The calldata is longer or shorter than the standard ABI encoding of a report with this many observations
    /// and markets.
    /// @custom:advice Append nothing to the calldata, and check that each observation has two bytes of scores for each
    /// market. If the market set has changed since the members signed, wait for the next round.
    error WrongCalldataLength(uint256 length, uint256 expected);

    /// @notice The market has already had a score of this round or a later one, usually because somebody else submitted
    /// first.
    /// @custom:advice Nothing is needed for this market. If other markets still lack the round, clear this market's bit
    /// in `marketMask`, which is not signed, and submit again.
    error StaleReport(MarketId marketId, uint64 round, uint64 latestRound);

    /// @notice The observations are not sorted by member index, or a member appears twice.
    /// @custom:advice Sort the observations by ascending `member`, and remove duplicates.
    error MembersNotAscending(uint8 previous, uint8 member);

    /// @notice The report has fewer observations than the quorum of 2f + 1.
    /// @custom:advice Collect observations of the same round and block from at least `quorum` active members.
    error TooFewObservations(uint256 observations, uint256 quorum);

    /// @notice The report's members run fewer distinct models than the committee requires.
    /// @custom:advice Add observations from members that run other models, until the report has `minModels` models.
    error TooFewModels(uint256 models, uint256 minModels);

    /// @notice The report's members belong to fewer distinct operators than the committee requires.
    /// @custom:advice Add observations from members of other operators, until the report has `minOperators` operators.
    error TooFewOperators(uint256 operators, uint256 minOperators);

    /// @notice This member's `scores` do not have two bytes for each market. In `ShadowLedger.commit`, `expected` is
    /// the greatest length allowed.
    /// @custom:advice Pass the scores exactly as they were signed, and give a ledger the digest of their market set.
    /// Leave out an observation that was signed with the wrong length.
    error WrongScoresLength(uint8 member, uint256 length, uint256 expected);

    /// @notice This member's score for the market at this index is above 100_00 bps, and is not the abstention 0x3FFF.
    /// @custom:advice Pass the scores exactly as they were signed. If the member signed this value, leave its
    /// observation out and tell its operator.
    error ScoreOutOfRange(uint8 member, uint256 market, uint256 value);

    /// @notice This member's signature does not match its signer and the observation, which includes the `configDigest`
    /// and the member's model. `recovered` is zero if the signature is malformed.
    /// @custom:advice Check the member's index and the signed fields, and leave the observation out if they are right.
    /// If the committee or the markets have changed since the signing, the oracle accepts it no more: wait for the next
    /// round, because signing a `RiskOracle` round twice gets a member slashed.
    error InvalidSignature(uint8 member, address recovered, address signer);

    /// @notice So many members abstained that no market in `marketMask` has votes from a quorum, with enough models and
    /// operators.
    /// @custom:advice Add observations from members that did not abstain. If there are none, check the members' inputs
    /// and wait for the next round.
    error NothingToStore(uint64 round);

    /// @notice The market is not in the oracle's present market set, or not in the past set that the call names.
    /// @custom:advice Compare the id with `marketIds`, or with `marketsAt` for a past set. The DAO lists a new market
    /// with `configureMarkets`.
    error MarketNotListed(MarketId marketId);

    /// @notice The oracle has never had a market set with this digest.
    /// @custom:advice Pass the `marketsDigest` of one of its `MarketsConfigured` events. The oracle's `configDigest` is
    /// a different value.
    error UnknownMarketsDigest(bytes32 marketsDigest);

    /// @notice The oracle has no score of this market's present event. The market is not listed, or no report has
    /// scored that event yet.
    /// @custom:advice Check the market's id, and wait for a report that scores it. To handle a missing score without a
    /// revert, call `score`.
    error ScoreUnknown(MarketId marketId);

    /// @notice The market's latest score is older than the age that the caller allows.
    /// @custom:advice Wait for a newer report, and treat the risk as unknown until then. To handle an old score without
    /// a revert, call `score`.
    error ScoreTooOld(MarketId marketId, uint64 observedAt, uint256 earliest);

    /// @notice The market set, in the order of the signed vectors. Listed anew with its event unchanged, a market
    /// keeps its score; delisted or with another event, its score is Unknown from here on.
    event MarketsConfigured(bytes32 indexed marketsDigest, Market[] markets);
    /// @notice Emitted once for each accepted report, after its scores are stored. `observedAt` (unix seconds),
    /// `blockNumber` and `blockHash` are those of the snapshot block. Bit i of `memberBitmap` is set if the report
    /// includes member i's observation.
    event ReportAccepted(
        uint64 indexed round,
        uint64 observedAt,
        uint64 blockNumber,
        bytes32 blockHash,
        bytes32 configDigest,
        uint256 memberBitmap,
        address submitter
    );
    /// @notice A market's new score, as the word that is stored: with `MarketsConfigured`, which voids scores, these
    /// events rebuild every record. From the lowest bit:
    ///
    ///     bits 0-63     round
    ///     bits 64-127   observedAt, unix seconds
    ///     bits 128-191  blockNumber, the snapshot block
    ///     bits 192-205  score, bps
    ///     bits 206-219  spread, bps
    ///     bits 220-224  contributors
    ///     bits 225-229  distinct models among them
    ///     bit  230      out of distribution
    ///     bit  231      degraded
    ///     bits 232-255  unused, zero
    event ScoreUpdated(MarketId indexed marketId, PackedScore packed);
    /// @notice Fewer than 2f + 1 members, or of fewer models than a report needs, voted on a market: its score is left
    /// to age.
    event MarketAbstained(MarketId indexed marketId, uint64 indexed round, uint8 contributors);

    /// @notice Verifies a quorum and stores the scores that `report.marketMask` names. Anyone may call; who sends it
    /// changes nothing. At least one market must advance, so that no report is accepted twice.
    function submit(Report calldata report) external;

    /// @notice The latest record and whether it may be relied on. Never reverts, for an id never seen too.
    function score(MarketId marketId) external view returns (ScoreRecord memory record, Status status);

    /// @notice The latest record; reverts unless there is one of the market's present event, at most `maxAge` old. Its
    /// flags and its spread are for the caller to judge.
    function scoreNoOlderThan(MarketId marketId, Duration maxAge) external view returns (ScoreRecord memory);

    /// @notice The markets, in the order of the signed vectors.
    function marketIds() external view returns (MarketId[] memory);

    /// @notice A market and its event; reverts if it is not listed.
    function marketOf(MarketId marketId) external view returns (Market memory);

    /// @notice The markets of a past set, or of the present one, in the order of the vectors that were signed under it.
    /// Reverts for a digest that no set ever had.
    function marketsAt(bytes32 marketsDigest) external view returns (MarketId[] memory);

    /// @notice A market and the event that it had in a past set, or has in the present one; reverts if the set did not
    /// list it, and for a digest that no set ever had.
    function eventAt(bytes32 marketsDigest, MarketId marketId) external view returns (Market memory);

    /// @notice Digest of the present market set: binds every market and event in their order, and `marketsVersion`.
    /// Zero before the first set.
    function marketsDigest() external view returns (bytes32);

    /// @notice Counts the market sets up to the present one.
    function marketsVersion() external view returns (uint32);

    /// @notice What every observation must bind: committee, models and market set, as
    /// `keccak256(abi.encode(committeeDigest, marketsDigest))`.
    function configDigest() external view returns (bytes32);

    /// @notice The EIP-712 domain under which members sign.
    function domainSeparator() external view returns (bytes32);

    /// @notice Returns the length of a round in seconds. An observation's round is `observedAt / roundLength`.
    function roundLength() external view returns (Duration);

    /// @notice Age past which a report is refused and a score is stale.
    function maxAge() external view returns (Duration);
}
