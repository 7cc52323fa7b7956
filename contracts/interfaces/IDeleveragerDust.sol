// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice What a deleverager treats as dust: holdings that are too small to decide whether a loan is due. A deleverager of
/// release 0.5.0 lacks this interface, and treats nothing as dust.
interface IDeleveragerDust {
    /// @notice Dust with an LTV of 0 no longer counts as the borrower's collateral. The borrower still owns it.
    event DustSwitchedOff(address indexed borrower, address indexed asset);

    /// @notice Whether all that the loan pledges and owes of these assets is dust: together at most a hundredth of its debt,
    /// and at most a tenth of the margin between a health factor of 1 and `lowTrigger`.
    /// @dev Each asset counts at `highestPriceOf` or at the pool's price, whichever is higher, because the pool's price may
    /// be the thing that is wrong. Without a `highestPriceOf`, only a millionth of a token is dust. A frozen, paused or
    /// disabled asset counts a hundred times if the pool's price is below half of that record, or if the deleverager has
    /// not seen a price of at least that half for seven days.
    function isDust(address borrower, address[] calldata assets, uint16 lowTrigger) external view returns (bool);

    /// @notice The highest price of the asset that the deleverager has seen, in the pool's base currency; zero for none. It
    /// looks at all assets when it is created, and at those that new terms name. `setPolicy` lowers the record to the
    /// pool's price, by half at most. The record of a frozen, paused or disabled asset never changes.
    function highestPriceOf(address asset) external view returns (uint256);
}
