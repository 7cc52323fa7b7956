// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IAccessControl} from "@openzeppelin/contracts/access/IAccessControl.sol";

/// @title Successions
/// @notice Says which contract has replaced which, so that nodes follow a replacement by themselves. A deployed contract
/// cannot point at its successor, and endpoints do not serve old logs. All deployments of a chain share this contract.
///
/// Trusts: nobody. Each entry is kept under the contract whose roles allowed it, and a reader chooses which one to believe.
/// @dev Nodes know its address, which follows from its bytecode. So that bytecode must never change.
contract Successions {
    /// @notice The DAO grants it on a contract to the successor that may take its place.
    bytes32 public constant SUCCESSOR_ROLE = keccak256("SUCCESSOR_ROLE");
    bytes32 private constant ADMIN_ROLE = 0;

    /// @notice Zero until the predecessor is replaced. The authority is the predecessor itself, or for a ledger, which has
    /// no roles, its committee.
    mapping(address authority => mapping(address predecessor => address)) public successorOf;

    /// @notice The caller is neither the authority's admin nor its appointed successor.
    error NotAppointed(address caller, address authority);
    /// @notice A contract is replaced only once.
    error AlreadyReplaced(address predecessor, address successor);

    /// @notice The successor acts in the predecessor's place from now on.
    event Replaced(address indexed authority, address indexed predecessor, address indexed successor);

    /// @notice Enters a replacement. Only an account with the authority's admin role or its SUCCESSOR_ROLE.
    function announce(address authority, address predecessor, address successor) external {
        // Check:
        IAccessControl roles = IAccessControl(authority);
        if (!roles.hasRole(ADMIN_ROLE, msg.sender) && !roles.hasRole(SUCCESSOR_ROLE, msg.sender)) {
            revert NotAppointed(msg.sender, authority);
        }

        address entered = successorOf[authority][predecessor];
        if (entered != address(0)) revert AlreadyReplaced(predecessor, entered);

        // Effect:
        successorOf[authority][predecessor] = successor;
        emit Replaced(authority, predecessor, successor);
    }
}
