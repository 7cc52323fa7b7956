// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {IRiskOracle} from "../interfaces/IRiskOracle.sol";
import {Bps} from "../types/Bps.sol";
import {Duration} from "../types/Duration.sol";
import {MarketId, MarketKind, toMarketId} from "../types/MarketId.sol";
import {Seat} from "../types/Seat.sol";

/// @title MockRiskOracle
/// @notice For tests only: anybody sets its scores. Readers get what `RiskOracle` would answer, and a score goes stale after
/// two hours. The real steward and guardian accept it, as the oracle of seven members. It takes no reports and keeps no past
/// market sets.
contract MockRiskOracle is IRiskOracle {
    error NotMocked();

    Duration public constant override roundLength = Duration.wrap(1 hours);
    Duration public constant override maxAge = Duration.wrap(2 hours);
    uint8 public constant memberCount = 7;

    MarketId[] private _ids;
    mapping(MarketId marketId => Market) private _markets;
    mapping(MarketId marketId => ScoreRecord) private _records;

    /// @notice Lists a collateral of a lending pool. Its event is a fall by 5 % within a day.
    function list(address target, address asset) external returns (MarketId marketId) {
        bytes32 subject = bytes32(uint256(uint160(asset)));
        marketId = toMarketId(block.chainid, MarketKind.Collateral, target, subject);
        if (_markets[marketId].target != address(0)) revert DuplicateMarket(marketId);
        if (target == address(0)) revert TargetZero(marketId);
        _ids.push(marketId);
        _markets[marketId] = Market({
            kind: MarketKind.Collateral,
            target: target,
            subject: subject,
            threshold: Bps.wrap(5_00),
            horizon: Duration.wrap(1 days),
            referenceFeed: asset
        });
    }

    /// @notice A fresh score on which all members agree. Each call is a new round. The market need not be listed.
    function setScore(MarketId marketId, uint16 scoreBps) external {
        setScore(marketId, scoreBps, 0, false);
    }

    /// @notice The same with a spread, and with the flag for degraded inputs.
    function setScore(MarketId marketId, uint16 scoreBps, uint16 spreadBps, bool degraded) public {
        if (scoreBps > 100_00) revert ScoreOutOfRange(0, 0, scoreBps);
        if (spreadBps > 100_00) revert ScoreOutOfRange(0, 0, spreadBps);
        // Safe casts, here and below: seconds and block numbers fit 64 bits.
        uint64 round = uint64(block.timestamp / roundLength.toSeconds());
        uint64 next = _records[marketId].round + 1;
        _records[marketId] = ScoreRecord({
            score: Bps.wrap(scoreBps),
            spread: Bps.wrap(spreadBps),
            contributors: memberCount,
            models: memberCount,
            outOfDistribution: false,
            degraded: degraded,
            round: round > next ? round : next,
            observedAt: uint64(block.timestamp),
            blockNumber: uint64(block.number)
        });
    }

    function score(MarketId marketId) external view override returns (ScoreRecord memory record, Status status) {
        record = _records[marketId];
        if (record.round == 0) status = Status.Unknown;
        else if (record.observedAt + maxAge.toSeconds() < block.timestamp) status = Status.Stale;
        else status = record.degraded ? Status.Degraded : Status.Fresh;
    }

    function scoreNoOlderThan(
        MarketId marketId,
        Duration age
    ) external view override returns (ScoreRecord memory record) {
        record = _records[marketId];
        if (record.round == 0) revert ScoreUnknown(marketId);
        if (record.observedAt + age.toSeconds() < block.timestamp) {
            revert ScoreTooOld(marketId, record.observedAt, block.timestamp - age.toSeconds());
        }
    }

    function marketIds() external view override returns (MarketId[] memory) {
        return _ids;
    }

    function marketOf(MarketId marketId) external view override returns (Market memory market) {
        market = _markets[marketId];
        if (market.target == address(0)) revert MarketNotListed(marketId);
    }

    /// @notice It is its own committee.
    function committee() external view returns (address) {
        return address(this);
    }

    /// @notice Says f = 2, and names no member: no emergency order is valid.
    function roster(
        uint256 memberBitmap
    ) external pure returns (bytes32, uint8 faults, uint8, uint8, Seat[] memory, bytes32[] memory) {
        if (memberBitmap != 0) revert NotMocked();
        return (0, 2, 1, 1, new Seat[](0), new bytes32[](0));
    }

    function submit(Report calldata) external pure override {
        revert NotMocked();
    }

    function marketsAt(bytes32) external pure override returns (MarketId[] memory) {
        revert NotMocked();
    }

    function eventAt(bytes32, MarketId) external pure override returns (Market memory) {
        revert NotMocked();
    }

    function marketsDigest() external pure override returns (bytes32) {
        revert NotMocked();
    }

    function marketsVersion() external pure override returns (uint32) {
        revert NotMocked();
    }

    function configDigest() external pure override returns (bytes32) {
        revert NotMocked();
    }

    function domainSeparator() external pure override returns (bytes32) {
        revert NotMocked();
    }
}
