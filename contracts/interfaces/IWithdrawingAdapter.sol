// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice What a pause adapter has besides where markets cannot be stopped: after its freeze, anyone withdraws what nobody
/// has borrowed.
interface IWithdrawingAdapter {
    /// @notice What came of a withdrawal, in base units of the vault's asset.
    /// @param withdrawn What went back into the vault.
    /// @param left What the vault still has in the places that answered.
    /// @param borrowable The part of `left` that nobody has borrowed, and for which the vault has no safe place.
    /// @param failures Places that reverted, ran out of gas or cannot be read. What they hold is in none of the sums.
    struct Withdrawal {
        uint256 withdrawn;
        uint256 left;
        uint256 borrowable;
        uint256 failures;
    }

    /// @notice Emitted at the end of each `withdrawIdle` for the collateral `asset`, even if nothing could be
    /// withdrawn. `withdrawal` says how much returned to the vault and how much remains in that collateral's markets.
    event IdleWithdrawn(address indexed asset, Withdrawal withdrawal);
    /// @notice Emitted when a withdrawal of idle assets reverts or runs out of gas. The freeze stays in force, and
    /// anyone may try again with `withdrawIdle`.
    /// @param lender What lends there for the vault: one of its routes, or itself.
    /// @param marketId On Morpho Blue; zero for a whole MetaMorpho vault, or for a route that cannot be read.
    /// @param cause What it reverted with; nothing where it ran out of gas.
    event WithdrawalFailed(address indexed asset, address indexed lender, bytes32 marketId, bytes cause);

    error NotFrozen(address asset);
    error OnlySelf(address caller);
    /// @notice With less a withdrawal could fail for want of gas alone, and an estimate would choose just that.
    error NotEnoughGas(uint256 left, uint256 needed);

    /// @notice Withdraws what has become idle in the markets of a frozen collateral, whoever set its cap to 0. Anyone may
    /// call, as often as loans are repaid. Where a place fails for want of gas, call again with more.
    function withdrawIdle(address target, address asset) external returns (Withdrawal memory withdrawal);
}
