// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ICapAdapter} from "../../contracts/interfaces/ICapAdapter.sol";
import {ITrailingCaps} from "../../contracts/interfaces/ITrailingCaps.sol";
import {CapTrail} from "../../contracts/libraries/caps/CapTrail.sol";
import {Bps} from "../../contracts/types/Bps.sol";
import {Duration} from "../../contracts/types/Duration.sol";
import {vm} from "../mocks/Vm.sol";

/// @notice One update of a trailing cap, for all caps, usages, ceilings and values that others wrote. The rule is fixed: a room
/// of 1,000 units, of which half refills in an hour, and a refill that is full.
contract TrailProofs {
    struct Numbers {
        uint128 cap;
        uint128 used;
        uint128 ceiling;
        uint128 seen;
        uint128 outside;
        bool settled;
        bool held;
    }

    function check_T1_ACapIsNeverSetAboveUsagePlusRoom(Numbers calldata n) external {
        vm.assume(n.settled);
        assert(_next(n) <= uint256(n.used) + 1_000);
    }

    function check_T2_ACapRisesByOneRefillAtMostAndNotWhileHeld(Numbers calldata n) external {
        assert(_next(n) <= uint256(n.cap) + (n.held ? 0 : 500));
    }

    function check_T3_ACapKeepsTheCeilingAndWhatOthersWrote(Numbers calldata n) external {
        vm.assume(n.settled);
        uint256 next = _next(n);
        assert(next <= n.ceiling);
        assert(next <= (n.cap == n.seen ? n.outside : n.cap));
    }

    function check_T4_NoCapMovesInABlockThatChangedUsage(Numbers calldata n) external {
        vm.assume(!n.settled);
        assert(_next(n) == n.cap);
    }

    /// @dev What is false: no cap ever rises.
    function refuted_T2_NoCapRises(Numbers calldata n) external {
        assert(_next(n) <= n.cap);
    }

    function _next(Numbers calldata n) private returns (uint256) {
        vm.warp(1_700_000_000);
        ITrailingCaps.Rule memory rule = ITrailingCaps.Rule({
            ceiling: n.ceiling,
            minRoom: 1_000,
            roomBps: Bps.wrap(0),
            refillBps: Bps.wrap(50_00),
            refillPeriod: Duration.wrap(1 hours)
        });
        ICapAdapter.Usage memory usage;
        (usage.caps[0], usage.used[0], usage.unit, usage.settled, usage.held) = (n.cap, n.used, 1, n.settled, n.held);
        return CapTrail.step(ITrailingCaps.Track(n.seen, n.outside, 0), rule, usage, 0, 100_00).next;
    }
}
