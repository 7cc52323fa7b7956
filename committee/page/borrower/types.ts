import type { PoolConfig } from "../../config.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Health, ProtocolWords, Stop } from "../../pool/protocol.ts";
import type { RuleName } from "../../jobs/tripwires/rules.ts";
import type { Reason } from "../../jobs/deleverager/reasons.ts";
import type { KeeperService } from "../../jobs/deleverager/service.ts";
import type { Bounds, ScoreRange, Terms } from "../../jobs/deleverager/terms.ts";

/** What GET /api/loan?address=ADDRESS answers: the loans of one address, read at the newest block or one just before it. */
export interface BorrowerState {
  readonly address: Hex;
  readonly time: number;
  /** The number of that block. */
  readonly block?: number;
  /** Set where a busy or slow node gives an answer that is more than two blocks old, or older than a change of its alerts. */
  readonly isSuperseded?: true;
  /** Every lending pool that this node knows. */
  readonly pools: readonly PoolOfBorrower[];
}

export interface PoolOfBorrower extends Pick<PoolConfig, "pool" | "protocol"> {
  readonly words: ProtocolWords;
  /** Null where the pool could not be read. A vault may hold several loans of one address. */
  readonly loans: readonly LoanState[] | null;
  /** Absent where the pool has no deleverager that this node knows; null where it could not be read. */
  readonly protection?: ProtectionState | null;
  /** Absent where the pool is not Aave's; null where it could not be read. */
  readonly history?: History | null;
  /** For each asset of the loan. Absent without a loan in an Aave pool; null where it could not be read. */
  readonly funds?: readonly Funds[] | null;
}

/** What the borrower could repay or add of one asset. Amounts are in its smallest units. */
export interface Funds {
  readonly asset: Hex;
  readonly aToken: Hex;
  readonly debtToken: Hex;
  readonly decimals: number;
  /** In the borrower's wallet, and what the pool may take of it. */
  readonly balance: string;
  readonly allowance: string;
  readonly owed: string;
  /** What the supply cap still lets in, less a margin for interest; null without a cap. */
  readonly supplyRoom: string | null;
}

export interface LoanState {
  /** Below 1 anybody may liquidate it. Null where one of its assets has no price. */
  readonly health: number | null;
  readonly assets: readonly LoanAsset[];
  /** By how much all collateral but dollars must fall together for health 1; null where no such fall reaches it. */
  readonly fallBps: number | null;
  /** The chance of that fall; null where it is not known, and while there is an `alarm`. */
  readonly chance: FallChance | null;
  /** What the figures leave out, or why one is missing, a sentence each. */
  readonly doubts: readonly string[];
  /** Proposals that may still be executed. */
  readonly votes: readonly VoteOnLoan[];
  /** Set while a tripwire doubts one of its assets. The figures above go by the pool's prices all the same. */
  readonly alarm?: LoanAlarm;
}

export interface LoanAlarm {
  readonly assets: readonly AlarmedAsset[];
  /** The loan at the reference prices; null where one of `assets` has none. */
  readonly atReference: { readonly health: number; readonly debtUsd: number } | null;
}

export interface AlarmedAsset extends Pick<LoanAsset, "asset" | "name"> {
  /** Null where no rule has tripped: a starting node sees a gap, or the asset is frozen and its sources have failed. */
  readonly rule: RuleName | null;
  /** What the tripwire takes the asset to be worth; null where it cannot tell, or has not looked lately. */
  readonly referenceUsd: number | null;
}

export interface LoanAsset {
  readonly asset: Hex;
  /** What the token calls itself, or its address. */
  readonly name: string;
  readonly priceUsd: number | null;
  /** It is taken for a dollar stablecoin, and left out of `fallBps`. */
  readonly isDollar?: boolean;
  readonly collateralUsd: number;
  /** `collateralUsd` times the liquidation threshold. */
  readonly backingUsd: number;
  readonly debtUsd: number;
  /** The price at which the loan has health 1 while all other prices stay; null where there is none. */
  readonly liquidationPriceUsd: number | null;
  /** What the pool has stopped, by whomever; null where it does not say. */
  readonly stopped: Stop | "none" | null;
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
  readonly after: Health | null;
}

/** What the deleverager does, or could do, for an address's loan. */
export interface ProtectionState {
  readonly deleverager: Hex;
  /** Null where the address has set none. Expired ones are given too. */
  readonly terms: Terms | null;
  /** What keeps keepers from all or a part of the loan now. Without terms, what would under the offered ones. */
  readonly obstacles: readonly Obstacle[];
  /** Under `terms`; null where they cover nothing of the loan, or it has no health of 1 or more. */
  readonly outlook: Outlook | null;
  /** Null where no terms would leave the loan alone at today's prices. */
  readonly offer: Offer | null;
  /** Terms stand, nothing blocks them, the loan has no `alarm`, and this node's keeper would repay. */
  readonly isProtected: boolean;
  /**
   * What this node's keeper says of the standing terms, or of the offered ones where none stand. Absent where the node runs
   * none, or there is no loan; null where it has said nothing.
   */
  readonly keeper?: KeeperService | null;
  /** Absent without a loan; null where it could not be read. */
  readonly activity?: KeeperActivity | null;
  /** The smallest debt whose fee pays for gas today: by the keeper, or without one an estimate. Null where it is unknown. */
  readonly leastDebtUsd?: number | null;
  /** What the gas of one repayment costs now, by an estimate. Null where it is unknown. */
  readonly gasUsd?: number | null;
  /** The collaterals that obstacles name, and what it would do to switch each off. */
  readonly clearings?: readonly Clearing[];
}

export interface Obstacle {
  /** The contract's reasons; `LowAllowance`: less may be taken than the loan holds; `Unread`: the contract did not say. */
  readonly reason: Exclude<Reason, "None" | "NoTerms" | "Healthy"> | "LowAllowance" | "Unread";
  /** The assets that it concerns; empty where it is the whole loan. */
  readonly names: readonly string[];
  /** False for a note: it concerns only dust, or a keeper takes the asset first. */
  readonly isBlocking: boolean;
}

/** `setUserUseReserveAsCollateral(asset, false)` on the pool. */
export interface Clearing {
  readonly asset: Hex;
  readonly name: string;
  readonly reserveId: number;
  readonly collateralUsd: number;
  /** The asset blocks the protection. */
  readonly isNeeded: boolean;
  readonly health: number;
  readonly healthAfter: number;
  /** Today's trigger; half of the loan's margin where it is past that, or has none. */
  readonly leastHealth: number;
  /** Why it is not offered; null where it is. `Due`: the health would be below `leastHealth`. */
  readonly refusal: "Paused" | "LtvZeroFirst" | "Liquidatable" | "Due" | null;
}

/** Repayments of anybody's loan through the deleverager. */
export interface KeeperActivity {
  /** From when they are complete. */
  readonly since: number;
  readonly keepers: number;
  readonly repayments: number;
  /** The three keepers that repaid last, the newest first. */
  readonly latest: readonly { readonly keeper: Hex; readonly repayments: number; readonly lastAt: number }[];
}

/** What keepers and liquidators did to an address's loan. */
export interface History {
  /** From when it is complete. Nothing is known of the time before. */
  readonly since: number;
  /** The newest 20, the newest first. The counts and the sum are of all. */
  readonly events: readonly PastEvent[];
  readonly repayments: number;
  readonly liquidations: number;
  /** Null where a debt has no price. */
  readonly feesUsd: number | null;
}

/** A liquidation tells neither `feeBps` nor the health: they are null there. */
export interface PastEvent {
  readonly kind: "repayment" | "liquidation";
  readonly time: number;
  readonly block: number;
  readonly transaction: Hex;
  readonly repaid: Amount;
  readonly taken: Amount;
  readonly feeBps: number | null;
  /** A keeper's fee at today's price of the debt, or a liquidator's bonus at the prices of its block. Null without those. */
  readonly feeUsd: number | null;
  readonly healthBefore: number | null;
  readonly healthAfter: number | null;
}

/** In whole tokens. */
export interface Amount {
  readonly name: string;
  readonly amount: number;
}

/** Suggested terms for all assets of the loan; of more than eight, for those that matter most. */
export interface Offer extends Bounds {
  readonly collaterals: readonly { readonly asset: Hex; readonly aToken: Hex; readonly name?: string }[];
  readonly debts: readonly Hex[];
  readonly outlook: Outlook;
  /** What would be left under these terms. Null where a recording does not tell. */
  readonly obstacles: readonly Obstacle[] | null;
  /** For the outlook under other terms. Null where a recording does not tell. */
  readonly basis: OutlookBasis | null;
}

/** All of a loan that its outlook depends on. */
export interface OutlookBasis {
  readonly assets: readonly {
    readonly name: string;
    readonly priceUsd: number;
    readonly isDollar: boolean;
    /** The collateral's value times its liquidation threshold. */
    readonly backingUsd: number;
    readonly debtUsd: number;
  }[];
  /** The collaterals that a keeper may take. `threshold` and `bonus` are ratios such as 0.83 and 1.05. */
  readonly takeable: readonly {
    readonly usd: number;
    readonly threshold: number;
    readonly bonus: number;
    readonly score: Outlook["score"];
  }[];
}

/** One figure at today's trigger, and at the lowest and the highest that a score can give. */
export type ByScore<Value> = Readonly<Record<"now" | "low" | "high", Value>>;

/** When repaying would begin, and what its first step would cost. */
export interface Outlook {
  /** A health factor; of several collaterals the highest counts. */
  readonly triggerBps: ByScore<number>;
  /** The price at which the loan reaches the trigger while all others stay; null where it is past it, or none does. */
  readonly starts: readonly {
    readonly name: string;
    readonly priceUsd: number;
    readonly startUsd: ByScore<number | null>;
  }[];
  /** The score that moves the trigger, null in `scoreBps` if unknown or stale; null where none does. */
  readonly score: (ScoreRange & { readonly name: string; readonly scoreBps: number | null }) | null;
  /** For a keeper who comes at the trigger, and for one who comes at a health of 1. */
  readonly early: Step;
  readonly late: Step;
  /** The most that one liquidation at a health of 1 takes. */
  readonly liquidation: Step;
}

export interface Step {
  readonly repaidUsd: number;
  /** Collateral that is taken beyond what is repaid. */
  readonly costUsd: number;
}
