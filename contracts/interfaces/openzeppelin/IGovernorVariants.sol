// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice What a canceller asks of the governors that differ from `ITimelockGovernor`. None has all of it.
interface IGovernorVariants {
    /// @notice The first ten words of Governor Bravo's record of a proposal.
    struct BravoProposal {
        uint256 id;
        address proposer;
        uint256 eta;
        uint256 startBlock;
        uint256 endBlock;
        uint256 forVotes;
        uint256 againstVotes;
        uint256 abstainVotes;
        bool canceled;
        bool executed;
    }

    /// @notice Compound and Venus: cancels a proposal, if the guardian calls it.
    function cancel(uint256 proposalId) external;

    /// @notice Venus, and OpenZeppelin's `GovernorCompatibilityBravo`: the record of a proposal.
    function proposals(uint256 proposalId) external view returns (BravoProposal memory);

    /// @notice Venus: the quorum of every proposal.
    function quorumVotes() external view returns (uint256);

    /// @notice Venus: the timelock of a type of proposal. That of type 0 governs the governor.
    function proposalTimelocks(uint256 proposalType) external view returns (address);

    /// @notice Venus: the terms of a type of proposal, in blocks and in votes.
    function proposalConfigs(
        uint256 proposalType
    ) external view returns (uint256 votingDelay, uint256 votingPeriod, uint256 proposalThreshold);

    /// @notice Venus: the vault that counts the votes.
    function xvsVault() external view returns (address);

    /// @notice Venus's vault: the token that is staked in it.
    function xvsAddress() external view returns (address);

    /// @notice Venus: who may cancel any proposal.
    function guardian() external view returns (address);

    /// @notice Venus: a proposal's calls. Where a signature is given, the calldata lacks the selector.
    function getActions(
        uint256 proposalId
    )
        external
        view
        returns (
            address[] memory targets,
            uint256[] memory values,
            string[] memory signatures,
            bytes[] memory calldatas
        );

    /// @notice Compound: who may cancel any proposal, and until which second.
    function proposalGuardian() external view returns (address account, uint96 expiration);

    /// @notice Compound: a proposal's calls.
    function proposalDetails(
        uint256 proposalId
    )
        external
        view
        returns (address[] memory targets, uint256[] memory values, bytes[] memory calldatas, bytes32 descriptionHash);
}
