// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {Bps} from "../types/Bps.sol";
import {Duration} from "../types/Duration.sol";
import {MarketId, MarketKind} from "../types/MarketId.sol";
import {IPauseAdapter, Rung} from "./IPauseAdapter.sol";

/// @notice The one-way breaker: raises a market's ladder on a breach, and can do nothing else.
interface IPauseGuardian {
    /// @param enter The score from which a round counts towards the rung; 0 leaves the rung unused.
    /// @param exit Below it a rung that was used can be used again; exit < enter.
    /// @param dwell Rounds in a row at or above `enter`; 1 to 48.
    /// @param minContributors Thinner rounds do not count; at most 2f + 1, which every score has.
    struct RungPolicy {
        Bps enter;
        Bps exit;
        uint8 dwell;
        uint8 minContributors;
    }

    /// @param ceiling The highest rung that members can sign for; None for no emergency raise at all.
    /// @param signers How many active members must sign: at least 2f + 1, whatever f is by then.
    /// @param operators How many operators these members must belong to; 1 to `signers`.
    /// @param budget Most emergency raises to one rung within any stretch as long as the policy's `budgetPeriod`; 1 to its
    /// `budget`. A raise counts for its own rung and the lower ones.
    /// @param validity How far ahead of its use a signature may expire; 5 minutes to 1 day.
    struct EmergencyPolicy {
        Rung ceiling;
        uint8 signers;
        uint8 operators;
        uint8 budget;
        Duration validity;
    }

    /// @param adapter How to reach the protocol.
    /// @param target Lending pool, or whatever else the market's target is.
    /// @param asset Collateral or borrowed asset.
    /// @param budget Most raises on a score within any stretch as long as `budgetPeriod`; 1 to 16.
    /// @param budgetPeriod How long a raise counts; 1 to 90 days.
    /// @param silence How long after the last round that was counted the guardian keeps its authority over the market;
    /// 1 to 90 days.
    /// @param emergency What members may sign for when no score sees it.
    /// @param rungs BorrowOff, LtvZero, Freeze, Pause, in this order; `enter` never falls along the ladder.
    struct Policy {
        IPauseAdapter adapter;
        address target;
        address asset;
        uint8 budget;
        Duration budgetPeriod;
        Duration silence;
        EmergencyPolicy emergency;
        RungPolicy[4] rungs;
    }

    /// @notice What members sign in an emergency (EIP-712; domain "Breakwater PauseGuardian", version "1"; both rungs
    /// are uint8).
    /// @param rung To raise to.
    /// @param from What `rungToward` answered when it was signed: an order dies when the ladder has been lowered, or raised.
    /// @param nonce From `emergencyStateOf`: each raise, each new policy and `voidOrders` advance it.
    /// @param validUntil Last second in which it can be used.
    /// @param committeeDigest The committee's digest when it was signed: an order dies with any change of the committee
    /// but one of weights.
    /// @param reasonHash Of a text that says why, published by whoever asks for signatures.
    struct EmergencyRaise {
        MarketId marketId;
        Rung rung;
        Rung from;
        uint64 nonce;
        uint64 validUntil;
        bytes32 committeeDigest;
        bytes32 reasonHash;
    }

    /// @param member Index in the committee; strictly ascending.
    struct MemberSignature {
        uint8 member;
        bytes32 r;
        bytes32 vs;
    }

    /// @notice Why a market's ladder stays as it is.
    ///
    /// - NoPolicy: the DAO has set no policy for the market.
    /// - Disabled: the timelock or the brake has disabled the policy.
    /// - ScoreUnknown, ScoreStale: the oracle has no score of the market's event, or only one that is too old.
    /// - RoundAlreadyUsed: this round's score has been counted already.
    /// - NoBreach: the score calls for no rung that can be used now.
    /// - Dwelling: the score is high enough for a rung, but not yet for `dwell` rounds in a row.
    /// - AlreadyThere: the market is at that rung or a higher one.
    /// - BudgetSpent: the policy allows no further raise in this period.
    /// - AdapterFailed: the adapter or the protocol reverted, or too little gas was left for this market.
    /// - AuthorityOver: no round was counted for `silence`, so the DAO must set the policy again.
    enum Reason {
        None,
        NoPolicy,
        Disabled,
        ScoreUnknown,
        ScoreStale,
        RoundAlreadyUsed,
        NoBreach,
        Dwelling,
        AlreadyThere,
        BudgetSpent,
        AdapterFailed,
        AuthorityOver
    }

    /// @notice The constructor's `admin` is the zero address.
    /// @custom:advice Pass the address of the DAO's timelock.
    error ZeroAdmin();

    /// @notice Only the guardian itself may call `raiseOne` and `rehearse`.
    /// @custom:advice Call `trigger` to raise a rung. `setPolicy` rehearses a policy by itself.
    error OnlySelf(address caller);

    /// @notice The call lists more than `max` markets.
    /// @custom:advice Split the list over several calls.
    error BatchTooLong(uint256 length, uint256 max);

    /// @notice The guardian has no policy for this market.
    /// @custom:advice Check the market's id. If it is right, the DAO must call `setPolicy` first.
    error MarketUnknown(MarketId marketId);

    /// @notice The market is a governance proposal, which has nothing that the guardian could pause.
    /// @custom:advice Set the policy for a market of another kind. To gate proposals, use the gated governor or a
    /// canceller.
    error KindNotGuarded(MarketId marketId, MarketKind kind);

    /// @notice The policy names another target or asset than the oracle's market with this id.
    /// @custom:advice Correct the market's id, or set the policy's `target` to `marketTarget` and its `asset` to the
    /// address in `marketSubject`.
    error PolicyOfAnotherMarket(address target, address asset, address marketTarget, bytes32 marketSubject);

    /// @notice `setPolicy` tried the policy's rungs, and the adapter could not raise one of them. `cause` is the revert
    /// data of that attempt.
    /// @custom:advice Check that the adapter was deployed for this guardian, and grant it its roles in the protocol
    /// before `setPolicy`. If `cause` is empty, also try a higher gas limit.
    error AdapterPowerless(address adapter, bytes cause);

    /// @notice The trial of a policy's rungs has succeeded, and this revert undoes it.
    /// @custom:advice Nothing is wrong. `setPolicy` catches this error, so it appears only in traces.
    error Rehearsed();

    /// @notice The adapter's `raise` returned, but the adapter still reports a lower rung, so the raise was undone.
    /// @custom:advice If the restriction is urgent, ask the protocol's own admin to apply it. Check whether the adapter
    /// fits the protocol, and let the DAO set a policy with a corrected one.
    error RungNotReached(Rung reported, Rung wanted);

    /// @notice The market's policy is disabled, so the guardian accepts no emergency order for it.
    /// @custom:advice The DAO must enable the market with `setPolicy`, after which the members must sign a new order.
    error MarketDisabled(MarketId marketId);

    /// @notice The guardian counted no round for longer than the policy's `silence`, so its authority over the market
    /// has ended (G5).
    /// @custom:advice The DAO must call `setPolicy` again, after which the members must sign a new order. To keep the
    /// authority, make sure that reports arrive and that a keeper calls `trigger`.
    error AuthorityEnded(MarketId marketId, uint256 authorityUntil);

    /// @notice The order asks for a higher rung than the policy's emergency `ceiling`. A ceiling of None allows no
    /// orders.
    /// @custom:advice Collect signatures for a rung up to `ceiling`, or ask the protocol's own admin to apply the
    /// higher restriction.
    error RungAboveCeiling(Rung rung, Rung ceiling);

    /// @notice The market is at another rung than the order's `from`.
    /// @custom:advice If the restriction is still needed, collect signatures for a new order whose `from` is `current`.
    error LadderMoved(Rung from, Rung current);

    /// @notice The order does not carry the market's present nonce. Each raise, each new policy and `voidOrders`
    /// advance it.
    /// @custom:advice If the restriction is still needed, collect signatures for a new order with the nonce `expected`.
    error WrongNonce(uint64 nonce, uint64 expected);

    /// @notice The order's `validUntil` has passed.
    /// @custom:advice If the restriction is still needed, collect signatures for a new order with a later `validUntil`.
    error OrderExpired(uint64 validUntil, uint256 timestamp);

    /// @notice The order's `validUntil` is further ahead than the policy's emergency `validity` allows.
    /// @custom:advice Collect signatures for a new order that expires by `latest`, or submit this one again after
    /// `validUntil - latest` seconds.
    error OrderValidTooLong(uint64 validUntil, uint256 latest);

    /// @notice Orders for this rung or a higher one have used up the emergency budget within the last `budgetPeriod`
    /// (G5).
    /// @custom:advice Ask the protocol's own admin to apply the restriction, or wait until `ordersLeft` is above zero.
    /// A higher rung may still have orders left.
    error EmergencyBudgetSpent(MarketId marketId, uint8 budget);

    /// @notice The order's `committeeDigest` is wrong, or the committee has changed since the order was signed.
    /// @custom:advice Collect signatures for a new order with the digest `expected`.
    error WrongCommittee(bytes32 committeeDigest, bytes32 expected);

    /// @notice The signatures are not sorted by member index, or a member appears twice.
    /// @custom:advice Sort the signatures by ascending `member`, and remove duplicates.
    error MembersNotAscending(uint8 previous, uint8 member);

    /// @notice Fewer members have signed the order than the policy and the committee's quorum require.
    /// @custom:advice Collect signatures from at least `needed` active members.
    error TooFewSigners(uint256 signers, uint256 needed);

    /// @notice The order's signers belong to fewer distinct operators than the policy and the committee require.
    /// @custom:advice Add signatures from members of other operators, until `needed` operators have signed.
    error TooFewOperators(uint256 operators, uint256 needed);

    /// @notice This member's signature is not its signer's signature of this order. `recovered` is zero if the
    /// signature is malformed.
    /// @custom:advice Check the member's index, and that the member signed `orderDigest(order)` in the EIP-2098 form.
    /// Replace the signature, or leave it out if enough others remain.
    error InvalidSignature(uint8 member, address recovered, address signer);

    /// @notice Emitted when a market's policy is set, replaced, or taken over from a predecessor. The policy is enabled
    /// unless `PolicyDisabled` follows.
    event PolicySet(MarketId indexed marketId, Policy policy);
    /// @notice Emitted when a market's policy is disabled. The guardian raises no rung there until a new policy is set,
    /// and restrictions that are already in force stay.
    event PolicyDisabled(MarketId indexed marketId);
    /// @notice A new round: rounds in a row towards each rung, BorrowOff first, and which rungs are spent.
    event RoundCounted(MarketId indexed marketId, uint64 indexed round, uint8[4] counts, bool[4] spent);
    /// @notice `rung` and every lower one have had their effect, or stood already. Where a freeze leaves the pool lending,
    /// the rungs below Freeze stay as they were.
    event RungSpent(MarketId indexed marketId, Rung rung);
    /// @notice Emitted when the guardian restricts a market on the score of `round`. `from` and `to` are the rungs that
    /// the protocol reports before and after. An emergency order emits `EmergencyRaised` instead.
    event RungRaised(
        MarketId indexed marketId,
        uint64 indexed round,
        Rung from,
        Rung to,
        Bps score,
        uint8 contributors
    );
    /// @notice `cause` is what a failed raise reverted with, or `NotEnoughGas` where a whole transaction had no more gas for
    /// it: call again for that market.
    event MarketSkipped(MarketId indexed marketId, Reason reason, bytes cause);
    /// @notice `memberBitmap`: bit i is set where member i signed. `reasonHash` is of a text published elsewhere.
    event EmergencyRaised(
        MarketId indexed marketId,
        uint64 indexed nonce,
        Rung from,
        Rung to,
        uint256 memberBitmap,
        bytes32 reasonHash,
        address submitter
    );
    /// @notice Whatever was signed under an earlier nonce is dead.
    event OrdersVoided(MarketId indexed marketId, uint64 nonce);

    /// @notice Sets or replaces a market's policy and enables it. Only CONFIGURATOR_ROLE, which a timelock holds.
    /// The adapter must hold its roles in the protocol by then: each rung that the policy names is raised, and taken back by
    /// a revert.
    /// @dev Bounds of every field: `GuardianPolicy.validate`. Counts start again; spent rungs and the spent budget stay.
    function setPolicy(MarketId marketId, Policy calldata policy) external;

    /// @notice Stops the guardian on one market at once. Only DISABLER_ROLE; only a new policy starts it again.
    function disable(MarketId marketId) external;

    /// @notice Kills every order that members have signed for a market. Only DISABLER_ROLE. Belongs into the batch with
    /// which the DAO lowers a ladder that somebody else than the guardian had raised.
    function voidOrders(MarketId marketId) external;

    /// @notice Counts the latest round towards each rung and raises the ladder where a rung's dwell is full. Anyone may
    /// call; repeating never reverts; one market's failure stops no other.
    function trigger(MarketId[] calldata marketIds) external;

    /// @notice Raises a market's ladder on the word of a quorum of members, for what no score sees. Anyone may submit.
    /// Where the ladder stands as high already it is an event and does nothing (G3); anything else that is wrong reverts.
    function emergencyRaise(EmergencyRaise calldata order, MemberSignature[] calldata signatures) external;

    /// @notice The rung that a trigger would raise to now, and why not.
    function preview(MarketId marketId) external view returns (Rung current, Rung next, Reason reason);

    /// @notice The EIP-712 digest that a member signs.
    function orderDigest(EmergencyRaise calldata order) external view returns (bytes32);

    /// @notice The nonce that an order for the market must carry, and the emergency raises that the budget holds now
    /// for the lowest rung. Higher rungs have as many or more.
    function emergencyStateOf(MarketId marketId) external view returns (uint64 nonce, uint8 raisesLeft);

    /// @notice Until when the guardian may act on a market, if no further round is counted; 0 without a policy.
    function authorityUntil(MarketId marketId) external view returns (uint256);

    /// @notice Returns a market's policy, even if it is disabled. All fields are zero for a market without one.
    function policyOf(MarketId marketId) external view returns (Policy memory);

    /// @notice What a market's next trigger builds on.
    /// @return enabled Whether the guardian acts on it.
    /// @return lastRound Last round that was counted.
    /// @return counts Rounds in a row for each rung, BorrowOff first.
    /// @return spent Whether a rung has had its effect and is not armed again.
    /// @return raisesLeft Raises that the budget holds now.
    function stateOf(
        MarketId marketId
    )
        external
        view
        returns (bool enabled, uint64 lastRound, uint8[4] memory counts, bool[4] memory spent, uint8 raisesLeft);
}
