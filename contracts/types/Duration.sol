// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice A length of time in seconds.
type Duration is uint32;

using {toSeconds} for Duration global;

/// @notice Returns the number of seconds as a plain integer.
function toSeconds(Duration a) pure returns (uint256) {
    return Duration.unwrap(a);
}
