// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice What `SeatCanceller` reads of Compound's timelock, which Venus uses too.
interface ICompoundTimelockDelay {
    /// @notice The seconds that a queued call must wait.
    function delay() external view returns (uint256);
}
