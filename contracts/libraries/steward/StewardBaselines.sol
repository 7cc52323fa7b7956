// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Parameter} from "../../interfaces/ICollateralAdapter.sol";
import {ICollateralSteward} from "../../interfaces/ICollateralSteward.sol";
import {MarketId} from "../../types/MarketId.sol";
import {StewardState} from "./StewardState.sol";

/// @notice Keeps the value that each parameter has in a calm market: its anchor, until somebody else writes another (H1).
library StewardBaselines {
    /// @notice Takes a value as somebody else's. A loosening that was queued before it is dropped.
    function adopt(StewardState.Book storage book, MarketId marketId, uint256 index, uint128 value) internal {
        ICollateralSteward.Baseline memory before = book.baselines[index];
        book.baselines[index] = ICollateralSteward.Baseline({calm: value, seen: value});
        emit ICollateralSteward.OutsideValueAdopted(marketId, Parameter(index), before.seen, value);
        if (book.tracks[index].executableAt == 0) return;
        book.tracks[index].executableAt = 0;
        emit ICollateralSteward.LooseningCancelled(marketId, Parameter(index), msg.sender);
    }

    /// @notice A new anchor takes the place of the old one, and never of somebody else's value. The steward has written
    /// nothing of a parameter that had no rule: if it does not stand at its anchor, the next call adopts it.
    function follow(ICollateralSteward.Baseline storage baseline, uint128 oldAnchor, uint128 anchor) internal {
        if (oldAnchor == 0) (baseline.calm, baseline.seen) = (anchor, anchor);
        else if (baseline.calm == oldAnchor) baseline.calm = anchor;
    }
}
