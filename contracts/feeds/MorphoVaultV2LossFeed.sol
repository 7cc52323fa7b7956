// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IMorphoDebt} from "../interfaces/morpho/IMorphoDebt.sol";
import {IMorphoPositions} from "../interfaces/morpho/IMorphoPositions.sol";
import {IMorphoVaultV2} from "../interfaces/morpho/IMorphoVaultV2.sol";
import {MorphoRoutes} from "../libraries/adapters/MorphoRoutes.sol";
import {MetaMorphoLossFeed} from "./MetaMorphoLossFeed.sol";

/// @title MorphoVaultV2LossFeed
/// @notice A `MetaMorphoLossFeed` of a Morpho Vault V2. Its markets are those in which the vault has something, and those of
/// the MetaMorpho vaults that it lends to. Each counts once. Of what such a vault has lent, the Vault V2's part counts.
///
/// What the vault lends in any other way is not counted, nor what it lends on another Morpho Blue than the first that was found.
///
/// Trusts: Morpho Blue, and the vault's curator with the contracts that it lends through.
contract MorphoVaultV2LossFeed is MetaMorphoLossFeed {
    /// @notice An account on Morpho Blue, and how much of what it lends is the vault's, in wad.
    struct Lender {
        address account;
        uint96 part;
    }

    uint256 private constant WAD = 1e18;

    /// @dev Kept, since the markets of the last recording are read again when the vault has left them all.
    IMorphoDebt private _morpho;
    /// @dev The vault's routes at the last recording: one that was removed since may have lost something before.
    bytes32[] private _routes;
    /// @dev Behind those routes and today's. Written once a recording, and read for each market.
    Lender[] private _lenders;

    constructor(address newPool) MetaMorphoLossFeed(newPool) {}

    function _takeStock() internal override returns (uint256 lost, uint256 debt) {
        if (address(_morpho) == address(0)) (_morpho, ) = _lentTo();
        bytes32[] memory present = new bytes32[](IMorphoVaultV2(pool).adaptersLength());
        for (uint256 i = 0; i < present.length; ++i) present[i] = bytes20(IMorphoVaultV2(pool).adapters(i));
        bytes32[] memory routes = _joined(present, _routes);
        _routes = present;
        delete _lenders;
        for (uint256 i = 0; i < routes.length; ++i) _lenders.push(_lenderOf(address(bytes20(routes[i]))));
        return super._takeStock();
    }

    function _lentTo() internal view override returns (IMorphoDebt morpho, bytes32[] memory ids) {
        morpho = _morpho;
        uint256 count = IMorphoVaultV2(pool).adaptersLength();
        for (uint256 i = 0; i < count; ++i) {
            (IMorphoDebt its, bytes32[] memory more) = MorphoRoutes.marketsBehind(IMorphoVaultV2(pool).adapters(i));
            if (address(morpho) == address(0)) morpho = its;
            if (address(its) == address(morpho)) ids = _joined(ids, more);
        }
    }

    function _ownShares(IMorphoPositions morpho, bytes32 id) internal view override returns (uint256 shares) {
        Lender[] memory lenders = _lenders;
        for (uint256 i = 0; i < lenders.length; ++i) {
            (uint256 held, , ) = morpho.position(id, lenders[i].account);
            shares += Math.mulDiv(held, lenders[i].part, WAD);
        }
    }

    function _lenderOf(address route) private view returns (Lender memory) {
        IERC20 inner = IERC20(address(MorphoRoutes.vaultBehind(route)));
        // Safe casts: at most one wad.
        if (address(inner) == address(0)) return Lender(route, uint96(WAD));
        uint256 held = inner.balanceOf(route);
        return Lender(address(inner), held == 0 ? 0 : uint96(Math.mulDiv(held, WAD, inner.totalSupply())));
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
