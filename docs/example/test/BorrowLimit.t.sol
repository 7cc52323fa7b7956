// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {MockRiskOracle} from "@breakwater/contracts/testing/MockRiskOracle.sol";
import {MarketId} from "@breakwater/contracts/types/MarketId.sol";
import {BorrowLimit} from "../contracts/BorrowLimit.sol";

/// @dev With forge-std, inherit from its `Test` instead.
interface Vm {
    function warp(uint256 timestamp) external;
}

contract BorrowLimitTest {
    Vm private constant vm = Vm(address(uint160(uint256(keccak256("hevm cheat code")))));

    MockRiskOracle private oracle = new MockRiskOracle();
    MarketId private market = oracle.list({target: address(this), asset: address(1)});
    BorrowLimit private reader = new BorrowLimit(oracle, market);

    function test_FollowsTheScore() external {
        oracle.setScore(market, 10_00);
        require(reader.limit() == 1_000_000e18, "calm");
        oracle.setScore(market, 50_00);
        require(reader.limit() == 100_000e18, "risky");
    }

    function test_TakesNoMissingOrStaleScoreForCalm() external {
        require(reader.limit() == 100_000e18, "no score");
        oracle.setScore(market, 10_00);
        vm.warp(block.timestamp + 3 hours);
        require(reader.limit() == 100_000e18, "stale");
    }
}
