import { gapOf, marketOf } from "./rules.ts";
import type { Reading, RuleName, Thresholds } from "./rules.ts";
import type { AlertPrices } from "./types.ts";

/** The smallest gap on which a rule trips, as a share, and how long it has to last. */
export interface GapTerms {
  readonly least: number;
  readonly seconds: number;
}

/** Of the rules on gaps that are switched on. */
export const listGapTerms = (limits: Thresholds, isOn: (rule: RuleName) => boolean): GapTerms[] => [
  ...(isOn("price-gap")
    ? [{ least: Math.min(limits.gapBps, limits.wideGapBps) / 1e4, seconds: limits.lagSeconds }]
    : []),
  ...(isOn("stuck-price") ? [{ least: limits.stuckBps / 1e4, seconds: limits.stuckSeconds }] : []),
];

/**
 * The rules wait for a gap to last, and what a starting node could read of the past may have holes. So until it has watched
 * for as long as a rule looks back, a gap that is wide enough for that rule is not yet known to be harmless.
 */
export function findEarlyGap(
  reading: Reading,
  watchedSeconds: number,
  terms: readonly GapTerms[],
  limits: Thresholds,
): AlertPrices | null {
  const { at, price } = reading;
  const width = Math.abs(gapOf(reading, limits));
  const isUnjudged = terms.some(({ least, seconds }) => width >= least && watchedSeconds < seconds);

  return isUnjudged && price !== undefined
    ? { poolUsd: price, referenceUsd: marketOf(reading, limits), at }
    : null;
}
