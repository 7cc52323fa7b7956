// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {assertAtMost, assertTrue} from "../mocks/Vm.sol";
import {CapsHandler} from "./CapsHandler.sol";

/// @dev The runner calls contracts of this file only.
contract TrailHandler is CapsHandler {}

/// @notice What holds of both caps after any sequence of use, scores, faults and the DAO's changes.
contract TrailingCapsInvariants {
    TrailHandler private _handler;

    function setUp() public {
        _handler = new TrailHandler();
    }

    function targetContracts() external view returns (address[] memory targets) {
        targets = new address[](1);
        targets[0] = address(_handler);
    }

    function invariant_T1_T2_T5_CapsTrailByTheRoomOfTheScoreAndRiseSlowly() external view {
        assertAtMost(_handler.broken(1), 0, "T1: a cap stood elsewhere than a room above usage");
        assertAtMost(_handler.broken(2), 0, "T2: a cap rose too fast, or in a held market");
        assertAtMost(_handler.broken(5), 0, "T5: the room was not that of the score");
    }

    function invariant_T3_T4_T6_T7_NobodyMakesItWriteWhatItMustNot() external view {
        assertAtMost(_handler.broken(3), 0, "T3: a cap passed the ceiling or a cut");
        assertAtMost(_handler.broken(4), 0, "T4: a cap moved in a block with a change of usage");
        assertAtMost(_handler.broken(6), 0, "T6: the cap is no limit, or not the previewed one");
        assertAtMost(_handler.broken(7), 0, "T7: the steward's cap was written");
    }

    function invariant_T9_AnAdaptiveRoomTakesOneSettledSampleAnHour() external view {
        assertAtMost(_handler.broken(9), 0, "T9: a sample was taken out of turn or missed, or passed roomBps");
    }

    /// @dev None of the above says anything if only the setup moved the two caps, or if no room adapted.
    function afterInvariant() external view {
        assertTrue(_handler.moves() > 0, "nothing happened");
        assertTrue(_handler.narrowed() > 0, "no room adapted");
    }
}
