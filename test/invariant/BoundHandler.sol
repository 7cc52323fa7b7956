// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IPriceBound} from "../../contracts/interfaces/IPriceBound.sol";
import {vm} from "../mocks/Vm.sol";
import {deployBuilt} from "./deployBuilt.sol";

/// @notice A feed, a rate or an uptime feed that says what it is told, or fails as it is told.
contract MoodySource {
    enum Mood {
        Answers,
        Reverts,
        BurnsGas,
        SaysNothing
    }

    uint8 public immutable decimals;
    int256 public value;
    uint256 public updatedAt;
    Mood public mood;

    constructor(uint8 newDecimals, int256 newValue) {
        (decimals, value, updatedAt) = (newDecimals, newValue, block.timestamp);
    }

    function say(int256 newValue) external {
        (value, updatedAt, mood) = (newValue, block.timestamp, Mood.Answers);
    }

    function fail(Mood newMood) external {
        mood = newMood;
    }

    function latestRoundData() external view returns (uint80, int256, uint256, uint256, uint80) {
        return (7, latestAnswer(), updatedAt, updatedAt, 7);
    }

    function latestAnswer() public view returns (int256) {
        if (mood == Mood.Reverts) revert("down");
        if (mood == Mood.Answers) return value;

        bool burns = mood == Mood.BurnsGas;
        // Ends the call at once, so no memory is used afterwards.
        assembly {
            if burns {
                invalid()
            }
            return(0, 0)
        }
    }

    /// @notice Zero unless it answers with a value above zero.
    function counted() external view returns (uint256) {
        return mood == Mood.Answers && value > 0 ? uint256(value) : 0;
    }
}

/// @notice One token with a bound by rate and a bound by the market. Its sources err, fail and age at random.
abstract contract BoundHandler {
    uint256 private constant START = 1.2e18;
    uint256 private constant GROWTH_BPS = 3_00;
    uint256 private constant COIN = 2_000e8;

    MoodySource public immutable feed;
    MoodySource public immutable base;
    MoodySource public immutable rate;
    MoodySource public immutable witness;
    MoodySource public immutable sequencer;
    IPriceBound public immutable byRate;
    IPriceBound public immutable byMarket;
    uint256 private immutable _since;

    uint256 public raised;
    uint256 public lowered;

    constructor() {
        vm.warp(365 days);
        _since = block.timestamp;
        feed = new MoodySource(8, 2_400e8);
        base = new MoodySource(8, int256(COIN));
        rate = new MoodySource(6, 1.2e6);
        witness = new MoodySource(18, 2_400e18);
        sequencer = new MoodySource(0, 0);

        IPriceBound.Terms memory terms;
        (terms.feed, terms.base, terms.isPricedByRate) = (address(feed), address(base), true);
        terms.line = IPriceBound.Line(uint96(START), uint40(_since), uint16(GROWTH_BPS));
        terms.rate = IPriceBound.Rate(address(rate), MoodySource.latestAnswer.selector, 0, 6);
        byRate = IPriceBound(deployBuilt("PriceBound", abi.encode(terms)));

        terms.isPricedByRate = false;
        terms.witness = IPriceBound.Witness(address(witness), false, 65 minutes, address(sequencer));
        byMarket = IPriceBound(deployBuilt("PriceBound", abi.encode(terms)));
    }

    /// @notice A source says about the right value, a share of it, a multiple, or nonsense.
    function err(uint8 which, uint8 kind, uint16 size) external {
        uint256[4] memory right = [(line() * COIN) / 1e18, COIN, line() / 1e12, (line() * COIN) / 1e8];
        uint256[4] memory shareBps = [
            92_00 + (uint256(size) % 16_00),
            uint256(size) % 100_00,
            uint256(size) * 1e6,
            100_00
        ];
        int256 value = int256((right[which % 4] * shareBps[kind % 4]) / 100_00);

        _pick(which % 4).say(kind > 240 ? -value : value);
        _count();
    }

    function fail(uint8 which, uint8 mood) external {
        // A feed that burns all gas would end the run.
        _pick(which % 5).fail(which % 5 == 0 ? MoodySource.Mood.Reverts : MoodySource.Mood(1 + (mood % 3)));
    }

    function restartSequencer(bool isDown) external {
        sequencer.say(isDown ? int256(1) : int256(0));
    }

    function wait(uint8 kind, uint16 size) external {
        vm.warp(block.timestamp + (kind % 8 == 0 ? uint256(size) * 10 : size % 600));
    }

    /// @notice The feed alone is wrong, in both directions.
    function misprice() external {
        sequencer.say(0);
        vm.warp(block.timestamp + 5 minutes);
        base.say(int256(COIN));
        rate.say(int256(line() / 1e12));
        witness.say(int256((line() * COIN) / 1e8));

        feed.say(1.12e8);
        _count();
        feed.say(5.8e9 * 1e8);
        _count();
    }

    function line() public view returns (uint256) {
        return START + (START * GROWTH_BPS * (block.timestamp - _since)) / 100_00 / 365 days;
    }

    /// @notice The price of so many coins; zero while the base does not count.
    function priceOf(uint256 coins) public view returns (uint256) {
        return block.timestamp - base.updatedAt() > 95_040 ? 0 : (coins * base.counted()) / 1e18;
    }

    /// @notice The lowest of the witness, the rate and the line, as a price; zero while the witness does not count.
    function readWitnessed() external view returns (uint256) {
        bool isUp = sequencer.mood() == MoodySource.Mood.Answers && sequencer.value() == 0;
        bool isSteady = isUp && block.timestamp - sequencer.updatedAt() >= 5 minutes;
        if (!isSteady || block.timestamp - witness.updatedAt() > 65 minutes) return 0;

        return Math.min(witness.counted() / 1e10, priceOf(Math.min(line(), rate.counted() * 1e12)));
    }

    function _count() private {
        IPriceBound.Status memory status = byMarket.status();
        if (status.answer > status.raw) ++raised;
        if (status.answer < status.raw) ++lowered;
    }

    function _pick(uint256 which) private view returns (MoodySource) {
        return [feed, base, rate, witness, sequencer][which];
    }
}
