// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice What a pause adapter has besides where the rungs below Freeze stop loans in the whole pool, and a freeze stops
/// only one asset. Its `raise` must set those rungs for a frozen asset too.
interface ILendingPauseAdapter {
    /// @notice Whether the pool still makes loans that the rungs below Freeze would stop.
    function isPoolLending() external view returns (bool);
}
