// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice The part of Uniswap's SwapRouter02 that sells an exact amount.
interface ISwapRouter02 {
    struct ExactInputParams {
        bytes path;
        address recipient;
        uint256 amountIn;
        uint256 amountOutMinimum;
    }

    function exactInput(ExactInputParams calldata params) external payable returns (uint256 amountOut);

    function factory() external view returns (IUniswapV3PoolFinder);
}

/// @notice The part of Uniswap v3's factory that finds a pool.
interface IUniswapV3PoolFinder {
    function getPool(address tokenA, address tokenB, uint24 fee) external view returns (IUniswapV3PoolPrice);
}

/// @notice The first of the values that a pool of Uniswap v3 gives in `slot0`.
interface IUniswapV3PoolPrice {
    /// @return sqrtPriceX96 Square root of what a base unit of the token with the lower address costs in the other, times 2^96.
    function slot0() external view returns (uint160 sqrtPriceX96);
}
