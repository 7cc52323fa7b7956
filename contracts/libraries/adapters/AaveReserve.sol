// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IAavePool} from "../../interfaces/aave/IAavePool.sol";
import {IAavePoolAddressesProvider} from "../../interfaces/aave/IAavePoolAddressesProvider.sol";
import {IAavePoolConfigurator} from "../../interfaces/aave/IAavePoolConfigurator.sol";

/// @notice Reads Aave v3's packed reserve configuration, and reads and writes an asset's eMode categories: masks with bit i
/// for category i, of v3.6 and v3.7 alike.
/// @dev Bits (aave-v3-origin, ReserveConfiguration.sol): LTV 0-15, liquidation threshold 16-31, bonus 32-47, active 56,
/// decimals 48-55, frozen 57, borrowing 58, paused 60, borrow cap 80-115, supply cap 116-151.
library AaveReserve {
    /// @notice The `target` is not the Aave pool that this contract's addresses provider names.
    /// @custom:advice Use `pool` as the target, or use a contract that was deployed with the other pool's addresses
    /// provider.
    error AnotherPool(address target, address pool);

    /// @notice The asset is not an active reserve of this Aave pool.
    /// @custom:advice Pass the address of the underlying token, not of its aToken. If the reserve is unlisted or
    /// inactive, Aave's governance must list or activate it first.
    error ReserveNotListed(address pool, address asset);

    /// @notice Aave numbers categories 1 to 255.
    uint256 internal constant ALL_EMODES = type(uint256).max - 1;
    uint256 private constant ACTIVE = 1 << 56;
    uint256 private constant FROZEN = 1 << 57;
    uint256 private constant BORROWING = 1 << 58;
    uint256 private constant PAUSED = 1 << 60;
    uint256 private constant CAP_MASK = (1 << 36) - 1;

    /// @notice A listed reserve's configuration; reverts on another market's pool and on an unlisted asset.
    function configurationOf(
        IAavePoolAddressesProvider provider,
        address target,
        address asset
    ) internal view returns (uint256 configuration) {
        address pool = provider.getPool();
        if (target != pool) revert AnotherPool(target, pool);
        configuration = IAavePool(pool).getConfiguration(asset);
        if (!isActive(configuration)) revert ReserveNotListed(pool, asset);
    }

    /// @notice Those of the named categories in which the asset is collateral, apart by whether one can borrow against it
    /// there.
    /// @dev Two reads a named category: 255 of them, all without the asset, take about 0.9M gas.
    function eModes(IAavePool pool, address asset, uint256 named) internal view returns (uint256 open, uint256 closed) {
        (, , , , , , , uint16 id) = pool.getReserveData(asset);
        uint256 bit = 1 << id;
        for (uint256 category = 1; category <= type(uint8).max; ++category) {
            if (named & (1 << category) == 0) continue;
            // Safe casts: at most 255.
            if (pool.getEModeCategoryCollateralBitmap(uint8(category)) & bit == 0) continue;
            if (pool.getEModeCategoryLtvzeroBitmap(uint8(category)) & bit == 0) open |= 1 << category;
            else closed |= 1 << category;
        }
    }

    /// @notice Closes the categories to new loans against the asset, or opens them. Each is one in which it is collateral.
    function setEModes(IAavePoolConfigurator configurator, address asset, uint256 categories, bool closed) internal {
        for (uint256 category = 1; categories >> category != 0; ++category) {
            if (categories & (1 << category) == 0) continue;
            // Safe cast: at most 255.
            configurator.setAssetLtvzeroInEMode({asset: asset, categoryId: uint8(category), ltvzero: closed});
        }
    }

    function ltvBps(uint256 configuration) internal pure returns (uint16) {
        return uint16(configuration);
    }

    function liquidationThresholdBps(uint256 configuration) internal pure returns (uint16) {
        return uint16(configuration >> 16);
    }

    function liquidationBonusBps(uint256 configuration) internal pure returns (uint16) {
        return uint16(configuration >> 32);
    }

    /// @notice One whole token in base units.
    function tokenUnit(uint256 configuration) internal pure returns (uint256) {
        return 10 ** uint256(uint8(configuration >> 48));
    }

    /// @notice In whole tokens; 0 is unlimited.
    function borrowCapTokens(uint256 configuration) internal pure returns (uint256) {
        return (configuration >> 80) & CAP_MASK;
    }

    /// @notice In whole tokens; 0 is unlimited.
    function supplyCapTokens(uint256 configuration) internal pure returns (uint256) {
        return (configuration >> 116) & CAP_MASK;
    }

    function isActive(uint256 configuration) internal pure returns (bool) {
        return configuration & ACTIVE != 0;
    }

    function isFrozen(uint256 configuration) internal pure returns (bool) {
        return configuration & FROZEN != 0;
    }

    function isPaused(uint256 configuration) internal pure returns (bool) {
        return configuration & PAUSED != 0;
    }

    function isBorrowingOn(uint256 configuration) internal pure returns (bool) {
        return configuration & BORROWING != 0;
    }
}
