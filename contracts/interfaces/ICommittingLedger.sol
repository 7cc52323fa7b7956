// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {IForecastLog} from "./IForecastRecord.sol";
import {IRiskOracle} from "./IRiskOracle.sol";

/// @notice What a skill ledger adds that binds each member to one forecast a round (R14). Ledgers up to 0.8.0 lack it, and
/// a member can choose there after the outcome which of several witnessed forecasts counts.
interface ICommittingLedger is IForecastLog {
    /// @notice The chain's time is still before the report's `observedAt`. Keepers search for commitments only from
    /// that time on, and would miss this one.
    /// @custom:advice Call `commit` again from `earliest` on, within half a round.
    error CommittedTooEarly(uint256 current, uint256 earliest);

    /// @notice More than half a round has passed since the observation, so a forecast could already reflect a part of
    /// the outcome.
    /// @custom:advice These forecasts can no longer be committed. In later rounds, call `commit` within half a round of
    /// `observedAt`.
    error CommittedTooLate(uint256 current, uint256 latest);

    /// @notice The report does not have exactly the members that are committed in this round. Bit i of each bitmap
    /// stands for member i.
    /// @custom:advice Bring the members in `committed`, with their scores from the round's `ForecastsCommitted` events.
    /// If `committed` is zero although the digests and `observedAt` are right, the round cannot be counted.
    error NotAllCommitted(uint256 brought, uint256 committed);

    /// @notice The report's scores, time or configuration differ from what these members are committed to. Bit i stands
    /// for member i.
    /// @custom:advice Rebuild the report from the round's `ForecastsCommitted` events, and pass the two digests that
    /// make up their `configDigest`. The oracle's event takes precedence over the ledger's.
    error OtherForecasts(uint256 members);

    /// @notice Commits members that the round's report has left out. Anyone may, until half a round after the observation.
    /// It passes over a member that has a commitment already, and the oracle's report replaces an earlier one.
    /// @param report As for the oracle, with any number of observations. Its `marketMask` is not read.
    /// @param committeeDigest The committee under which they were signed.
    /// @param marketsDigest The market set under which they were signed.
    function commit(IRiskOracle.Report calldata report, bytes32 committeeDigest, bytes32 marketsDigest) external;

    /// @notice The members whose forecasts `account` must bring for an observation. Bit i stands for member i.
    function committedMembers(bytes32 configDigest, uint64 observedAt) external view returns (uint32);
}
