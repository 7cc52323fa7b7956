import { GAP_RULES, marketOf, RULES } from "./rules.ts";
import { withRawPrice } from "./raw-price.ts";
import type { Seen } from "./readings.ts";
import type { Reading, RuleName, Thresholds, Trip } from "./rules.ts";
import { agree } from "./sources.ts";

/** A gap that the DAO has named, and that is therefore no reason for a freeze. */
export interface Accepted {
  /** When the proposer saw it, in unix seconds. No later jump is accepted. */
  readonly at: number;
  /** The market's price as a multiple of the lending pool's, or of the feed's behind a bound if that is farther off. */
  readonly ratio: number;
  /** The share of the supply that has a backing, 1 at most. */
  readonly cover: number;
}

export const NOTHING: Accepted = { at: 0, ratio: 1, cover: 1 };

/** A gap is over once it has been closed for ten minutes. Otherwise it shrinks to its widest of the last day. */
const [CLOSED_SECONDS, NARROWED_SECONDS] = [600, 86_400];

/** Both figures are 1 where all is well, and NaN where they are unknown. */
const FIGURES = {
  ratio: (one: Seen, limits: Thresholds): number => {
    const ofPool = marketOf(one, limits) / (one.price ?? NaN);
    const ofFeed = marketOf(withRawPrice(one), limits) / (one.rawPrice ?? NaN);
    const ratio = Math.abs(Math.log(ofFeed)) > Math.abs(Math.log(ofPool)) ? ofFeed : ofPool;

    // Where the named sources are lost, the feed that stands in may be the pool's own. It can show a gap, but not close one.
    return one.isLost && agree(ratio, 1) ? NaN : ratio;
  },
  cover: ({ backing = NaN, supply = NaN }: Reading) => Math.min(1, backing / supply),
};

/** Of values on one side of 1 the nearest to it; 1 if they lie on both sides. */
const nearest = (values: readonly number[]): number =>
  Math.min(Math.max(1, Math.min(...values)), Math.max(...values));

/** What stands now, by the last two readings that know it. A freeze can begin while the asset is blind. */
export function standing(series: readonly Seen[], before: Accepted, limits: Thresholds): Accepted {
  const figureOf = (name: keyof typeof FIGURES): number => {
    const known: number[] = [];
    for (let place = series.length - 1; place >= 0 && known.length < 2; place--) {
      const value = FIGURES[name](series[place] as Seen, limits);
      if (!Number.isNaN(value)) known.push(value);
    }

    return known.length === 0 ? before[name] : nearest(known) || before[name];
  };

  return { at: series.at(-1)?.at ?? before.at, ratio: figureOf("ratio"), cover: figureOf("cover") };
}

/** A figure in the readings that span the last so many seconds; unknown where the series is shorter. */
function recentValues(
  name: keyof typeof FIGURES,
  series: readonly Seen[],
  seconds: number,
  limits: Thresholds,
) {
  const since = (series.at(-1)?.at ?? NaN) - seconds;
  const first = series.findLastIndex(({ at }) => at <= since);

  return first < 0 ? [NaN] : series.slice(first).map((one) => FIGURES[name](one, limits));
}

/** Changes smaller than this share are not kept. */
const KEPT_CHANGE = 0.005;

export const areAlike = (a: Accepted, b: Accepted): boolean =>
  Math.abs(a.ratio / b.ratio - 1) <= KEPT_CHANGE && Math.abs(a.cover - b.cover) <= KEPT_CHANGE;

/** What is left of it as the gap closes. Readings that lack a figure close nothing. */
export function narrowed(accepted: Accepted, series: readonly Seen[], limits: Thresholds): Accepted {
  const figureOf = (name: keyof typeof FIGURES): number => {
    const valuesOf = (seconds: number) => recentValues(name, series, seconds, limits);
    const isClosed = valuesOf(CLOSED_SECONDS).every((value) => agree(value, 1));
    const widest = (accepted[name] < 1 ? Math.min : Math.max)(...valuesOf(NARROWED_SECONDS));
    return isClosed ? 1 : nearest([accepted[name], widest]) || accepted[name];
  };
  return { at: accepted.at, ratio: figureOf("ratio"), cover: figureOf("cover") };
}

/**
 * Whether a trip goes beyond what was accepted: the rule must trip again, in the same direction, once the accepted gap is taken out.
 *
 * - W6 No freeze is ordered for the gap that the DAO has named, until the gap is wider by a rule's threshold.
 */
export function isBeyond(
  { at, ratio, cover }: Accepted,
  { rule, trip }: { readonly rule: RuleName; readonly trip: Trip },
  series: readonly Reading[],
  limits: Thresholds,
): boolean {
  const rebased = series.map(({ price = NaN, floor = 0, backing = NaN, ...rest }) => ({
    ...rest,
    price: GAP_RULES.includes(rule) ? price * ratio : price,
    floor: floor * ratio,
    backing: backing / cover,
  }));
  const tripsOn = (readings: readonly Reading[], name: RuleName = rule): boolean => {
    const again = RULES[name](readings, limits);
    return again !== null && again.found > again.expected === trip.found > trip.expected;
  };

  if (GAP_RULES.includes(rule)) return GAP_RULES.some((name) => tripsOn(rebased, name));

  // A jump that the proposer could see is accepted, but no further one.
  const wasSeen = tripsOn(rebased.filter((one) => one.at <= at));
  return tripsOn(wasSeen ? rebased.filter((one) => one.at >= at) : rebased);
}
