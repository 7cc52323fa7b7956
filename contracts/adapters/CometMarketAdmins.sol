// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IMarketAdminPermissionChecker} from "../interfaces/comet/IMarketAdminPermissionChecker.sol";

/// @title CometMarketAdmins
/// @notice Admits several market admins to Compound v3. All markets of a chain share one Configurator, and its own permission
/// contract admits one caller: without this one, only the adapter named last could write.
///
/// It stands before that permission contract and keeps it: whoever is market admin there stays so, and pausing the role
/// there stops everybody admitted here too; naming nobody there does not. The DAO names this contract as permission checker
/// in both the Configurator and the proxy admin.
///
/// Trusts: the owner of that contract (the DAO's timelock) to admit only code that is bounded as the adapters are. The role
/// reaches every market of the Configurator.
contract CometMarketAdmins {
    error OnlyOwner(address caller, address owner);

    /// @notice Emitted when the owner of Compound's permission contract admits `caller` as a market admin, or withdraws
    /// that admission.
    event AdmissionSet(address indexed caller, bool admitted);

    /// @notice Compound's own permission contract.
    IMarketAdminPermissionChecker public immutable checker;
    /// @notice Returns whether the caller is admitted here as a market admin, even while Compound has paused that role.
    mapping(address caller => bool) public isAdmitted;

    constructor(IMarketAdminPermissionChecker newChecker) {
        checker = newChecker;
    }

    /// @notice Admits a caller, or no longer. Only the owner of Compound's own permission contract.
    function setAdmission(address caller, bool admitted) external {
        address owner = checker.owner();
        if (msg.sender != owner) revert OnlyOwner(msg.sender, owner);

        isAdmitted[caller] = admitted;
        emit AdmissionSet(caller, admitted);
    }

    /// @notice Reverts, as Compound's own contract does, unless the caller may update markets now.
    function checkUpdatePermission(address caller) external view {
        checker.checkUpdatePermission(isAdmitted[caller] ? checker.marketAdmin() : caller);
    }
}
