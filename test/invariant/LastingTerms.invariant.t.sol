// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {assertAtMost, assertTrue, vm} from "../mocks/Vm.sol";
import {CancellerWorld} from "./CancellerWorld.sol";
import {LastingTermsHandler} from "./LastingTermsHandler.sol";

interface GasMeter {
    function pauseGasMetering() external;
}

/// @dev The runner calls contracts of this file only.
contract PatientAttacker is LastingTermsHandler {
    constructor(bool isOlder) payable CancellerWorld(isOlder) {}
}

function assertRuleHolds(PatientAttacker attacker) view {
    assertAtMost(attacker.freed(), 0, "X7 was broken");
    assertAtMost(attacker.vetoed(), 0, "X2 was broken");
}

/// @notice The terms at a proposal's snapshot decide for good, and the gate is never a veto.
/// @dev A run has one attacker. A second one would move the clock past snapshots whose terms the first has to note.
abstract contract LastingTermsInvariants {
    PatientAttacker internal _attacker;

    function targetContracts() external view returns (address[] memory targets) {
        targets = new address[](1);
        targets[0] = address(_attacker);
    }

    function invariant_X2_X7_NoProposalIsFreedAndNoneIsVetoed() external view {
        assertRuleHolds(_attacker);
    }
}

contract LastingTermsOnVersion4 is LastingTermsInvariants {
    function setUp() public {
        _attacker = new PatientAttacker{value: 1 ether}(true);
    }
}

contract LastingTermsOnVersion5 is LastingTermsInvariants {
    function setUp() public {
        _attacker = new PatientAttacker{value: 1 ether}(false);
    }
}

contract LastingTermsTest {
    uint256 private constant STEPS = 6;

    PatientAttacker private _older;
    PatientAttacker private _newer;

    error OrderEnded(uint256 cancellations);

    function setUp() public {
        _older = new PatientAttacker{value: 1 ether}(true);
        _newer = new PatientAttacker{value: 1 ether}(false);
    }

    /// @dev The six steps have 720 orders. They follow a drain that has just been proposed.
    function test_X7_HoldsInEveryOrderOfSixSteps() external {
        GasMeter(address(vm)).pauseGasMetering();
        _newer.propose(0);
        uint256 time = block.timestamp;
        uint256 cancellations;

        for (uint256 order = 0; order < 720; ++order) {
            vm.warp(time);
            try this.runAndUndo(order) {} catch (bytes memory reason) {
                assertTrue(bytes4(reason) == OrderEnded.selector, "an order broke the rule");
                cancellations += uint8(reason[reason.length - 1]);
            }
        }

        assertTrue(cancellations >= 500, "too few proposals were cancelled");
    }

    /// @dev What the invariant rests on: calls that are drawn evenly, as the runner's are, reach every end.
    function test_TheAttackerReachesEveryEnd() external {
        GasMeter(address(vm)).pauseGasMetering();
        function(uint256) external[9] memory actions = [
            _older.propose,
            _older.vote,
            _older.queue,
            _older.execute,
            _older.wait,
            _older.enact,
            _older.replace,
            _older.activate,
            _older.loosen
        ];
        for (uint256 i = 0; i < 300; ++i) {
            uint256 dice = uint256(keccak256(abi.encode(i)));
            actions[dice % actions.length](dice >> 8);
        }
        _older.endGate(0);
        _older.enact(2);
        _older.executeAll();

        assertTrue(_older.cancellations() >= 5, "too few proposals were cancelled");
        assertTrue(_older.drainsExecuted() > 0 && _older.revocations() > 0, "the gate was never ended");
        assertRuleHolds(_older);
    }

    function test_X7_ARevocationFromBeforeTheActivationStillEndsTheGate() external {
        _newer.endGate(0);
        _passRevocation();
        _newer.activate(0);

        _assertDrainIsFreed();
    }

    function test_X7_ARevocationFromBeforeAStricterSettingStillEndsTheGate() external {
        _newer.loosen(1);
        _passRevocation();
        _newer.loosen(3);

        _assertDrainIsFreed();
    }

    /// @dev Reverts in the end, which undoes the order.
    function runAndUndo(uint256 order) external {
        uint256[STEPS] memory steps = [uint256(0), 1, 2, 3, 4, 5];

        for (uint256 left = STEPS; left > 0; --left) {
            _takeStep(steps[order % left]);
            steps[order % left] = steps[left - 1];
            order /= left;
        }
        _newer.executeAll();
        _newer.endGate(0);

        assertRuleHolds(_newer);
        revert OrderEnded(_newer.cancellations());
    }

    /// @dev It is left unexecuted for a year.
    function _passRevocation() private {
        _newer.propose(2);
        _newer.wait(1);
        _newer.vote(0);
        _newer.wait(4);
    }

    /// @dev The limit of X7: the revocation keeps the laxer terms of its own snapshot, and frees a later drain.
    function _assertDrainIsFreed() private {
        uint256 drains = _newer.drainsExecuted();
        _newer.wait(1);
        _newer.propose(0);
        _newer.wait(1);
        _newer.vote(0);
        assertTrue(_newer.isLatestHeld(), "the drain needed only the normal quorum");

        _newer.executeAll();
        _newer.executeAll();

        assertTrue(_newer.revocations() == 1 && _newer.drainsExecuted() == drains + 1, "the gate outlasted it");
        assertRuleHolds(_newer);
    }

    function _takeStep(uint256 step) private {
        if (step == 0) {
            _newer.propose(2);
        } else if (step == 1) {
            _newer.wait(1);
            _newer.vote(0);
        } else if (step == 2) {
            _newer.queue(0);
            _newer.queue(1);
        } else if (step == 3) {
            _newer.enact(1);
        } else if (step == 4) {
            _newer.replace(0);
        } else {
            _newer.wait(2);
        }
    }
}
