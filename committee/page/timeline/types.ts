import type { Hex } from "../../lib/hex.ts";

/** What GET /api/timeline answers. Times are unix seconds, and addresses are in lower case. */
export interface TimelineState {
  /** The newest first. */
  readonly entries: readonly TimelineEntry[];
  /** Set if older entries match too: the value of `before` that gives them. */
  readonly next?: string;
  /** From when the timeline is complete; null while it is behind the chain. */
  readonly completeSince: number | null;
  /** Up to which the entries and the losses are read. Set together with `completeSince`. */
  readonly block?: number;
  /** All that are in force, whatever the filter. Null if they could not be read. */
  readonly restrictions: readonly Restriction[] | null;
  /** Whatever the filter, and only while `completeSince` is set. A pool whose protocol does not tell them is left out. */
  readonly losses?: readonly PoolLosses[];
  /** Absent where the node knows of no incentive gate and no rebalancer. Null if they have not been read lately. */
  readonly funds?: readonly FundState[] | null;
}

/** How the rewards behind one incentive gate stand, or the treasury's funds along one edge. */
export interface FundState {
  readonly kind: "rewards" | "treasury";
  readonly title: string;
  /** False while the rewards flow, or the funds lie in their normal vault and could move. */
  readonly isUnusual: boolean;
  /** Set while the rewards are held back, or funds lie in the refuge. */
  readonly restriction?: "suspended" | "stopped" | "moved";
  readonly isUnread?: true;
  /** Set for a suspension, a stop and a move. Null if the timeline does not have it. */
  readonly cause?: TimelineEntry | null;
  /** What changes this state, in a sentence or two. */
  readonly ending: string;
  readonly proposal?: SuggestedProposal;
}

/** What the form for proposals begins with, where only the DAO can end something. */
export interface SuggestedProposal {
  readonly title: string;
  /** As in a file of `propose`. An ellipsis stands for a value that the node does not know. */
  readonly lines: readonly string[];
  /** A file of calls. */
  readonly calls?: string;
  /** The pool that the lines change. */
  readonly pool?: Hex;
  /** What the lines leave out, a sentence each. */
  readonly notes?: readonly string[];
}

/** A pool's liquidations, early repayments and write-offs of up to 30 days. */
export interface PoolLosses {
  readonly pool: Hex;
  readonly since: number;
  /** Whether they reach back a day, or to the first block that the node reads. */
  readonly hasWholeDay: boolean;
  /** The name of the token in which the figures count; null for dollars. */
  readonly unit: string | null;
  readonly liquidations: LossSum;
  readonly repayments: LossSum;
  readonly writeOffs: LossSum;
  readonly writeOffsOfDay: LossSum;
  /** So many events, such as a vault's removal of a market, may have been write-offs: their blocks could not be read. */
  readonly unchecked?: number;
  readonly uncheckedOfDay?: number;
  /** The newest 24 hours that have any, the newest first. */
  readonly hours: readonly (Pick<PoolLosses, "liquidations" | "repayments"> & { readonly time: number })[];
  /** How many more hours have any. The sums include them. */
  readonly olderHours?: number;
}

export interface LossSum {
  readonly count: number;
  /** So many of them are in neither sum, because the prices of their blocks could not be read. */
  readonly unvalued: number;
  /** The debt that was repaid or written off. */
  readonly amount: number;
  /** What the borrowers' collateral was worth beyond that debt, at the pool's prices. */
  readonly cost: number;
}

export interface NamedAsset {
  readonly asset: Hex;
  /** Anybody's text. */
  readonly name: string;
}

export interface TimelineEntry {
  readonly id: string;
  readonly time: number;
  readonly block: number;
  /** Null for an alert that sent no transaction. */
  readonly txHash: Hex | null;
  readonly kind:
    | "ltv"
    | "cap"
    | "rung"
    | "tripwire"
    | "repayment"
    | "cancellation"
    | "setting"
    | "liquidation"
    | "write-off"
    | "rewards"
    | "treasury";
  /** `admin` is whoever else may change the pool, if no vote is known to have done it. */
  readonly by:
    | "steward"
    | "guardian"
    | "caps"
    | "tripwire"
    | "keeper"
    | "canceller"
    | "dao"
    | "admin"
    | "liquidator"
    | "pool"
    | "gate"
    | "rebalancer";
  readonly pool: Hex | null;
  readonly assets: readonly NamedAsset[];
  /** Short sentences, such as "Lowered the LTV of WETH from 80.0 % to 79.3 %." and "Its fall risk was 22.9 %." */
  readonly action: string;
  readonly reason: string;
  /** Set where it sums several liquidations or write-offs. The parameter `hour` lists them. */
  readonly folded?: { readonly hour: number; readonly count: number };
  /** Set on every entry that changed the LTV of its first asset, unless the filter names another. The former value is null if it is not known. */
  readonly ltv?: { readonly fromBps: number | null; readonly toBps: number };
}

/** Where a whole pool is restricted, `asset` is the pool's address. */
export interface Restriction extends NamedAsset {
  readonly pool: Hex;
  readonly kind: "paused" | "frozen" | "ltv-zero" | "borrowing-off" | "lowered-ltv" | "lowered-cap" | "other";
  /** A few words, such as "wstETH is frozen" or "WETH's LTV is cut from 80.0 % to 78.7 %". */
  readonly title: string;
  /** Null if it began before the timeline does, and while `completeSince` is null. */
  readonly cause: TimelineEntry | null;
  /** Of a lowered value: the entry that set the present one, unless that is `cause`. */
  readonly latest?: TimelineEntry;
  readonly ending: {
    /** One short sentence, such as "Only a vote of the DAO ends it, and none is under way." */
    readonly sentence: string;
    readonly calls: readonly string[];
    /** Absent where it ends by itself. */
    readonly proposal?: SuggestedProposal;
    /** A proposal under way that would end it. */
    readonly vote?: { readonly marketId: Hex; readonly title: string };
  };
}
