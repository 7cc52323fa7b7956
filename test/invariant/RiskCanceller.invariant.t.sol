// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {assertAtMost, assertTrue} from "../mocks/Vm.sol";
import {CancellerHandler} from "./CancellerHandler.sol";
import {CancellerWorld} from "./CancellerWorld.sol";

/// @dev The runner calls contracts of this file only.
contract ExistingDaoHandler is CancellerHandler {
    constructor(bool isOlder) payable CancellerWorld(isOlder) {}
}

/// @notice What holds of a canceller after any sequence of proposals, scores, votes, other operations and changes of role.
contract RiskCancellerInvariants {
    ExistingDaoHandler private _older;
    ExistingDaoHandler private _newer;

    function setUp() public {
        _older = new ExistingDaoHandler{value: 1 ether}(true);
        _newer = new ExistingDaoHandler{value: 1 ether}(false);
    }

    function targetContracts() external view returns (address[] memory targets) {
        targets = new address[](2);
        targets[0] = address(_older);
        targets[1] = address(_newer);
    }

    /// @dev One run for six guarantees and both versions: the books are kept for all of them.
    function invariant_X1_X2_X3_X4_X5_X6_CancelsExactlyWhatTheBookAllows() external view {
        _assertNothingBroken(_older);
        _assertNothingBroken(_newer);
    }

    function test_TheHandlerReachesEveryEndOnVersion49() external {
        _walk(_older);
    }

    function test_TheHandlerReachesEveryEndOnVersion5() external {
        _walk(_newer);
    }

    /// @dev What the invariant rests on: calls that are drawn evenly, as the runner's are, reach cancellations and every refusal.
    function _walk(ExistingDaoHandler handler) private {
        function(uint256) external[12] memory actions = [
            handler.propose,
            handler.wait,
            handler.score,
            handler.vote,
            handler.queue,
            handler.cancel,
            handler.schedule,
            handler.execute,
            handler.revoke,
            handler.reactivate,
            handler.changeSettings,
            handler.live
        ];
        for (uint256 i = 0; i < 600; ++i) {
            uint256 dice = uint256(keccak256(abi.encode(i)));
            actions[dice % actions.length](dice >> 8);
        }

        assertTrue(handler.cancellations() >= 5, "too few proposals were cancelled");
        assertTrue(handler.executions() >= 5, "too few proposals were executed");
        assertTrue(handler.classesFixed() >= 5, "too few classes were fixed");
        for (uint256 guarantee = 1; guarantee <= 4; ++guarantee) {
            assertTrue(handler.refusals(guarantee) > 0, "a guarantee protected no proposal");
        }
        _assertNothingBroken(handler);
    }

    function _assertNothingBroken(ExistingDaoHandler handler) private view {
        string[6] memory names = ["X1", "X2", "X3", "X4", "X5", "X6"];

        for (uint256 i = 0; i < names.length; ++i) {
            assertAtMost(handler.broken(i + 1), 0, string.concat(names[i], " was broken"));
        }
    }
}
