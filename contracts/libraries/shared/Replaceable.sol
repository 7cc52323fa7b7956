// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {AccessControl} from "@openzeppelin/contracts/access/AccessControl.sol";
import {IAccessControl} from "@openzeppelin/contracts/access/IAccessControl.sol";

/// @title Replaceable
/// @notice The roles of a contract whose place a successor can take.
///
/// Guarantees
/// - U3 Each role that is granted or revoked after a successor's creation is granted or revoked there too, at the takeover.
/// - U4 One successor is appointed at a time. After its takeover, every call that needs or changes a role reverts.
abstract contract Replaceable is AccessControl {
    /// @dev A role, and an account that has gained or lost it.
    struct RoleChange {
        bytes32 role;
        address account;
    }

    /// @dev The two roles of an appointment.
    bytes32 private constant APPOINTEE_ROLE = keccak256("SUCCESSOR_ROLE");
    bytes32 private constant BRAKE_ROLE = keccak256("DISABLER_ROLE");

    /// @notice Returns how often a role was granted or revoked since the constructor.
    uint256 public roleChangeCount;

    mapping(uint256 number => RoleChange) private _roleChanges;
    address private _appointee;
    /// @dev Zero until the takeover.
    address private _successor;

    /// @notice A successor has taken this contract's place.
    /// @custom:advice Send the call to `successor`.
    error ReplacedBy(address successor);

    /// @notice Ends all commands to this contract, and repeats the later changes of its roles on the caller. Only the
    /// appointed successor, which makes this contract its admin for the length of the call.
    /// @param firstChange What `roleChangeCount` returned when the successor was created.
    function handOver(uint256 firstChange) external onlyRole(APPOINTEE_ROLE) {
        // Effect:
        _successor = msg.sender;

        // Interaction: the successor's own roles here are only its appointment.
        for (uint256 i = firstChange; i < roleChangeCount; ++i) {
            bytes32 role = _roleChanges[i].role;
            address account = _roleChanges[i].account;
            if (account == msg.sender) continue;

            IAccessControl next = IAccessControl(msg.sender);
            (hasRole(role, account) ? next.grantRole : next.revokeRole)(role, account);
        }
    }

    function _grantRole(bytes32 role, address account) internal virtual override returns (bool) {
        address appointee = _appointee;
        if (role == APPOINTEE_ROLE && account != appointee) {
            if (_revokeRole(role, appointee)) _revokeRole(BRAKE_ROLE, appointee);
            _appointee = account;
        }

        // No successor is older than what the constructor grants.
        if (address(this).code.length > 0) _noteChange(role, account);
        return super._grantRole(role, account);
    }

    function _revokeRole(bytes32 role, address account) internal virtual override returns (bool isChanged) {
        _requireInForce();

        isChanged = super._revokeRole(role, account);
        if (isChanged) _noteChange(role, account);
    }

    function _checkRole(bytes32 role) internal view virtual override {
        _requireInForce();
        super._checkRole(role);
    }

    function _requireInForce() internal view {
        address successor = _successor;
        if (successor != address(0)) revert ReplacedBy(successor);
    }

    function _noteChange(bytes32 role, address account) private {
        RoleChange storage change = _roleChanges[roleChangeCount++];
        change.role = role;
        change.account = account;
    }
}
