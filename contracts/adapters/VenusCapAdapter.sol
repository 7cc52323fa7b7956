// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IAccessControl} from "@openzeppelin/contracts/access/IAccessControl.sol";
import {ICapAdapter} from "../interfaces/ICapAdapter.sol";
import {Parameter, UNLIMITED} from "../interfaces/ICollateralAdapter.sol";
import {ICToken} from "../interfaces/compound-v2/ICToken.sol";
import {IVenusComptroller, IVenusIsolatedMarket, VenusAction} from "../interfaces/venus/IVenusComptroller.sol";
import {CompoundV2Interest} from "../libraries/adapters/CompoundV2Interest.sol";
import {VenusMarkets} from "../libraries/adapters/VenusMarkets.sol";

/// @title VenusCapAdapter
/// @notice Reads the usage and writes the caps of some markets in Venus's core pool or in an isolated pool. Obeys one
/// `TrailingCaps`, and needs the access control manager's permission for the setter of each kind of cap that trails.
///
/// Venus's meanings
/// - T6: usage may reach a cap, and a cap of 0 forbids everything. This adapter never writes 0.
/// - In an isolated pool, a market's bad debt counts against both of its caps.
/// - T4: every deposit, withdrawal, loan and repayment first accrues interest, which stamps the market. Usage is settled
///   while that stamp is older than the block. Anybody can accrue, and so hold the caps where they are for that block.
/// - A market is held while supplying to it is paused, or while its collateral cannot be seized.
contract VenusCapAdapter is ICapAdapter, VenusMarkets {
    /// @notice The `TrailingCaps` that this adapter obeys.
    address public immutable caps;

    /// @notice Whether a market counts interest by second, and not by block.
    mapping(address market => bool) public isBySecond;

    constructor(
        IVenusComptroller newComptroller,
        IAccessControl newAccessControl,
        bool newIsCorePool,
        address[] memory markets,
        address newCaps
    ) VenusMarkets(newComptroller, newAccessControl, newIsCorePool, markets) {
        caps = newCaps;

        for (uint256 i = 0; i < markets.length; ++i) {
            isBySecond[markets[i]] = CompoundV2Interest.detectClock(ICToken(markets[i]));
        }
    }

    /// @inheritdoc ICapAdapter
    function writeCap(address target, address asset, Parameter parameter, uint128 value) external override {
        // Check:
        if (msg.sender != caps) revert OnlyCaps(msg.sender, caps);
        address market = _findMarket(target, asset);
        bool isCap = parameter == Parameter.SupplyCap || parameter == Parameter.BorrowCap;
        if (!isCap || value == 0 || value == UNLIMITED) revert CapRefused(asset, parameter, value);

        // Interaction:
        _writeCap(market, parameter, value);
    }

    /// @inheritdoc ICapAdapter
    function usageOf(address target, address asset) external view override returns (Usage memory usage) {
        address market = _findMarket(target, asset);
        (uint256 supplied, uint256 borrowed, bool hasAccrued) = CompoundV2Interest.totalsOf(
            ICToken(market),
            isBySecond[market]
        );
        uint256 badDebt = isCorePool ? 0 : IVenusIsolatedMarket(market).badDebt();

        usage.caps = [_readCap(market, Parameter.SupplyCap), _readCap(market, Parameter.BorrowCap)];
        usage.used = [supplied + badDebt, borrowed + badDebt];
        usage.unit = 1;
        usage.most = UNLIMITED - 1;
        usage.settled = !hasAccrued;
        usage.held =
            comptroller.actionPaused(market, VenusAction.Mint) || comptroller.actionPaused(market, VenusAction.Seize);
    }

    /// @inheritdoc ICapAdapter
    function adjustable(address target, address asset) external view override returns (uint8) {
        _findMarket(target, asset);

        return _readCapRights();
    }
}
