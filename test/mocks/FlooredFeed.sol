// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

/// @notice A price that anybody sets. Like a Chainlink aggregator it takes no answer under `minAnswer`, and keeps the last.
contract FlooredFeed {
    uint8 public constant decimals = 8;
    int192 public immutable minAnswer;
    int256 public latestAnswer;

    constructor(int192 newMinAnswer, int256 answer) {
        minAnswer = newMinAnswer;
        latestAnswer = answer;
    }

    function set(int256 answer) external {
        if (answer >= minAnswer) latestAnswer = answer;
    }
}
