// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Repayment} from "../../contracts/libraries/deleverager/Repayment.sol";
import {vm} from "../mocks/Vm.sol";
import {productOrdered, quotientOrdered} from "./Facts.sol";
import {tellOfLine} from "./Line.sol";

/// @notice For all terms, policies and scores: the trigger keeps the borrower's bounds and never falls as the score rises (D2).
contract DeleverageProofs {
    struct Numbers {
        uint16 calm;
        uint16 alarm;
        uint16 low;
        uint16 high;
    }

    function check_D2_TheTriggerKeepsItsBounds(Numbers calldata n, uint16 score) external pure {
        uint256 trigger = _triggerAt(n, score);
        assert(trigger >= n.low);
        assert(trigger <= n.high);
    }

    function check_D2_TheTriggerNeverFallsAsTheScoreRises(
        Numbers calldata n,
        uint16 score,
        uint16 other
    ) external pure {
        vm.assume(score <= other);
        (uint256 before, uint256 later) = (_triggerAt(n, score), _triggerAt(n, other));
        if (score > n.calm && other < n.alarm) {
            // Safe: no difference is negative here, and products of 16 bits fit.
            unchecked {
                (uint256 rise, uint256 span) = (uint256(n.high) - n.low, uint256(n.alarm) - n.calm);
                (uint256 a, uint256 b) = (uint256(score) - n.calm, uint256(other) - n.calm);
                vm.assume(productOrdered(a, b, rise));
                vm.assume(quotientOrdered(rise * a, rise * b, span));
            }
        }
        assert(before <= later);
    }

    /// @dev What is false: no score raises the trigger.
    function refuted_D2_NoScoreRaisesTheTrigger(Numbers calldata n, uint16 score) external pure {
        vm.assume(score >= n.alarm);
        assert(_triggerAt(n, score) == n.low);
    }

    function _triggerAt(Numbers calldata n, uint256 score) private pure returns (uint256) {
        vm.assume(n.calm < n.alarm);
        vm.assume(n.low <= n.high);
        if (score > n.calm && score < n.alarm) {
            tellOfLine(uint256(n.high) - n.low, score - n.calm, uint256(n.alarm) - n.calm);
        }
        return Repayment.triggerAt(score, n.calm, n.alarm, n.low, n.high);
    }
}
