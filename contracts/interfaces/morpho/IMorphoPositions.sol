// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice What Morpho Blue says of one account in a market.
interface IMorphoPositions {
    function position(
        bytes32 id,
        address account
    ) external view returns (uint256 supplyShares, uint128 borrowShares, uint128 collateral);
}
