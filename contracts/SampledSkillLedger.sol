// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {SkillLedger} from "./SkillLedger.sol";
import {ICommittee} from "./interfaces/ICommittee.sol";
import {IRiskOracle} from "./interfaces/IRiskOracle.sol";
import {ISampledSkillLedger} from "./interfaces/ISampledSkillLedger.sol";
import {WeightRule} from "./libraries/ledger/WeightRule.sol";
import {FeedReader} from "./libraries/shared/FeedReader.sol";
import {FeedWalk} from "./libraries/shared/FeedWalk.sol";
import {requireInRange} from "./libraries/shared/InRange.sol";
import {Duration} from "./types/Duration.sol";
import {MarketId, MarketKind} from "./types/MarketId.sol";

/// @title SampledSkillLedger
/// @notice A skill ledger that rates one round of each period, because the forecasts of one day overlap.
///
/// Time model: every round's forecasts are committed, as in `SkillLedger`. A period closes `maxAge` after its end, because
/// the oracle's `maxAge` is the limit for a round's report. The seed feed's first price after that selects the round
/// that is rated. Unlike a block hash, that price stays readable, so nobody can get another selection by waiting.
///
/// Guarantees
/// - R13 Only the drawn round of a period counts. No member knows it when signing, and no sender can choose it.
///
/// Trusts: the seed feed, to publish prices that members can neither foresee nor choose. While that feed is silent,
/// nothing is rated. When the DAO changes it, or its proxy turns to an aggregator with a past, a period that is still
/// undrawn gets another seed.
contract SampledSkillLedger is SkillLedger, ISampledSkillLedger {
    uint64 public immutable override sampleRounds;

    mapping(uint64 period => uint64 round) private _drawn;

    /// @param newSampleRounds From 2 to the rounds of one epoch.
    constructor(
        ICommittee newCommittee,
        IRiskOracle newOracle,
        Duration newGapLimit,
        Duration newEpochLength,
        WeightRule.Policy memory newPolicy,
        uint64 newSampleRounds
    ) SkillLedger(newCommittee, newOracle, newGapLimit, newEpochLength, newPolicy) {
        uint256 epochRounds = newEpochLength.toSeconds() / newOracle.roundLength().toSeconds();
        requireInRange("sampleRounds", newSampleRounds, 2, epochRounds);

        sampleRounds = newSampleRounds;
    }

    function draw(uint64 round, uint80 feedRoundId) external override returns (uint64 drawn) {
        // Check:
        uint64 period = round / sampleRounds;
        if (_drawn[period] != 0) revert AlreadyDrawn(round, _drawn[period]);

        uint64 first = round - (round % sampleRounds);
        uint256 deadline = (first + sampleRounds) * oracle.roundLength().toSeconds() + oracle.maxAge().toSeconds();
        if (block.timestamp <= deadline) revert WindowNotOver(deadline, block.timestamp);

        address feed = seedFeed();
        if (feed == address(0)) revert NoSeedFeed();
        FeedReader.Round memory seed = FeedWalk.firstAfter(feed, deadline, feedRoundId);

        // Effect:
        drawn = first + uint64(uint256(keccak256(abi.encode(period, seed.answer, seed.updatedAt))) % sampleRounds);
        _drawn[period] = drawn;
        emit RoundDrawn(drawn, feed, seed.id);
    }

    /// @notice Counts observations as `SkillLedger` does, but only those of a drawn round.
    function account(
        IRiskOracle.Report calldata report,
        bytes32 committeeDigest,
        bytes32 marketsDigest
    ) public override {
        uint64 drawn = drawnRound(report.round);
        if (report.round != drawn) revert RoundNotDrawn(report.round, drawn);

        super.account(report, committeeDigest, marketsDigest);
    }

    function drawnRound(uint64 round) public view override returns (uint64) {
        return _drawn[round / sampleRounds];
    }

    /// @dev A pool's loss feed would not do, because anybody may add a round to it.
    function seedFeed() public view override returns (address) {
        MarketId[] memory ids = oracle.marketIds();

        for (uint256 i = 0; i < ids.length; ++i) {
            IRiskOracle.Market memory market = oracle.marketOf(ids[i]);
            if (market.kind == MarketKind.Collateral || market.kind == MarketKind.Peg) return market.referenceFeed;
        }

        return address(0);
    }
}
