// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {vm} from "../mocks/Vm.sol";
import {divides, fits, productOfNext, productOrdered} from "./Facts.sol";

/// @dev Gives the prover the facts from which `rise * run / span <= rise` follows. Only for `run <= span`, `span > 0`, and
/// numbers below 2^100.
function tellOfLine(uint256 rise, uint256 run, uint256 span) pure {
    // Safe: the products stay below 2^200.
    unchecked {
        uint256 quotient = (rise * run) / span;
        vm.assume(fits(rise, run));
        vm.assume(fits(rise, span));
        vm.assume(productOrdered(run, span, rise));
        vm.assume(divides(rise * run, span));
        vm.assume(fits(quotient, span));
        vm.assume(fits(rise + 1, span));
        vm.assume(productOrdered(rise + 1, quotient, span));
        vm.assume(productOfNext(rise, span));
    }
}
