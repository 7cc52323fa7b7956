// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Id, IMorpho, MarketParams} from "@morpho-org/morpho-blue/src/interfaces/IMorpho.sol";
import {MarketParamsLib} from "@morpho-org/morpho-blue/src/libraries/MarketParamsLib.sol";
import {MorphoBalancesLib} from "@morpho-org/morpho-blue/src/libraries/periphery/MorphoBalancesLib.sol";
import {RouteDouble} from "./RouteDouble.sol";

/// @notice Lends to markets of Morpho Blue. It lists a market only while it has something there.
contract MarketRouteDouble is RouteDouble {
    IMorpho public immutable morpho;
    Id[] public marketIds;

    constructor(address vault, IMorpho blue, address) RouteDouble(vault, address(blue)) {
        morpho = blue;
    }

    function move(bytes calldata data, int256 assets) external override returns (bytes32[] memory ids) {
        MarketParams memory market = abi.decode(data, (MarketParams));
        if (assets > 0) morpho.supply(market, uint256(assets), 0, address(this), "");
        else morpho.withdraw(market, uint256(-assets), 0, address(this), parentVault);
        _list(MarketParamsLib.id(market), _heldIn(market) > 0);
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

    function _list(Id id, bool isListed) private {
        uint256 place = 0;
        while (place < marketIds.length && Id.unwrap(marketIds[place]) != Id.unwrap(id)) ++place;
        if (place == marketIds.length) marketIds.push(id);
        if (isListed) return;
        marketIds[place] = marketIds[marketIds.length - 1];
        marketIds.pop();
    }

    function _heldIn(MarketParams memory market) private view returns (uint256) {
        return MorphoBalancesLib.expectedSupplyAssets(morpho, market, address(this));
    }
}
