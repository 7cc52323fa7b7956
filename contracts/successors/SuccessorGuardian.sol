// SPDX-License-Identifier: MIT
pragma solidity 0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {PauseGuardian} from "../PauseGuardian.sol";
import {IPauseAdapter, Rung} from "../interfaces/IPauseAdapter.sol";
import {IRiskOracle} from "../interfaces/IRiskOracle.sol";
import {BreachLadder} from "../libraries/guardian/BreachLadder.sol";
import {MarketId} from "../types/MarketId.sol";
import {Successor} from "./Successor.sol";

/// @title SuccessorGuardian
/// @notice A guardian that goes on where a live one stops (U1, U2). Orders that were signed for the predecessor are void.
///
/// A guardian shows how much of a budget is spent, but not when. So this one keeps asking its predecessor, and each earlier
/// raise leaves the budget in the second in which it would have left the predecessor's.
contract SuccessorGuardian is PauseGuardian, Successor {
    constructor(
        IRiskOracle newOracle,
        address admin,
        address brake,
        Succession memory succession
    ) PauseGuardian(newOracle, admin, brake) Successor(succession) {}

    /// @notice Pays for storing a market's policy ahead of `takeOver`, and has no other effect. Anyone may call.
    /// @return code Where the policy is stored.
    function prepare(MarketId marketId, IPauseAdapter adapter) external returns (address code) {
        Policy memory policy = _readFormerPolicy(marketId);
        policy.adapter = adapter;

        return _storeOnce(abi.encode(policy));
    }

    /// @notice Takes over every listed market that has a policy. Only the installer.
    function takeOver(address formerAdapter, IPauseAdapter adapter) external nonReentrant {
        _announceTakeover();

        MarketId[] memory ids = oracle.marketIds();
        for (uint256 i = 0; i < ids.length; ++i) _takeOverMarket(ids[i], formerAdapter, adapter);
    }

    function _raisesLeft(MarketId marketId, Policy memory policy) internal view override returns (uint256) {
        (, , , , uint8 left) = PauseGuardian(predecessor).stateOf(marketId);
        uint256 spent = _readFormerPolicy(marketId).budget - left;

        return Math.saturatingSub(super._raisesLeft(marketId, policy), spent);
    }

    function _ordersLeft(MarketId marketId, Policy memory policy, Rung rung) internal view override returns (uint256) {
        uint256 left = PauseGuardian(predecessor).ordersLeft(marketId, rung);
        uint256 spent = _readFormerPolicy(marketId).emergency.budget - left;

        return Math.saturatingSub(super._ordersLeft(marketId, policy, rung), spent);
    }

    function _takeOverMarket(MarketId marketId, address formerAdapter, IPauseAdapter adapter) private {
        // Check:
        Policy memory policy = _readFormerPolicy(marketId);
        address named = address(policy.adapter);
        if (named == address(0)) return;

        BreachLadder.State memory state = _readFormerState(marketId, policy.silence.toSeconds());
        if (state.enabled && named != formerAdapter) revert ForeignAdapter(marketId, named);

        // Effect:
        policy.adapter = adapter;
        _policies[marketId] = _storeOnce(abi.encode(policy));
        _states[marketId] = state;

        emit PolicySet(marketId, policy);
        if (!state.enabled) emit PolicyDisabled(marketId);

        // Interaction:
        PauseGuardian(predecessor).disable(marketId);
    }

    function _readFormerPolicy(MarketId marketId) private view returns (Policy memory) {
        return PauseGuardian(predecessor).policyOf(marketId);
    }

    function _readFormerState(
        MarketId marketId,
        uint256 silence
    ) private view returns (BreachLadder.State memory state) {
        PauseGuardian former = PauseGuardian(predecessor);
        (bool enabled, uint64 lastRound, uint8[4] memory counts, bool[4] memory spent, ) = former.stateOf(marketId);

        state.enabled = enabled;
        state.lastRound = lastRound;
        // Safe cast: the predecessor keeps this time in 40 bits.
        state.heardAt = uint40(former.authorityUntil(marketId) - silence);

        for (uint8 i = 0; i < counts.length; ++i) {
            state.counts |= uint32(counts[i]) << (8 * i);
            if (spent[i]) state.spent |= uint8(1) << i;
        }
    }
}
