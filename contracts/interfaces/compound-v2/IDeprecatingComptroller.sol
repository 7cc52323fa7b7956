// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice What decides whether Compound, or a fork with its rule, lets anybody liquidate all loans of a market.
interface IDeprecatingComptroller {
    /// @notice Whether the market's collateral factor is 0, its reserve factor is 100 %, and its borrowing is paused.
    function isDeprecated(address market) external view returns (bool);

    /// @notice The first two fields of a market's record.
    function markets(address market) external view returns (bool isListed, uint256 collateralFactor);
}
