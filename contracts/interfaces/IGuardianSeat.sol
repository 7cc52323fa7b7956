// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice Holds the guardian's seat of Compound's or Venus's governor, and shares it between the DAO's guardian and the
/// holders of `CANCELLER_ROLE`.
interface IGuardianSeat {
    /// @notice The caller lacks the right to make this call. A guardian loses its rights after `guardianExpiration`.
    /// @custom:advice Call `cancel` as the guardian or with CANCELLER_ROLE, and `setGuardian` through the DAO's
    /// timelock. On Venus the guardian may call `setGuardian` too, but not with a later expiration than its own.
    error NotAllowed(address caller);

    /// @notice `guardian` may cancel any proposal until `expiration`, in Unix seconds.
    event GuardianSet(address indexed guardian, uint96 expiration);

    /// @notice Copies the governor's present guardian, with its expiration. The timelock calls it just before it gives this
    /// contract the seat. It changes nothing while the governor names this contract.
    function adoptGuardian() external;

    /// @notice Replaces the guardian. The timelock may call it, and so may the guardian on Venus, where it always could.
    function setGuardian(address newGuardian, uint96 newExpiration) external;

    /// @notice Cancels a proposal in the governor. The guardian and the holders of `CANCELLER_ROLE` may call it.
    function cancel(uint256 proposalId) external;

    /// @notice The governor whose seat this is.
    function governor() external view returns (address);

    /// @notice Who held the seat before this contract, or its successor.
    function guardian() external view returns (address);

    /// @notice The last second in which `guardian` may act.
    function guardianExpiration() external view returns (uint96);

    /// @notice Whether the governor lets this contract cancel proposals now.
    function isHeld() external view returns (bool);
}
