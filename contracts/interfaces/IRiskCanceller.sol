// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {MarketId} from "../types/MarketId.sol";
import {IGovernorRiskGate} from "./IGovernorRiskGate.sol";
import {IProposalOracle} from "./IProposalOracle.sol";

/// @notice The risk gate for a DAO that keeps its own governor: anybody can cancel a passed proposal whose
/// votes missed the quorum of its risk class. Classes, settings and the errors of `fixRisk` are those of
/// `IGovernorRiskGate`, and the functions that both interfaces have take the same arguments. See `IRetirableCanceller` too.
interface IRiskCanceller {
    /// @notice Only the DAO's timelock may call this, so it takes a proposal.
    error OnlyTimelock(address caller);
    /// @notice The gate is on, and a new activation would free the proposals that it holds.
    error AlreadyActive();
    /// @notice The governor has no such proposal.
    error ProposalUnknown(uint256 proposalId);
    /// @notice The canceller is not active, or the proposal is from before its activation or after its retirement.
    error ProposalNotGated(uint256 proposalId);
    /// @notice The proposal has not passed, is over, or was cancelled before. `cancelById` also needs it queued in a timelock.
    error ProposalNotQueued(uint256 proposalId);
    /// @notice All calls of the proposal are exempt, so the normal quorum is enough for it.
    error ProposalIsExempt(uint256 proposalId);
    /// @notice A score can still fix the proposal's class, until `closesAt`.
    error ClassNotFinal(uint256 proposalId, uint48 closesAt);
    /// @notice The proposal has the votes that its class asks for.
    error QuorumReached(uint256 proposalId, uint256 votes, uint256 quorumRequired);
    /// @notice The calls and the description are not those that the governor queued for this proposal.
    error NotTheProposalsOperation(uint256 proposalId, bytes32 operationId);

    /// @notice The gate holds for proposals whose snapshot is later than `gatedAfter`, in the governor's clock.
    event Activated(uint48 gatedAfter);
    /// @notice A proposal missed the quorum of its class, and its operation was removed from the timelock.
    event ProposalCancelled(uint256 indexed proposalId, bytes32 operationId, uint256 votes, uint256 quorumRequired);

    /// @notice Switches the gate on for future proposals: those whose voting snapshot is later than now plus the voting
    /// delay. If the governor's delay was longer when this contract was deployed, that longer delay is used. Only the
    /// timelock may call it, in the proposal that grants the role. It also takes a retirement back. To switch the
    /// gate on again after a revocation, call it before the role is granted.
    function activate() external;

    /// @notice Fixes a proposal's class by the oracle's present score. Anybody may call it once the vote has begun, until
    /// the score window closes. The first call with a fresh score that was observed during the vote decides.
    function fixRisk(uint256 proposalId) external;

    /// @notice Cancels a passed proposal whose votes missed the quorum of its class, queued or not. Anybody may call it.
    /// @param descriptionHash `keccak256` of the description's bytes. It and the calls are those that `queue` takes.
    function cancel(
        uint256 proposalId,
        address[] calldata targets,
        uint256[] calldata values,
        bytes[] calldata calldatas,
        bytes32 descriptionHash
    ) external;

    /// @notice Sets the classes for votes that begin from now on. Both delays must be 0. Only the timelock may call it.
    function setRiskSettings(IGovernorRiskGate.RiskSettings calldata newSettings) external;

    /// @notice Exempts a contract's calls that only switch a part of Breakwater off, or ends that, for votes that begin
    /// from now on. Only the timelock may call it.
    function setExemptTarget(address target, bool exempt) external;

    /// @notice The governor whose proposals are gated.
    function governor() external view returns (address);

    /// @notice The timelock in which they are cancelled.
    function timelock() external view returns (address);

    /// @notice The oracle whose score fixes a class.
    function riskOracle() external view returns (IProposalOracle);

    /// @notice Whether abstentions count towards a quorum, beside the votes for.
    function countsAbstentions() external view returns (bool);

    /// @notice The last activation gates the proposals with a later snapshot; zero before the first activation.
    function gatedAfter() external view returns (uint48);

    /// @notice Whether it is activated and holds its role, and the governor still uses the timelock. A retired canceller
    /// stays active, because it still gates the older proposals.
    function isActive() external view returns (bool);

    /// @notice Whether it is active, and the gate was on at the proposal's snapshot.
    function isGated(uint256 proposalId) external view returns (bool);

    /// @notice Whether a new proposal with these calls is safe from `cancel`. That is so if it sends no ether, and each
    /// call retires a canceller or switches off an exempt target.
    function isExempt(
        address[] calldata targets,
        uint256[] calldata values,
        bytes[] calldata calldatas
    ) external view returns (bool);

    /// @notice Whether the calls that switch this contract of Breakwater off are exempt.
    function isExemptTarget(address target) external view returns (bool);

    /// @notice A proposal's class and its quorum. A proposal that is not gated is Low, with the reason `Exempt`. A governor
    /// does not store a proposal's calls, so ask `isExempt` too: an exempt proposal needs only the normal quorum.
    function proposalRisk(uint256 proposalId) external view returns (IGovernorRiskGate.ProposalRisk memory);

    /// @notice A proposal's votes that count towards a quorum.
    function quorumVotes(uint256 proposalId) external view returns (uint256);

    /// @notice The market under which the oracle keeps a proposal's score.
    function proposalMarketId(uint256 proposalId) external view returns (MarketId);

    /// @notice The classes for a vote that begins now.
    function riskSettings() external view returns (IGovernorRiskGate.RiskSettings memory);

    /// @notice What no settings can exceed.
    function riskLimits() external view returns (IGovernorRiskGate.RiskLimits memory);
}
