// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {ICapAdapter} from "../interfaces/ICapAdapter.sol";
import {Parameter} from "../interfaces/ICollateralAdapter.sol";
import {IAaveACLManager} from "../interfaces/aave/IAaveACLManager.sol";
import {IAavePoolAddressesProvider} from "../interfaces/aave/IAavePoolAddressesProvider.sol";
import {IAavePoolConfigurator} from "../interfaces/aave/IAavePoolConfigurator.sol";
import {IAaveUsage} from "../interfaces/aave/IAaveUsage.sol";
import {AaveCaps} from "../libraries/adapters/AaveCaps.sol";
import {AaveReserve} from "../libraries/adapters/AaveReserve.sol";

/// @title AaveV3CapAdapter
/// @notice Reads a reserve's usage and writes its caps on one Aave v3 market. Holds the market's RISK_ADMIN, obeys one
/// `TrailingCaps`, keeps no state. The role could set ratios too; this code calls the two setters of caps.
///
/// Aave's meanings
/// - T6: a cap is in whole tokens, at most 68,719,476,735, and 0 means unlimited.
/// - The supply cap counts aTokens and the treasury's interest that is not minted yet. The borrow cap counts variable debt.
/// - T4: whatever mints or burns either token first stamps the reserve with the block's time. Usage is settled while that
///   stamp is older. Where several blocks share a second, it is settled from the next second on.
/// - A cap does not touch the LTV, so a reserve at LTV 0, such as one that is only lent, is not held.
contract AaveV3CapAdapter is ICapAdapter {
    using AaveReserve for uint256;

    uint256 private constant RAY = 1e27;
    uint8 private constant BOTH = uint8((1 << uint8(Parameter.SupplyCap)) | (1 << uint8(Parameter.BorrowCap)));

    /// @notice Returns the addresses provider of the Aave pool that this adapter acts on.
    IAavePoolAddressesProvider public immutable provider;
    /// @notice Returns the `TrailingCaps` contract, which alone may write caps through this adapter.
    address public immutable caps;

    constructor(IAavePoolAddressesProvider newProvider, address newCaps) {
        provider = newProvider;
        caps = newCaps;
    }

    function writeCap(address target, address asset, Parameter parameter, uint128 value) external override {
        // Check:
        if (msg.sender != caps) revert OnlyCaps(msg.sender, caps);
        uint256 unit = AaveReserve.configurationOf(provider, target, asset).tokenUnit();
        uint256 tokens = value / unit;
        if (parameter < Parameter.SupplyCap || tokens == 0 || tokens > AaveCaps.MAX_TOKENS || value % unit != 0) {
            revert CapRefused(asset, parameter, value);
        }

        // Interaction: the configurator is resolved on call, since Aave's governance may replace it.
        IAavePoolConfigurator configurator = IAavePoolConfigurator(provider.getPoolConfigurator());
        if (parameter == Parameter.SupplyCap) configurator.setSupplyCap(asset, tokens);
        else configurator.setBorrowCap(asset, tokens);
    }

    function usageOf(address target, address asset) external view override returns (Usage memory usage) {
        uint256 configuration = AaveReserve.configurationOf(provider, target, asset);
        uint256 unit = configuration.tokenUnit();
        IAaveUsage.ReserveData memory reserve = IAaveUsage(target).getReserveData(asset);
        uint256 accrued = (reserve.accruedToTreasury * IAaveUsage(target).getReserveNormalizedIncome(asset)) / RAY;
        usage.caps[0] = AaveCaps.fromTokens(configuration.supplyCapTokens(), unit);
        usage.caps[1] = AaveCaps.fromTokens(configuration.borrowCapTokens(), unit);
        usage.used[0] = IERC20(reserve.aTokenAddress).totalSupply() + accrued;
        usage.used[1] = IERC20(reserve.variableDebtTokenAddress).totalSupply();
        (usage.unit, usage.most) = (SafeCast.toUint128(unit), SafeCast.toUint128(AaveCaps.MAX_TOKENS * unit));
        usage.settled = reserve.lastUpdateTimestamp < block.timestamp;
        usage.held = configuration.isFrozen() || configuration.isPaused();
    }

    function adjustable(address target, address asset) external view override returns (uint8) {
        AaveReserve.configurationOf(provider, target, asset);
        IAaveACLManager acl = IAaveACLManager(provider.getACLManager());
        return acl.isRiskAdmin(address(this)) || acl.isPoolAdmin(address(this)) ? BOTH : 0;
    }
}
