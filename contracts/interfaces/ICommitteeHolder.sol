// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {IRoster} from "./IRoster.sol";

/// @notice An oracle, or a mirror of one, that says whose observations it takes.
interface ICommitteeHolder {
    /// @notice Returns the committee whose signed observations the oracle accepts.
    function committee() external view returns (IRoster);
}
