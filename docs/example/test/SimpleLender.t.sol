// SPDX-License-Identifier: MIT
pragma solidity ^0.8.20;

import {BreakwaterSuite, MarketId} from "@breakwater/contracts/testing/BreakwaterSuite.sol";
import {ExampleToken} from "../contracts/ExampleToken.sol";
import {SimpleLender, SimpleLenderAdapter} from "../contracts/SimpleLenderAdapter.sol";

contract SimpleLenderTest {
    function test_AScoreLowersTheLtvAndFreezesTheMarket() external {
        BreakwaterSuite suite = new BreakwaterSuite();
        address pearl = address(new ExampleToken("PEARL"));
        SimpleLender lender = new SimpleLender(new ExampleToken("USD"));
        lender.list(pearl, SimpleLender.Terms(address(1), 80_00, 85_00, 1_000e18, false));

        address adapter = address(new SimpleLenderAdapter(address(lender), suite.steward(), suite.guardian()));
        lender.setRiskAdmin(adapter, true);
        MarketId market = suite.guard(adapter, address(lender), pearl);

        suite.report(market, 90_00);
        suite.tighten(market);
        suite.trigger(market);
        require(lender.termsOf(pearl).ltvBps == 64_00, "The LTV should fall by a fifth.");

        suite.report(market, 90_00);
        suite.trigger(market);
        require(lender.termsOf(pearl).frozen, "The second high score should freeze the market.");
    }
}
