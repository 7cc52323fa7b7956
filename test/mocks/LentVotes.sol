// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Proxy} from "@openzeppelin/contracts/proxy/Proxy.sol";

/// @notice Takes the place of a DAO's token on a fork. Three accounts have always had votes, and the token's own code
/// answers everything else, on its own storage. That works for any token, NFT or vault that a governor asks.
contract LentVotes is Proxy {
    address private immutable ORIGINAL;
    address private immutable VOTER;
    uint256 private immutable VOTER_VOTES;
    address private immutable FIRST_PROPOSER;
    address private immutable SECOND_PROPOSER;
    uint256 private immutable PROPOSER_VOTES;

    constructor(
        address original,
        address voter,
        uint256 voterVotes,
        address[2] memory proposers,
        uint256 proposerVotes
    ) {
        ORIGINAL = original;
        VOTER = voter;
        VOTER_VOTES = voterVotes;
        FIRST_PROPOSER = proposers[0];
        SECOND_PROPOSER = proposers[1];
        PROPOSER_VOTES = proposerVotes;
    }

    receive() external payable {
        _fallback();
    }

    function getVotes(address account) external returns (uint256) {
        return _answer(account);
    }

    function getCurrentVotes(address account) external returns (uint256) {
        return _answer(account);
    }

    function getPastVotes(address account, uint256) external returns (uint256) {
        return _answer(account);
    }

    function getPriorVotes(address account, uint256) external returns (uint256) {
        return _answer(account);
    }

    function _implementation() internal view override returns (address) {
        return ORIGINAL;
    }

    function _answer(address account) private returns (uint256) {
        if (account == VOTER) return VOTER_VOTES;
        if (account != FIRST_PROPOSER && account != SECOND_PROPOSER) _fallback();

        return PROPOSER_VOTES;
    }
}
