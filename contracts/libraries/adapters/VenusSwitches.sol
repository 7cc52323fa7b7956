// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {
    IVaiController,
    IVenusComptroller,
    IVenusCorePool,
    IVenusIsolatedPool,
    VenusAction
} from "../../interfaces/venus/IVenusComptroller.sol";

/// @notice Reads what a pool of Venus allows now.
library VenusSwitches {
    /// @notice Whether anything can be borrowed, from a market or as VAI.
    function isLending(IVenusComptroller pool, bool isCorePool) internal view returns (bool) {
        if (isOpenInAny(pool, pool.getAllMarkets(), VenusAction.Borrow)) return true;

        return address(findOpenMinter(pool, isCorePool)) != address(0);
    }

    /// @notice Whether one of the markets allows the action.
    function isOpenInAny(
        IVenusComptroller pool,
        address[] memory markets,
        VenusAction action
    ) internal view returns (bool) {
        for (uint256 i = 0; i < markets.length; ++i) {
            if (isOpen(pool, markets[i], action)) return true;
        }
        return false;
    }

    /// @notice An unlisted market allows nothing, and the comptroller refuses to pause it.
    function isOpen(IVenusComptroller pool, address market, VenusAction action) internal view returns (bool) {
        return !pool.actionPaused(market, action) && pool.isMarketListed(market);
    }

    /// @notice The contract that mints VAI; zero unless the pool mints VAI now.
    function findOpenMinter(IVenusComptroller pool, bool isCorePool) internal view returns (IVaiController minter) {
        if (isCorePool) minter = IVenusCorePool(address(pool)).vaiController();
        if (address(minter) != address(0) && minter.mintCap() == 0) minter = IVaiController(address(0));
    }

    /// @notice Whether the market has a collateral factor, in any e-mode or outside of them.
    function backsLoans(IVenusComptroller pool, bool isCorePool, address market) internal view returns (bool) {
        if (!isCorePool) {
            (, uint256 factor, ) = IVenusIsolatedPool(address(pool)).markets(market);
            return factor != 0;
        }

        uint256 last = IVenusCorePool(address(pool)).lastPoolId();
        for (uint96 eMode = 0; eMode <= last; ++eMode) {
            (, uint256 factor, , , ) = IVenusCorePool(address(pool)).poolMarkets(eMode, market);
            if (factor != 0) return true;
        }
        return false;
    }
}
