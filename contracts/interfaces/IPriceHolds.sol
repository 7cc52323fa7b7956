// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {MarketId} from "../types/MarketId.sol";
import {IPauseGuardian} from "./IPauseGuardian.sol";

/// @notice What a holding adapter has besides the ladder: holds, which stop money from moving at a wrong price for an hour.
///
/// A set of the pool's switches is a list of words, one for each kind of switch. Bit i of a word is the switch of `subjects()[i]`.
interface IPriceHolds {
    /// @notice What an order asks for.
    ///
    /// - End: ends the market's hold at once.
    /// - HoldTooHigh, HoldTooLow: begins or renews a hold, because the pool's price of the asset is too high or too low.
    /// - Keep: another admin has set switches that a hold had set already, so they must outlast it.
    enum Action {
        End,
        HoldTooHigh,
        HoldTooLow,
        Keep
    }

    /// @notice What members sign (EIP-712; domain "Breakwater PriceHolds", version "1"; the action is a uint8).
    /// @param isOwed Whether so much of the asset is owed that the hold must cover those debts too. Members decide that, because
    /// only they know the right price.
    /// @param nonce From `holdOf`. Each order for the market advances it.
    /// @param validUntil The last second in which the order can be used.
    /// @param committeeDigest The committee's digest when it was signed.
    /// @param kept The switches of a Keep order. Other orders leave it empty.
    struct HoldOrder {
        MarketId marketId;
        Action action;
        bool isOwed;
        uint64 nonce;
        uint64 validUntil;
        bytes32 committeeDigest;
        uint256[] kept;
    }

    /// @notice A market's hold.
    /// @param until When it expires; 0 once it has been ended, and where there was none.
    struct Hold {
        address asset;
        bool isTooLow;
        bool isOwed;
        uint40 until;
        uint64 nonce;
    }

    /// @notice The budget is outside 2 to 24 hours a week.
    /// @custom:advice Correct `holds.hoursPerWeek`.
    error BudgetOutOfRange(uint8 hoursPerWeek);

    /// @notice The guardian would take no order for this rung on the market through this adapter. A hold needs what a freeze
    /// needs, and a Keep order what a pause needs.
    /// @custom:advice The DAO must set a guardian's policy that names this adapter and has that emergency `ceiling`.
    error NoAuthority(MarketId marketId, uint8 rung);

    /// @notice The holds of the last seven days have used up the budget.
    /// @custom:advice If the price is still wrong, order a pause, or ask the protocol's own admin for one.
    error HoldBudgetSpent();

    /// @notice On this pool, a freeze alone stops all that moves at this wrong price.
    /// @custom:advice Order only the freeze.
    error NothingToHold(MarketId marketId);

    /// @notice A hold is running, so the adapter must keep its rights.
    /// @custom:advice Execute this again once the hold has ended.
    error HoldStands(MarketId marketId);

    /// @notice The caller lacks the guardian's DISABLER_ROLE.
    /// @custom:advice Send the call from the timelock or the brake.
    error OnlyDisabler(address caller);

    /// @notice A hold has begun or was renewed. `memberBitmap` has bit i set where member i signed.
    event HoldOrdered(MarketId indexed marketId, address asset, bool isTooLow, uint40 until, uint256 memberBitmap);

    /// @notice A hold has ended.
    event HoldEnded(MarketId indexed marketId, address asset);

    /// @notice The adapter has acted. `held` are the switches that it will open when its holds end.
    event SwitchesHeld(uint256[] held);

    /// @notice Carries out an order of a quorum of members. Anybody may submit it.
    function submitHold(HoldOrder calldata order, IPauseGuardian.MemberSignature[] calldata signatures) external;

    /// @notice Ends each hold that has expired, or whose market the guardian no longer guards through this adapter. Anybody may
    /// call, and without such a hold it does nothing.
    function endHolds() external;

    /// @notice Does what `endHolds` does, and reverts if a hold is left. A proposal calls it before it takes the adapter's rights.
    function requireNoHold() external;

    /// @notice Leaves these switches set when the holds end. Only the guardian's DISABLER_ROLE, which the timelock and the brake
    /// hold.
    function keepSwitches(uint256[] calldata kept) external;

    /// @notice Returns a market's hold, and the nonce of its next order.
    function holdOf(MarketId marketId) external view returns (Hold memory);

    /// @notice Returns the markets whose holds have not been ended.
    function heldMarkets() external view returns (MarketId[] memory);

    /// @notice Returns the switches that the holds have set, and will open.
    function heldSwitches() external view returns (uint256[] memory);

    /// @notice Returns the reserves or markets to which the bits of a switch belong.
    function subjects() external view returns (address[] memory);

    /// @notice Returns until when a hold would last that is ordered now, which is an hour unless the budget ends before. It is
    /// 0 where the budget is spent.
    function nextHoldUntil() external view returns (uint256);

    /// @notice Returns whether a hold would stop anything that a freeze leaves open.
    function wouldStop(bool isTooLow, bool isOwed) external view returns (bool);

    /// @notice Returns whether the market has a hold, and nobody has opened a switch that it needs.
    function isInForce(MarketId marketId) external view returns (bool);

    /// @notice Returns what borrowers owe of a collateral, in its smallest units. It is the largest number where the pool does
    /// not tell.
    function debtOf(address asset) external view returns (uint256);

    /// @notice Returns the seconds that holds may last in any seven days, on all markets together.
    function holdBudget() external view returns (uint256);

    /// @notice Returns the EIP-712 digest that a member signs.
    function holdDigest(HoldOrder calldata order) external view returns (bytes32);
}
