// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice The part of a Compound v2 market that the adapters use. A market counts interest either by block or by second,
/// and has only the two getters of its own kind.
interface ICToken {
    /// @notice Adds the interest up to now to the market's totals. Anybody may call.
    function accrueInterest() external;

    /// @notice The market's token. The market of the chain's own currency lacks this function.
    function underlying() external view returns (address);

    /// @notice The tokens that the market holds, including those that were sent to it by a plain transfer.
    function getCash() external view returns (uint256);

    /// @notice All debt, as of the last accrual.
    function totalBorrows() external view returns (uint256);

    /// @notice The protocol's own part of cash and debt, as of the last accrual.
    function totalReserves() external view returns (uint256);

    /// @notice The part of the interest that goes to the reserves; 1e18 is all of it.
    function reserveFactorMantissa() external view returns (uint256);

    /// @notice The block of the last accrual.
    function accrualBlockNumber() external view returns (uint256);

    /// @notice The interest on debt for one block; 1e18 is 100 %.
    function borrowRatePerBlock() external view returns (uint256);

    /// @notice The time of the last accrual, in unix seconds.
    function accrualBlockTimestamp() external view returns (uint256);

    /// @notice The interest on debt for one second; 1e18 is 100 %.
    function borrowRatePerTimestamp() external view returns (uint256);
}
