// A cautious node only alerts on what one party can cause cheaply, because only the DAO can lift a freeze.
import { highOf, isGapRule, lowOf, sharesIn } from "./rules.ts";
import type { RuleName, SecondPrice, Thresholds, Trip } from "./rules.ts";

/** Of two reference prices nodes take the one nearer to the pool's, so a false freeze takes both. Of three it takes two as well. */
export const LEAST_REFERENCES = 2;

/** Whoever mints a token or crosses a bridge gets the money back, so stopping a whole pool must at least take this much of it. */
export const LEAST_MOVED_USD = 50_000_000;

export interface Setting {
  readonly limits: Thresholds;
  /** How many reference prices are named. Whoever lets a rule act on a single one has accepted that. */
  readonly references: number;
  /** Those of them that work now, whether they have a vote or not. */
  readonly working: readonly SecondPrice[];
  /** Whether a freeze of the asset stops the loans against all others too. */
  readonly isFreezeOfPool: boolean;
}

/** A source bears a gap out unless it still trades near the pool's price. So one that is sold out does. */
function countWitnesses({ found, expected }: Trip, { working, limits }: Setting): number {
  const near = 1 - Math.min(limits.gapBps, limits.stuckBps) / 1e4 / 2;

  return working.filter((one) => (expected < found ? lowOf(one) < found * near : highOf(one) * near > found))
    .length;
}

/** Whether a market's shares have jumped, but not the price of its token. */
function isGift({ market, evidence }: Trip, { priceJumpBps }: Thresholds): boolean {
  const before = sharesIn(evidence[0], market)?.price ?? NaN;
  const now = sharesIn(evidence.at(-1), market)?.price ?? NaN;

  return now < before * (1 + priceJumpBps / 1e4);
}

function isSmallMove(rule: RuleName, { found, expected, evidence }: Trip): boolean {
  const { price = 0, backing } = evidence.at(-1) ?? {};
  const isRefundable = rule === "supply-jump" || (rule === "backing-short" && found !== backing);

  return isRefundable && Math.abs(found - expected) * price < LEAST_MOVED_USD;
}

/** Why a trip should only alert, in a sentence; null if it may freeze. */
export function findCaution(rule: RuleName, trip: Trip, setting: Setting): string | null {
  const { limits, references, isFreezeOfPool } = setting;
  if (isGapRule(rule) && references >= LEAST_REFERENCES && countWitnesses(trip, setting) < LEAST_REFERENCES)
    return "Fewer than two reference prices bear the gap out.";

  return isFreezeOfPool && (isGift(trip, limits) || isSmallMove(rule, trip))
    ? "Anybody with some money can cause this and take the money back, and a freeze would stop the whole pool."
    : null;
}
