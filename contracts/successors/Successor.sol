// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {CodeStore} from "../libraries/shared/CodeStore.sol";
import {MarketId} from "../types/MarketId.sol";
import {Successions} from "./Successions.sol";

/// @title Successor
/// @notice What all contracts share that take the place of a live one.
///
/// Time model: a successor reads its predecessor in the transaction in which it takes over, and not when that is proposed.
///
/// Guarantees
/// - U1 A takeover needs both the predecessor's admin, who appoints the successor, and the installer, who chooses the
///   moment. It happens once, and disables the predecessor.
/// - U2 A takeover changes no policy but for its adapter, and nothing in the protocol. Calm values, limits and spent budgets
///   carry over, and what was disabled stays disabled.
///
/// Trusts: the predecessor's views, and the installer to name an adapter that holds the roles of the former one.
abstract contract Successor {
    /// @notice The last argument of a successor's constructor.
    struct Succession {
        Successions successions;
        address predecessor;
        address installer;
    }

    /// @notice The contract that this one replaces.
    address public immutable predecessor;
    /// @notice Calls `takeOver`. For a hook it is the pool's admin, so that the pool's roles move in the same transaction.
    address public immutable installer;
    Successions private immutable _successions;

    mapping(bytes32 policyHash => address code) private _storedPolicies;

    /// @notice Somebody else has called `takeOver`.
    error OnlyInstaller(address caller, address installer);
    /// @notice An enabled policy names another adapter than the one that is replaced. Disable that policy first.
    error ForeignAdapter(MarketId marketId, address adapter);

    constructor(Succession memory succession) {
        _successions = succession.successions;
        predecessor = succession.predecessor;
        installer = succession.installer;
    }

    /// @dev Reverts unless this contract is appointed, and is the first to take over (U1).
    function _announceTakeover() internal {
        if (msg.sender != installer) revert OnlyInstaller(msg.sender, installer);

        address former = predecessor;
        _successions.announce({authority: former, predecessor: former, successor: address(this)});
    }

    /// @dev Storing policies takes most of a takeover's gas, so anybody may do it beforehand. A policy that has changed
    /// since then has another hash, and is stored anew.
    function _storeOnce(bytes memory policy) internal returns (address code) {
        bytes32 policyHash = keccak256(policy);
        code = _storedPolicies[policyHash];
        if (code != address(0)) return code;

        code = CodeStore.write(policy);
        _storedPolicies[policyHash] = code;
    }
}
