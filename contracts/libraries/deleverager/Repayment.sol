// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {ONE_BPS} from "../../types/Bps.sol";

/// @notice The arithmetic of a partial repayment: trigger, target, fee and amounts (D2, D3, D4). Ratios are in bps, health
/// factors too, except the loan's own, which is in wad.
library Repayment {
    /// @notice One asset of a loan.
    /// @param price Of a whole token, in the pool's base currency.
    /// @param unit A whole token in base units.
    /// @param most Base units that can be taken or repaid.
    struct Side {
        uint256 price;
        uint256 unit;
        uint256 most;
    }

    /// @param debtValue All that is owed, in the pool's base currency.
    /// @param threshold The liquidation threshold of the collateral that is taken.
    /// @param bonus What a liquidator gets for it: 105_00 is 5 % more than was repaid.
    struct Loan {
        uint256 health;
        uint256 debtValue;
        uint256 threshold;
        uint256 bonus;
        Side collateral;
        Side debt;
    }

    uint256 internal constant WAD = 1e18;
    uint256 internal constant WAD_PER_BPS = WAD / ONE_BPS;
    /// @dev The target lies 1.4 times as far above 1 as the trigger: 1.21 for 1.15, and 1.028 for a loop at 1.02.
    uint256 private constant TARGET_MARGIN = 140_00;
    /// @dev The fee at the trigger is this fraction of the fee at a health factor of 1.
    uint256 private constant FEE_RISE = 6;

    function triggerAt(
        uint256 score,
        uint256 calm,
        uint256 alarm,
        uint256 low,
        uint256 high
    ) internal pure returns (uint256) {
        if (score <= calm) return low;
        if (score >= alarm) return high;
        return low + ((high - low) * (score - calm)) / (alarm - calm);
    }

    function targetOf(uint256 trigger) internal pure returns (uint256) {
        return ONE_BPS + ((trigger - ONE_BPS) * TARGET_MARGIN) / ONE_BPS;
    }

    /// @notice Rises linearly between the trigger and a health factor of 1, where the loan must stand.
    function feeOf(Loan memory loan, uint256 trigger, uint256 maxFee) internal pure returns (uint256) {
        uint256 top = Math.min(maxFee, Math.saturatingSub(loan.bonus, ONE_BPS + 1));
        uint256 span = trigger * WAD_PER_BPS - WAD;
        uint256 fallen = trigger * WAD_PER_BPS - loan.health;
        return (top * (span + (FEE_RISE - 1) * fallen)) / (FEE_RISE * span);
    }

    /// @notice The most that may be repaid, and the collateral for it. Rounding favours the borrower.
    /// @dev Repaying r of the debt D leaves a health of (health * D - r * (1 + fee) * threshold) / (D - r). That rises with
    /// r, because Aave keeps threshold * bonus at or below 1 and the fee is below the bonus.
    function amountsOf(
        Loan memory loan,
        uint256 target,
        uint256 fee
    ) internal pure returns (uint256 repaid, uint256 taken) {
        (Side memory collateral, Side memory debt) = (loan.collateral, loan.debt);
        uint256 goal = target * WAD_PER_BPS;
        uint256 lostPerRepaid = ((ONE_BPS + fee) * loan.threshold * WAD_PER_BPS) / ONE_BPS;
        uint256 value = Math.mulDiv(loan.debtValue, goal - loan.health, goal - lostPerRepaid);
        // One base unit of debt buys `gives / per` base units of collateral.
        uint256 gives = debt.price * collateral.unit * (ONE_BPS + fee);
        uint256 per = collateral.price * debt.unit * ONE_BPS;
        repaid = Math.min(Math.mulDiv(value, debt.unit, debt.price), debt.most);
        taken = Math.mulDiv(repaid, gives, per);
        if (taken < collateral.most) return (repaid, taken);
        // All of the collateral goes: dust with an LTV of 0 would hold back the borrower's other collateral.
        return (Math.mulDiv(collateral.most, per, gives, Math.Rounding.Ceil), collateral.most);
    }
}
