// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice What an Aave v3 pool counts against a reserve's caps.
interface IAaveUsage {
    /// @dev Aave returns a longer tuple; these are its leading members.
    struct ReserveData {
        uint256 configuration;
        uint128 liquidityIndex;
        uint128 currentLiquidityRate;
        uint128 variableBorrowIndex;
        uint128 currentVariableBorrowRate;
        uint128 currentStableBorrowRate;
        uint40 lastUpdateTimestamp;
        uint16 id;
        address aTokenAddress;
        address stableDebtTokenAddress;
        address variableDebtTokenAddress;
        address interestRateStrategyAddress;
        uint128 accruedToTreasury;
    }

    function getReserveData(address asset) external view returns (ReserveData memory);

    /// @return The liquidity index as of now, in ray.
    function getReserveNormalizedIncome(address asset) external view returns (uint256);
}
