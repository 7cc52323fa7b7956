// A bound keeps a wrong feed from the pool, and so from the rules. The rules on prices therefore judge that feed too.
import { PRICE_RULES, RULES } from "./rules.ts";
import type { Reading, RuleName, Thresholds, Trip } from "./rules.ts";

/** The reading as it would be without a bound. */
export const withRawPrice = <R extends Reading>(reading: R): R =>
  reading.rawPrice === undefined ? reading : { ...reading, price: reading.rawPrice };

/** Applies a rule to the feed behind a bound. Null unless the bound acts at the last reading. */
export function judgeRawPrice<R extends Reading>(
  rule: RuleName,
  series: readonly R[],
  limits: Thresholds,
): Trip<R> | null {
  if (!PRICE_RULES.includes(rule) || series.at(-1)?.rawPrice === undefined) return null;

  const unbounded = series.map(withRawPrice);
  const trip = RULES[rule](unbounded, limits);
  if (trip === null) return null;

  const evidence = trip.evidence.map((reading) => series[unbounded.indexOf(reading)] as R);

  return { ...trip, evidence, isOfRawPrice: true };
}
