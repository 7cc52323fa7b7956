// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Proxy} from "@openzeppelin/contracts/proxy/Proxy.sol";

/// @notice A drill puts this code in the place of a feed's or an adapter's. It gives a wrong price, and leaves all other
/// calls, such as that for a rate, to a copy of the original code.
contract MispricedFeed is Proxy {
    address private immutable _original;
    int256 public immutable latestAnswer;

    constructor(address original, int256 answer) {
        (_original, latestAnswer) = (original, answer);
    }

    function latestRoundData() external view returns (uint80, int256, uint256, uint256, uint80) {
        return (1, latestAnswer, block.timestamp, block.timestamp, 1);
    }

    function _implementation() internal view override returns (address) {
        return _original;
    }
}
