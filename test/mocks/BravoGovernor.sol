// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

/// @notice Has the events and the getters of Governor Bravo, and none of OpenZeppelin's. Every vote weighs 300,000 tokens.
contract BravoGovernor {
    struct Proposal {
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

    event ProposalCreated(uint256, address, address[], uint256[], string[], bytes[], uint256, uint256, string);
    event ProposalExecuted(uint256);
    event VoteCast(address indexed, uint256, uint8, uint256, string);

    uint256 public constant quorumVotes = 40_000e18;
    address public immutable comp;
    address public immutable timelock;
    uint256 public proposalCount;
    mapping(uint256 id => Proposal) public proposals;

    constructor(address token, address executor) {
        (comp, timelock) = (token, executor);
    }

    function propose(
        address[] memory targets,
        uint256[] memory values,
        string[] memory signatures,
        bytes[] memory calldatas,
        string memory text
    ) external returns (uint256 id) {
        id = ++proposalCount;
        proposals[id] = Proposal(id, msg.sender, 0, block.number, block.number + 900, 0, 0, 0, false, false);
        emit ProposalCreated(
            id,
            msg.sender,
            targets,
            values,
            signatures,
            calldatas,
            block.number,
            block.number + 900,
            text
        );
    }

    function castVote(uint256 id, uint8 support) external {
        if (support == 1) proposals[id].forVotes += 300_000e18;
        else proposals[id].againstVotes += 300_000e18;
        emit VoteCast(msg.sender, id, support, 300_000e18, "");
    }

    /// @dev Only marks it as executed.
    function execute(uint256 id) external {
        proposals[id].executed = true;
        emit ProposalExecuted(id);
    }

    function state(uint256 id) external view returns (uint8) {
        require(proposals[id].id != 0);
        return proposals[id].executed ? 7 : 1;
    }
}
