// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {IShadowLedger} from "./IShadowLedger.sol";

/// @notice What a shadow ledger adds that binds each key to one forecast for a model and round (R14). Those up to 0.8.0 lack
/// it, and a member can choose there after the outcome which forecast counts, if any.
interface ICommittingShadowLedger {
    /// @notice Keepers search for forecasts from the round's block on, so an earlier one would be known only to its signer.
    error CommittedTooEarly(uint256 current, uint256 earliest);
    /// @notice A later forecast could follow a part of the outcome.
    error CommittedTooLate(uint256 current, uint256 latest);
    /// @notice The key has no commitment for this model and round, or one to another forecast.
    error NotCommitted(address signer, uint64 round);

    /// @notice Emitted when a forecast becomes its key's only one for the model and round. It has all that `account` needs, so
    /// the signer cannot keep it from being counted.
    event ShadowCommitted(uint64 indexed round, IShadowLedger.ShadowObservation observation, bytes32 r, bytes32 vs);

    /// @notice Commits a member's key to a forecast. Anyone may, until half a round after the observation. The first stands.
    function commit(IShadowLedger.ShadowObservation calldata observation, bytes32 r, bytes32 vs) external;

    /// @notice The EIP-712 digest to which a key is committed; zero if there is none.
    function commitmentOf(bytes32 modelHash, address signer, uint64 round) external view returns (bytes32);

    /// @notice No later round has a commitment, so a keeper need not search for their events.
    function newestRound() external view returns (uint64);
}
