// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ReplayFeed} from "../../../test/mocks/ReplayFeed.sol";

/// @notice A double of MorphoChainlinkOracleV2 with one feed for the collateral and one for the loan token, and no vaults.
contract MorphoFeedOracleDouble {
    address public constant BASE_FEED_2 = address(0);
    address public constant QUOTE_FEED_2 = address(0);

    ReplayFeed public immutable BASE_FEED_1;
    ReplayFeed public immutable QUOTE_FEED_1;
    uint256 public immutable SCALE_FACTOR;

    constructor(ReplayFeed baseFeed, uint256 baseDecimals, ReplayFeed quoteFeed, uint256 quoteDecimals) {
        BASE_FEED_1 = baseFeed;
        QUOTE_FEED_1 = quoteFeed;
        SCALE_FACTOR = 10 ** (36 + quoteDecimals + quoteFeed.decimals() - baseDecimals - baseFeed.decimals());
    }

    function price() external view returns (uint256) {
        (, int256 base, , , ) = BASE_FEED_1.latestRoundData();
        (, int256 quote, , , ) = QUOTE_FEED_1.latestRoundData();

        return (SCALE_FACTOR * uint256(base)) / uint256(quote);
    }
}
