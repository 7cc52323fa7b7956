// The figures of a card. Every one compares the model with the committee on the same rows.
import { FALLS_BPS, correlateCorrections, measureBrier, openColumn } from "../evaluation/compare.ts";
import type { Column } from "../evaluation/compare.ts";
import { committeeAt } from "../evaluation/forecast/committee.ts";
import { HIGH_HOURS, findCrises, marketIndex } from "../evaluation/forecast/crises.ts";
import type { Forecast } from "../evaluation/forecast/forecast.ts";
import { improvement } from "../evaluation/metrics/bootstrap.ts";
import type { Interval } from "../evaluation/metrics/bootstrap.ts";
import { calibrationLine, reliability } from "../evaluation/metrics/calibration.ts";
import type { ReliabilityBin } from "../evaluation/metrics/calibration.ts";
import { mean } from "../evaluation/metrics/probability.ts";
import { correlation } from "../evaluation/metrics/ranking.ts";
import { countEpisodes, eventsOf, pick, placesWhere, said } from "../evaluation/sample.ts";
import type { Sample } from "../evaluation/sample.ts";
import { subjectOf } from "../evaluation/subjects.ts";
import type { Subject } from "../evaluation/subjects.ts";
import { countDays, toDay } from "./hours.ts";

export interface Forecasts {
  readonly model: Forecast;
  /** One for each seat. */
  readonly members: readonly Forecast[];
  readonly weights: readonly number[];
  readonly baselines: readonly Forecast[];
}

export type Pair<Value> = Readonly<Record<"model" | "committee", Value>>;

/** `seated` is the committee with the model in a seat. A gain is the share by which a Brier score is lower. */
export interface Comparison {
  readonly fallsBps: readonly number[];
  readonly episodes: number;
  readonly baseline: string;
  readonly brier: Readonly<Record<"model" | "committee" | "seated" | "baseline", Interval>>;
  readonly gain: Readonly<Record<"overCommittee" | "overBaseline" | "ofSeat" | "ofConstant", Interval>>;
}

/** Mean chances of a fall, and how often it came. */
export interface Chances extends Pair<number> {
  readonly observed: number;
}

/** Some of the rows, with their chances of the main fall. */
export interface Slice extends Chances {
  readonly name: string;
  readonly days: number;
  readonly brier: Pair<number>;
}

export interface Measures {
  readonly from: string;
  readonly to: string;
  readonly days: number;
  readonly seat: number;
  readonly overall: Comparison;
  readonly falls: readonly Comparison[];
  readonly calibration: Pair<{ readonly slope: number | null; readonly bins: readonly ReliabilityBin[] }>;
  readonly sizes: readonly (Chances & { readonly fallBps: number })[];
  readonly assets: readonly Slice[];
  readonly months: readonly Slice[];
  readonly crises: readonly (Slice & { readonly depth: number })[];
  readonly correlations: readonly (Record<"chances" | "corrections", number | null> & {
    readonly id: string;
  })[];
}

/** Calibration and correlation are those of the fall that comes most often. */
export const [MAIN_FALL_BPS] = FALLS_BPS;
/** A market's score can be read at any of these. */
const SIZES_BPS = [100, 200, 300, 500, 800, 1200, 2000, 3000, 4500];

type Scorer = Pick<Subject, "at">;

function convene(members: readonly Forecast[], weights: readonly number[]): Scorer {
  const known = new Map<number, Float64Array>(
    FALLS_BPS.map((bps) => [bps, committeeAt(members, bps, weights)]),
  );

  return { at: (bps) => known.get(bps) ?? committeeAt(members, bps, weights) };
}

const pairUp = ({ model, members, weights }: Forecasts): Pair<Scorer> => ({
  model: subjectOf(model),
  committee: convene(members, weights),
});

const mapPair = <From, To>({ model, committee }: Pair<From>, change: (value: From) => To): Pair<To> => ({
  model: change(model),
  committee: change(committee),
});

export const averageChances = (forecasts: Forecasts): Pair<number> =>
  mapPair(pairUp(forecasts), ({ at }) => mean(at(MAIN_FALL_BPS)));

/** Of the asset that fell most often. Assets fall together, so their falls do not add up, and a steady one takes none away. */
export function countFalls(sample: Pick<Sample, "rows" | "moments" | "min24">, fallBps: number): number {
  const events = eventsOf(sample, fallBps);
  const ofAssets = Map.groupBy(
    placesWhere(events.length, (row) => events[row] === 1),
    (row) => sample.rows.asset[row],
  );

  const counts = [...ofAssets.values()].map((rows) =>
    countEpisodes(
      { moments: pick(sample.moments, Uint32Array.from(rows)) },
      new Uint8Array(rows.length).fill(1),
    ),
  );
  return Math.max(0, ...counts);
}

function compare(sample: Sample, column: Column, pair: Pair<Scorer>, withSeat: Scorer): Comparison {
  const { fallsBps, bestBaseline, measureLoss } = column;
  const { model, committee } = mapPair(pair, measureLoss);
  const seated = measureLoss(withSeat);
  const baseline = measureLoss(bestBaseline);
  const constant = measureLoss({
    at: (bps) => new Float64Array(model.length).fill(mean(eventsOf(sample, bps))),
  });

  const episodes = countFalls(sample, Math.min(...fallsBps));
  // Without a fall, the scores only say whose chances were lower, and their ratio can be of any size.
  const measureGain = (own: Float64Array, other: Float64Array): Interval =>
    episodes === 0 ? { mean: null, lo: null, hi: null } : improvement(own, other, sample.blocks);

  return {
    fallsBps,
    episodes,
    baseline: bestBaseline.id,
    brier: {
      model: measureBrier(model, sample),
      committee: measureBrier(committee, sample),
      seated: measureBrier(seated, sample),
      baseline: measureBrier(baseline, sample),
    },
    gain: {
      overCommittee: measureGain(model, committee),
      overBaseline: measureGain(model, baseline),
      ofConstant: measureGain(constant, committee),
      ofSeat: measureGain(seated, committee),
    },
  };
}

function measureSlices(
  sample: Sample,
  { measureLoss }: Column,
  pair: Pair<Scorer>,
): Pick<Measures, "assets" | "months" | "crises"> {
  const { history, rows, moments } = sample;
  const events = eventsOf(sample, MAIN_FALL_BPS);
  const losses = mapPair(pair, measureLoss);

  const slice = (name: string, places: Uint32Array): Slice => ({
    name,
    days: countDays({ moments: pick(moments, places) }),
    ...mapPair(pair, ({ at }) => mean(pick(at(MAIN_FALL_BPS), places))),
    observed: mean(pick(events, places)),
    brier: mapPair(losses, (loss) => mean(pick(loss, places))),
  });
  const group = (nameRow: (row: number) => string): Slice[] =>
    [...Map.groupBy(moments.keys(), nameRow)]
      .sort(([a], [b]) => a.localeCompare(b))
      .map(([name, places]) => slice(name, Uint32Array.from(places)));

  // The fall that makes a crisis lies in the hours before it is recognised.
  const crises = findCrises(history, marketIndex(history), []).flatMap(({ name, first, last, depth }) => {
    const isInside = (hour = NaN): boolean => hour >= first - HIGH_HOURS && hour <= last;
    const places = placesWhere(rows.length, (row) => isInside(rows.hour[row]));

    // Calm hours at its edge say nothing of a crisis whose fall was left out.
    return places.some((row) => events[row] === 1) ? { ...slice(name, places), depth } : [];
  });

  return {
    assets: group((row) => history.assets[rows.asset[row] ?? NaN]?.symbol ?? ""),
    months: group((row) => toDay(moments[row] ?? NaN).slice(0, 7)),
    crises,
  };
}

function correlate(
  sample: Sample,
  { model, members }: Forecasts,
  baselines: readonly Subject[],
): Measures["correlations"] {
  const own = subjectOf(model);
  const others = [...new Set(members)].filter((member) => member !== model).map(subjectOf);
  const [corrections = []] = correlateCorrections(sample, [...baselines, own, ...others]).matrix;
  const isConstant = new Set(own.at(MAIN_FALL_BPS)).size === 1;

  return others.map(({ id, at }, place) => ({
    id,
    chances: isConstant ? null : said(correlation(own.at(MAIN_FALL_BPS), at(MAIN_FALL_BPS))),
    corrections: corrections[place + 1] ?? null,
  }));
}

export function measure(sample: Sample, forecasts: Forecasts, seat: number): Measures {
  const pair = pairUp(forecasts);
  const withSeat = convene(forecasts.members.with(seat, forecasts.model), forecasts.weights);
  const baselines = forecasts.baselines.map(subjectOf);

  const overall = openColumn(sample, baselines, FALLS_BPS);
  const events = eventsOf(sample, MAIN_FALL_BPS);
  const moments = sample.moments.toSorted();

  return {
    from: toDay(moments[0] ?? NaN),
    to: toDay(moments.at(-1) ?? NaN),
    days: countDays(sample),
    seat,
    overall: compare(sample, overall, pair, withSeat),
    falls: FALLS_BPS.map((bps) => compare(sample, openColumn(sample, baselines, [bps]), pair, withSeat)),
    calibration: mapPair(pair, ({ at }) => ({
      slope: said(calibrationLine(at(MAIN_FALL_BPS), events).slope),
      bins: reliability(at(MAIN_FALL_BPS), events),
    })),
    sizes: SIZES_BPS.map((fallBps) => ({
      fallBps,
      ...mapPair(pair, ({ at }) => mean(at(fallBps))),
      observed: mean(eventsOf(sample, fallBps)),
    })),
    ...measureSlices(sample, overall, pair),
    correlations: correlate(sample, forecasts, baselines),
  };
}
