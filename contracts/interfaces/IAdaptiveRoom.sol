// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {Bps} from "../types/Bps.sol";
import {Duration} from "../types/Duration.sol";
import {MarketId} from "../types/MarketId.sol";
import {Parameter} from "./ICollateralAdapter.sol";

/// @notice An option of `TrailingCaps`: a cap's room follows how much its usage changes from hour to hour, so a quiet
/// reserve gets less room than `roomBps`. The option only ever lowers `roomBps`, and `minRoom` still applies.
///
/// An update samples the usage if it is settled and the last sample is at least an hour old. Every pair in this interface
/// is of the supply cap, then of the borrow cap.
interface IAdaptiveRoom {
    /// @notice How much headroom a cap leaves above the amount that is supplied or borrowed. As a share of that amount, it
    /// is `multiple` times the amount's typical hourly change, measured as a moving root mean square.
    /// @param multiple 2 to 100. With 0 the room is the fixed `roomBps`, and the other fields are zero.
    /// @param halfLife Time after which a change counts about half; 12 hours to 30 days.
    /// @param leastRoomBps The share never falls below it, unless `roomBps` is lower; 0 to 100_00.
    struct AdaptiveRule {
        uint8 multiple;
        Duration halfLife;
        Bps leastRoomBps;
    }

    /// @notice What is remembered of one cap's usage. A new policy and `disable` keep it.
    /// @param used The usage at the last sample.
    /// @param sampledAt Time of the last sample. It is 0 before the first one, and the share is then `roomBps`.
    /// @param meanSquare The square of the room's share before `leastRoomBps` applies; 1e18 is all of the usage.
    struct Estimate {
        uint128 used;
        uint64 sampledAt;
        uint64 meanSquare;
    }

    /// @notice The DAO set how an asset's caps adapt their headroom. A `multiple` of 0 switches that off for a cap, and
    /// deletes what was measured of its usage.
    event AdaptiveRulesSet(MarketId indexed marketId, AdaptiveRule[2] rules);
    /// @notice An update sampled a cap's usage, and left this estimate.
    event UsageSampled(MarketId indexed marketId, Parameter indexed parameter, Estimate estimate);

    /// @notice Sets the adaptive rules of an asset that has a policy. Only CONFIGURATOR_ROLE, a timelock. A cap whose rule
    /// was off starts at `roomBps`, and any other keeps its estimate. The rules outlast a new policy.
    function setAdaptiveRules(MarketId marketId, AdaptiveRule[2] calldata rules) external;

    /// @notice An asset's adaptive rules; all zero for a cap with a fixed room.
    function adaptiveRulesOf(MarketId marketId) external view returns (AdaptiveRule[2] memory);

    /// @notice An asset's estimates as of their last samples. `preview` gives the room that an update would leave now.
    function estimatesOf(MarketId marketId) external view returns (Estimate[2] memory);
}
