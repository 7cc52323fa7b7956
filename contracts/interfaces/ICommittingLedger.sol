// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {IForecastLog} from "./IForecastRecord.sol";
import {IRiskOracle} from "./IRiskOracle.sol";

/// @notice What a skill ledger adds that binds each member to one forecast a round (R14). Ledgers up to 0.8.0 lack it, and
/// a member can choose there after the outcome which of several witnessed forecasts counts.
interface ICommittingLedger is IForecastLog {
    /// @notice Keepers search for forecasts from the round's block on, so an earlier one would be known only to its signer.
    error CommittedTooEarly(uint256 current, uint256 earliest);
    /// @notice A later forecast could follow a part of the outcome.
    error CommittedTooLate(uint256 current, uint256 latest);
    /// @notice A round counts for all members that have a commitment in it, or for none. Bit i stands for member i.
    error NotAllCommitted(uint256 brought, uint256 committed);
    /// @notice These members are committed to other scores, or to those of another time or configuration.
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
