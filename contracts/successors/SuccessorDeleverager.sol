// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Deleverager} from "../Deleverager.sol";
import {IRiskOracle} from "../interfaces/IRiskOracle.sol";
import {IAaveDebt} from "../interfaces/aave/IAaveDebt.sol";
import {IAavePoolAddressesProvider} from "../interfaces/aave/IAavePoolAddressesProvider.sol";
import {Successor} from "./Successor.sol";

/// @title SuccessorDeleverager
/// @notice A deleverager that takes the policies and the disabled assets of a live one (U1, U2). It takes no borrower's
/// terms, because only their owner may set them (D1). Its record of prices begins when it is created. Until it
/// takes over, all its assets are disabled: borrowers can opt in, but only the predecessor repays.
contract SuccessorDeleverager is Deleverager, Successor {
    constructor(
        IAavePoolAddressesProvider newProvider,
        IRiskOracle newOracle,
        address admin,
        address brake,
        Succession memory succession
    ) Deleverager(newProvider, newOracle, admin, brake) Successor(succession) {
        address[] memory assets = IAaveDebt(address(pool)).getReservesList();

        for (uint256 i = 0; i < assets.length; ++i) {
            isDisabled[assets[i]] = true;
            emit AssetDisabled(assets[i]);

            // The feed of such an asset may be broken, so its price must not go on record (D6).
            if (Deleverager(succession.predecessor).isDisabled(assets[i])) {
                delete _prices.highest[assets[i]];
                delete _prices.confirmedAt[assets[i]];
            }
        }
    }

    /// @notice Takes over every reserve of the pool. Only the installer.
    function takeOver() external nonReentrant {
        _announceTakeover();

        address[] memory assets = IAaveDebt(address(pool)).getReservesList();
        for (uint256 i = 0; i < assets.length; ++i) _takeOverAsset(assets[i]);
    }

    function _takeOverAsset(address asset) private {
        Deleverager former = Deleverager(predecessor);

        // Effect:
        Policy memory policy = former.policyOf(asset);
        _policies[asset] = policy;
        emit PolicySet(asset, policy);

        isDisabled[asset] = former.isDisabled(asset);
        if (isDisabled[asset]) emit AssetDisabled(asset);

        // Interaction:
        former.disable(asset);
    }
}
