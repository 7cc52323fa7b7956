// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {Bps} from "../types/Bps.sol";
import {Duration} from "../types/Duration.sol";
import {MarketId} from "../types/MarketId.sol";
import {IRiskOracle} from "./IRiskOracle.sol";

/// @notice A condition that a proposal carries as one of its own calls: "apply only if the score is still below x".
interface IScoreCondition {
    /// @notice The constructor's oracle is the zero address.
    /// @custom:advice Pass the address of the `RiskOracle` that scores the markets.
    error ZeroOracle();

    /// @notice The market's score is missing, stale, or flagged for degraded or unfamiliar inputs, as `status` says.
    /// @custom:advice Execute the proposal again after a report with a fresh score. If the oracle does not list
    /// `marketId`, list it or make a new proposal with the right id.
    error ScoreNotFresh(MarketId marketId, IRiskOracle.Status status);

    /// @notice The market's score is older than the `maxAge` in the proposal's condition.
    /// @custom:advice Execute the proposal again soon after the next report. If reports always arrive later than
    /// `maxAge`, make a new proposal with a longer one.
    error ScoreTooOld(MarketId marketId, uint64 observedAt, uint256 earliest);

    /// @notice The market's score plus its spread is not below the bound in the proposal's condition.
    /// @custom:advice Execute the proposal again when the risk has fallen below `boundBps`. To act at the present risk,
    /// make a new proposal with a higher bound.
    error ScoreNotBelow(MarketId marketId, uint256 riskBps, uint256 boundBps);

    /// @notice Reverts unless the market has a fresh score, observed at most `maxAge` ago, and score + spread is below
    /// `bound`. A timelock executes a proposal's calls all or none, so with this among them none is made while it does not
    /// hold; whoever executes may try again.
    function requireScoreBelow(MarketId marketId, Bps bound, Duration maxAge) external view;

    /// @notice Returns the oracle from which `requireScoreBelow` reads scores.
    function oracle() external view returns (IRiskOracle);
}
