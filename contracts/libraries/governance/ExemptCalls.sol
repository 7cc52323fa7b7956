// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ICommittee} from "../../interfaces/ICommittee.sol";
import {IDeleverager} from "../../interfaces/IDeleverager.sol";
import {IModelRegistry} from "../../interfaces/IModelRegistry.sol";
import {IPauseGuardian} from "../../interfaces/IPauseGuardian.sol";
import {IProposalOracle} from "../../interfaces/IProposalOracle.sol";

/// @notice The functions whose calls a DAO can exempt from the gate (V3): those that can neither create a score nor lower a
/// class. No other function can be exempt on any contract. Whatever names members, models or oracles stays gated, as do
/// roles, bonds, policies, upgrades and whatever carries calls.
library ExemptCalls {
    /// @notice All of them.
    uint256 internal constant ALL = (1 << 5) - 1;

    /// @notice The bit that stands for a function; zero for one that is never exempt.
    function bitOf(bytes4 selector) internal pure returns (uint256) {
        if (selector == ICommittee.suspend.selector) return 1 << 0;
        if (selector == IModelRegistry.retire.selector) return 1 << 1;
        if (selector == IProposalOracle.retire.selector) return 1 << 2;
        // The steward's and that of the trailing caps too.
        if (selector == IPauseGuardian.disable.selector) return 1 << 3;
        if (selector == IDeleverager.disable.selector) return 1 << 4;
        return 0;
    }
}
