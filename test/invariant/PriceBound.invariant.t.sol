// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IPriceBound} from "../../contracts/interfaces/IPriceBound.sol";
import {assertAtMost, assertTrue} from "../mocks/Vm.sol";
import {BoundHandler, MoodySource} from "./BoundHandler.sol";

/// @dev The runner calls contracts of this file only.
contract SourcesHandler is BoundHandler {}

/// @notice What holds of a bound after any sequence of errors, failures and delays of its sources.
contract PriceBoundInvariants {
    /// @dev The bound rounds its line, its coins and its price.
    uint256 private constant ROUNDING = 3;

    SourcesHandler private _handler;

    function setUp() public {
        _handler = new SourcesHandler();
    }

    function targetContracts() external view returns (address[] memory targets) {
        targets = new address[](1);
        targets[0] = address(_handler);
    }

    function invariant_B1_NoPriceIsOverATwentiethAboveTheLine() external view {
        uint256 ceiling = _handler.priceOf((_handler.line() * 105) / 100);
        if (ceiling == 0 || _handler.feed().counted() == 0) return;

        assertAtMost(_read(_handler.byRate()), ceiling + ROUNDING, "B1: by rate");
        assertAtMost(_read(_handler.byMarket()), ceiling + ROUNDING, "B1: by the market");
    }

    function invariant_B2_APriceByRateIsTheNearestWithinItsRange() external view {
        (uint256 raw, uint256 line) = (_handler.feed().counted(), _handler.line());
        uint256 rate = _handler.rate().counted() * 1e12;
        if (raw == 0 || rate == 0 || _handler.priceOf(line) == 0) return;

        uint256 floor = _handler.priceOf((Math.min(rate, line) * 995) / 1_000);
        uint256 ceiling = _handler.priceOf(Math.min((Math.max(rate, line) * 1_005) / 1_000, (line * 105) / 100));

        _assertNear(_read(_handler.byRate()), Math.max(floor, Math.min(raw, ceiling)), "B2");
    }

    function invariant_B3_OnlyAFreshWitnessRaisesAPriceByTheMarket() external view {
        uint256 raw = _handler.feed().counted();
        if (raw == 0 || raw > _handler.priceOf(_handler.line())) return;

        _assertNear(_read(_handler.byMarket()), Math.max(raw, (_handler.readWitnessed() * 98) / 100), "B3");
    }

    function invariant_B4_OnlyTheFeedsOwnFailureReachesThePool() external view {
        MoodySource feed = _handler.feed();
        IPriceBound[2] memory bounds = [_handler.byRate(), _handler.byMarket()];

        for (uint256 i = 0; i < bounds.length; ++i) {
            try bounds[i].latestRoundData() returns (uint80 id, int256 answer, uint256, uint256 updatedAt, uint80) {
                assertTrue(feed.mood() == MoodySource.Mood.Answers, "B4: a failure was hidden");
                assertTrue(id == 7 && updatedAt == feed.updatedAt(), "B4: another round");
                assertTrue(answer == bounds[i].latestAnswer(), "B4: the interfaces differ");

                bool isUnbounded = feed.value() <= 0 || _handler.priceOf(1e18) == 0;
                assertTrue(!isUnbounded || answer == feed.value(), "B4: bounded without a price or a base");
            } catch {
                assertTrue(feed.mood() != MoodySource.Mood.Answers, "B4: another source made the read revert");
            }
        }
    }

    /// @dev None of the above says much unless a bound has acted in both directions.
    function afterInvariant() external {
        _handler.misprice();

        assertTrue(_handler.raised() > 0 && _handler.lowered() > 0, "no bound acted in the whole run");
    }

    function _read(IPriceBound bound) private view returns (uint256) {
        return uint256(bound.latestAnswer());
    }

    function _assertNear(uint256 found, uint256 expected, string memory what) private pure {
        assertAtMost(Math.max(found, expected) - Math.min(found, expected), ROUNDING + expected / 1e12, what);
    }
}
