// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {IAavePool} from "./IAavePool.sol";

/// @notice What an Aave v3 pool says of one loan, and how another account repays it.
interface IAaveLoans is IAavePool {
    function repay(
        address asset,
        uint256 amount,
        uint256 interestRateMode,
        address onBehalfOf
    ) external returns (uint256);

    function flashLoanSimple(
        address receiver,
        address asset,
        uint256 amount,
        bytes calldata params,
        uint16 referralCode
    ) external;

    /// @dev Values are in the pool's base currency, the health factor in wad.
    function getUserAccountData(
        address user
    )
        external
        view
        returns (
            uint256 totalCollateral,
            uint256 totalDebt,
            uint256 availableBorrows,
            uint256 liquidationThreshold,
            uint256 ltv,
            uint256 healthFactor
        );

    /// @return Two bits for each reserve id: the lower one if the user owes it, the higher one if it is collateral.
    function getUserConfiguration(address user) external view returns (uint256);

    function getUserEMode(address user) external view returns (uint256);

    function getEModeCategoryCollateralConfig(
        uint8 id
    ) external view returns (uint16 ltv, uint16 liquidationThreshold, uint16 liquidationBonus);

    function getReserveAddressById(uint16 id) external view returns (address);

    /// @return Zero for an asset that is not listed.
    function getReserveAToken(address asset) external view returns (address);

    function getReserveVariableDebtToken(address asset) external view returns (address);
}

/// @notice The part of Aave's PoolAddressesProvider that leads to the sentinel.
interface IAaveSentinelProvider {
    /// @return Zero on a chain without a sequencer.
    function getPriceOracleSentinel() external view returns (address);
}

/// @notice Aave's PriceOracleSentinel.
interface IAaveSentinel {
    /// @return False while the sequencer is down, and for a grace period afterwards.
    function isLiquidationAllowed() external view returns (bool);
}
