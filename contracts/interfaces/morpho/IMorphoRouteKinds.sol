// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {IMorphoBlue} from "./IMorphoBlue.sol";

/// @notice What every route of a Vault V2 answers.
interface IMorphoRouteAssets {
    /// @notice What the route holds for the vault, in base units of the vault's asset.
    function realAssets() external view returns (uint256);
}

/// @notice Morpho's first route to markets, `MorphoMarketV1Adapter`. All of its position on Morpho Blue is the vault's.
interface IMorphoFirstMarketRoute {
    /// @notice In how many markets the vault has something.
    function marketParamsListLength() external view returns (uint256);

    /// @notice One of those markets.
    function marketParamsList(uint256 index) external view returns (IMorphoBlue.MarketParams memory);
}

/// @notice Morpho's second route to markets, `MorphoMarketV1AdapterV2`, which counts its shares by itself.
interface IMorphoRouteShares {
    /// @notice The route's shares of a market, without gifts and without those that the curator has burnt.
    function supplyShares(bytes32 marketId) external view returns (uint256);
}
