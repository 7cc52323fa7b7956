// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IAccessControl} from "@openzeppelin/contracts/access/IAccessControl.sol";
import {Parameter, UNLIMITED} from "../../interfaces/ICollateralAdapter.sol";
import {IVenusComptroller} from "../../interfaces/venus/IVenusComptroller.sol";
import {CompoundV2Market} from "./CompoundV2Market.sol";

/// @notice What Venus's adapters of caps and of collateral share: one market for each asset, fixed at deployment, and its caps.
/// Venus's caps mean what ours do: usage may reach a cap, and 0 allows nothing.
abstract contract VenusMarkets {
    /// @notice The comptroller does not list the market, or the market does not tell its asset.
    error MarketUnknown(address market);
    /// @notice Two of the markets have this asset, and an asset has only one policy.
    error AssetRepeated(address asset);

    /// @notice The pool's comptroller, at the address of its proxy.
    IVenusComptroller public immutable comptroller;
    /// @notice The comptroller's access control manager.
    IAccessControl public immutable accessControl;
    /// @notice Whether it is the core pool, and not an isolated one.
    bool public immutable isCorePool;

    /// @notice The market of an asset; zero where the adapter has none.
    mapping(address asset => address market) public marketOf;

    constructor(
        IVenusComptroller newComptroller,
        IAccessControl newAccessControl,
        bool newIsCorePool,
        address[] memory markets
    ) {
        comptroller = newComptroller;
        accessControl = newAccessControl;
        isCorePool = newIsCorePool;

        for (uint256 i = 0; i < markets.length; ++i) {
            address asset = CompoundV2Market.assetOf(markets[i]);
            if (asset == CompoundV2Market.UNKNOWN || !comptroller.isMarketListed(markets[i])) {
                revert MarketUnknown(markets[i]);
            }
            if (marketOf[asset] != address(0)) revert AssetRepeated(asset);

            marketOf[asset] = markets[i];
        }
    }

    function _writeCap(address market, Parameter parameter, uint128 value) internal {
        address[] memory markets = new address[](1);
        uint256[] memory caps = new uint256[](1);
        markets[0] = market;
        caps[0] = value == UNLIMITED ? type(uint256).max : value;

        if (parameter == Parameter.SupplyCap) {
            if (isCorePool) comptroller._setMarketSupplyCaps(markets, caps);
            else comptroller.setMarketSupplyCaps(markets, caps);
        } else {
            if (isCorePool) comptroller._setMarketBorrowCaps(markets, caps);
            else comptroller.setMarketBorrowCaps(markets, caps);
        }
    }

    function _readCap(address market, Parameter parameter) internal view returns (uint128) {
        uint256 cap =
            parameter == Parameter.SupplyCap ? comptroller.supplyCaps(market) : comptroller.borrowCaps(market);

        // Safe cast: the cap is below `UNLIMITED`.
        return cap < UNLIMITED ? uint128(cap) : UNLIMITED;
    }

    function _findMarket(address target, address asset) internal view returns (address market) {
        if (target != address(comptroller)) revert CompoundV2Market.AnotherComptroller(target, address(comptroller));

        market = marketOf[asset];
        if (market == address(0)) revert CompoundV2Market.AssetNotListed(target, asset);
    }

    /// @dev One bit for each cap that the adapter may write.
    function _readCapRights() internal view returns (uint8 bits) {
        string memory prefix = isCorePool ? "_" : "";

        if (_mayCall(string.concat(prefix, "setMarketSupplyCaps(address[],uint256[])"))) {
            bits |= uint8(1 << uint8(Parameter.SupplyCap));
        }
        if (_mayCall(string.concat(prefix, "setMarketBorrowCaps(address[],uint256[])"))) {
            bits |= uint8(1 << uint8(Parameter.BorrowCap));
        }
    }

    /// @dev Counts only a permission for this comptroller. The manager's versions differ in how they spell "any contract".
    function _mayCall(string memory signature) internal view returns (bool) {
        return accessControl.hasRole(keccak256(abi.encodePacked(comptroller, signature)), address(this));
    }
}
