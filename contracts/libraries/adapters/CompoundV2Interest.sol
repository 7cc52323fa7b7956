// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {ICToken} from "../../interfaces/compound-v2/ICToken.sol";
import {CompoundV2Market} from "./CompoundV2Market.sol";

/// @notice A Compound v2 market's totals with the interest up to now, as its next accrual will compute them.
library CompoundV2Interest {
    /// @notice After an accrual, the market's `accrualBlockNumber` is neither the block's number nor its time, and its
    /// `accrualBlockTimestamp` is not the block's time, or it lacks the borrow rate that goes with them.
    error ClockUnknown(address market);

    uint256 private constant ONE = 1e18;

    /// @notice Whether the market counts interest by second and not by block. Makes it accrue to see that, because some
    /// forks keep another clock under these names.
    function detectClock(ICToken market) internal returns (bool isBySecond) {
        market.accrueInterest();

        if (_follows(market, ICToken.accrualBlockNumber.selector, ICToken.borrowRatePerBlock.selector, block.number)) {
            return false;
        }
        bytes4 stampGetter = ICToken.accrualBlockTimestamp.selector;
        bytes4 rateGetter = ICToken.borrowRatePerTimestamp.selector;
        if (!_hasTimestamp(market)) {
            // Mendi, and Venus on chains with irregular blocks, keep seconds under the names of blocks.
            stampGetter = ICToken.accrualBlockNumber.selector;
            rateGetter = ICToken.borrowRatePerBlock.selector;
        }
        if (_follows(market, stampGetter, rateGetter, block.timestamp)) return true;

        revert ClockUnknown(address(market));
    }

    /// @return supplied Cash plus debt minus reserves: what the market's shares are worth.
    /// @return borrowed All debt.
    /// @return hasAccrued Whether the market has accrued in this block, or in this second where it counts by second.
    function totalsOf(
        ICToken market,
        bool isBySecond
    ) internal view returns (uint256 supplied, uint256 borrowed, bool hasAccrued) {
        bool hasTimestamp = isBySecond && _hasTimestamp(market);
        uint256 stamp = hasTimestamp ? market.accrualBlockTimestamp() : market.accrualBlockNumber();
        uint256 elapsed = (isBySecond ? block.timestamp : block.number) - stamp;
        uint256 rate = hasTimestamp ? market.borrowRatePerTimestamp() : market.borrowRatePerBlock();

        uint256 stored = market.totalBorrows();
        uint256 interest = (rate * elapsed * stored) / ONE;
        uint256 reserves = market.totalReserves() + (interest * market.reserveFactorMantissa()) / ONE;

        borrowed = stored + interest;
        supplied = Math.saturatingSub(market.getCash() + borrowed, reserves);
        hasAccrued = elapsed == 0;
    }

    function _hasTimestamp(ICToken market) private view returns (bool isAnswered) {
        (isAnswered, ) = CompoundV2Market.tryRead(address(market), ICToken.accrualBlockTimestamp.selector);
    }

    function _follows(
        ICToken market,
        bytes4 stampGetter,
        bytes4 rateGetter,
        uint256 clock
    ) private view returns (bool) {
        (, uint256 stamp) = CompoundV2Market.tryRead(address(market), stampGetter);
        if (stamp != clock) return false;

        // No limit on gas here: a rate may take several contracts to compute.
        (bool hasReturned, bytes memory rate) = address(market).staticcall(abi.encodeWithSelector(rateGetter));
        return hasReturned && rate.length >= 32;
    }
}
