import type { CallRules } from "../../../pool/liquidators.ts";
import type { Loan } from "../../../pool/loan.ts";

/** An asset of a lending pool, and what is known of how its price moves. */
export interface PoolAsset {
  /** An address or a symbol: reports name the asset so. */
  readonly name: string;
  /** False where the pool has no price for it: its balances then say 0 USD. */
  readonly hasPrice: boolean;
  /** The price series that it moves with, `DOLLAR`, or null where nobody knows. */
  readonly follows: string | null;
  /**
   * Set for a linked asset, such as staked ether: it can fall to a discount against what it follows. The pool's oracle sees
   * that discount if it follows the market, and does not if it follows a rate.
   */
  readonly pricedBy?: "market" | "rate";
  /** Set for a dollar stablecoin that has a price series. It keeps its price when all others fall together. */
  readonly isStablecoin?: true | undefined;
  /** USD that can be sold within an hour at two per cent of slippage. */
  readonly depthUsd: number;
}

/** What an asset follows that is worth a dollar, or a fixed amount of them. */
export const DOLLAR = "dollar";

/** A lending pool as it is judged, whether it was read from a chain or from a file. */
export interface Pool {
  /** By the numbers that the loans give them. */
  readonly assets: readonly PoolAsset[];
  readonly loans: readonly Loan[];
  readonly calls: CallRules;
  /** What a liquidation costs. */
  readonly gasUsd: number;
  /** By the pool's own count; the sum of the loans where absent. */
  readonly totalDebtUsd?: number | undefined;
  /** Flags that were raised before the judging, a sentence each. */
  readonly doubts?: readonly string[] | undefined;
}

/** What a day may bring, USD: the mean over all paths, and what only one path in so many exceeds. */
export interface Range {
  readonly expected: number;
  readonly worst: number;
}

/** What a day may bring to the whole pool, or through one collateral. */
export interface Prospect {
  /** Bad debt that is less than a day old, by path: a guardian follows this. */
  readonly newBadDebtUsd: Float64Array;
  /** Debt that the pool writes off, by path: the ledger settles this. */
  readonly writtenOffUsd: Float64Array;
  /** Worst: one day in twenty. */
  readonly liquidatedUsd: Range;
  /** New bad debt. Worst: one day in a hundred. */
  readonly badDebtUsd: Range;
}

export interface PoolForecast {
  /** Of the loans that were given, by the pool's share of each. */
  readonly debtUsd: number;
  readonly pool: Prospect;
  /** By asset number: the losses that each collateral causes. */
  readonly byCollateral: readonly Prospect[];
  /** Who makes up most of the expected new bad debt, the largest first, with the share of it. */
  readonly largest: readonly { readonly borrower: string; readonly share: number }[];
}

/** What a fall does if it comes within the hour and lasts for a day. */
export interface Fall {
  /** The asset that falls alone. Absent where all fall that follow a price series. */
  readonly asset?: string;
  readonly fallBps: number;
  readonly liquidatedUsd: number;
  /** New bad debt. */
  readonly badDebtUsd: number;
  /** The fewest loans that make up half of the bad debt; of what is liquidated where there is none. */
  readonly halfIn: number;
}

/** What is known of a pool before any model runs: the same for every member. */
export interface Coverage {
  /** The pool's own total, or the sum of the loans if that is more. */
  readonly debtUsd: number;
  /** The share of that debt whose assets all have a price and a forecast, 0 to 1. */
  readonly judgedShare: number;
  /** Bad debt that stands now, and how much of it is more than a day old. */
  readonly standingBadDebtUsd: number;
  readonly oldBadDebtUsd: number;
  /** Assets that loans use and that could not be judged, each with the reason and the debt that rests on it. */
  readonly unjudged: readonly { readonly asset: string; readonly why: string; readonly debtUsd: number }[];
  /** Everything that a reader of the score must be told, a sentence each. */
  readonly flags: readonly string[];
}

/** What one member makes of a pool. */
export interface Judgement extends Coverage {
  readonly forecast: PoolForecast;
  readonly outOfDistribution: boolean;
  readonly degraded: boolean;
}
