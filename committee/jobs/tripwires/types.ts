import type { Hex } from "../../lib/hex.ts";
import type { RuleName } from "./rules.ts";

/** What /status and the page show of the tripwires. */
export interface TripwiresState {
  /** The newest block that was looked at; null before the first look. */
  readonly block: number | null;
  /** Why a pool, or a part of it, is not watched now, a sentence each. */
  readonly problems: readonly string[];
  readonly assets: readonly WatchedState[];
  /** The newest last. */
  readonly alerts: readonly AlertState[];
  /** How many older ended alerts `alerts` leaves out, if any. */
  readonly olderAlerts?: number;
  /** The pools that have had no successful look yet, if any. There, the lack of an alert says nothing. */
  readonly uncheckedPools?: readonly Hex[];
  /** Of each pool that has had a look. Absent where the rule `outflow` is off. */
  readonly outflows?: readonly OutflowState[];
  /** Absent where the DAO has written no rule of its own. */
  readonly ownRules?: readonly OwnRuleState[];
}

export interface OwnRuleState {
  readonly name: string;
  /** The tokens that it concerns. A rule without any concerns every pool. */
  readonly assets: readonly Hex[];
  /** The evidence in a sentence, while its alert is open. */
  readonly trip: string | null;
  /** Why its source is not known now. Then the lack of a trip says nothing. */
  readonly fault: string | null;
}

export interface OutflowState {
  readonly pool: Hex;
  /** The net outflow at which the rule trips now. Null where the pool's cash cannot be read, so that no drain would be seen. */
  readonly limitUsd: number | null;
  readonly alert: OutflowAlert | null;
}

export interface OutflowAlert extends Pick<AlertState, "block" | "time" | "sentence" | "outcome"> {
  /** What left all reserves, less what came in. Where only single reserves trip, what left those. */
  readonly usd: number;
  /** Whether the pool as a whole trips, and not only single reserves. */
  readonly isOfPool: boolean;
  /** Those that lost cash, the largest loss first. Where only single reserves trip, just those. */
  readonly reserves: readonly {
    readonly asset: Hex;
    readonly name: string;
    readonly tokens: number;
    readonly usd: number;
    /** Of a reserve that trips by itself: the share of its own cash that left, since it held most. */
    readonly shareBps?: number;
  }[];
  /** Those that took most. Null where the endpoint did not list them. */
  readonly transactions: readonly { readonly hash: string; readonly usd: number }[] | null;
}

export interface WatchedState {
  readonly pool: Hex;
  readonly asset: Hex;
  readonly name: string;
  /** How many second feeds and exchange pools count now. */
  readonly secondPrices: number;
  readonly hasBacking: boolean;
  /** Set where that backing is a bridge's escrow of the asset itself, which shows nothing of a mint. */
  readonly hasOnlyEscrow?: true;
  /** Whether its supply is read now. That of a token which deposits mint never is. Null where a recording does not tell. */
  readonly isSupplyWatched: boolean | null;
  /** Set where the pool lists it more than once. The caps of only one market can trail. */
  readonly hasSeveralMarkets?: true;
  /** Set where a smaller mint, or a smaller withdrawal from its bridge, only alerts. */
  readonly leastMovedUsd?: number;
  /** The rules on which this node would order a freeze of it now. Null where a recording does not tell. */
  readonly acting: readonly RuleName[] | null;
  /** Whether no rule can tell now that the pool's price is wrong. */
  readonly isBlind: boolean;
  /** Set where it has named sources, and they judge less now than they do when they work. */
  readonly hasLostSources?: true;
  /** A gap that is wide enough for a rule, but that a node which has just started may not have watched for long enough. */
  readonly earlyGap?: AlertPrices;
  /** What cannot be read or does not count, a sentence each. */
  readonly faults: readonly string[];
}

export interface AlertState extends Pick<WatchedState, "pool" | "asset" | "name"> {
  /** `undone` is about a freeze that a shared switch has undone, and `own:NAME` is a rule of the DAO's own. Neither says anything of the price. */
  readonly rule: RuleName | "undone" | `own:${string}`;
  readonly mode: "alert" | "act";
  /** The block at which the rule tripped, and its time in unix seconds. */
  readonly block: number;
  readonly time: number;
  /** Whether it has tripped within the last minutes. */
  readonly isActive: boolean;
  /** Of an alert that has ended: about when its rule last tripped, in unix seconds. */
  readonly endedAt?: number;
  /** The evidence at its beginning. */
  readonly sentence: string;
  /** What has come of it until now, a sentence. */
  readonly outcome: string;
  readonly isFrozen: boolean;
  /** The calls with which the DAO lifts a freeze. */
  readonly lift: readonly string[];
  /** Set where the rule trips only on the feed behind a bound. That puts the pool's own price in no doubt. */
  readonly isOfRawPrice?: true;
  /** Set where a gap has stopped tripping, but no working source has agreed with the pool's price since. */
  readonly isUnresolved?: true;
  /** Of an active or unresolved alert on a price, at the newest reading. Absent where no working source gives one. */
  readonly prices?: AlertPrices;
  /** Of an active or unresolved alert: the assets that the same feed prices, and that no rule can judge. */
  readonly blindAssets?: readonly Hex[];
}

export interface AlertPrices {
  readonly poolUsd: number;
  /** The market's price. After a `price-jump` it is the price before the jump, because a pump moves exchanges too. */
  readonly referenceUsd: number;
  /** Unix seconds. */
  readonly at: number;
}

/** Whether an alert still needs attention. */
export const isOpen = ({ isActive, isUnresolved }: AlertState): boolean => isActive || isUnresolved === true;

export const isOfOwnRule = ({ rule }: AlertState): boolean => rule.startsWith("own:");

/** Whether an alert holds against its asset's price now. */
export const isInDoubt = (alert: AlertState): alert is AlertState & { readonly rule: RuleName } =>
  alert.rule !== "undone" && !isOfOwnRule(alert) && alert.isOfRawPrice !== true && isOpen(alert);

/** A reason not to rely on a pool's price of an asset. `rule` is null where none has tripped yet. */
export interface Doubt extends Pick<AlertState, "pool" | "asset" | "prices" | "blindAssets"> {
  readonly rule: RuleName | null;
}

/** The keeper and the loans both go by this list. */
export const listDoubts = ({
  alerts,
  assets,
}: Pick<TripwiresState, "alerts" | "assets">): readonly Doubt[] => [
  ...alerts.filter(isInDoubt),
  ...assets.flatMap(({ pool, asset, earlyGap }) =>
    earlyGap ? { pool, asset, rule: null, prices: earlyGap } : [],
  ),
];
