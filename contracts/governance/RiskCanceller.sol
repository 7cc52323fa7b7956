// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IAccessControl} from "@openzeppelin/contracts/access/IAccessControl.sol";
import {IGovernor} from "@openzeppelin/contracts/governance/IGovernor.sol";
import {IGovernorRiskGate} from "../interfaces/IGovernorRiskGate.sol";
import {IProposalOracle} from "../interfaces/IProposalOracle.sol";
import {IRiskCanceller} from "../interfaces/IRiskCanceller.sol";
import {ITimelockGovernor} from "../interfaces/openzeppelin/ITimelockGovernor.sol";
import {ExemptCalls} from "../libraries/governance/ExemptCalls.sol";
import {CancellerClasses} from "./CancellerClasses.sol";

/// @title RiskCanceller
/// @notice The risk gate for an OpenZeppelin Governor of version 4.9 or 5 that stays as it is. This contract holds only
/// `CANCELLER_ROLE` in the governor's timelock, and lets anybody cancel a queued proposal that missed its class's quorum.
///
/// Time model: the governor's clock. As in `GovernorRiskGate`, a score counts if it was observed after the vote began, and
/// if somebody calls `fixRisk` within the score window, which ends at half of the vote at the latest.
///
/// Guarantees
/// - X1 It never cancels a proposal that is Low, or that reached the quorum of its class. That quorum stays within limits
///   that are fixed at deployment.
/// - X2 It never cancels a proposal while that is exempt. One that only revokes its role is always exempt.
/// - X3 It never cancels a proposal from before its last activation, unless that was made under a longer voting delay
///   than the governor had both at the deployment and at the activation.
/// - X4 It cancels only the operation that the governor counts as the proposal's, and each proposal once at most.
/// - X5 A class is fixed once, under the settings that stood when the vote began. Without a score in time it is Strict.
/// - X6 Anybody can cancel every other gated proposal that the governor queued, from when its class is final until it is
///   executed. `cancel` never asks the oracle.
///
/// It adds no delay, and does nothing unless somebody calls `cancel` within the timelock's delay.
///
/// Trusts: the governor with its votes and states; the oracle with the class, within the limits; and the deployer with
/// `countsAbstentions`, which `breakwater check` compares with the governor's counting mode.
contract RiskCanceller is CancellerClasses {
    /// @dev The ERC-165 id of `IGovernorTimelock`, which version 4.9 has and version 5 dropped.
    bytes4 private constant VERSION_4_INTERFACE = 0x6e665ced;

    /// @inheritdoc IRiskCanceller
    bool public immutable override countsAbstentions;

    /// @inheritdoc IRiskCanceller
    mapping(address target => bool) public override isExemptTarget;

    mapping(uint256 proposalId => bool) private _cancelled;

    /// @param newCountsAbstentions Whether the governor's `COUNTING_MODE` counts abstentions towards the quorum.
    /// @param newLimits Its `extraDelay` must be 0.
    /// @param exemptTargets As `setExemptTarget` takes them.
    constructor(
        ITimelockGovernor newGovernor,
        IProposalOracle newOracle,
        bool newCountsAbstentions,
        IGovernorRiskGate.RiskSettings memory newSettings,
        IGovernorRiskGate.RiskLimits memory newLimits,
        address[] memory exemptTargets
    ) CancellerClasses(newGovernor, newOracle, newSettings, newLimits) {
        countsAbstentions = newCountsAbstentions;
        for (uint256 i = 0; i < exemptTargets.length; ++i) _setExemptTarget(exemptTargets[i], true);
    }

    /// @inheritdoc IRiskCanceller
    /// @dev X4. The governor keeps the id of a proposal's operation private. But it calls the proposal Canceled once that
    /// very operation is gone, so the last line proves that the calls, and with them the exemption, were the proposal's.
    function cancel(
        uint256 proposalId,
        address[] calldata targets,
        uint256[] calldata values,
        bytes[] calldata calldatas,
        bytes32 descriptionHash
    ) external override {
        // Check:
        if (isExempt(targets, values, calldatas)) revert ProposalIsExempt(proposalId);
        bytes32 operationId = _findOperation(proposalId, targets, values, calldatas, descriptionHash);

        _cancel(proposalId, operationId);
    }

    /// @inheritdoc IRiskCanceller
    function setExemptTarget(address target, bool exempt) external override onlyTimelock {
        _setExemptTarget(target, exempt);
    }

    /// @inheritdoc IRiskCanceller
    function isExempt(
        address[] calldata targets,
        uint256[] calldata values,
        bytes[] calldata calldatas
    ) public view override returns (bool) {
        for (uint256 i = 0; i < targets.length; ++i) {
            if (values[i] != 0 || !_isExemptCall(targets[i], calldatas[i])) return false;
        }
        return true;
    }

    /// @inheritdoc IRiskCanceller
    function quorumVotes(uint256 proposalId) public view override returns (uint256) {
        (, uint256 forVotes, uint256 abstainVotes) = GOVERNOR.proposalVotes(proposalId);
        return countsAbstentions ? forVotes + abstainVotes : forVotes;
    }

    function _cancel(uint256 proposalId, bytes32 operationId) private {
        // Check:
        if (!_isGated(_snapshotOf(proposalId))) revert ProposalNotGated(proposalId);
        if (_cancelled[proposalId] || !_isIn(proposalId, IGovernor.ProposalState.Queued)) {
            revert ProposalNotQueued(proposalId);
        }

        IGovernorRiskGate.ProposalRisk memory risk = proposalRisk(proposalId);
        if (!risk.isFinal) revert ClassNotFinal(proposalId, risk.closesAt);

        uint256 votes = quorumVotes(proposalId);
        if (risk.class == IGovernorRiskGate.RiskClass.Low || votes >= risk.quorumRequired) {
            revert QuorumReached(proposalId, votes, risk.quorumRequired);
        }
        if (!_isDueWith(proposalId, operationId)) revert NotTheProposalsOperation(proposalId, operationId);

        // Effect:
        _cancelled[proposalId] = true;
        emit ProposalCancelled(proposalId, operationId, votes, risk.quorumRequired);

        // Interaction:
        TIMELOCK.cancel(operationId);
        if (!_isIn(proposalId, IGovernor.ProposalState.Canceled))
            revert NotTheProposalsOperation(proposalId, operationId);
    }

    function _setExemptTarget(address target, bool exempt) private {
        bool carriesCalls = target == address(GOVERNOR) || target == address(TIMELOCK);
        if (exempt && carriesCalls) revert IGovernorRiskGate.TargetCarriesCalls(target);

        isExemptTarget[target] = exempt;
        emit IGovernorRiskGate.ExemptTargetSet(target, exempt);
    }

    /// @dev Version 5 mixes the governor's address into the operation's salt. Version 4.9 takes the description's hash.
    /// Another proposer can schedule the same calls for the same time with the other salt. Then the version decides (X6).
    function _findOperation(
        uint256 proposalId,
        address[] calldata targets,
        uint256[] calldata values,
        bytes[] calldata calldatas,
        bytes32 descriptionHash
    ) private view returns (bytes32) {
        bytes32 salt = bytes20(address(GOVERNOR)) ^ descriptionHash;
        bytes32 newer = keccak256(abi.encode(targets, values, calldatas, bytes32(0), salt));
        bytes32 older = keccak256(abi.encode(targets, values, calldatas, bytes32(0), descriptionHash));
        if (!_isDueWith(proposalId, newer)) return older;

        return _isDueWith(proposalId, older) && GOVERNOR.supportsInterface(VERSION_4_INTERFACE) ? older : newer;
    }

    /// @dev Whether the timelock holds the operation for the same time that the governor gives the proposal.
    function _isDueWith(uint256 proposalId, bytes32 operationId) private view returns (bool) {
        return TIMELOCK.getTimestamp(operationId) == GOVERNOR.proposalEta(proposalId);
    }

    function _isExemptCall(address target, bytes calldata data) private view returns (bool) {
        if (target != address(TIMELOCK)) return isExemptTarget[target] && ExemptCalls.bitOf(bytes4(data)) != 0;

        return keccak256(data) == keccak256(abi.encodeCall(IAccessControl.revokeRole, (CANCELLER_ROLE, address(this))));
    }

    function _isIn(uint256 proposalId, IGovernor.ProposalState state) private view returns (bool) {
        return GOVERNOR.state(proposalId) == uint8(state);
    }
}
