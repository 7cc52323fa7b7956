// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Rung} from "../interfaces/IPauseAdapter.sol";
import {IAaveHoldingConfigurator, IAaveHoldingPool} from "../interfaces/aave/IAaveHolding.sol";
import {IAavePoolAddressesProvider} from "../interfaces/aave/IAavePoolAddressesProvider.sol";
import {AaveReserve} from "../libraries/adapters/AaveReserve.sol";
import {PriceHolds} from "../libraries/holds/PriceHolds.sol";
import {AaveV3PauseAdapter} from "./AaveV3PauseAdapter.sol";

/// @title AaveV3HoldingAdapter
/// @notice The pause adapter of an Aave v3 market, with holds. Its one kind of switch is a reserve's pause.
///
/// The holds on Aave
/// - A price that is too high pauses the reserve, because nothing else stops its withdrawals.
/// - A price that is too low gives every reserve a grace period, which stops liquidations and leaves repaying open. Every
///   reserve needs it, or a borrower would lose the other collateral.
/// - If anybody owes the asset, a price that is too high takes that grace period too, because it inflates debts. One that is
///   too low then pauses every reserve, because those borrowers could take out collateral that only seems spare.
/// A pause also stops repaying. So once a reserve that is owed opens again, nobody can be liquidated for 15 minutes.
contract AaveV3HoldingAdapter is AaveV3PauseAdapter, PriceHolds {
    using AaveReserve for uint256;

    uint256 private constant GRACE = 15 minutes;

    /// @dev The end of the grace period that this adapter gave last.
    uint40 private _graceUntil;
    /// @dev Another admin's grace period may last this long beneath the adapter's.
    uint40 private _othersGraceUntil;
    /// @dev Of all liquidation thresholds, when the adapter gave its grace period.
    bytes32 private _thresholdsHash;

    constructor(
        IAavePoolAddressesProvider newProvider,
        address newGuardian,
        address[] memory lent,
        uint8 hoursPerWeek
    ) AaveV3PauseAdapter(newProvider, newGuardian, lent) PriceHolds(newGuardian, hoursPerWeek, 1, GRACE) {}

    function raise(address target, address asset, Rung rung) public override {
        super.raise(target, asset, rung);
        if (rung != Rung.Pause || !_isHolding()) return;

        _keep(_toWords(_bitOf(asset)));
    }

    function rungOf(address target, address asset) public view override returns (Rung rung) {
        rung = super.rungOf(target, asset);
        if (rung == Rung.Pause && _held[0] & _bitOf(asset) != 0) return Rung.Freeze;
    }

    /// @dev By reserve id. A dropped reserve leaves the zero address.
    function subjects() public view override returns (address[] memory all) {
        IAaveHoldingPool pool = _pool();
        all = new address[](pool.getReservesCount());
        for (uint16 id = 0; id < all.length; ++id) all[id] = pool.getReserveAddressById(id);
    }

    function wouldStop(address, bool) public pure override returns (bool) {
        return true;
    }

    function _write(uint256, address[] memory all, uint256 bits, bool isSet) internal override {
        IAaveHoldingConfigurator configurator = _configurator();
        for (uint256 id = 0; id < all.length; ++id) {
            if ((bits >> id) & 1 != 0) configurator.setReservePause({asset: all[id], paused: isSet});
        }
    }

    /// @dev Moves the end of the adapter's grace period to where the holds need it.
    function _afterWrite(address[] memory all, uint256 opened, bool mayStop) internal override {
        uint256 until = 0;
        for (uint256 id = 0; opened >> id != 0 && until == 0; ++id) {
            if ((opened >> id) & 1 != 0 && _isOwed(all[id])) until = block.timestamp + GRACE;
        }
        bool mayExtend = mayStop || until != 0;

        Hold[] memory holds = _listHolds();
        for (uint256 i = 0; i < holds.length; ++i) {
            if (holds[i].isTooLow || _isOwed(holds[i].asset)) until = Math.max(until, holds[i].until);
        }
        // Safe cast: seconds fit 40 bits.
        if (until != 0 || _graceUntil >= block.timestamp) _moveGrace(all, uint40(until), mayExtend);
    }

    function _listNeeded(Hold memory hold, address[] memory all) internal view override returns (uint256[] memory) {
        bool isOfAll = hold.isTooLow && _isOwed(hold.asset);
        uint256 bits = 0;
        IAaveHoldingPool pool = _pool();
        for (uint256 id = 0; id < all.length; ++id) {
            bool isNeeded = isOfAll || (!hold.isTooLow && all[id] == hold.asset);
            if (isNeeded && pool.getConfiguration(all[id]).isActive()) bits |= 1 << id;
        }

        return _toWords(bits);
    }

    function _read(uint256, address[] memory all) internal view override returns (uint256 bits) {
        IAaveHoldingPool pool = _pool();
        for (uint256 id = 0; id < all.length; ++id) {
            if (pool.getConfiguration(all[id]).isPaused()) bits |= 1 << id;
        }
    }

    /// @dev It shortens only its own grace period, and never to before another admin's.
    function _moveGrace(address[] memory all, uint40 until, bool mayExtend) private {
        IAaveHoldingPool pool = _pool();
        uint40 own = _graceUntil;
        uint40 others = _noteOthersGrace(all, own);
        uint40 shortened = uint40(Math.min(own, Math.max(until, others)));
        uint40 next = until > own ? (mayExtend ? until : own) : shortened;
        _graceUntil = next;

        for (uint256 id = 0; id < all.length; ++id) {
            uint256 configuration = pool.getConfiguration(all[id]);
            // Giving a grace period would unpause the reserve.
            if (!configuration.isActive() || configuration.isPaused()) continue;

            uint40 present = pool.getLiquidationGracePeriod(all[id]);
            if (present == own && next < own) _setGrace(all[id], next);
            else if (mayExtend && present < until) _setGrace(all[id], next);
        }
    }

    /// @dev A steward that lowers a threshold gives no grace period where a longer one runs (H7). So the adapter's then stays.
    function _noteOthersGrace(address[] memory all, uint40 own) private returns (uint40 others) {
        IAaveHoldingPool pool = _pool();
        others = _othersGraceUntil;
        bytes32 thresholdsHash = 0;
        for (uint256 id = 0; id < all.length; ++id) {
            uint256 configuration = pool.getConfiguration(all[id]);
            thresholdsHash = keccak256(abi.encode(thresholdsHash, configuration.liquidationThresholdBps()));

            uint40 present = pool.getLiquidationGracePeriod(all[id]);
            if (present != own && present > others && !configuration.isPaused()) others = present;
        }
        if (thresholdsHash != _thresholdsHash && own > others) others = own;

        (_othersGraceUntil, _thresholdsHash) = (others, thresholdsHash);
    }

    function _setGrace(address asset, uint40 until) private {
        if (until <= block.timestamp) return _configurator().disableLiquidationGracePeriod(asset);

        _configurator().setReservePause({asset: asset, paused: false, gracePeriod: until - uint40(block.timestamp)});
    }

    function _isOwed(address asset) private view returns (bool) {
        address debt = _pool().getReserveVariableDebtToken(asset);

        return debt != address(0) && IERC20(debt).totalSupply() != 0;
    }

    function _bitOf(address asset) private view returns (uint256) {
        (, , , , , , , uint16 id) = _pool().getReserveData(asset);

        return 1 << id;
    }

    function _pool() private view returns (IAaveHoldingPool) {
        return IAaveHoldingPool(provider.getPool());
    }

    function _configurator() private view returns (IAaveHoldingConfigurator) {
        return IAaveHoldingConfigurator(provider.getPoolConfigurator());
    }

    function _toWords(uint256 bits) private pure returns (uint256[] memory words) {
        words = new uint256[](1);
        words[0] = bits;
    }
}
