// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ERC20, IERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {Checkpoints} from "@openzeppelin/contracts/utils/structs/Checkpoints.sol";

/// @notice The functions for votes that COMP and Venus's vault have, and none of OpenZeppelin's `IVotes`. A holder who
/// has named no delegate votes with its own balance.
abstract contract PriorVotesLedger {
    using Checkpoints for Checkpoints.Trace208;

    event DelegateVotesChanged(address indexed delegate, uint256 previousBalance, uint256 newBalance);

    mapping(address holder => address) public delegates;
    mapping(address holder => uint256) private _held;
    mapping(address delegate => Checkpoints.Trace208) private _votes;

    function delegate(address to) external {
        uint256 amount = _held[msg.sender];

        _moveVotes(msg.sender, address(0), amount);
        delegates[msg.sender] = to;
        _moveVotes(address(0), msg.sender, amount);
    }

    function getCurrentVotes(address account) external view returns (uint96) {
        return uint96(_votes[account].latest());
    }

    function getPriorVotes(address account, uint256 blockNumber) external view returns (uint96) {
        require(blockNumber < block.number, "not yet determined");

        return uint96(_votes[account].upperLookup(uint48(blockNumber)));
    }

    function _moveVotes(address from, address to, uint256 amount) internal {
        if (from != address(0)) _addVotes(from, -int256(amount));
        if (to != address(0)) _addVotes(to, int256(amount));
    }

    function _addVotes(address holder, int256 change) private {
        _held[holder] = uint256(int256(_held[holder]) + change);

        address voter = delegates[holder] == address(0) ? holder : delegates[holder];
        uint256 votes = uint256(int256(uint256(_votes[voter].latest())) + change);
        (uint256 before, ) = _votes[voter].push(uint48(block.number), uint208(votes));
        emit DelegateVotesChanged(voter, before, votes);
    }
}

/// @notice A token that keeps its own votes, as COMP does. For Venus's governor it is its own vault.
contract PriorVotes is ERC20("Votes", "VOTE"), PriorVotesLedger {
    function mint(address to, uint256 amount) external {
        _mint(to, amount);
    }

    function xvsAddress() external view returns (address) {
        return address(this);
    }

    function _update(address from, address to, uint256 amount) internal override {
        super._update(from, to, amount);
        _moveVotes(from, to, amount);
    }
}

/// @notice Keeps the votes of those who stake a token, as Venus's vault does. It is no token itself.
contract StakedVotes is PriorVotesLedger {
    IERC20 public immutable xvsAddress;

    constructor(IERC20 token) {
        xvsAddress = token;
    }

    function deposit(uint256 amount) external {
        xvsAddress.transferFrom(msg.sender, address(this), amount);
        _moveVotes(address(0), msg.sender, amount);
    }
}
