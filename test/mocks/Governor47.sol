// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Governor, IERC165, IGovernor} from "@openzeppelin/contracts-4.7/governance/Governor.sol";
import {TimelockController} from "@openzeppelin/contracts-4.7/governance/TimelockController.sol";
import {GovernorCompatibilityBravo} from "@openzeppelin/contracts-4.7/governance/compatibility/GovernorCompatibilityBravo.sol";
import {GovernorTimelockControl} from "@openzeppelin/contracts-4.7/governance/extensions/GovernorTimelockControl.sol";
import {GovernorVotes, IVotes} from "@openzeppelin/contracts-4.7/governance/extensions/GovernorVotes.sol";
import {GovernorVotesQuorumFraction} from "@openzeppelin/contracts-4.7/governance/extensions/GovernorVotesQuorumFraction.sol";

/// @notice OpenZeppelin's timelock of version 4.7, under a name of its own.
contract Timelock47 is TimelockController {
    constructor(
        uint256 minDelay,
        address[] memory proposers,
        address[] memory executors
    ) TimelockController(minDelay, proposers, executors) {}
}

/// @notice OpenZeppelin's Governor of version 4.7, with Bravo's counting, as Rari runs it. Its overrides are those that Solidity asks for.
contract Governor47 is GovernorCompatibilityBravo, GovernorVotesQuorumFraction, GovernorTimelockControl {
    uint256 private immutable VOTING_DELAY;
    uint256 private immutable VOTING_PERIOD;

    constructor(
        IVotes votes,
        TimelockController executor,
        uint256 delay,
        uint256 period,
        uint256 quorumPercent
    )
        Governor("Older DAO")
        GovernorVotes(votes)
        GovernorVotesQuorumFraction(quorumPercent)
        GovernorTimelockControl(executor)
    {
        VOTING_DELAY = delay;
        VOTING_PERIOD = period;
    }

    function propose(
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        string memory description
    ) public override(IGovernor, Governor, GovernorCompatibilityBravo) returns (uint256) {
        return super.propose(targets, values, calldatas, description);
    }

    function votingDelay() public view override returns (uint256) {
        return VOTING_DELAY;
    }

    function votingPeriod() public view override returns (uint256) {
        return VOTING_PERIOD;
    }

    function state(
        uint256 proposalId
    ) public view override(IGovernor, Governor, GovernorTimelockControl) returns (ProposalState) {
        return super.state(proposalId);
    }

    function supportsInterface(
        bytes4 interfaceId
    ) public view override(IERC165, Governor, GovernorTimelockControl) returns (bool) {
        return super.supportsInterface(interfaceId);
    }

    function _execute(
        uint256 proposalId,
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        bytes32 descriptionHash
    ) internal override(Governor, GovernorTimelockControl) {
        super._execute(proposalId, targets, values, calldatas, descriptionHash);
    }

    function _cancel(
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        bytes32 descriptionHash
    ) internal override(Governor, GovernorTimelockControl) returns (uint256) {
        return super._cancel(targets, values, calldatas, descriptionHash);
    }

    function _executor() internal view override(Governor, GovernorTimelockControl) returns (address) {
        return super._executor();
    }
}
