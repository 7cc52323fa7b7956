// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

/// @notice What `RiskCanceller` reads of an OpenZeppelin Governor with a `TimelockController`. Versions 4.9 and 5 agree
/// on all of it.
interface ITimelockGovernor {
    /// @notice The `TimelockController` that executes the proposals.
    function timelock() external view returns (address);

    /// @notice The token that counts the votes.
    function token() external view returns (address);

    /// @notice The present time, in blocks or in seconds (ERC-6372).
    function clock() external view returns (uint48);

    /// @notice Time from a proposal's creation to its snapshot, in the governor's clock.
    function votingDelay() external view returns (uint256);

    /// @notice The length of a new proposal's vote, before any extension, in the governor's clock.
    function votingPeriod() external view returns (uint256);

    /// @notice Whether the governor has an interface (ERC-165).
    function supportsInterface(bytes4 interfaceId) external view returns (bool);

    /// @notice The normal quorum at a past time.
    function quorum(uint256 timepoint) external view returns (uint256);

    /// @notice A value of `IGovernor.ProposalState`.
    function state(uint256 proposalId) external view returns (uint8);

    /// @notice The time after which the vote is open; zero for a proposal that does not exist.
    function proposalSnapshot(uint256 proposalId) external view returns (uint256);

    /// @notice The last time at which the vote is open.
    function proposalDeadline(uint256 proposalId) external view returns (uint256);

    /// @notice Unix seconds from which a queued proposal can be executed.
    function proposalEta(uint256 proposalId) external view returns (uint256);

    /// @notice The votes that were cast on a proposal.
    function proposalVotes(
        uint256 proposalId
    ) external view returns (uint256 againstVotes, uint256 forVotes, uint256 abstainVotes);
}
