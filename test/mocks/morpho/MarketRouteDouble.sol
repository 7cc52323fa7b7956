// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Id, IMorpho, MarketParams} from "@morpho-org/morpho-blue/src/interfaces/IMorpho.sol";
import {MarketParamsLib} from "@morpho-org/morpho-blue/src/libraries/MarketParamsLib.sol";
import {SharesMathLib} from "@morpho-org/morpho-blue/src/libraries/SharesMathLib.sol";
import {MorphoBalancesLib} from "@morpho-org/morpho-blue/src/libraries/periphery/MorphoBalancesLib.sol";
import {RouteDouble} from "./RouteDouble.sol";

/// @notice Lends to markets of Morpho Blue. It lists a market only while it has something there, and does not count
/// what strangers supply in its name.
contract MarketRouteDouble is RouteDouble {
    IMorpho public immutable morpho;
    Id[] public marketIds;
    mapping(Id id => uint256) public supplyShares;

    constructor(address vault, IMorpho blue, address) RouteDouble(vault, address(blue)) {
        morpho = blue;
    }

    function move(bytes calldata data, int256 assets) external override returns (bytes32[] memory ids, uint256 held) {
        MarketParams memory market = abi.decode(data, (MarketParams));
        Id id = MarketParamsLib.id(market);
        if (assets > 0) {
            (, uint256 minted) = morpho.supply(market, uint256(assets), 0, address(this), "");
            supplyShares[id] += minted;
        } else if (assets < 0) {
            (, uint256 burnt) = morpho.withdraw(market, uint256(-assets), 0, address(this), parentVault);
            supplyShares[id] -= burnt;
        }
        held = expectedSupplyAssets(id);
        _list(id, held > 0);
        ids = new bytes32[](3);
        (ids[0], ids[1], ids[2]) = (
            _ownId(),
            keccak256(abi.encode("collateralToken", market.collateralToken)),
            keccak256(abi.encode("this/marketParams", address(this), market))
        );
    }

    function marketIdsLength() external view returns (uint256) {
        return marketIds.length;
    }

    function realAssets() external view override returns (uint256 sum) {
        for (uint256 i = 0; i < marketIds.length; ++i) sum += expectedSupplyAssets(marketIds[i]);
    }

    function expectedSupplyAssets(Id id) public view returns (uint256) {
        (uint256 assets, uint256 shares, , ) = MorphoBalancesLib.expectedMarketBalances(
            morpho,
            morpho.idToMarketParams(id)
        );
        return SharesMathLib.toAssetsDown(supplyShares[id], assets, shares);
    }

    function _list(Id id, bool isListed) private {
        uint256 place = 0;
        while (place < marketIds.length && Id.unwrap(marketIds[place]) != Id.unwrap(id)) ++place;
        if (place == marketIds.length) marketIds.push(id);
        if (isListed) return;
        marketIds[place] = marketIds[marketIds.length - 1];
        marketIds.pop();
    }
}
