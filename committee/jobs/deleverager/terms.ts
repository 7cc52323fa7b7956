import type { Hex } from "../../lib/hex.ts";

/** A borrower's bounds, as `IDeleverager.Terms` has them. Health factors are in bps: 115_00 is 1.15. */
export interface Bounds {
  readonly lowTriggerBps: number;
  readonly highTriggerBps: number;
  readonly maxFeeBps: number;
}

/** `IDeleverager.Terms`. */
export interface Terms extends Bounds {
  readonly collaterals: readonly Hex[];
  readonly debts: readonly Hex[];
  /** Their last second. */
  readonly expiry: number;
}

/** What the suggestion goes by. */
export interface LoanToProtect {
  readonly health: number;
  /** The least liquidation bonus among the loan's collaterals: 1.05 gives five per cent more collateral than debt. */
  readonly bonus: number;
  /** False where debt and collateral move together, as in a loop of staked ether: a score of a fall says nothing then. */
  readonly followsScore: boolean;
}

const ONE = 100_00;

/**
 * How far above 1 each trigger lies: in multiples of the bonus, and at most this share of the loan's own margin. At a bonus of
 * 5 % that is 1.15 and 1.30, in an eMode with 1 % it is 1.03.
 */
const LOW = { bonuses: 3, shareOfMargin: 0.6 };
const HIGH = { bonuses: 6, shareOfMargin: 0.8 };
const FEE_SHARE_OF_BONUS = 0.5;
/** With less margin than this, interest or one update of a feed would start the repaying. */
const LEAST_MARGIN = 0.01;
/** The contract's `MAX_TRIGGER` and `MAX_FEE`. */
const [MAX_TRIGGER_BPS, MAX_FEE_BPS] = [200_00, 10_00];

/**
 * Terms under which nothing is repaid before prices move against the loan, whatever the score is.
 * @returns null for a loan that is too close to its liquidation, or whose pool pays no bonus
 */
export function suggestBounds({ health, bonus, followsScore }: LoanToProtect): Bounds | null {
  const maxFeeBps = Math.min(Math.round((bonus - 1) * FEE_SHARE_OF_BONUS * ONE), MAX_FEE_BPS);
  if (!(health - 1 >= LEAST_MARGIN && maxFeeBps >= 1)) return null;
  const triggerBps = ({ bonuses, shareOfMargin }: typeof LOW): number => {
    const margin = Math.min(bonuses * (bonus - 1), shareOfMargin * (health - 1));
    return Math.min(ONE + Math.round(margin * ONE), MAX_TRIGGER_BPS);
  };
  return { lowTriggerBps: triggerBps(LOW), highTriggerBps: triggerBps(followsScore ? HIGH : LOW), maxFeeBps };
}

/** Between which scores the trigger moves, as `IDeleverager.Policy` has it. */
export interface ScoreRange {
  readonly calmBps: number;
  readonly alarmBps: number;
}

/**
 * The trigger in bps, as the contract computes it.
 * @param scoreBps null where the score is unknown or stale
 */
export function triggerBpsOf(
  { lowTriggerBps: low, highTriggerBps: high }: Bounds,
  { calmBps, alarmBps }: ScoreRange,
  scoreBps: number | null,
): number {
  if (scoreBps === null || scoreBps <= calmBps) return low;
  if (scoreBps >= alarmBps) return high;
  return low + Math.floor(((high - low) * (scoreBps - calmBps)) / (alarmBps - calmBps));
}

/** A loan, with the ratios of the collateral that a keeper takes. */
export interface LoanAtRisk {
  readonly health: number;
  readonly debtUsd: number;
  readonly liquidationThreshold: number;
  readonly bonus: number;
}

/** `Repayment.TARGET_MARGIN` and `Repayment.FEE_RISE`. */
const [TARGET_MARGIN_BPS, FEE_RISE] = [140_00, 6];

/**
 * What takes a loan from its health to the target, as contracts/libraries/deleverager/Repayment.sol computes it. A test holds
 * the two together.
 * @param health from 1 up to the trigger
 */
export function repaymentOf(
  { health, debtUsd, liquidationThreshold, bonus }: LoanAtRisk,
  triggerBps: number,
  maxFeeBps: number,
): { readonly target: number; readonly feeBps: number; readonly repaidUsd: number } {
  const target = 1 + Math.floor(((triggerBps - ONE) * TARGET_MARGIN_BPS) / ONE) / ONE;
  const topBps = Math.min(maxFeeBps, Math.max(0, Math.round((bonus - 1) * ONE) - 1));
  const fallen = (triggerBps - health * ONE) / (triggerBps - ONE);
  const feeBps = Math.floor((topBps * (1 + (FEE_RISE - 1) * fallen)) / FEE_RISE);
  const repaidUsd = (debtUsd * (target - health)) / (target - (1 + feeBps / ONE) * liquidationThreshold);
  return { target, feeBps, repaidUsd };
}
