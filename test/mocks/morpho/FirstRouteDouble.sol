// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IMorpho, MarketParams} from "@morpho-org/morpho-blue/src/interfaces/IMorpho.sol";
import {MorphoBalancesLib} from "@morpho-org/morpho-blue/src/libraries/periphery/MorphoBalancesLib.sol";
import {RouteDouble} from "./RouteDouble.sol";

/// @notice Behaves as Morpho's first `MorphoMarketV1Adapter`. It lists a market by its parameters, only while it has
/// something there, and counts what strangers supply in its name.
contract FirstRouteDouble is RouteDouble {
    IMorpho public immutable morpho;
    MarketParams[] public marketParamsList;

    constructor(address vault, IMorpho blue) RouteDouble(vault, address(blue)) {
        morpho = blue;
    }

    function move(bytes calldata data, int256 assets) external override returns (bytes32[] memory ids, uint256 held) {
        MarketParams memory market = abi.decode(data, (MarketParams));
        if (assets > 0) morpho.supply(market, uint256(assets), 0, address(this), "");
        if (assets < 0) morpho.withdraw(market, uint256(-assets), 0, address(this), parentVault);

        held = _heldIn(market);
        _list(market, held > 0);

        ids = new bytes32[](3);
        ids[0] = _ownId();
        ids[1] = keccak256(abi.encode("collateralToken", market.collateralToken));
        ids[2] = keccak256(abi.encode("this/marketParams", address(this), market));
    }

    function marketParamsListLength() external view returns (uint256) {
        return marketParamsList.length;
    }

    function realAssets() external view override returns (uint256 sum) {
        for (uint256 i = 0; i < marketParamsList.length; ++i) sum += _heldIn(marketParamsList[i]);
    }

    function _list(MarketParams memory market, bool isListed) private {
        bytes32 id = keccak256(abi.encode(market));
        uint256 place = 0;
        while (place < marketParamsList.length && keccak256(abi.encode(marketParamsList[place])) != id) ++place;

        if (place == marketParamsList.length) marketParamsList.push(market);
        if (isListed) return;

        marketParamsList[place] = marketParamsList[marketParamsList.length - 1];
        marketParamsList.pop();
    }

    function _heldIn(MarketParams memory market) private view returns (uint256) {
        return MorphoBalancesLib.expectedSupplyAssets(morpho, market, address(this));
    }
}
