// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {ICollateralSteward} from "../../interfaces/ICollateralSteward.sol";

/// @notice What the steward remembers of a market and of each of its parameters. Times are unix seconds; one that is 0
/// stands for nothing queued or announced.
library StewardState {
    /// @param band 0 where calm, else one more than the index of the band that the score is in.
    /// @param slowBand The band that counts for everything but the LTV.
    /// @param row Rounds in a row above `slowBand`, `rowBand` the lowest band among them, `rowRound` the last.
    /// @param rampTo Where an announced ramp ends; 0 for none. Its steps may be taken from `rampStartsAt` on.
    /// @param eModesAt From when the closed eMode categories may be opened.
    struct Market {
        bool enabled;
        uint8 band;
        uint8 slowBand;
        uint8 row;
        uint8 rowBand;
        uint64 rowRound;
        uint16 rampTo;
        uint40 rampStartsAt;
        uint40 eModesAt;
    }

    /// @param budgetLeft What the tightening budget held at `budgetAt`, in bps.
    /// @param executableAt From when the queued loosening may be executed.
    struct Track {
        uint40 lastTightenAt;
        uint40 lastChangeAt;
        uint40 budgetAt;
        uint16 budgetLeft;
        uint40 executableAt;
    }

    /// @param policy Where the policy is kept as code; zero for none.
    /// @param closedEModes eMode categories that the steward closed, bit i for category i.
    /// @param tracks By `Parameter`, as `baselines` and `queued`: where a loosening leads, meaningful while one is queued.
    struct Book {
        address policy;
        uint256 closedEModes;
        Market market;
        Track[4] tracks;
        uint128[4] queued;
        ICollateralSteward.Baseline[4] baselines;
    }
}
