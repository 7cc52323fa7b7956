// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IMetaMorpho} from "../interfaces/morpho/IMetaMorpho.sol";
import {MetaMorphoVaultAdapter} from "./MetaMorphoVaultAdapter.sol";

/// @title MetaMorphoAdapter
/// @notice A `MetaMorphoVaultAdapter` of one Morpho market, as it was first released. A vault has one curator: with this one,
/// no second market of the vault can follow its score. New deployments take the other.
contract MetaMorphoAdapter is MetaMorphoVaultAdapter {
    /// @notice The policy names another vault or collateral than the adapter's.
    error AnotherMarket(address target, address asset, address vault, address collateral);

    /// @notice Returns the Morpho Blue id of the one market that this adapter acts on.
    bytes32 public immutable marketId;
    /// @notice Returns the collateral token of the adapter's Morpho Blue market.
    address public immutable collateral;

    constructor(
        IMetaMorpho newVault,
        bytes32 newMarketId,
        address newSteward,
        address newGuardian
    ) MetaMorphoVaultAdapter(newVault, _only(newMarketId), newSteward, newGuardian) {
        marketId = newMarketId;
        collateral = newVault.MORPHO().idToMarketParams(newMarketId).collateralToken;
    }

    function marketOf(address target, address asset) public view override returns (bytes32) {
        if (target == address(vault) && asset == collateral) return marketId;
        revert AnotherMarket(target, asset, address(vault), collateral);
    }

    function _only(bytes32 id) private pure returns (bytes32[] memory ids) {
        ids = new bytes32[](1);
        ids[0] = id;
    }
}
