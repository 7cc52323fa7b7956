// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {ICapAdapter} from "../../interfaces/ICapAdapter.sol";
import {IRiskOracle} from "../../interfaces/IRiskOracle.sol";
import {ITrailingCaps} from "../../interfaces/ITrailingCaps.sol";
import {ONE_BPS} from "../../types/Bps.sol";

/// @notice Where one cap goes. Arithmetic only: it reads no contract and writes nothing.
library CapTrail {
    /// @notice Part of the calm room that a score leaves, in bps (T5).
    function shareOf(
        ITrailingCaps.ScoreRule memory rule,
        uint256 riskBps,
        IRiskOracle.Status status
    ) internal pure returns (uint256 share) {
        if (status < IRiskOracle.Status.Degraded) return rule.silentShare.toUint();
        uint256 span = rule.alarm.toUint() - rule.calm.toUint();
        uint256 way = Math.min(Math.saturatingSub(riskBps, rule.calm.toUint()), span);
        share = ONE_BPS - ((ONE_BPS - rule.leastShare.toUint()) * way) / span;
        if (status == IRiskOracle.Status.Degraded) share = Math.min(share, rule.silentShare.toUint());
    }

    /// @notice What the rule and the score's share allow above `used`; at least one unit.
    function roomOf(
        ITrailingCaps.Rule memory rule,
        uint256 used,
        uint256 shareBps,
        uint256 unit
    ) internal pure returns (uint256) {
        uint256 calmRoom = Math.max(rule.minRoom, (used * rule.roomBps.toUint()) / ONE_BPS);
        return Math.max((calmRoom * shareBps) / ONE_BPS, unit);
    }

    /// @notice What an update does with one cap. Brings `track` to what is remembered afterwards.
    /// @param index 0 for the supply cap, 1 for the borrow cap.
    function step(
        ITrailingCaps.Track memory track,
        ITrailingCaps.Rule memory rule,
        ICapAdapter.Usage memory usage,
        uint256 index,
        uint256 shareBps
    ) internal view returns (ITrailingCaps.Outlook memory outlook) {
        (outlook.cap, outlook.next, outlook.used) = (usage.caps[index], usage.caps[index], usage.used[index]);
        if (outlook.cap != track.seen) track.outside = outlook.cap;
        outlook.limit = rule.ceiling < track.outside ? rule.ceiling : track.outside;
        outlook.room = roomOf(rule, outlook.used, shareBps, usage.unit);
        uint256 wanted = Math.min(Math.ceilDiv(outlook.used + outlook.room, usage.unit) * usage.unit, outlook.limit);

        if (!usage.settled)
            outlook.reason = ITrailingCaps.Reason.Unsettled;
            // Safe cast: at most the limit.
        else if (wanted <= outlook.cap) outlook.next = uint128(wanted);
        else if (usage.held) outlook.reason = ITrailingCaps.Reason.MarketHeld;
        else {
            // Safe cast: the sum is at most `wanted`.
            outlook.next += uint128(_draw(track, rule, outlook.room, wanted - outlook.cap, usage.unit));
            if (outlook.next < wanted) outlook.reason = ITrailingCaps.Reason.RefillSpent;
        }
        track.seen = outlook.next;
    }

    /// @dev Takes whole units out of the refill, at most `needed`. Only what is taken is charged, so frequent calls and
    /// small rises waste no more than a second each (T2).
    function _draw(
        ITrailingCaps.Track memory track,
        ITrailingCaps.Rule memory rule,
        uint256 room,
        uint256 needed,
        uint256 unit
    ) private view returns (uint256 rise) {
        uint256 period = rule.refillPeriod.toSeconds();
        // However far a score shrinks the room, a full refill is one unit.
        uint256 full = Math.max((room * rule.refillBps.toUint()) / ONE_BPS, unit);
        uint256 since = Math.max(track.emptyAt, Math.saturatingSub(block.timestamp, period));
        rise = (Math.min(needed, (full * (block.timestamp - since)) / period) / unit) * unit;
        // Safe cast: at most the block's time.
        if (rise != 0) track.emptyAt = uint64(since + Math.ceilDiv(rise * period, full));
    }
}
