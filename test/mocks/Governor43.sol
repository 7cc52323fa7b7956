// SPDX-License-Identifier: MIT
pragma solidity 0.8.13;

import {Governor} from "@openzeppelin/contracts-4.3/governance/Governor.sol";
import {TimelockController} from "@openzeppelin/contracts-4.3/governance/TimelockController.sol";
import {GovernorCountingSimple} from "@openzeppelin/contracts-4.3/governance/extensions/GovernorCountingSimple.sol";
import {GovernorTimelockControl} from "@openzeppelin/contracts-4.3/governance/extensions/GovernorTimelockControl.sol";
import {GovernorVotes, ERC20Votes} from "@openzeppelin/contracts-4.3/governance/extensions/GovernorVotes.sol";
import {GovernorVotesQuorumFraction} from "@openzeppelin/contracts-4.3/governance/extensions/GovernorVotesQuorumFraction.sol";

/// @notice OpenZeppelin's timelock of version 4.3, under a name of its own.
contract Timelock43 is TimelockController {
    constructor(
        uint256 minDelay,
        address[] memory proposers,
        address[] memory executors
    ) TimelockController(minDelay, proposers, executors) {}
}

/// @notice OpenZeppelin's Governor of version 4.3, as ENS runs it. Its overrides are those that Solidity asks for.
contract Governor43 is GovernorCountingSimple, GovernorVotesQuorumFraction, GovernorTimelockControl {
    uint256 private immutable VOTING_DELAY;
    uint256 private immutable VOTING_PERIOD;

    constructor(
        ERC20Votes votes,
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

    function votingDelay() public view override returns (uint256) {
        return VOTING_DELAY;
    }

    function votingPeriod() public view override returns (uint256) {
        return VOTING_PERIOD;
    }

    function state(uint256 proposalId) public view override(Governor, GovernorTimelockControl) returns (ProposalState) {
        return super.state(proposalId);
    }

    function supportsInterface(
        bytes4 interfaceId
    ) public view override(Governor, GovernorTimelockControl) returns (bool) {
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
