// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IMetaMorphoQueue, IMorphoDebt} from "../interfaces/morpho/IMorphoDebt.sol";
import {IMorphoMarketRoute, IMorphoVaultRoute, IMorphoVaultV2} from "../interfaces/morpho/IMorphoVaultV2.sol";
import {MetaMorphoLossFeed} from "./MetaMorphoLossFeed.sol";

/// @title MorphoVaultV2LossFeed
/// @notice A `MetaMorphoLossFeed` of a Morpho Vault V2. Its markets are those in which the vault has something, and those of
/// the MetaMorpho vaults that it lends to. Each counts once.
///
/// What the vault lends in any other way is not counted, nor what it lends on another Morpho Blue than the first that was found.
///
/// Trusts: Morpho Blue, and the vault's curator with the contracts that it lends through.
contract MorphoVaultV2LossFeed is MetaMorphoLossFeed {
    /// @dev Kept, since the markets of the last recording are read again when the vault has left them all.
    IMorphoDebt private _morpho;

    constructor(address newPool) MetaMorphoLossFeed(newPool) {}

    function _takeStock() internal override returns (uint256 lost, uint256 debt) {
        if (address(_morpho) == address(0)) (_morpho, ) = _lentTo();
        return super._takeStock();
    }

    function _lentTo() internal view override returns (IMorphoDebt morpho, bytes32[] memory ids) {
        morpho = _morpho;
        uint256 count = IMorphoVaultV2(pool).adaptersLength();
        for (uint256 i = 0; i < count; ++i) {
            (IMorphoDebt its, bytes32[] memory more) = _behind(IMorphoVaultV2(pool).adapters(i));
            if (address(morpho) == address(0)) morpho = its;
            if (address(its) == address(morpho)) ids = _joined(ids, more);
        }
    }

    /// @dev The markets behind one of the vault's routes; none behind one of an unknown kind.
    function _behind(address route) private view returns (IMorphoDebt morpho, bytes32[] memory ids) {
        (bool isDirect, uint256 count) = _ask(route, IMorphoMarketRoute.marketIdsLength.selector);
        if (isDirect) {
            ids = new bytes32[](count);
            for (uint256 i = 0; i < count; ++i) ids[i] = IMorphoMarketRoute(route).marketIds(i);
            return (IMorphoMarketRoute(route).morpho(), ids);
        }
        (bool isVault, uint256 vault) = _ask(route, IMorphoVaultRoute.morphoVaultV1.selector);
        // Safe cast: the getter returns an address.
        if (isVault) return _queueOf(IMetaMorphoQueue(address(uint160(vault))));
    }

    function _ask(address route, bytes4 getter) private view returns (bool known, uint256 word) {
        (bool went, bytes memory out) = route.staticcall(abi.encodeWithSelector(getter));
        if (went && out.length == 32) return (true, abi.decode(out, (uint256)));
    }

    /// @dev `ids`, then those of `more` that it lacks.
    function _joined(bytes32[] memory ids, bytes32[] memory more) private pure returns (bytes32[] memory all) {
        uint256 count = ids.length;
        for (uint256 i = 0; i < more.length; ++i) if (!_has(ids, more[i])) ++count;
        all = new bytes32[](count);
        for (count = 0; count < ids.length; ++count) all[count] = ids[count];
        for (uint256 i = 0; i < more.length; ++i) if (!_has(ids, more[i])) all[count++] = more[i];
    }

    function _has(bytes32[] memory ids, bytes32 id) private pure returns (bool) {
        for (uint256 i = 0; i < ids.length; ++i) if (ids[i] == id) return true;
        return false;
    }
}
