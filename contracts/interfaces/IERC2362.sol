// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice The pull oracle interface of ERC-2362.
interface IERC2362 {
    /// @notice Returns the latest value for an id, its time in unix seconds, and a status to check before using it.
    /// @param id What is asked for.
    /// @return value The newest value.
    /// @return timestamp When it was set.
    /// @return status 200 if the value may be used, 404 if there is none (yet); other codes are the provider's.
    function valueFor(bytes32 id) external view returns (int256 value, uint256 timestamp, uint256 status);
}
