// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {IRiskOracle} from "@breakwater/contracts/interfaces/IRiskOracle.sol";
import {MarketId} from "@breakwater/contracts/types/MarketId.sol";

/// @notice Reads a score without any hook: the largest new loan is a tenth as large unless the market is known to be calm.
contract BorrowLimit {
    IRiskOracle public immutable oracle;
    MarketId public immutable market;

    constructor(IRiskOracle newOracle, MarketId newMarket) {
        (oracle, market) = (newOracle, newMarket);
    }

    function limit() external view returns (uint256) {
        (IRiskOracle.ScoreRecord memory record, IRiskOracle.Status status) = oracle.score(market);
        bool isCalm = status == IRiskOracle.Status.Fresh && record.score.toUint() + record.spread.toUint() < 43_00;
        return isCalm ? 1_000_000e18 : 100_000e18;
    }
}
