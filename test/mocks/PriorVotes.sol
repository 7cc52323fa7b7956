// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {Checkpoints} from "@openzeppelin/contracts/utils/structs/Checkpoints.sol";

/// @notice A voting token with the functions of COMP and of Venus's vault, and none of OpenZeppelin's `IVotes`. Every
/// holder votes with its own balance.
contract PriorVotes is ERC20("Votes", "VOTE") {
    using Checkpoints for Checkpoints.Trace208;

    event DelegateVotesChanged(address indexed delegate, uint256 previousBalance, uint256 newBalance);

    mapping(address holder => Checkpoints.Trace208) private _votes;

    function mint(address to, uint256 amount) external {
        _mint(to, amount);
    }

    function xvsAddress() external view returns (address) {
        return address(this);
    }

    function getCurrentVotes(address account) external view returns (uint96) {
        return uint96(_votes[account].latest());
    }

    function getPriorVotes(address account, uint256 blockNumber) external view returns (uint96) {
        require(blockNumber < block.number, "not yet determined");

        return uint96(_votes[account].upperLookup(uint48(blockNumber)));
    }

    function _update(address from, address to, uint256 amount) internal override {
        super._update(from, to, amount);

        if (from != address(0)) _writeVotes(from);
        if (to != address(0)) _writeVotes(to);
    }

    function _writeVotes(address holder) private {
        (uint256 before, uint256 votes) = _votes[holder].push(uint48(block.number), uint208(balanceOf(holder)));
        emit DelegateVotesChanged(holder, before, votes);
    }
}
