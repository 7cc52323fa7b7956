// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice An OpenZeppelin Governor does not store a proposal's calls, so `cancelById` cannot see that they are exempt.
/// Whoever wants an exempt proposal to pass at the normal quorum therefore shows its calls to the canceller once.
interface IExemptionRecord {
    /// @notice One of the given calls sends ether, or was not exempt at the proposal's snapshot.
    /// @custom:advice Check that the calls are the proposal's. If they are, no exemption can be recorded, and the
    /// proposal needs the quorum of its class.
    error ProposalNotExempt(uint256 proposalId);

    /// @notice These calls have already been recorded as exempt for this proposal.
    /// @custom:advice Nothing more is needed, as long as the calls and the description's hash are the proposal's.
    error ExemptionRecordedAlready(uint256 proposalId);

    /// @notice If these calls are the proposal's, the canceller can never cancel it.
    event ExemptionRecorded(uint256 indexed proposalId, bytes32 descriptionHash);

    /// @notice Protects an exempt proposal from `cancelById`. Anybody may call it once the proposal is made, and somebody
    /// must do so before it is queued. Calls that are not the proposal's protect nothing.
    /// @param descriptionHash `keccak256` of the description's bytes. It and the calls are those that `queue` takes.
    function recordExemption(
        uint256 proposalId,
        address[] calldata targets,
        uint256[] calldata values,
        bytes[] calldata calldatas,
        bytes32 descriptionHash
    ) external;

    /// @notice Whether the calls of this operation of the timelock were recorded as exempt for this proposal.
    function isExemptionRecorded(uint256 proposalId, bytes32 operationId) external view returns (bool);
}
