// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice Stands between a pool and the feed of a wrapper or a stablecoin, and passes its price on within bounds.
interface IPriceBound {
    /// @notice Names the source that the bound cannot use at present. Without it, the bound may have no floor.
    enum Idle {
        No,
        Base,
        Rate,
        Witness
    }

    /// @notice What a token is expected to be worth in the coin that it follows.
    /// @param start Coins for one token at `since`, with 18 decimals. It is 1e18 for a stablecoin.
    /// @param since Unix seconds.
    /// @param growthBps Of `start`, a year; at most 50 %.
    struct Line {
        uint96 start;
        uint40 since;
        uint16 growthBps;
    }

    /// @notice A view that answers with the coins for one token.
    /// @param source Zero if the rate cannot be read apart from the price.
    /// @param argument A view without parameters ignores it.
    struct Rate {
        address source;
        bytes4 selector;
        uint256 argument;
        uint8 decimals;
    }

    /// @notice Another maker's feed of the token's market price.
    /// @param feed Zero for none.
    /// @param isInCoins Whether it counts in the coin that the token follows, and not in the unit of the bounded feed.
    /// @param maxAge In seconds: its heartbeat and a tenth, but at most 65 minutes.
    /// @param sequencer The uptime feed of a rollup; zero on other chains.
    struct Witness {
        address feed;
        bool isInCoins;
        uint32 maxAge;
        address sequencer;
    }

    /// @notice All that is fixed at a bound's creation.
    /// @param feed What the pool would read without the bound.
    /// @param base The price of the coin that the token follows, in the unit of `feed`. Zero if that coin is the unit.
    /// @param isPricedByRate Whether `feed` is a rate times `base`. Such a bound takes no witness.
    struct Terms {
        address feed;
        address base;
        bool isPricedByRate;
        Line line;
        Rate rate;
        Witness witness;
    }

    /// @notice What a bound does now. Prices have the feed's decimals; `rate` and `line` have 18.
    /// @param raw The feed's own answer.
    /// @param answer What the pool gets.
    /// @param floor Zero for none.
    /// @param ceiling Zero for none.
    /// @param rate Zero where there is none.
    struct Status {
        int256 raw;
        int256 answer;
        uint256 floor;
        uint256 ceiling;
        uint256 rate;
        uint256 line;
        Idle idle;
    }

    /// @notice The constructor refuses these terms. The line must be above zero, begin in the past and grow by at most
    /// 50 % a year. A witness needs a valid age, and goes only with a price by market. No source may have over 36 decimals.
    /// @custom:advice Correct the terms.
    error TermsInvalid();

    /// @notice A source gives no answer above zero, or needs more gas than `SOURCE_GAS`.
    /// @custom:advice Check the address. Leave out a rate that is too costly to read.
    error SourceUnreadable(address source);

    /// @notice A source is more than a tenth away from what the line expects, so the terms probably have a wrong unit.
    /// @custom:advice Check the line, the base and the decimals. During a depeg, wait until it is over.
    error SourceOffLine(address source, uint256 found, uint256 expected);

    /// @notice The bound would change the price that the pool reads now.
    /// @custom:advice Find out which of the two is wrong. Try again when they agree, or draft the bound anew.
    error PriceWouldMove(int256 present, int256 bounded);

    /// @notice The pool no longer reads the source that this bound was meant to replace.
    /// @custom:advice Draft the bound anew.
    error SourceReplaced(address found, address expected);

    /// @notice Returns the feed's `latestAnswer` within the bounds. An answer of zero or less stays, and so does a revert.
    function latestAnswer() external view returns (int256);

    /// @notice Returns the feed's newest round, with the answer held within the bound.
    function latestRoundData()
        external
        view
        returns (uint80 id, int256 answer, uint256 startedAt, uint256 updatedAt, uint80 answeredInRound);

    /// @notice Returns the feed's decimals.
    function decimals() external view returns (uint8);

    /// @notice Returns the feed whose price is bounded.
    function boundedFeed() external view returns (address);

    /// @notice Returns the terms, which nobody can change.
    function terms() external view returns (Terms memory);

    /// @notice Returns both prices and the bounds. `raw` is zero if the feed fails.
    function status() external view returns (Status memory);

    /// @notice Reverts unless the pool still reads `present`, and the price of `present` is within 0.5 % of this bound's.
    /// A proposal calls it just before it installs the bound.
    /// @param oracle Its answer to `question` names the pool's source of the price, in the word at `index`.
    function requireSamePrice(address oracle, bytes calldata question, uint8 index, address present) external view;
}
