// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Replaceable} from "../libraries/shared/Replaceable.sol";
import {Successor} from "./Successor.sol";

/// @title HookSuccessor
/// @notice A successor that has roles. It starts with those that its constructor names, and at the takeover it follows what
/// the DAO has decided on the predecessor since then (U3).
///
/// A predecessor of release 0.8.0 or earlier keeps no list of changes. There a successor sees only which of its own holders
/// were dismissed. It refuses to take over if that is its admin, because nobody could govern it.
abstract contract HookSuccessor is Replaceable, Successor {
    uint256 private _firstChange;
    /// @dev The predecessor; zero if it keeps no list.
    Replaceable private _former;
    /// @dev The roles that an account held on both contracts at the creation, where the predecessor keeps no list.
    mapping(uint256 number => RoleChange) private _sharedRoles;
    uint256 private _sharedRoleCount;

    /// @notice The admin has lost that role on the predecessor. Create a successor with the new admin.
    error AdminDismissed();

    constructor(Succession memory succession, address admin, address brake) Successor(succession) {
        bytes memory question = abi.encodeCall(Replaceable(predecessor).roleChangeCount, ());
        (bool hasAnswered, bytes memory count) = predecessor.staticcall(question);

        if (hasAnswered && count.length == 32) {
            _former = Replaceable(predecessor);
            _firstChange = abi.decode(count, (uint256));
        } else {
            _noteSharedRoles(admin);
            _noteSharedRoles(brake);
        }
    }

    /// @dev The last step of a takeover, because the predecessor takes no command after it (U4).
    function _takeOverRoles() internal {
        for (uint256 i = 0; i < _sharedRoleCount; ++i) {
            bytes32 role = _sharedRoles[i].role;
            address account = _sharedRoles[i].account;
            if (_holdsOnPredecessor(role, account)) continue;
            if (role == DEFAULT_ADMIN_ROLE) revert AdminDismissed();

            _revokeRole(role, account);
        }

        Replaceable former = _former;
        if (address(former) == address(0)) return;

        _grantRole(DEFAULT_ADMIN_ROLE, address(former));
        former.handOver(_firstChange);
        _revokeRole(DEFAULT_ADMIN_ROLE, address(former));
    }

    function _holdsOnPredecessor(bytes32 role, address account) internal view returns (bool) {
        return Replaceable(predecessor).hasRole(role, account);
    }

    function _noteSharedRoles(address account) private {
        bytes32[4] memory roles = [
            DEFAULT_ADMIN_ROLE,
            keccak256("CONFIGURATOR_ROLE"),
            keccak256("DISABLER_ROLE"),
            keccak256("CANCELLER_ROLE")
        ];

        for (uint256 i = 0; i < roles.length; ++i) {
            if (_holdsOnPredecessor(roles[i], account))
                _sharedRoles[_sharedRoleCount++] = RoleChange(roles[i], account);
        }
    }
}
