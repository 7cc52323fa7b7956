// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ICToken} from "../../../contracts/interfaces/compound-v2/ICToken.sol";
import {TwoGenerations} from "./TwoGenerations.sol";

interface IMarketTerms {
    function markets(address market) external view returns (bool isListed, uint256 collateralFactor);

    function borrowGuardianPaused(address market) external view returns (bool);
}

/// @notice Adds the rule that Compound's own comptroller has and Venus's lacks: every loan of a deprecated market can be
/// liquidated in full, however healthy it is.
contract WithDeprecation is TwoGenerations {
    constructor(address older, address newer) TwoGenerations(older, newer) {}

    function liquidateBorrowAllowed(address borrowed, address, address, address, uint256) external returns (uint256) {
        if (!isDeprecated(borrowed)) _fallback();

        return 0;
    }

    function isDeprecated(address market) public view returns (bool) {
        (, uint256 collateralFactor) = IMarketTerms(address(this)).markets(market);
        bool isPaused = IMarketTerms(address(this)).borrowGuardianPaused(market);

        return collateralFactor == 0 && isPaused && ICToken(market).reserveFactorMantissa() == 1e18;
    }
}
