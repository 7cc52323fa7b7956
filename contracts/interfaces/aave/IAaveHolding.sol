// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {IAavePool} from "./IAavePool.sol";
import {IAavePoolConfigurator} from "./IAavePoolConfigurator.sol";

/// @notice What only holds ask of Aave v3's pool.
interface IAaveHoldingPool is IAavePool {
    /// @notice Returns how many reserve ids were ever given out.
    function getReservesCount() external view returns (uint256);
}

/// @notice What only holds ask of Aave v3's configurator.
interface IAaveHoldingConfigurator is IAavePoolConfigurator {
    /// @notice Ends the reserve's grace period at once.
    function disableLiquidationGracePeriod(address asset) external;
}
