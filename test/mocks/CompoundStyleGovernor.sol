// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Governor, IGovernor} from "@openzeppelin/contracts/governance/Governor.sol";
import {GovernorCountingFractional} from "@openzeppelin/contracts/governance/extensions/GovernorCountingFractional.sol";
import {GovernorSequentialProposalId} from "@openzeppelin/contracts/governance/extensions/GovernorSequentialProposalId.sol";
import {GovernorStorage} from "@openzeppelin/contracts/governance/extensions/GovernorStorage.sol";
import {GovernorTimelockCompound} from "@openzeppelin/contracts/governance/extensions/GovernorTimelockCompound.sol";
import {ICompoundTimelock} from "@openzeppelin/contracts/vendor/compound/ICompoundTimelock.sol";
import {PriorVotes} from "./PriorVotes.sol";

/// @notice Behaves as Compound's governor does, whose code is not on npm: numbered proposals with stored calls, a fixed
/// quorum of votes in favour, Compound's timelock, and a guardian whose seat expires.
contract CompoundStyleGovernor is
    GovernorCountingFractional,
    GovernorSequentialProposalId,
    GovernorStorage,
    GovernorTimelockCompound
{
    struct ProposalGuardian {
        address account;
        uint96 expiration;
    }

    PriorVotes public immutable token;
    ProposalGuardian public proposalGuardian;

    constructor(
        PriorVotes votes,
        ICompoundTimelock executor,
        ProposalGuardian memory guardian
    ) Governor("Compound-style DAO") GovernorTimelockCompound(executor) {
        token = votes;
        proposalGuardian = guardian;
    }

    function setProposalGuardian(ProposalGuardian calldata guardian) external onlyGovernance {
        proposalGuardian = guardian;
    }

    function votingDelay() public pure override returns (uint256) {
        return 100;
    }

    function votingPeriod() public pure override returns (uint256) {
        return 400;
    }

    function quorum(uint256) public pure override returns (uint256) {
        return 40_000e18;
    }

    function clock() public view override returns (uint48) {
        return uint48(block.number);
    }

    function CLOCK_MODE() public pure override returns (string memory) {
        return "mode=blocknumber&from=default";
    }

    function COUNTING_MODE() public pure override(IGovernor, GovernorCountingFractional) returns (string memory) {
        return "support=bravo,fractional&quorum=for&params=fractional";
    }

    function getProposalId(
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        bytes32 descriptionHash
    ) public view override(Governor, GovernorSequentialProposalId) returns (uint256) {
        return super.getProposalId(targets, values, calldatas, descriptionHash);
    }

    function state(
        uint256 proposalId
    ) public view override(Governor, GovernorTimelockCompound) returns (ProposalState) {
        return super.state(proposalId);
    }

    function proposalNeedsQueuing(uint256) public pure override(Governor, GovernorTimelockCompound) returns (bool) {
        return true;
    }

    function _propose(
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        string memory description,
        address proposer
    ) internal override(Governor, GovernorSequentialProposalId, GovernorStorage) returns (uint256) {
        return super._propose(targets, values, calldatas, description, proposer);
    }

    function _queueOperations(
        uint256 proposalId,
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        bytes32 descriptionHash
    ) internal override(Governor, GovernorTimelockCompound) returns (uint48) {
        return super._queueOperations(proposalId, targets, values, calldatas, descriptionHash);
    }

    function _executeOperations(
        uint256 proposalId,
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        bytes32 descriptionHash
    ) internal override(Governor, GovernorTimelockCompound) {
        super._executeOperations(proposalId, targets, values, calldatas, descriptionHash);
    }

    function _cancel(
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        bytes32 descriptionHash
    ) internal override(Governor, GovernorTimelockCompound) returns (uint256) {
        return super._cancel(targets, values, calldatas, descriptionHash);
    }

    function _validateCancel(uint256, address caller) internal view override returns (bool) {
        return caller == proposalGuardian.account && block.timestamp <= proposalGuardian.expiration;
    }

    function _quorumReached(
        uint256 proposalId
    ) internal view override(Governor, GovernorCountingFractional) returns (bool) {
        (, uint256 forVotes, ) = proposalVotes(proposalId);
        return forVotes >= quorum(0);
    }

    function _getVotes(address account, uint256 timepoint, bytes memory) internal view override returns (uint256) {
        return token.getPriorVotes(account, timepoint);
    }

    function _executor() internal view override(Governor, GovernorTimelockCompound) returns (address) {
        return super._executor();
    }
}
