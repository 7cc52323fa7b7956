import { gapOf, marketOf } from "./rules.ts";
import type { Reading, RuleName, Thresholds } from "./rules.ts";
import type { AlertPrices } from "./types.ts";

type IsOn = (rule: RuleName) => boolean;

/** For each rule on gaps that is on: the smallest gap on which it trips, as a share, and how long that has to last. */
const listGapTerms = (limits: Thresholds, isOn: IsOn): { least: number; seconds: number }[] => [
  ...(isOn("price-gap")
    ? [{ least: Math.min(limits.gapBps, limits.wideGapBps) / 1e4, seconds: limits.lagSeconds }]
    : []),
  ...(isOn("stuck-price") ? [{ least: limits.stuckBps / 1e4, seconds: limits.stuckSeconds }] : []),
];

/** The smallest gap on which a rule trips, as a share. Infinity where both rules on gaps are off. */
export const leastGapOf = (limits: Thresholds, isOn: IsOn = () => true): number =>
  Math.min(...listGapTerms(limits, isOn).map(({ least }) => least));

/**
 * The rules wait for a gap to last, and what a starting node could read of the past may have holes. So until it has watched
 * for as long as a rule looks back, a gap that is wide enough for that rule is not yet known to be harmless.
 */
export function findEarlyGap(
  reading: Reading,
  watchedSeconds: number,
  limits: Thresholds,
  isOn: IsOn,
): AlertPrices | null {
  const { at, price } = reading;
  const width = Math.abs(gapOf(reading, limits));
  const isUnjudged = listGapTerms(limits, isOn).some(
    ({ least, seconds }) => width >= least && watchedSeconds < seconds,
  );

  return isUnjudged && price !== undefined
    ? { poolUsd: price, referenceUsd: marketOf(reading, limits), at }
    : null;
}
