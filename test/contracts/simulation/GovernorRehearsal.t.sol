// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {GovernorRehearsal} from "../../../contracts/simulation/GovernorRehearsal.sol";
import {assertTrue, vm} from "../../mocks/Vm.sol";

interface IDealer {
    function deal(address account, uint256 balance) external;
}

/// @notice This contract plays the governor and the forwarders. The node's tests run the rehearsal on real governors.
contract GovernorRehearsalTest {
    address private constant TIMELOCK = address(0x71);
    address private constant TOKEN = address(0x70);
    address private constant TARGET = address(0x7a);
    uint256 private constant START = 1_000;
    uint256 private constant WEIGHT = 500;

    string private constant SCHEDULE_BATCH = "scheduleBatch(address[],uint256[],bytes[],bytes32,bytes32,uint256)";
    string private constant EXECUTE_BATCH = "executeBatch(address[],uint256[],bytes[],bytes32,bytes32)";
    string private constant QUEUE = "queueTransaction(address,uint256,string,bytes,uint256)";
    string private constant EXECUTE = "executeTransaction(address,uint256,string,bytes,uint256)";

    GovernorRehearsal private _rehearsal = new GovernorRehearsal();

    function setUp() external {
        IDealer(address(vm)).deal(address(_rehearsal), 1 ether);
        _readOrders();
    }

    function readClock() external returns (uint256) {
        return _ask(TOKEN, "clock()");
    }

    function test_MakesEveryStepAfterItsWait_EvenAfterAFailure() external {
        GovernorRehearsal.Step[] memory steps = new GovernorRehearsal.Step[](2);
        steps[0] = GovernorRehearsal.Step(3, abi.encodeWithSignature("absent()"));
        steps[1] = GovernorRehearsal.Step(4, abi.encodeCall(this.readClock, ()));

        (GovernorRehearsal.Result[] memory results, ) = _rehearse(steps);

        assertTrue(!results[0].ok && results[1].ok, "only the first step fails");
        assertTrue(abi.decode(results[1].data, (uint256)) == START + 7, "both waits have passed");
    }

    function test_AnswersAsATokenWhoseOnlyVoterItIs() external {
        assertTrue(_ask(TOKEN, "totalSupply()") == 1, "supply");
        assertTrue(_ask(TOKEN, "getPastTotalSupply(uint256)") == 1, "past supply");
        assertTrue(_ask(TOKEN, "getPastVotes(address,uint256)") == WEIGHT, "OpenZeppelin's votes");
        assertTrue(_ask(TOKEN, "getPriorVotes(address,uint256)") == WEIGHT, "Compound's votes");
        assertTrue(_ask(TOKEN, "decimals()") == 18, "the real token's answer");

        bytes memory answer = _forward(TOKEN, 0, abi.encodeWithSignature("getPastVotes(address,uint256)", TARGET, 0));
        assertTrue(abi.decode(answer, (uint256)) == 0, "nobody else has votes");
    }

    function test_AnswersAsATimelockWithoutADelay() external {
        assertTrue(_ask(TIMELOCK, "getMinDelay()") == 0 && _ask(TIMELOCK, "delay()") == 0, "no delay");
        assertTrue(_ask(TIMELOCK, "isOperationDone(bytes32)") == 0, "not done");
        assertTrue(_ask(TIMELOCK, "queuedTransactions(bytes32)") == 0, "no duplicate");
        assertTrue(_ask(TIMELOCK, "isOperationPending(bytes32)") == 1, "pending");
        assertTrue(_ask(TIMELOCK, "isOperationReady(bytes32)") == 1, "ready");
        assertTrue(_ask(TIMELOCK, "hashOperationBatch(address[],uint256[],bytes[],bytes32,bytes32)") == 1, "an id");
        assertTrue(_ask(TIMELOCK, "getTimestamp(bytes32)") == block.timestamp, "due now");
        assertTrue(_ask(TIMELOCK, "GRACE_PERIOD()") == type(uint32).max, "no expiry");
    }

    function test_RevertWhen_AQuestionHasNoAnswer() external {
        _expectStop(TOKEN, "delay()");
        _expectStop(TIMELOCK, "totalSupply()");
    }

    function test_RecordsTheGovernorsOwnCalls_ButNoEtherForTheTimelock() external {
        _forward(TIMELOCK, 9, "");
        _forward(TARGET, 5, "a");
        _forward(TIMELOCK, 0, "b");

        assertTrue(_readOrders().executed == _append(_append(0, TARGET, 5, "a"), TIMELOCK, 0, "b"), "both calls");
    }

    function test_RecordsBatches_AndForgetsCancelledOnes() external {
        bytes32 calls = _append(_append(0, TARGET, 5, "a"), TOKEN, 0, "b");

        _order(SCHEDULE_BATCH, _encodeBatch());
        _order(SCHEDULE_BATCH, _encodeBatch());
        assertTrue(!_readOrders().isOneBatch, "two batches");

        _order("cancel(bytes32)", abi.encode(1));
        _order(SCHEDULE_BATCH, _encodeBatch());
        _order(EXECUTE_BATCH, _encodeBatch());

        GovernorRehearsal.Orders memory orders = _readOrders();
        assertTrue(orders.isOneBatch && orders.queued == calls, "the last batch alone");
        assertTrue(orders.executed == calls && orders.awaited.length == 0, "executed as it was queued");

        _order(QUEUE, abi.encode(TARGET, 5, "", "a", START));
        assertTrue(!_readOrders().isOneBatch, "a batch and a transaction");
    }

    function test_RecordsCompoundsTransactions_WithAndWithoutASignature() external {
        bytes32 calls = _append(_append(0, TARGET, 5, "a"), TOKEN, 0, abi.encodeWithSignature("burn(uint256)", 7));

        for (uint256 i = 0; i < 2; ++i) {
            _order([QUEUE, EXECUTE][i], abi.encode(TARGET, 5, "", "a", START));
            _order([QUEUE, EXECUTE][i], abi.encode(TOKEN, 0, "burn(uint256)", abi.encode(7), START));
        }

        GovernorRehearsal.Orders memory orders = _readOrders();
        assertTrue(orders.queued == calls && orders.executed == calls, "both calls");
    }

    function test_NamesWhatTheRealTimelockMustHold_IfNothingWasQueuedHere() external {
        bytes memory transaction = abi.encode(TARGET, 5, "", "a", START);

        _order(EXECUTE_BATCH, _encodeBatch());
        _order(EXECUTE, bytes.concat(transaction, bytes32(0)));

        bytes32[] memory awaited = _readOrders().awaited;
        assertTrue(awaited[0] == keccak256(_encodeBatch()), "OpenZeppelin's id");
        assertTrue(awaited[1] == keccak256(transaction), "Compound's id, without the padding");
    }

    function _rehearse(
        GovernorRehearsal.Step[] memory steps
    ) private returns (GovernorRehearsal.Result[] memory, GovernorRehearsal.Orders memory) {
        GovernorRehearsal.TokenView[] memory views = new GovernorRehearsal.TokenView[](1);
        views[0] = GovernorRehearsal.TokenView(bytes4(keccak256("decimals()")), abi.encode(18));

        return
            _rehearsal.rehearse(GovernorRehearsal.Stage(address(this), TIMELOCK, TOKEN, START, WEIGHT), views, steps);
    }

    function _readOrders() private returns (GovernorRehearsal.Orders memory orders) {
        (, orders) = _rehearse(new GovernorRehearsal.Step[](0));
    }

    function _forward(address from, uint256 value, bytes memory data) private returns (bytes memory) {
        vm.prank(from);
        (bool ok, bytes memory answer) = address(_rehearsal).call(abi.encodePacked(value, data));
        assertTrue(ok, "the call is taken");

        return answer;
    }

    function _ask(address asked, string memory signature) private returns (uint256) {
        return abi.decode(_forward(asked, 0, abi.encodeWithSignature(signature, _rehearsal, 0)), (uint256));
    }

    function _order(string memory signature, bytes memory args) private {
        bytes memory answer = _forward(TIMELOCK, 0, bytes.concat(abi.encodeWithSignature(signature), args));

        assertTrue(abi.decode(answer, (bytes)).length == 0, "the answer of Compound's timelock");
    }

    function _expectStop(address asked, string memory signature) private {
        vm.prank(asked);
        (bool ok, bytes memory reason) = address(_rehearsal).staticcall(
            bytes.concat(bytes32(0), abi.encodeWithSignature(signature))
        );

        bytes memory stop = abi.encodePacked(keccak256("breakwater.rehearsal.stopped"), abi.encode(asked, 0), uint8(0));
        assertTrue(!ok && keccak256(reason) == keccak256(stop), "the revert names the contract");
    }

    function _encodeBatch() private pure returns (bytes memory) {
        address[] memory targets = new address[](2);
        uint256[] memory values = new uint256[](2);
        bytes[] memory payloads = new bytes[](2);
        (targets[0], values[0], payloads[0]) = (TARGET, 5, "a");
        (targets[1], values[1], payloads[1]) = (TOKEN, 0, "b");

        return abi.encode(targets, values, payloads, 0, 0);
    }

    function _append(bytes32 chain, address target, uint256 value, bytes memory data) private pure returns (bytes32) {
        return keccak256(abi.encodePacked(chain, target, value, data));
    }
}
