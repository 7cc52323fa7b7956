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

    /// @notice Sells `amountIn` of the path's first token for its last token, and sends the proceeds to `recipient`.
    /// Returns them in base units, and reverts if they are below `amountOutMinimum`.
    function exactInput(ExactInputParams calldata params) external payable returns (uint256 amountOut);

    /// @notice Returns the Uniswap v3 factory in whose pools the router trades.
    function factory() external view returns (IUniswapV3PoolFinder);
}

/// @notice The part of Uniswap v3's factory that finds a pool.
interface IUniswapV3PoolFinder {
    /// @notice Returns the pool of two tokens, given in either order, or zero if there is none. `fee` is the pool's fee
    /// tier, in hundredths of a basis point.
    function getPool(address tokenA, address tokenB, uint24 fee) external view returns (IUniswapV3PoolPrice);
}

/// @notice The first of the values that a pool of Uniswap v3 gives in `slot0`.
interface IUniswapV3PoolPrice {
    /// @notice Returns the pool's current spot price, as a square root in Q64.96 format.
    /// @return sqrtPriceX96 Square root of what a base unit of the token with the lower address costs in the other, times 2^96.
    function slot0() external view returns (uint160 sqrtPriceX96);
}
