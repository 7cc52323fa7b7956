// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {IRiskCanceller} from "./IRiskCanceller.sol";

/// @notice A canceller under which the terms at a proposal's snapshot decide for good. A DAO ends it with `retire`, and it
/// then keeps its role for the older proposals. The canceller of release 0.7.0 has none of these functions.
interface IRetirableCanceller is IRiskCanceller {
    /// @notice The canceller has never been activated, so there is nothing to retire.
    /// @custom:advice Leave `retire` out of the proposal. An inactive canceller cancels nothing, and the DAO can simply
    /// revoke its role.
    error NeverActivated();

    /// @notice The gate holds only for proposals whose snapshot is not later than `gatedUntil`, in the governor's clock.
    event Retired(uint48 gatedUntil);

    /// @notice Ends the gate for the proposals that are made after a notice of two voting periods, a voting delay and the
    /// timelock's delay. In release 0.8.0, the notice is one voting period. All earlier proposals keep
    /// their quorum. Only the timelock may call it, and a proposal that does nothing else needs only the normal quorum.
    /// A second call changes nothing. `activate` takes the retirement back.
    function retire() external;

    /// @notice As `cancel`, but without the calls, which may be too large for a transaction. In a `TimelockController`,
    /// the proposal must be queued, and counts as exempt only if somebody has called `IExemptionRecord.recordExemption`.
    /// @param operationId The id of the proposal's operation in the timelock. It is ignored in a guardian's seat.
    function cancelById(uint256 proposalId, bytes32 operationId) external;

    /// @notice After a retirement, the latest snapshot that is still gated. Zero while the gate is not retired.
    function gatedUntil() external view returns (uint48);

    /// @notice The contract in which this one needs a role: the DAO's timelock, or a `GuardianSeat`.
    function roleSource() external view returns (address);

    /// @notice That role. It is `CANCELLER_ROLE`, or `PROPOSER_ROLE` in a timelock from before OpenZeppelin 4.6.
    function role() external view returns (bytes32);

    /// @notice As `isExempt`, but with the exempt targets that stood at the snapshot of this proposal.
    function isExemptFor(
        uint256 proposalId,
        address[] calldata targets,
        uint256[] calldata values,
        bytes[] calldata calldatas
    ) external view returns (bool);
}
