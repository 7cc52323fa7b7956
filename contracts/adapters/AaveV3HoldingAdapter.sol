// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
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
/// - If the asset is owed, a price that is too high takes that grace period too, because it inflates debts. One that is
///   too low then pauses every reserve, because those borrowers could take out collateral that only seems spare.
/// A pause also stops repaying. So once a reserve that is owed opens again, nobody can be liquidated for 15 minutes.
contract AaveV3HoldingAdapter is AaveV3PauseAdapter, PriceHolds {
    using AaveReserve for uint256;

    uint256 private constant GRACE = 15 minutes;
    uint256 private constant MOST_RESERVES = 128;

    /// @dev By reserve id, the end of its grace period as the adapter last left it.
    uint40[MOST_RESERVES] private _leftUntil;
    /// @dev By reserve id, the end of another admin's grace period, which may lie beneath the adapter's.
    uint40[MOST_RESERVES] private _othersUntil;
    /// @dev The end of the grace period after the last pause.
    uint40 private _repayingUntil;
    /// @dev Of all liquidation thresholds, when the adapter last acted.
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

    function wouldStop(bool, bool) public pure override returns (bool) {
        return true;
    }

    function debtOf(address asset) public view returns (uint256) {
        address debt = _pool().getReserveVariableDebtToken(asset);

        return debt == address(0) ? 0 : IERC20(debt).totalSupply();
    }

    function _write(uint256, address[] memory all, uint256 bits, bool isSet) internal override {
        IAaveHoldingConfigurator configurator = _configurator();
        for (uint256 id = 0; id < all.length; ++id) {
            if ((bits >> id) & 1 != 0) configurator.setReservePause({asset: all[id], paused: isSet});
        }
    }

    /// @dev Each open reserve's grace period ends with the latest of the holds that need one, the time after a pause, and
    /// another admin's grace period.
    function _afterWrite(address[] memory all, uint256 opened, bool mayStop) internal override {
        for (uint256 id = 0; opened >> id != 0; ++id) {
            if ((opened >> id) & 1 == 0 || debtOf(all[id]) == 0) continue;

            // Safe cast: seconds fit 40 bits.
            _repayingUntil = uint40(block.timestamp + GRACE);
            mayStop = true;
            break;
        }

        uint40 until = _repayingUntil;
        Hold[] memory holds = _listHolds();
        for (uint256 i = 0; i < holds.length; ++i) {
            if (_needsGrace(holds[i]) && holds[i].until > until) until = holds[i].until;
        }

        _noteOthersGrace(all);
        for (uint256 id = 0; id < all.length; ++id) {
            // Giving a grace period would unpause the reserve.
            if (_isOpen(all[id])) _moveGrace(id, all[id], until, mayStop || (opened >> id) & 1 != 0);
        }
    }

    function _isRestInForce(Hold memory hold, address[] memory all) internal view override returns (bool) {
        if (!_needsGrace(hold)) return true;

        for (uint256 id = 0; id < all.length; ++id) {
            if (_isOpen(all[id]) && _pool().getLiquidationGracePeriod(all[id]) < hold.until) return false;
        }
        return true;
    }

    function _listNeeded(Hold memory hold, address[] memory all) internal view override returns (uint256[] memory) {
        bool isOfAll = hold.isTooLow && hold.isOwed;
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

    /// @dev A steward that lowers a threshold gives no grace period where a longer one runs (H7). So the adapter's then stays.
    function _noteOthersGrace(address[] memory all) private {
        IAaveHoldingPool pool = _pool();
        bytes32 thresholdsHash = 0;
        for (uint256 id = 0; id < all.length; ++id) {
            thresholdsHash = keccak256(
                abi.encode(thresholdsHash, pool.getConfiguration(all[id]).liquidationThresholdBps())
            );
        }
        bool isThresholdNew = thresholdsHash != _thresholdsHash;
        _thresholdsHash = thresholdsHash;

        for (uint256 id = 0; id < all.length; ++id) {
            uint40 present = pool.getLiquidationGracePeriod(all[id]);
            if (isThresholdNew || present != _leftUntil[id]) (_othersUntil[id], _leftUntil[id]) = (present, present);
        }
    }

    function _moveGrace(uint256 id, address asset, uint40 needed, bool mayExtend) private {
        uint40 present = _leftUntil[id];
        uint40 until = needed > _othersUntil[id] ? needed : _othersUntil[id];
        bool isExtended = mayExtend && until > present && until > block.timestamp;
        bool isShortened = until < present && present >= block.timestamp;
        if (!isExtended && !isShortened) return;

        if (until <= block.timestamp) _configurator().disableLiquidationGracePeriod(asset);
        else
            _configurator().setReservePause({
                asset: asset,
                paused: false,
                gracePeriod: until - uint40(block.timestamp)
            });
        _leftUntil[id] = until <= block.timestamp ? 0 : until;
    }

    function _isOpen(address asset) private view returns (bool) {
        uint256 configuration = _pool().getConfiguration(asset);

        return configuration.isActive() && !configuration.isPaused();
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

    function _needsGrace(Hold memory hold) private pure returns (bool) {
        return hold.isTooLow || hold.isOwed;
    }

    function _toWords(uint256 bits) private pure returns (uint256[] memory words) {
        words = new uint256[](1);
        words[0] = bits;
    }
}
