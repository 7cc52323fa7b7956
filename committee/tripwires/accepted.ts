import { GAP_RULES, marketOf, RULES } from "./rules.ts";
import type { Reading, RuleName, Thresholds, Trip } from "./rules.ts";
import { agree } from "./sources.ts";

/** What stood when the DAO lifted a freeze, and so is no reason for another. */
export interface Accepted {
  /** Unix seconds of the last reading of the frozen market. */
  readonly at: number;
  /** The market's price as a multiple of the lending pool's. */
  readonly ratio: number;
  /** The share of the supply that has a backing, 1 at most. */
  readonly cover: number;
}

export const NOTHING: Accepted = { at: 0, ratio: 1, cover: 1 };

/** A gap is over once it has been closed for ten minutes. Otherwise it shrinks to its widest of the last day. */
const [CLOSED_SECONDS, NARROWED_SECONDS] = [600, 86_400];

/** Both figures are 1 where all is well, and NaN where they are unknown. */
const FIGURES = {
  ratio: (one: Reading, limits: Thresholds) => marketOf(one, limits) / (one.price ?? NaN),
  cover: ({ backing = NaN, supply = NaN }: Reading) => Math.min(1, backing / supply),
};

/** Of values on one side of 1 the nearest to it; 1 if they lie on both sides. */
const nearest = (values: readonly number[]): number =>
  Math.min(Math.max(1, Math.min(...values)), Math.max(...values));

/** What the DAO would accept by lifting the freeze now. Two readings must show it; what they do not know stays as it was. */
export function standing(series: readonly Reading[], before: Accepted, limits: Thresholds): Accepted {
  const figureOf = (name: keyof typeof FIGURES) =>
    nearest(series.slice(-2).map((one) => FIGURES[name](one, limits))) || before[name];
  return { at: series.at(-1)?.at ?? before.at, ratio: figureOf("ratio"), cover: figureOf("cover") };
}

/** What is left of it as the gap closes. Readings that lack a figure close nothing. */
export function narrowed(accepted: Accepted, series: readonly Reading[], limits: Thresholds): Accepted {
  const now = series.at(-1)?.at ?? NaN;
  const figureOf = (name: keyof typeof FIGURES): number => {
    const valuesOf = (seconds: number) => {
      const first = series.findLastIndex(({ at }) => at <= now - seconds);
      return first < 0 ? [NaN] : series.slice(first).map((one) => FIGURES[name](one, limits));
    };
    const isClosed = valuesOf(CLOSED_SECONDS).every((value) => agree(value, 1));
    const widest = (accepted[name] < 1 ? Math.min : Math.max)(...valuesOf(NARROWED_SECONDS));
    return isClosed ? 1 : nearest([accepted[name], widest]) || accepted[name];
  };
  return { at: accepted.at, ratio: figureOf("ratio"), cover: figureOf("cover") };
}

/**
 * Whether a trip goes beyond what was accepted: the rule must trip again, in the same direction, on what has changed since.
 *
 * - W6 A freeze that the DAO lifted is not ordered again for the same gap, and is ordered again when the gap widens by a
 *   rule's threshold.
 */
export function isBeyond(
  { at, ratio, cover }: Accepted,
  { rule, trip }: { readonly rule: RuleName; readonly trip: Trip },
  series: readonly Reading[],
  limits: Thresholds,
): boolean {
  const since = series.slice(Math.max(0, series.findLastIndex((one) => one.at <= at) - 1));
  const rebased = since.map(({ price = NaN, floor = 0, backing = NaN, ...rest }) => ({
    ...rest,
    price: GAP_RULES.includes(rule) ? price * ratio : price,
    floor: floor * ratio,
    backing: backing / cover,
  }));
  return (GAP_RULES.includes(rule) ? GAP_RULES : [rule]).some((name) => {
    const again = RULES[name](rebased, limits);
    return again !== null && again.found > again.expected === trip.found > trip.expected;
  });
}
