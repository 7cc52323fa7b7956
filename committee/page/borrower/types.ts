import type { PoolConfig } from "../../config.ts";
import type { Hex } from "../../lib/hex.ts";

/** What GET /api/loan?address=ADDRESS answers: the loans of one address, read at a block of the last seconds. */
export interface BorrowerState {
  readonly address: Hex;
  readonly time: number;
  /** Every lending pool that this node knows. */
  readonly pools: readonly PoolOfBorrower[];
}

export interface PoolOfBorrower extends Pick<PoolConfig, "pool" | "protocol"> {
  /** Null where the pool could not be read. A vault may hold several loans of one address. */
  readonly loans: readonly LoanState[] | null;
}

export interface LoanState {
  /** Below 1 anybody may liquidate it. Null where one of its assets has no price. */
  readonly health: number | null;
  readonly assets: readonly LoanAsset[];
  /** By how much all collateral but dollars must fall together for health 1; null where no such fall reaches it. */
  readonly fallBps: number | null;
  /** The chance of that fall; null where it is not known. */
  readonly chance: FallChance | null;
  /** What the figures leave out, or why one is missing, a sentence each. */
  readonly doubts: readonly string[];
  /** Proposals that may still be executed. */
  readonly votes: readonly VoteOnLoan[];
}

export interface LoanAsset {
  readonly asset: Hex;
  /** What the token calls itself, or its address. */
  readonly name: string;
  readonly priceUsd: number | null;
  readonly collateralUsd: number;
  readonly debtUsd: number;
  /** The price at which the loan has health 1 while all other prices stay; null where there is none. */
  readonly liquidationPriceUsd: number | null;
  /** What the pool has stopped, by whomever; null where it does not say. */
  readonly stopped: "none" | "ltv-zero" | "frozen" | "paused" | null;
}

export interface FallChance {
  readonly dayBps: number;
  /** Null where no model forecasts three days. */
  readonly threeDaysBps: number | null;
  /** Set where the fall lies outside those that the models forecast. */
  readonly bound: "at least" | "at most" | null;
  /** Members whose models gave it, and all members. */
  readonly models: number;
  readonly members: number;
  /** The hour whose prices the models read. */
  readonly hour: number;
}

export interface VoteOnLoan {
  readonly marketId: Hex;
  /** Null where it was not simulated. A figure is null where the pool does not give it. */
  readonly after: { readonly isDue: boolean; readonly health: number | null } | null;
}
