// SPDX-License-Identifier: MIT
pragma solidity ^0.8.20;

/// @notice A price in USD with eight decimals, which anyone may set.
contract ExampleFeed {
    int256 private _price = 200e8;

    function setPrice(int256 price) external {
        _price = price;
    }

    function latestRoundData() external view returns (uint80, int256, uint256, uint256, uint80) {
        return (1, _price, block.timestamp, block.timestamp, 1);
    }
}
