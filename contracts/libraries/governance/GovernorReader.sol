// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {TimelockController} from "@openzeppelin/contracts/governance/TimelockController.sol";
import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {IGovernorVariants} from "../../interfaces/openzeppelin/IGovernorVariants.sol";
import {ITimelockGovernor} from "../../interfaces/openzeppelin/ITimelockGovernor.sol";

/// @notice Whether a contract answers a call with at least one word.
function answers(address target, bytes memory data) view returns (bool) {
    (bool succeeded, bytes memory answer) = target.staticcall(data);
    return succeeded && answer.length >= 32;
}

/// @notice Whether a governor is Venus's, which has three types of proposal with a timelock each.
function isVenus(address governor) view returns (bool) {
    return answers(governor, abi.encodeCall(IGovernorVariants.proposalTimelocks, (0)));
}

/// @notice Reads OpenZeppelin's Governor from version 4.3 on, Compound's and Venus's in one way.
/// @dev The kind is found once, at the creation. Later, a caller could make a probe fail by giving it too little gas.
abstract contract GovernorReader {
    uint256 private constant VENUS_TYPES = 3;

    ITimelockGovernor internal immutable GOVERNOR;
    /// @dev Under a guardian's seat this is Compound's timelock, of which only the address is used.
    TimelockController internal immutable TIMELOCK;
    bool internal immutable IS_VENUS;
    bool private immutable HAS_CLOCK;
    bool private immutable HAS_PROPOSAL_VOTES;
    bool private immutable HAS_PAST_SUPPLY;

    constructor(ITimelockGovernor newGovernor) {
        GOVERNOR = newGovernor;
        IS_VENUS = isVenus(address(newGovernor));
        HAS_CLOCK = answers(address(newGovernor), abi.encodeCall(newGovernor.clock, ()));
        HAS_PROPOSAL_VOTES = answers(address(newGovernor), abi.encodeCall(newGovernor.proposalVotes, (0)));
        HAS_PAST_SUPPLY = answers(_readToken(), abi.encodeCall(IVotes.getPastTotalSupply, (0)));
        TIMELOCK = TimelockController(payable(_readTimelock()));
    }

    function _variant() internal view returns (IGovernorVariants) {
        return IGovernorVariants(address(GOVERNOR));
    }

    function _readTimelock() internal view returns (address) {
        return IS_VENUS ? _variant().proposalTimelocks(0) : GOVERNOR.timelock();
    }

    /// @dev A governor without a clock counts blocks.
    function _readClock() internal view returns (uint48) {
        return HAS_CLOCK ? GOVERNOR.clock() : SafeCast.toUint48(block.number);
    }

    /// @dev The longest voting delay and the longest voting period that a new proposal can have.
    function _readPeriods() internal view returns (uint256 delay, uint256 period) {
        if (!IS_VENUS) return (GOVERNOR.votingDelay(), GOVERNOR.votingPeriod());

        for (uint256 i = 0; i < VENUS_TYPES; ++i) {
            (uint256 itsDelay, uint256 itsPeriod, ) = _variant().proposalConfigs(i);
            delay = Math.max(delay, itsDelay);
            period = Math.max(period, itsPeriod);
        }
    }

    /// @dev Zero for a proposal that does not exist.
    function _readSnapshot(uint256 proposalId) internal view returns (uint256) {
        return IS_VENUS ? _variant().proposals(proposalId).startBlock : GOVERNOR.proposalSnapshot(proposalId);
    }

    /// @dev A late quorum moves the deadline, and does not count here. So the voting period caps the length.
    function _readVoteLength(uint256 proposalId, uint48 snapshot) internal view returns (uint256) {
        if (IS_VENUS) return _variant().proposals(proposalId).endBlock - snapshot;

        return Math.min(GOVERNOR.proposalDeadline(proposalId) - snapshot, GOVERNOR.votingPeriod());
    }

    function _readQuorum(uint48 snapshot) internal view returns (uint256) {
        return IS_VENUS ? _variant().quorumVotes() : GOVERNOR.quorum(snapshot);
    }

    /// @dev COMP and XVS keep no history of their supply, so today's counts for them.
    function _readAllVotes(uint48 snapshot) internal view returns (uint256) {
        address token = _readToken();
        return HAS_PAST_SUPPLY ? IVotes(token).getPastTotalSupply(snapshot) : IERC20(token).totalSupply();
    }

    function _readTally(uint256 proposalId) internal view returns (uint256 forVotes, uint256 abstainVotes) {
        if (HAS_PROPOSAL_VOTES) {
            (, forVotes, abstainVotes) = GOVERNOR.proposalVotes(proposalId);
            return (forVotes, abstainVotes);
        }

        IGovernorVariants.BravoProposal memory proposal = _variant().proposals(proposalId);
        return (proposal.forVotes, proposal.abstainVotes);
    }

    function _readToken() private view returns (address) {
        return IS_VENUS ? IGovernorVariants(_variant().xvsVault()).xvsAddress() : GOVERNOR.token();
    }
}
