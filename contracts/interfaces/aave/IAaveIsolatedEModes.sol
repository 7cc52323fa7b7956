// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice The getter that Aave v3.7 adds to the pool.
interface IAaveIsolatedEModes {
    /// @return Whether collateral outside the category has an LTV of 0 for the category's borrowers.
    function getIsEModeCategoryIsolated(uint8 id) external view returns (bool);
}
