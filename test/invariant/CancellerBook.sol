// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IAccessControl} from "@openzeppelin/contracts/access/IAccessControl.sol";
import {IGovernor} from "@openzeppelin/contracts/governance/IGovernor.sol";
import {IGovernorRiskGate} from "../../contracts/interfaces/IGovernorRiskGate.sol";
import {CancellerWorld} from "./CancellerWorld.sol";

/// @notice What may be cancelled, worked out from what the handler did. It asks neither the canceller nor its libraries.
abstract contract CancellerBook is CancellerWorld {
    enum Kind {
        Gated,
        HiddenCall,
        HiddenEther,
        SwitchOff,
        Removal
    }

    enum Stage {
        Proposed,
        Queued,
        Executed,
        Cancelled
    }

    struct Entry {
        uint256 id;
        Kind kind;
        Stage stage;
        uint256 madeAt;
        /// @dev For and abstaining.
        uint256 votes;
        /// @dev One bit a voter.
        uint256 voted;
        bool isFixed;
        /// @dev Score plus spread, once the class is fixed.
        uint256 risk;
        string description;
        IGovernorRiskGate.RiskSettings settings;
    }

    struct Calls {
        address[] targets;
        uint256[] values;
        bytes[] calldatas;
    }

    /// @notice How often each guarantee was broken, by its number.
    uint256[7] public broken;

    Entry[] internal _entries;
    /// @dev What the other proposer has scheduled.
    bytes32[] internal _foreignOperations;
    bool internal _hasRole;
    uint256 internal _activatedAt;

    function _now() internal view returns (uint256) {
        return IS_OLDER ? block.number : block.timestamp;
    }

    function _isGated(Entry storage entry) internal view returns (bool) {
        return _hasRole && (entry.madeAt > _activatedAt || entry.isFixed);
    }

    function _snapshotOf(Entry storage entry) internal view returns (uint256) {
        return entry.madeAt + VOTING_DELAY;
    }

    function _isInWindow(Entry storage entry) internal view returns (bool) {
        if (_now() <= _snapshotOf(entry)) return false;

        uint256 elapsed = _now() - _snapshotOf(entry);
        return elapsed <= entry.settings.scoreWindow && 2 * elapsed <= VOTING_PERIOD;
    }

    function _classOf(Entry storage entry) internal view returns (IGovernorRiskGate.RiskClass) {
        if (!entry.isFixed || entry.risk >= entry.settings.strictFrom.toUint())
            return IGovernorRiskGate.RiskClass.Strict;
        if (entry.risk >= entry.settings.elevatedFrom.toUint()) return IGovernorRiskGate.RiskClass.Elevated;

        return IGovernorRiskGate.RiskClass.Low;
    }

    function _quorumOf(Entry storage entry) internal view returns (uint256) {
        uint16[3] memory factors = [100_00, entry.settings.elevatedQuorumBps, entry.settings.strictQuorumBps];
        uint256 raised = (NORMAL_QUORUM * factors[uint256(_classOf(entry))]) / 100_00;

        return raised < HIGHEST_QUORUM ? raised : HIGHEST_QUORUM;
    }

    /// @dev The timelock refuses an operation that the other proposer has scheduled first.
    function _canQueue(Entry storage entry) internal view returns (bool) {
        if (GOVERNOR.state(entry.id) != IGovernor.ProposalState.Succeeded) return false;

        return !TIMELOCK.isOperation(_operationOf(_listCalls(entry.kind), _saltOf(_hashOf(entry), IS_OLDER)));
    }

    /// @dev The number of a guarantee that forbids cancelling this proposal; zero where X6 says that anybody can.
    function _findProtection(Entry storage entry) internal view returns (uint256) {
        if (entry.stage != Stage.Queued && !_canQueue(entry)) return 4;
        if (!_isGated(entry)) return 3;
        if (entry.kind == Kind.SwitchOff) return 2;

        return entry.votes >= _quorumOf(entry) ? 1 : 0;
    }

    /// @dev Two calls. Only a `Gated` proposal does not begin with an exempt one.
    function _listCalls(Kind kind) internal view returns (Calls memory calls) {
        calls = Calls(new address[](2), new uint256[](2), new bytes[](2));
        for (uint256 i = 0; i < 2; ++i) {
            bool isGatedCall = kind == Kind.Gated || (kind == Kind.HiddenCall && i == 1);
            calls.targets[i] = isGatedCall ? TREASURY : COMMITTEE;
            calls.calldatas[i] = abi.encodeWithSignature("suspend(uint8)", i);
        }

        if (kind == Kind.HiddenEther) calls.values[1] = 1;
        if (kind == Kind.Removal) {
            calls.targets[1] = address(TIMELOCK);
            calls.calldatas[1] = abi.encodeCall(IAccessControl.revokeRole, (CANCELLER_ROLE, address(CANCELLER)));
        }
    }

    function _hashOf(Entry storage entry) internal view returns (bytes32) {
        return keccak256(bytes(entry.description));
    }

    function _saltOf(bytes32 descriptionHash, bool isOlder) internal view returns (bytes32) {
        return isOlder ? descriptionHash : descriptionHash ^ bytes20(address(GOVERNOR));
    }

    function _operationOf(Calls memory calls, bytes32 salt) internal view returns (bytes32) {
        return TIMELOCK.hashOperationBatch(calls.targets, calls.values, calls.calldatas, 0, salt);
    }
}
