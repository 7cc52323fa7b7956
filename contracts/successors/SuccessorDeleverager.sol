// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Deleverager} from "../Deleverager.sol";
import {IRiskOracle} from "../interfaces/IRiskOracle.sol";
import {IAaveDebt} from "../interfaces/aave/IAaveDebt.sol";
import {IAavePoolAddressesProvider} from "../interfaces/aave/IAavePoolAddressesProvider.sol";
import {Dust} from "../libraries/deleverager/Dust.sol";
import {Successor} from "./Successor.sol";

/// @title SuccessorDeleverager
/// @notice A deleverager that takes the policies and the disabled assets of a live one (U1, U2). It takes no borrower's
/// terms, because only their owner may set them (D1). Borrowers can opt in from its creation on, but it repays nothing
/// until it takes over. It then stops every asset that either contract has disabled. It keeps the highest price that either
/// has seen. If an asset is stopped then, both records may come from a broken feed. So no amount of it counts as dust in a
/// stop, until its price has agreed with the record while it was in use (D6).
contract SuccessorDeleverager is Deleverager, Successor {
    bool private _hasTakenOver;
    /// @dev The assets with a record that were stopped at the takeover, in the form of a user's configuration.
    uint256 private _stoppedAtTakeover;

    constructor(
        IAavePoolAddressesProvider newProvider,
        IRiskOracle newOracle,
        address admin,
        address brake,
        Succession memory succession
    ) Deleverager(newProvider, newOracle, admin, brake) Successor(succession) {}

    /// @notice Takes over every reserve of the pool. Only the installer.
    function takeOver() external nonReentrant {
        _announceTakeover();
        _hasTakenOver = true;

        address[] memory assets = IAaveDebt(address(pool)).getReservesList();
        for (uint256 i = 0; i < assets.length; ++i) _takeOverAsset(assets[i]);
    }

    function _quote(Request memory request) internal view override returns (Quote memory offer, uint256 toSwitchOff) {
        (offer, toSwitchOff) = super._quote(request);
        bool isAllowed = _hasTakenOver && !_holdsUnprovenAsset(request.borrower);
        if (isAllowed || offer.reason == Reason.NoTerms) return (offer, toSwitchOff);

        offer.reason = Reason.AssetStopped;
        offer.repaid = 0;
        offer.taken = 0;
    }

    function _takeOverAsset(address asset) private {
        Deleverager former = Deleverager(predecessor);

        // Effect:
        Policy memory policy = former.policyOf(asset);
        _policies[asset] = policy;
        emit PolicySet(asset, policy);

        if (former.isDisabled(asset)) isDisabled[asset] = true;
        if (isDisabled[asset]) emit AssetDisabled(asset);

        _prices.highest[asset] = Math.max(_prices.highest[asset], _readFormerRecord(asset));
        delete _prices.confirmedAt[asset];
        _notePrice(asset);

        if (_isStopped(asset) && _prices.highest[asset] != 0) {
            (, , , , , , , uint16 id) = pool.getReserveData(asset);
            _stoppedAtTakeover |= (Dust.OWED | Dust.PLEDGED) << (2 * id);
        }

        // Interaction:
        former.disable(asset);
    }

    function _holdsUnprovenAsset(address borrower) private view returns (bool) {
        if (_stoppedAtTakeover == 0) return false;

        uint256 holdings = _stoppedAtTakeover & pool.getUserConfiguration(borrower);
        for (uint16 id = 0; holdings != 0; (holdings, id) = (holdings >> 2, id + 1)) {
            if (holdings & (Dust.OWED | Dust.PLEDGED) == 0) continue;

            address asset = pool.getReserveAddressById(id);
            if (_prices.confirmedAt[asset] == 0 && _isStopped(asset)) return true;
        }
        return false;
    }

    /// @dev Release 0.5.0 keeps no record. If the call ran out of gas instead, too little would be left for `disable`.
    function _readFormerRecord(address asset) private view returns (uint256) {
        try Deleverager(predecessor).highestPriceOf(asset) returns (uint256 price) {
            return price;
        } catch {
            return 0;
        }
    }
}
