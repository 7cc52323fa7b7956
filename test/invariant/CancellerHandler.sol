// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IGovernor} from "@openzeppelin/contracts/governance/IGovernor.sol";
import {IGovernorRiskGate} from "../../contracts/interfaces/IGovernorRiskGate.sol";
import {IRiskOracle} from "../../contracts/interfaces/IRiskOracle.sol";
import {Bps} from "../../contracts/types/Bps.sol";
import {FaultyOracle} from "../mocks/FaultyOracle.sol";
import {vm} from "../mocks/Vm.sol";
import {CancellerBook} from "./CancellerBook.sol";

/// @notice Everything that can happen around a canceller, in any order. A seed picks one of the latest three proposals.
abstract contract CancellerHandler is CancellerBook {
    uint256 public cancellations;
    uint256 public executions;
    uint256 public classesFixed;
    /// @notice How often the canceller rightly refused, by the number of the guarantee.
    uint256[5] public refusals;

    IGovernorRiskGate.RiskSettings private _settings;

    constructor() {
        _settings = _drawSettings(0);
        _propose(0);
        reactivate(0);
    }

    function propose(uint256 seed) external {
        _propose(seed);
    }

    function wait(uint256 seed) external {
        _pass(seed % 16);
    }

    function score(uint256 seed) external {
        _score(_pick(seed), _mix(seed));
    }

    function vote(uint256 seed) external {
        _vote(_pick(seed), _mix(seed) % _weights.length, uint8((seed >> 8) % 3));
    }

    function queue(uint256 seed) external {
        _queue(_pick(seed));
    }

    function cancel(uint256 seed) external {
        _cancel(_pick(seed));
    }

    function schedule(uint256 seed) external {
        _schedule(_pick(seed), _mix(seed));
    }

    function execute(uint256 seed) external {
        Entry storage entry = _pick(seed);
        if (entry.stage != Stage.Queued) return;

        _pass(MIN_DELAY);
        Calls memory calls = _listCalls(entry.kind);
        GOVERNOR.execute(calls.targets, calls.values, calls.calldatas, _hashOf(entry));

        entry.stage = Stage.Executed;
        if (entry.kind == Kind.Removal) _hasRole = false;
        ++executions;
    }

    function revoke(uint256 seed) external {
        if (_mix(seed) % 3 != 0) return;

        vm.prank(address(TIMELOCK));
        TIMELOCK.revokeRole(CANCELLER_ROLE, address(CANCELLER));
        _hasRole = false;
    }

    /// @notice New settings hold for every vote that has not begun.
    function changeSettings(uint256 seed) external {
        _settings = _drawSettings(seed);
        vm.prank(address(TIMELOCK));
        CANCELLER.setRiskSettings(_settings);

        for (uint256 i = 0; i < _entries.length; ++i) {
            if (_snapshotOf(_entries[i]) >= _now()) _entries[i].settings = _settings;
        }
    }

    /// @notice A new proposal's whole way into the timelock, so that a short run gets there too.
    function live(uint256 seed) external {
        uint256 dice = _mix(seed);
        _pass(1);
        Entry storage entry = _propose(dice);

        _pass(VOTING_DELAY + 2);
        if ((dice >> 8) % 4 != 0) _score(entry, _mix(dice));

        _vote(entry, 0, 1);
        for (uint256 i = 1; i < _weights.length; ++i) {
            if ((dice >> (16 + i)) % 2 == 0) _vote(entry, i, (dice >> (24 + i)) % 2 == 0 ? 1 : 2);
        }

        _pass(VOTING_PERIOD);
        if ((dice >> 36) % 4 != 0) _queue(entry);
        if ((dice >> 32) % 2 == 0) _schedule(entry, dice >> 40);
        if ((dice >> 33) % 4 != 0) _cancel(entry);
    }

    /// @notice Grants the role. Now and then the DAO forgets to activate the canceller with it.
    function reactivate(uint256 seed) public {
        if (seed % 4 != 3) {
            // The book keeps the earlier time while the gate is on, so an activation that moved it would break X6.
            if (!_hasRole) _activatedAt = _now();

            vm.prank(address(TIMELOCK));
            try CANCELLER.activate() {} catch {}
        }

        vm.prank(address(TIMELOCK));
        TIMELOCK.grantRole(CANCELLER_ROLE, address(CANCELLER));
        _hasRole = true;
    }

    function _propose(uint256 seed) private returns (Entry storage entry) {
        entry = _entries.push();
        entry.kind = Kind(seed % 5);
        entry.madeAt = _now();
        entry.settings = _settings;
        entry.description = string(abi.encode(_entries.length));

        Calls memory calls = _listCalls(entry.kind);
        entry.id = GOVERNOR.propose(calls.targets, calls.values, calls.calldatas, entry.description);
    }

    /// @dev The oracle has a score, good or bad, or breaks. Then somebody tries to fix the class.
    function _score(Entry storage entry, uint256 dice) private {
        IRiskOracle.ScoreRecord memory record;
        record.score = Bps.wrap(uint16((dice % 8) * 5_00));
        record.spread = Bps.wrap(uint16(((dice >> 8) % 2) * 5_00));
        uint256 observed = _now() - ((dice >> 16) % 8 == 0 ? 2 : 1);
        if (IS_OLDER) record.blockNumber = uint32(observed);
        else record.observedAt = uint64(observed);

        bool isFresh = (dice >> 24) % 8 != 0;
        bool isBroken = (dice >> 32) % 8 == 0;
        SCRIPT.set(
            CANCELLER.proposalMarketId(entry.id),
            record,
            isFresh ? IRiskOracle.Status.Fresh : IRiskOracle.Status.Stale
        );
        ORACLE.setFault(isBroken ? FaultyOracle.Fault.Reverts : FaultyOracle.Fault.None);

        bool counts = isFresh && !isBroken && observed > _snapshotOf(entry);
        _fix(entry, counts, record.score.toUint() + record.spread.toUint());
    }

    function _fix(Entry storage entry, bool scoreCounts, uint256 risk) private {
        bool isDue = scoreCounts && !entry.isFixed && _isGated(entry) && _isInWindow(entry);
        (bool isDone, ) = address(CANCELLER).call(abi.encodeCall(CANCELLER.fixRisk, (entry.id)));
        if (isDone != isDue) ++broken[5];

        if (isDue) {
            entry.isFixed = true;
            entry.risk = risk;
            ++classesFixed;
        }
        _checkClass(entry);
    }

    function _vote(Entry storage entry, uint256 voter, uint8 support) private {
        if ((entry.voted >> voter) % 2 == 1 || GOVERNOR.state(entry.id) != IGovernor.ProposalState.Active) return;

        vm.prank(_voterAt(voter));
        GOVERNOR.castVote(entry.id, support);

        entry.voted |= 1 << voter;
        if (support != 0) entry.votes += _weights[voter];
    }

    function _queue(Entry storage entry) private {
        if (!_canQueue(entry)) return;

        Calls memory calls = _listCalls(entry.kind);
        GOVERNOR.queue(calls.targets, calls.values, calls.calldatas, _hashOf(entry));
        entry.stage = Stage.Queued;
    }

    /// @dev The other proposer schedules a proposal's calls with either salt. If it takes a description of its own, somebody
    /// tries to cancel that operation in the proposal's name.
    function _schedule(Entry storage entry, uint256 dice) private {
        Calls memory calls = _listCalls(entry.kind);
        bool isSameDescription = dice % 3 != 0;
        bytes32 descriptionHash = isSameDescription ? _hashOf(entry) : bytes32(_mix(dice));
        bytes32 salt = _saltOf(descriptionHash, (dice >> 8) % 2 == 0);
        bytes32 operationId = _operationOf(calls, salt);
        if (TIMELOCK.isOperation(operationId)) return;

        vm.prank(OTHER_PROPOSER);
        TIMELOCK.scheduleBatch(calls.targets, calls.values, calls.calldatas, 0, salt, MIN_DELAY);
        _foreignOperations.push(operationId);

        if (!isSameDescription && _tryCancel(entry, descriptionHash)) ++broken[4];
    }

    function _cancel(Entry storage entry) private {
        _checkClass(entry);
        uint256 protection = _findProtection(entry);

        if (!_tryCancel(entry, _hashOf(entry))) {
            if (protection == 0) ++broken[6];
            else ++refusals[protection];
            return;
        }

        if (protection != 0) ++broken[protection];
        if (GOVERNOR.state(entry.id) != IGovernor.ProposalState.Canceled) ++broken[6];
        for (uint256 i = 0; i < _foreignOperations.length; ++i) {
            if (!TIMELOCK.isOperationPending(_foreignOperations[i])) ++broken[4];
        }

        entry.stage = Stage.Cancelled;
        ++cancellations;
    }

    function _tryCancel(Entry storage entry, bytes32 descriptionHash) private returns (bool isDone) {
        Calls memory calls = _listCalls(entry.kind);

        (isDone, ) = address(CANCELLER).call(
            abi.encodeCall(CANCELLER.cancel, (entry.id, calls.targets, calls.values, calls.calldatas, descriptionHash))
        );
    }

    function _checkClass(Entry storage entry) private {
        if (!_isGated(entry) || _now() <= _snapshotOf(entry)) return;

        IGovernorRiskGate.ProposalRisk memory risk = CANCELLER.proposalRisk(entry.id);
        if (risk.class != _classOf(entry) || risk.quorumRequired != _quorumOf(entry)) ++broken[5];
    }

    function _pick(uint256 seed) private view returns (Entry storage) {
        return _entries[_entries.length - 1 - ((seed % 3) % _entries.length)];
    }

    /// @dev The runner likes small seeds, whose upper bits would all be zero.
    function _mix(uint256 seed) private view returns (uint256) {
        return uint256(keccak256(abi.encode(seed, _entries.length, block.number)));
    }
}
