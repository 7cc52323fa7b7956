// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";

/// @notice Holds voting tokens and delegates them, as Compound's cUNI and cCOMP do.
contract DelegatingMarket {
    IVotes private immutable TOKEN;

    constructor(IVotes token) {
        TOKEN = token;
    }

    function _delegateCompLikeTo(address to) external {
        TOKEN.delegate(to);
    }
}
