// SPDX-License-Identifier: MIT
pragma solidity ^0.8.19;

import {Bps} from "../types/Bps.sol";
import {Duration} from "../types/Duration.sol";
import {MarketId, MarketKind} from "../types/MarketId.sol";
import {ICollateralAdapter, Parameter} from "./ICollateralAdapter.sol";

/// @notice Moves a market's collateral parameters with its score, within bounds that the DAO set.
interface ICollateralSteward {
    /// @notice How far and how fast one parameter may move. Ratios (LTV, liquidation threshold) move in points of a
    /// hundredth of a percent; caps move in parts of the anchor: a step of 10_00 is a tenth of it.
    /// @param anchor The DAO's value: what drift is measured from, and what a calm market has until somebody else writes
    /// another value (`Baseline`). 0 leaves the parameter out: it is never written.
    /// @param drift |value - anchor| stays within it; 1 to below the anchor.
    /// @param tightenStep Most that one tightening may take; 1 to `drift`.
    /// @param tightenBudget Most that tightenings may take at once, recharging linearly: any stretch as long as
    /// `budgetPeriod` holds less than twice of it. `tightenStep` to 100_00.
    /// @param loosenStep Most that one loosening may give back; 1 to `tightenStep`, and to what the budget regains within
    /// `loosenDelay`.
    /// @param tightenDelay Least time between two tightenings; 1 second to 7 days.
    /// @param budgetPeriod Time in which the budget recharges from empty; 1 hour to 30 days.
    /// @param loosenDelay Least time between any two changes when the second loosens, and from queue to execution; 1 hour
    /// and `tightenDelay` at least, to 30 days.
    struct Rule {
        uint128 anchor;
        Bps drift;
        Bps tightenStep;
        Bps tightenBudget;
        Bps loosenStep;
        Duration tightenDelay;
        Duration budgetPeriod;
        Duration loosenDelay;
    }

    /// @notice From a risk (score + spread) of `enter` on, the targets hold; it is left below `exit`, exit < enter.
    /// @param targets By `Parameter`; 0 where the policy leaves the parameter out.
    struct Band {
        Bps enter;
        Bps exit;
        uint128[4] targets;
    }

    /// @notice How a liquidation threshold goes down (H7).
    /// @param notice Time from the announcement to the first step; 1 hour to 30 days.
    /// @param expiry Time from the first step's date in which steps may be taken; what is left needs a new announcement.
    /// 1 hour to 30 days.
    /// @param liquidationGrace Seconds after each step in which nobody can be liquidated for it; to 1 hour, and to a tenth of
    /// the threshold's `tightenDelay`.
    struct RampRule {
        Duration notice;
        Duration expiry;
        Duration liquidationGrace;
    }

    /// @notice Which of the asset's eMode categories follow the score. Masks hold bit i for category i; together they
    /// name every category in which the asset is collateral.
    /// @param followed Closed to new loans against the asset from band `fromBand` on (1 is the first); at most 32.
    /// @param left Left as they are, knowingly.
    struct EModeRule {
        uint8 fromBand;
        uint256 followed;
        uint256 left;
    }

    /// @param adapter How to reach the protocol.
    /// @param target Lending pool, vault or market contract.
    /// @param minGap ltv + minGap <= liquidation threshold, before and after a write; 1 to 50_00.
    /// @param maxSpreadToLoosen Wider disagreement never loosens; 0 to 100_00.
    /// @param minContributorsToLoosen Thinner reports never loosen; at most 2f + 1, which every score has. If the committee
    /// shrinks, its new 2f + 1 is enough.
    /// @param dwell Rounds in a row that a band must be held before the liquidation threshold and the caps follow it; the
    /// LTV follows at once. 0 to 48.
    /// @param loosenExpiry After its wait, how long a queued loosening may be executed; 1 hour to 30 days.
    /// @param ramp How the liquidation threshold goes down; all zero where the policy leaves it out.
    /// @param eModes Which eMode categories follow; all zero where there are none.
    /// @param rules By `Parameter`.
    /// @param bands One to eight, ascending in `enter` and `exit`; no target rises from one band to the next. Below the
    /// first band the anchors hold.
    struct Policy {
        ICollateralAdapter adapter;
        address target;
        address asset;
        Bps minGap;
        Bps maxSpreadToLoosen;
        uint8 minContributorsToLoosen;
        uint8 dwell;
        Duration loosenExpiry;
        RampRule ramp;
        EModeRule eModes;
        Rule[4] rules;
        Band[] bands;
    }

    enum Move {
        Hold,
        Tighten,
        /// @dev A liquidation threshold is announced to fall, or falls by a step.
        Announce,
        Lower,
        Loosen
    }

    /// @notice Why a market, or one of its parameters, stays as it is.
    ///
    /// - NoPolicy: the DAO has set no policy for the market.
    /// - Disabled: the timelock or the brake has disabled the policy.
    /// - MarketHeld: the market is frozen, paused, or at an LTV or a vault's cap of 0. On Aave it may also have a pending
    ///   LTV, and on Compound a staged change or another factory.
    /// - ScoreUnknown, ScoreStale: the oracle has no score of the market's event, or only one that is too old.
    /// - ScoreDegraded, OutOfDistribution: the score is flagged for missing or unfamiliar inputs, so it cannot loosen.
    /// - SpreadTooWide, TooFewContributors: members disagree too much, or too few took part, for the score to loosen.
    /// - AlreadyThere: the parameter has the value that the score calls for.
    /// - TooSoon: the delay since the last change has not passed.
    /// - BudgetSpent: the budget for tightening must recharge first.
    /// - DriftReached: the change would go further from the anchor than the policy allows.
    /// - GapViolated: the LTV would come closer to the liquidation threshold than `minGap`.
    /// - NotQueued, StillWaiting, Expired: the loosening was not queued, is still waiting, or was not executed in time.
    /// - AlreadyQueued: a loosening is queued already.
    /// - AdapterFailed: the adapter or the protocol reverted, or too little gas was left for this market.
    /// - NotAnnounced, NoticeRunning: a lower liquidation threshold was not announced, or its notice has not ended.
    enum Reason {
        None,
        NoPolicy,
        Disabled,
        MarketHeld,
        ScoreUnknown,
        ScoreStale,
        ScoreDegraded,
        OutOfDistribution,
        SpreadTooWide,
        TooFewContributors,
        AlreadyThere,
        TooSoon,
        BudgetSpent,
        DriftReached,
        GapViolated,
        NotQueued,
        StillWaiting,
        Expired,
        AlreadyQueued,
        AdapterFailed,
        /// @dev The policy leaves the parameter out.
        Kept,
        /// @dev The bounds allow less than the smallest step that the protocol can hold.
        StepTooFine,
        /// @dev A higher liquidation threshold would leave less than the liquidator's bonus.
        BonusViolated,
        NotAnnounced,
        NoticeRunning
    }

    /// @param reason None where the move would happen now.
    /// @param current What the protocol reports.
    /// @param next The value after the move; `current` where it stays.
    struct Outlook {
        Move move;
        Reason reason;
        uint128 current;
        uint128 next;
    }

    /// @param budgetLeft How much tightening the budget holds now.
    /// @param queued Queued loosening; 0 for none. `executableAt` and `expiresAt` say when it may be executed.
    struct ParameterState {
        uint64 lastTightenAt;
        uint64 lastChangeAt;
        Bps budgetLeft;
        uint128 queued;
        uint64 executableAt;
        uint64 expiresAt;
    }

    /// @param band 0 where calm, else one more than the index of the band that the score is in: the LTV's.
    /// @param slowBand The band of the other parameters.
    /// @param row Rounds in a row above `slowBand`.
    /// @param rampTo Where an announced ramp ends; 0 for none. Steps are open from `rampStartsAt` until `rampExpiresAt`.
    /// @param closedEModes Categories that the steward closed and has not opened again; `eModesOpenAt` from when a queued
    /// opening may be executed, 0 for none.
    /// @param parameters By `Parameter`.
    struct MarketState {
        bool enabled;
        uint8 band;
        uint8 slowBand;
        uint8 row;
        Bps rampTo;
        uint64 rampStartsAt;
        uint64 rampExpiresAt;
        uint256 closedEModes;
        uint64 eModesOpenAt;
        ParameterState[4] parameters;
    }

    /// @param calm What the parameter has in a calm market, and the most that it is loosened to: the last value that somebody
    /// else wrote, or the anchor.
    /// @param seen What the steward last wrote or found. Any other value in the protocol is somebody else's.
    struct Baseline {
        uint128 calm;
        uint128 seen;
    }

    /// @notice The constructor's `admin` is the zero address.
    /// @custom:advice Pass the address of the DAO's timelock.
    error ZeroAdmin();

    /// @notice Only the steward itself may call this function, which handles one market of a batch.
    /// @custom:advice Call `tighten`, `lowerThreshold`, `queueLoosening` or `executeLoosening` instead.
    error OnlySelf(address caller);

    /// @notice The call lists more than `max` markets.
    /// @custom:advice Split the list over several calls.
    error BatchTooLong(uint256 length, uint256 max);

    /// @notice The steward has no policy for this market.
    /// @custom:advice Check the market's id. If it is right, the DAO must call `setPolicy` first.
    error MarketUnknown(MarketId marketId);

    /// @notice The oracle lists this market under another kind than Collateral, and the steward follows only collateral
    /// scores.
    /// @custom:advice Set the policy for the id of the asset's Collateral market.
    error NotACollateralMarket(MarketId marketId, MarketKind kind);

    /// @notice The policy names another target or asset than the oracle's market with this id.
    /// @custom:advice Correct the market's id, or set the policy's `target` to `marketTarget` and its `asset` to the
    /// address in `marketSubject`.
    error PolicyOfAnotherMarket(address target, address asset, address marketTarget, bytes32 marketSubject);

    /// @notice The market has no queued loosening to cancel.
    /// @custom:advice Check the market's id. If a loosening was queued, the steward's events show whether it was
    /// executed or dropped.
    error NothingQueued(MarketId marketId);

    /// @notice The steward has not left any of the named parameters below its calm value, and holds none of the named
    /// eMode categories closed.
    /// @custom:advice Name a parameter whose `seen` is below its `calm` in `baselinesOf`, or a category among the
    /// `closedEModes` of `stateOf`.
    error NothingToAdopt(MarketId marketId);

    /// @notice After a write, the protocol reported another value for `field` than the steward had validated, so the
    /// market's change was undone (H4).
    /// @custom:advice Check whether the adapter still fits the protocol, for example after an upgrade. If it does not,
    /// the DAO must set a policy with a corrected adapter.
    error PostConditionViolated(bytes32 field, uint256 validated, uint256 reported);

    /// @notice After the adapter closed or opened eMode categories, the protocol did not report all of them as changed,
    /// so the market's change was undone (H4).
    /// @custom:advice Check whether the adapter still fits the protocol, for example after an upgrade. If it does not,
    /// the DAO must set a policy with a corrected adapter.
    error EModesViolated(uint256 validated, uint256 reported);

    /// @notice Emitted when a market's policy is set, replaced, or taken over from a predecessor. The policy is enabled
    /// unless `PolicyDisabled` follows.
    event PolicySet(MarketId indexed marketId, Policy policy);
    /// @notice Emitted when a market's policy is disabled. Queued loosenings and an announced ramp are dropped, and the
    /// steward changes none of the market's parameters until a new policy is set.
    event PolicyDisabled(MarketId indexed marketId);
    /// @notice The score moved the market into another band (0 is calm), whether or not anything follows at once.
    event BandChanged(MarketId indexed marketId, uint64 indexed round, uint8 band, uint8 slowBand);
    /// @notice Emitted when the steward lowers a parameter in the protocol, on the score of `round`. `from` and `to`
    /// are in bps for a ratio, and in the asset's base units for a cap.
    event Tightened(
        MarketId indexed marketId,
        uint64 indexed round,
        Parameter indexed parameter,
        uint128 from,
        uint128 to,
        Bps score,
        Bps spread
    );
    /// @notice Somebody else wrote `value` where the steward had left `seen`. It is the parameter's calm value from now on.
    event OutsideValueAdopted(MarketId indexed marketId, Parameter indexed parameter, uint128 seen, uint128 value);
    /// @notice Emitted when a rise of a parameter is queued. Anyone may execute it between `executableAt` and
    /// `expiresAt` (unix seconds), if the score still allows it. `to` is in bps for a ratio, and in the asset's base
    /// units for a cap.
    event LooseningQueued(
        MarketId indexed marketId,
        uint64 indexed round,
        Parameter indexed parameter,
        uint128 to,
        uint64 executableAt,
        uint64 expiresAt
    );
    /// @notice Emitted when a queued loosening is dropped. `canceller` is the caller of `cancelLoosening`, `disable` or
    /// `adopt`. In every other case, such as a tightening, an expiry or a new policy, it is the steward itself.
    event LooseningCancelled(MarketId indexed marketId, Parameter indexed parameter, address indexed canceller);
    /// @notice Emitted when a queued loosening is executed and raises a parameter in the protocol. `from` and `to` are
    /// in bps for a ratio, and in the asset's base units for a cap.
    event Loosened(
        MarketId indexed marketId,
        uint64 indexed round,
        Parameter indexed parameter,
        uint128 from,
        uint128 to,
        Bps score,
        Bps spread
    );
    /// @notice The liquidation threshold will go down to `to` in steps, the first no earlier than `startsAt`.
    event RampAnnounced(
        MarketId indexed marketId,
        uint64 indexed round,
        Bps from,
        Bps to,
        uint64 startsAt,
        uint64 expiresAt
    );
    /// @notice An announced ramp is over: done, no longer asked for by the score, or expired.
    event RampEnded(MarketId indexed marketId);
    /// @notice Emitted when the steward closes eMode categories to new loans against the market's asset. Bit i of
    /// `categories` stands for category i.
    event EModesClosed(MarketId indexed marketId, uint64 indexed round, uint256 categories);
    /// @notice Emitted when the reopening of eMode categories is queued. Anyone may execute it between `executableAt`
    /// and `expiresAt` (unix seconds), if the score still allows it. Bit i of `categories` stands for category i.
    event EModesOpeningQueued(
        MarketId indexed marketId,
        uint64 indexed round,
        uint256 categories,
        uint64 executableAt,
        uint64 expiresAt
    );
    /// @notice Emitted when a queued reopening of eMode categories is dropped. After a rise of the score, an expiry or
    /// a new policy, `canceller` is the steward itself. Otherwise it is the caller of `cancelLoosening` or `disable`.
    event EModesOpeningCancelled(MarketId indexed marketId, address indexed canceller);
    /// @notice Emitted when the steward reopens eMode categories that it had closed, which allows new loans against the
    /// asset in them again. Bit i of `categories` stands for category i.
    event EModesOpened(MarketId indexed marketId, uint64 indexed round, uint256 categories);
    /// @notice Somebody opened them, the market is held, or a policy no longer follows them: they are not the steward's to open.
    event EModesForgotten(MarketId indexed marketId, uint256 categories);
    /// @notice A parameter that is due and did not move.
    event ParameterSkipped(MarketId indexed marketId, Parameter indexed parameter, Reason reason);
    /// @notice A market that was asked for and did not move at all, with the adapter's revert data where it failed, or
    /// `NotEnoughGas` where a whole transaction had no more gas for it: call again for that market.
    event MarketSkipped(MarketId indexed marketId, Reason reason, bytes cause);

    /// @notice Sets or replaces a market's policy and enables it. Only CONFIGURATOR_ROLE, which a timelock holds.
    /// @dev Bounds of every field: `StewardPolicy`. What was spent of the budgets and when the parameters last changed
    /// survive, so a new policy forgives nothing; queued loosenings and an announced ramp do not. Values that somebody
    /// else wrote survive too: to change one, write the new value in the protocol.
    function setPolicy(MarketId marketId, Policy calldata policy) external;

    /// @notice Stops the steward on one market at once. Only DISABLER_ROLE; only a new policy starts it again.
    function disable(MarketId marketId) external;

    /// @notice Tightens each market as far as its score and bounds allow, closes its eMode categories and announces a
    /// fall of its liquidation threshold. Anyone may call; one market's failure is an event and stops no other.
    function tighten(MarketId[] calldata marketIds) external;

    /// @notice Takes the next step of each announced ramp. Anyone may call, after the notice.
    function lowerThreshold(MarketId[] calldata marketIds) external;

    /// @notice Starts the wait for the loosenings that the score allows now. Anyone may call.
    function queueLoosening(MarketId[] calldata marketIds) external;

    /// @notice Executes queued loosenings that have waited, if the score still allows them. Anyone may call.
    function executeLoosening(MarketId[] calldata marketIds) external;

    /// @notice Drops a market's queued loosenings at once. Only CANCELLER_ROLE.
    function cancelLoosening(MarketId marketId) external;

    /// @notice Takes values that the steward holds tight as somebody else's, so that it never gives them back. Only
    /// CANCELLER_ROLE. For an admin who wants the very value that stands: writing it again leaves no trace in the protocol.
    /// @param parameters One bit each: `1 << uint8(Parameter)`.
    /// @param categories eMode categories that are to stay closed, bit i for category i.
    function adopt(MarketId marketId, uint8 parameters, uint256 categories) external;

    /// @notice By `Parameter`, as of the last call for the market; meaningful where the policy has a rule.
    function baselinesOf(MarketId marketId) external view returns (Baseline[4] memory);

    /// @notice What would happen now, and why not.
    /// @return outlooks By `Parameter`. Loosen with reason NotQueued, StillWaiting or Expired where the score allows a
    /// loosening that has not waited; Lower with NoticeRunning where a ramp is announced.
    /// @return closing eMode categories that a tightening would close.
    /// @return opening eMode categories that may be opened once queued and waited for.
    function preview(
        MarketId marketId
    ) external view returns (Outlook[4] memory outlooks, uint256 closing, uint256 opening);

    /// @notice Returns a market's policy, even if it is disabled. All fields are zero for a market without one.
    function policyOf(MarketId marketId) external view returns (Policy memory);

    /// @notice What a market's bounds are measured from.
    function stateOf(MarketId marketId) external view returns (MarketState memory);
}
