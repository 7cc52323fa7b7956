// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Rung} from "../../interfaces/IPauseAdapter.sol";
import {IWithdrawingAdapter} from "../../interfaces/IWithdrawingAdapter.sol";
import {IMorphoBlue} from "../../interfaces/morpho/IMorphoBlue.sol";
import {BoundedCall} from "../shared/BoundedCall.sol";
import {GuardedPause} from "./GuardedPause.sol";

/// @notice The freeze of a Morpho vault. Morpho Blue has nothing that stops borrowing, so after the caps are closed the
/// vault's money is taken out. An adapter says where it lies, and how it comes back.
///
/// Guarantees
/// - M1 A freeze only closes the caps, so that it fits a client's cap on fees. While the vault's caps stop all lending against
///   the collateral, and at no other time, anyone may withdraw what the vault has in its markets and nobody has borrowed.
/// - M2 Money only goes back into the vault, or into a market of it that has no collateral. No caller names a place, an
///   amount or a receiver, and the adapter never holds any.
/// - M3 A market that fails, is empty or burns its gas stops neither the freeze nor the withdrawal from the next one.
/// - M4 Too little gas reverts: no sender makes a withdrawal fail by giving little. A failed one spends nothing.
abstract contract WithdrawingFreeze is IWithdrawingAdapter, GuardedPause {
    /// @notice Where a vault has money: as in `WithdrawalFailed`.
    struct Place {
        address lender;
        bytes32 marketId;
    }

    /// @notice Least gas for `withdrawIdle`. One market takes about 200,000.
    uint256 public constant WITHDRAW_GAS = 2_000_000;
    /// @dev For the events that follow a call which has burnt its gas.
    uint256 private constant RESERVE = 100_000;

    function withdrawIdle(address target, address asset) external override returns (Withdrawal memory sum) {
        // Check:
        if (gasleft() < WITHDRAW_GAS) revert NotEnoughGas(gasleft(), WITHDRAW_GAS);
        if (!isLendingStopped(target, asset)) revert NotFrozen(asset);

        // Interaction: each place but the last may use half of the gas, so that one which burns it leaves some.
        Place[] memory places = _placesOf(target, asset);
        for (uint256 i = 0; i < places.length; ++i) {
            uint256 gasLimit = Math.saturatingSub(gasleft(), RESERVE) / (i + 1 < places.length ? 2 : 1);
            (bool ok, bytes memory out) = _try(gasLimit, abi.encodeCall(this.withdrawFrom, (places[i])));
            if (ok) {
                (uint256 withdrawn, uint256 left, uint256 borrowable) = abi.decode(out, (uint256, uint256, uint256));
                sum.withdrawn += withdrawn;
                sum.left += left;
                sum.borrowable += borrowable;
            } else {
                ++sum.failures;
                emit WithdrawalFailed(asset, places[i].lender, places[i].marketId, out);
            }
        }
        emit IdleWithdrawn(asset, sum);
    }

    /// @notice One place of `withdrawIdle`, in a call of its own. Only this contract.
    function withdrawFrom(Place calldata place) external returns (uint256 withdrawn, uint256 left, uint256 borrowable) {
        if (msg.sender != address(this)) revert OnlySelf(msg.sender);
        return _withdrawFrom(place);
    }

    /// @notice Whether the vault's caps stop all lending against the collateral, no matter who set them. `withdrawIdle`
    /// needs only that. `rungOf` reports a freeze only when the freeze's other effects are in place too.
    function isLendingStopped(address target, address asset) public view virtual returns (bool);

    function _raise(address target, address asset, Rung) internal override {
        _close(target, asset);
    }

    function _supported() internal pure override returns (uint8) {
        return uint8(1 << uint8(Rung.Freeze));
    }

    /// @dev Sets to 0 every cap under which the vault could lend against the collateral.
    function _close(address target, address asset) internal virtual;

    /// @dev Of a frozen collateral.
    function _placesOf(address target, address asset) internal view virtual returns (Place[] memory);

    function _withdrawFrom(
        Place calldata place
    ) internal virtual returns (uint256 withdrawn, uint256 left, uint256 borrowable);

    /// @dev Adds a market's interest up to now, and says what all its lenders together could withdraw.
    function _accrue(
        IMorphoBlue morpho,
        bytes32 marketId
    ) internal returns (IMorphoBlue.MarketParams memory market, uint256 idle) {
        market = morpho.idToMarketParams(marketId);
        morpho.accrueInterest(market);
        (uint128 supplied, , uint128 borrowed, , , ) = morpho.market(marketId);
        idle = supplied - borrowed;
    }

    function _try(uint256 gasLimit, bytes memory data) private returns (bool ok, bytes memory out) {
        return BoundedCall.tryCall(gasLimit, address(this), 0, data);
    }
}
