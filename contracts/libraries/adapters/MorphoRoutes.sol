// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IMetaMorphoQueue, IMorphoDebt} from "../../interfaces/morpho/IMorphoDebt.sol";
import {IMorphoMarketRoute, IMorphoVaultRoute} from "../../interfaces/morpho/IMorphoVaultV2.sol";

/// @notice Finds the Morpho Blue markets that a vault lends to. A route is a contract through which a Vault V2 lends:
/// Morpho calls it an adapter.
library MorphoRoutes {
    /// @notice The markets of a MetaMorpho vault's withdraw queue.
    function queueOf(IMetaMorphoQueue vault) internal view returns (IMorphoDebt morpho, bytes32[] memory ids) {
        ids = new bytes32[](vault.withdrawQueueLength());
        for (uint256 i = 0; i < ids.length; ++i) ids[i] = vault.withdrawQueue(i);
        return (vault.MORPHO(), ids);
    }

    /// @notice None behind a route of an unknown kind.
    function marketsBehind(address route) internal view returns (IMorphoDebt morpho, bytes32[] memory ids) {
        (bool isDirect, uint256 count) = _ask(route, IMorphoMarketRoute.marketIdsLength.selector);
        if (isDirect) {
            ids = new bytes32[](count);
            for (uint256 i = 0; i < count; ++i) ids[i] = IMorphoMarketRoute(route).marketIds(i);
            return (IMorphoMarketRoute(route).morpho(), ids);
        }
        IMetaMorphoQueue vault = vaultBehind(route);
        if (address(vault) != address(0)) return queueOf(vault);
    }

    /// @notice The MetaMorpho vault that a route lends to; zero for a route of another kind.
    function vaultBehind(address route) internal view returns (IMetaMorphoQueue) {
        (, uint256 vault) = _ask(route, IMorphoVaultRoute.morphoVaultV1.selector);
        // Safe cast: the getter returns an address.
        return IMetaMorphoQueue(address(uint160(vault)));
    }

    function _ask(address route, bytes4 getter) private view returns (bool known, uint256 word) {
        (bool went, bytes memory out) = route.staticcall(abi.encodeWithSelector(getter));
        if (went && out.length == 32) return (true, abi.decode(out, (uint256)));
    }
}
