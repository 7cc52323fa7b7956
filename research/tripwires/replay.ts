import { RULES, THRESHOLDS, marketOf } from "../../committee/jobs/tripwires/rules.ts";
import type { Reading, RuleName, Thresholds } from "../../committee/jobs/tripwires/rules.ts";
import { HOUR_S } from "../../scripts/market-data/hours.ts";

/** One asset's history. Each sample stands for `step` seconds: data says nothing of what happened between two. */
export interface Track {
  readonly asset: string;
  readonly step: number;
  readonly samples: readonly Reading[];
}

const BLOCK_S = 12;
const YEAR_S = 365.25 * 24 * HOUR_S;
/** A freeze lasts through a vote and a timelock: trips within this time are one freeze. */
const FREEZE_S = 72 * HOUR_S;
/** A sign that is back after a quiet hour is a new alert. */
const ALERT_S = HOUR_S;

/** What a node would have read: a sample in its first two blocks and in its last one. */
const readingsOf = (sample: Reading, step: number): readonly Reading[] =>
  [0, BLOCK_S, step - BLOCK_S].map((offset) => ({ ...sample, at: sample.at + offset }));

/** The readings at which one of the node's own rules trips. */
export function tripsOf({ samples, step }: Track, rules: readonly RuleName[], limits: Thresholds) {
  const trips: { readonly reading: Reading; readonly rule: RuleName }[] = [];
  const kept = 3 * Math.ceil((limits.reboundSeconds + limits.jumpSeconds) / step + 2);
  let series: Reading[] = [];
  for (const sample of samples) {
    // After a gap in the data the node begins anew, as after an outage.
    if (sample.at - (series.at(-1)?.at ?? sample.at) > 2 * step) series = [];
    if (series.length > 2 * kept) series = series.slice(-kept);
    for (const reading of readingsOf(sample, step)) {
      series.push(reading);
      const rule = rules.find((name) => RULES[name](series, limits) !== null);
      if (rule !== undefined) trips.push({ reading, rule });
    }
  }
  return trips;
}

/** How far the pool's price is above the market's, as a share of it; NaN without a second price. */
const excessOf = (reading: Reading): number => 1 - marketOf(reading, THRESHOLDS) / (reading.price ?? NaN);

/** An incident is what a freeze is for: the pool's price stands at least so far above the market's for so long. */
export const INCIDENT = { excess: 0.05, seconds: 6 * HOUR_S } as const;

/** Runs of things whose times lie at most `gap` apart. */
function runsOf<T>(
  things: readonly T[],
  timeOf: (thing: T) => number,
  gap: number,
): readonly (readonly T[])[] {
  const runs: T[][] = [];
  let last = -Infinity;
  for (const thing of things) {
    if (timeOf(thing) - last > gap) runs.push([]);
    runs.at(-1)?.push(thing);
    last = timeOf(thing);
  }
  return runs;
}

/** Found from the data alone, whatever the thresholds. One lasts until the prices have agreed for `FREEZE_S`. */
export function incidentsOf({ samples, step }: Track) {
  const wrong = samples.filter((sample) => excessOf(sample) >= INCIDENT.excess);
  const timeOf = ({ at }: Reading): number => at;
  return runsOf(wrong, timeOf, FREEZE_S)
    .filter((run) => runsOf(run, timeOf, 2 * step).some((part) => part.length * step >= INCIDENT.seconds))
    .map((run) => ({
      from: run[0]?.at ?? NaN,
      to: (run.at(-1)?.at ?? NaN) + step,
      worst: run.reduce((most, sample) => Math.max(most, excessOf(sample)), 0),
    }));
}

/** What rules make of an asset's history. */
export function replay(track: Track, rules: readonly RuleName[], limits: Thresholds) {
  const { asset, samples, step } = track;
  const trips = tripsOf(track, rules, limits);
  const incidents = incidentsOf(track);
  const isDuring = (at: number, { from, to }: (typeof incidents)[number]): boolean =>
    at >= from - FREEZE_S && at <= to + FREEZE_S;
  const timeOf = ({ reading }: (typeof trips)[number]): number => reading.at;
  const needless = trips.filter((trip) => !incidents.some((one) => isDuring(timeOf(trip), one)));
  return {
    years: (samples.length * step) / YEAR_S,
    incidents: incidents.map((incident) => {
      const first = trips.find((trip) => isDuring(timeOf(trip), incident) && timeOf(trip) <= incident.to);
      /** Null where it was missed. */
      const caught = first ? { rule: first.rule, excess: excessOf(first.reading) } : null;
      return { asset, ...incident, caught };
    }),
    falseFreezes: runsOf(needless, timeOf, FREEZE_S).flatMap(([first]) =>
      first === undefined ? [] : [{ asset, at: first.reading.at, rule: first.rule }],
    ),
    falseAlerts: runsOf(needless, timeOf, ALERT_S).length,
  };
}
