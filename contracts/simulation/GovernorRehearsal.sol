// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";

/// @title GovernorRehearsal
/// @notice Never deployed: its runtime code is put at an unused address for the length of one `eth_call` (a state
/// override). It takes a governor through a vote, the queue and the execution, and records which calls the governor
/// orders. For that it plays the voting token and the timelock, whose code is replaced by a forwarder to this contract.
///
/// Time model: the governor's code is changed to add the balance of `CLOCK` to the block's number and time. This contract
/// lets time pass by paying that address, because not every client lets a call choose its block.
///
/// Trusts the governor's own code not to look for the rehearsal. It makes none of the recorded calls.
contract GovernorRehearsal {
    /// @notice Who takes part. The timelock is the zero address where the governor makes the calls itself.
    struct Stage {
        address governor;
        address timelock;
        address votes;
        /// @dev The governor's clock before any wait.
        uint256 clock;
        /// @dev This contract's votes: more than all real voters have.
        uint256 weight;
    }

    /// @notice One call to the governor, after a wait in the governor's clock.
    struct Step {
        uint256 wait;
        bytes data;
    }

    /// @notice What the governor returned, or reverted with.
    struct Result {
        bool ok;
        bytes data;
    }

    /// @notice What the real token answers to a function without arguments.
    struct TokenView {
        bytes4 selector;
        bytes answer;
    }

    /// @notice What the governor has ordered. Each hash is a chain over calls in their order; zero for no call.
    struct Orders {
        /// @dev The calls that it has put into the timelock, and has not taken out again.
        bytes32 queued;
        /// @dev Whether those are one batch, which a timelock executes whole or not at all.
        bool isOneBatch;
        /// @dev The calls that it has made, or has told the timelock to make.
        bytes32 executed;
        /// @dev The timelock's ids of what it has executed, if it has queued nothing here. The real timelock must hold them.
        bytes32[] awaited;
    }

    /// @dev Begins the revert that names a contract whose answer the rehearsal does not know, as in instrument.ts.
    bytes32 private constant STOPPED = keccak256("breakwater.rehearsal.stopped");
    /// @dev A static call burns all of it.
    uint256 private constant TOUCH_GAS = 20_000;

    /// @dev The hash of a word: nobody has its key, and it has no code.
    address private constant CLOCK = address(uint160(uint256(keccak256("breakwater.rehearsal.clock"))));

    Stage private _stage;
    Orders private _orders;
    mapping(bytes4 selector => bytes) private _tokenAnswers;

    /// @notice Only shows that the call is not static.
    event Touched();

    /// @dev A forwarder sends the value of its call in one word, and then the calldata.
    fallback(bytes calldata forwarded) external returns (bytes memory) {
        bytes calldata data = forwarded[32:];

        if (msg.sender == _stage.votes) {
            (bool isView, uint256 word) = _answerAsToken(data);
            if (isView) return abi.encode(word);
            if (_tokenAnswers[bytes4(data)].length > 0) return _tokenAnswers[bytes4(data)];
        }
        if (msg.sender == _stage.timelock) {
            (bool isView, uint256 word) = _answerAsTimelock(data);
            if (isView) return abi.encode(word);
            // Compound's timelock returns bytes.
            if (_recordAsTimelock(data)) return abi.encode("");
        }

        _stopIfStatic();
        _orders.executed = _append(_orders.executed, msg.sender, uint256(bytes32(forwarded)), data);
        return "";
    }

    /// @notice Makes every step, whether or not the one before it has failed.
    /// @return results Of each step, in their order.
    /// @return orders What the governor has ordered in all of them.
    function rehearse(
        Stage calldata stage,
        TokenView[] calldata views,
        Step[] calldata steps
    ) external returns (Result[] memory results, Orders memory orders) {
        _stage = stage;
        for (uint256 i = 0; i < views.length; ++i) _tokenAnswers[views[i].selector] = views[i].answer;

        results = new Result[](steps.length);

        for (uint256 i = 0; i < steps.length; ++i) {
            // Interaction: time passes, and the governor acts.
            Address.sendValue(payable(CLOCK), steps[i].wait);
            (results[i].ok, results[i].data) = stage.governor.call(steps[i].data);
        }
        return (results, _orders);
    }

    /// @notice Fails within a static call, and does nothing else.
    function touch() external {
        emit Touched();
    }

    /// @dev A static call is a question that has no answer here. The governor could catch a plain failure, and go on.
    function _stopIfStatic() private {
        try this.touch{gas: TOUCH_GAS}() {
            return;
        } catch {
            bytes memory reason = abi.encodePacked(STOPPED, abi.encode(msg.sender, 0), uint8(0));
            // Safe: it only reads the bytes above.
            assembly ("memory-safe") {
                revert(add(reason, 32), mload(reason))
            }
        }
    }

    function _await(bytes32 id) private {
        if (_orders.queued == 0) _orders.awaited.push(id);
    }

    /// @dev Whether the call is an order that a timelock of OpenZeppelin or of Compound takes. Plain ether is one too.
    function _recordAsTimelock(bytes calldata data) private returns (bool) {
        if (_calls(data, "scheduleBatch(address[],uint256[],bytes[],bytes32,bytes32,uint256)")) {
            _orders.isOneBatch = _orders.queued == 0;
            _orders.queued = _appendBatch(_orders.queued, data[4:]);
        } else if (_calls(data, "executeBatch(address[],uint256[],bytes[],bytes32,bytes32)")) {
            _await(keccak256(data[4:]));
            _orders.executed = _appendBatch(_orders.executed, data[4:]);
        } else if (_calls(data, "queueTransaction(address,uint256,string,bytes,uint256)")) {
            _orders.isOneBatch = false;
            _orders.queued = _appendTransaction(_orders.queued, data[4:]);
        } else if (_calls(data, "executeTransaction(address,uint256,string,bytes,uint256)")) {
            _await(_hashTransaction(data[4:]));
            _orders.executed = _appendTransaction(_orders.executed, data[4:]);
        } else if (_calls(data, "cancel(bytes32)")) {
            // The risk gate schedules a risky proposal anew, with a longer delay.
            _orders.queued = 0;
        } else {
            return data.length == 0;
        }
        return true;
    }

    /// @dev This contract outvotes everybody. The supply is tiny, so a vote that has passed keeps its quorum.
    function _answerAsToken(bytes calldata data) private view returns (bool isView, uint256 word) {
        if (_calls(data, "clock()")) return (true, _stage.clock + CLOCK.balance);
        if (_calls(data, "getPastTotalSupply(uint256)") || _calls(data, "totalSupply()")) return (true, 1);

        isView = _calls(data, "getPastVotes(address,uint256)") || _calls(data, "getPriorVotes(address,uint256)");
        if (isView && abi.decode(data[4:], (address)) == address(this)) word = _stage.weight;
    }

    /// @dev A timelock without a delay, in which an operation stays ready.
    function _answerAsTimelock(bytes calldata data) private view returns (bool isView, uint256 word) {
        if (_calls(data, "getMinDelay()") || _calls(data, "delay()")) return (true, 0);
        if (_calls(data, "isOperationDone(bytes32)") || _calls(data, "queuedTransactions(bytes32)")) return (true, 0);
        if (_calls(data, "isOperationPending(bytes32)") || _calls(data, "isOperationReady(bytes32)")) return (true, 1);
        if (_calls(data, "hashOperationBatch(address[],uint256[],bytes[],bytes32,bytes32)")) return (true, 1);
        if (_calls(data, "getTimestamp(bytes32)")) return (true, block.timestamp);

        return (_calls(data, "GRACE_PERIOD()"), type(uint32).max);
    }

    function _appendBatch(bytes32 chain, bytes calldata args) private pure returns (bytes32) {
        (address[] memory targets, uint256[] memory values, bytes[] memory payloads) = abi.decode(
            args,
            (address[], uint256[], bytes[])
        );

        for (uint256 i = 0; i < targets.length; ++i) chain = _append(chain, targets[i], values[i], payloads[i]);
        return chain;
    }

    /// @dev Compound's timelock puts the selector of a signature before the data.
    function _appendTransaction(bytes32 chain, bytes calldata args) private pure returns (bytes32) {
        (address target, uint256 value, bytes memory signature, bytes memory data) = abi.decode(
            args,
            (address, uint256, bytes, bytes)
        );

        if (signature.length > 0) data = abi.encodePacked(bytes4(keccak256(signature)), data);
        return _append(chain, target, value, data);
    }

    /// @dev Solidity 0.5 pads the arguments of a call in its own way, so they are encoded anew, as the timelock does.
    function _hashTransaction(bytes calldata args) private pure returns (bytes32) {
        (address target, uint256 value, bytes memory signature, bytes memory data, uint256 eta) = abi.decode(
            args,
            (address, uint256, bytes, bytes, uint256)
        );

        return keccak256(abi.encode(target, value, signature, data, eta));
    }

    function _append(bytes32 chain, address target, uint256 value, bytes memory data) private pure returns (bytes32) {
        return keccak256(abi.encodePacked(chain, target, value, data));
    }

    function _calls(bytes calldata data, bytes memory signature) private pure returns (bool) {
        return bytes4(data) == bytes4(keccak256(signature));
    }
}
