// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

/// @notice A route of a kind that Breakwater does not know, which says that it holds 1,000 units.
contract UnknownRouteDouble {
    function realAssets() external pure returns (uint256) {
        return 1_000;
    }
}
