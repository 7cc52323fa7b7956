import { HOUR_S } from "../../scripts/market-data/hours.ts";
import type { MarketCloses } from "../../scripts/market-data/closes.ts";
import { findCrises, knownCrises, marketIndex } from "../../scripts/evaluation/forecast/crises.ts";
import type { Crisis } from "../../scripts/evaluation/forecast/crises.ts";
import { forecast } from "../../scripts/evaluation/forecast/forecast.ts";
import type { Forecast } from "../../scripts/evaluation/forecast/forecast.ts";
import { CHALLENGERS_FOLDER, readForecasters } from "../../scripts/evaluation/forecast/manifest.ts";
import type { Forecaster } from "../../scripts/evaluation/forecast/manifest.ts";
import {
  historyOf,
  hourIndex,
  openHistory,
  readPanelCloses,
} from "../../scripts/evaluation/forecast/history.ts";
import type { History } from "../../scripts/evaluation/forecast/history.ts";
import { usableRows } from "../../scripts/evaluation/forecast/rows.ts";
import { chooseAlarm } from "./alarms/choose.ts";
import { ResearchError } from "../errors.ts";
import { findLeaks } from "./leak.ts";
import {
  placesWhere,
  eventsOf,
  sampleOf,
  THRESHOLDS_BPS,
  thresholdName,
} from "../../scripts/evaluation/sample.ts";
import { readReference, staleReference } from "./alarms/reference.ts";
import type { Reference } from "./alarms/reference.ts";
import type { Sample } from "../../scripts/evaluation/sample.ts";
import { headlineOf, judgeMarketAlarms } from "./alarms/section.ts";
import { correlateCorrections } from "../../scripts/evaluation/compare.ts";
import { judgeShuffled } from "./sections/controls.ts";
import { judgeDistribution, judgeVolatility } from "./sections/volatility.ts";
import { judgeHeldBack } from "./sections/held-back.ts";
import { judgeLeftOut } from "./sections/leave-one-out.ts";
import { judgeQuantiles } from "./sections/quantiles.ts";
import { byAsset, byPhase, byYear, judgeSlices } from "./sections/slices.ts";
import type { Slice } from "./sections/slices.ts";
import { judgeThreshold } from "./sections/thresholds.ts";
import type { ThresholdFigures } from "./sections/thresholds.ts";
import { COMMITTEE, subjectsOf } from "../../scripts/evaluation/subjects.ts";
import type { Subject } from "../../scripts/evaluation/subjects.ts";

export interface EvaluationRequest {
  readonly data: string;
  /** Unix seconds; `to` is not part of the range. */
  readonly from: number;
  readonly to: number;
  /** Judge one hour of so many. */
  readonly every: number;
  /** Judge what was tried against the committee too. */
  readonly challengers: boolean;
  readonly say: (line: string) => void;
}

/** Hours on both sides of a trough that count as "in the crisis". */
const CRISIS_HOURS = 72;

interface Bench extends EvaluationRequest {
  readonly history: History;
  readonly prices: MarketCloses;
  readonly forecasters: readonly Forecaster[];
  readonly reference: Reference;
  readonly crises: readonly Crisis[];
  readonly index: Float64Array;
}

export type EvaluationResult = Awaited<ReturnType<typeof evaluate>>;

/**
 * Judges every shipped model on the range: what `npm run evaluate -- --json` prints. Times are unix seconds; a figure that
 * cannot be said is null. Throws ResearchError, MarketDataError or ModelError.
 */
export async function evaluate(request: EvaluationRequest) {
  const bench = prepare(request);
  const { history, forecasters, say, from, to, every } = bench;
  const rows = usableRows(history, shapesOf(forecasters), { from, to, every });
  if (rows.length === 0) throw noRows(bench);
  say(`${rows.length} rows of ${history.assets.length} assets, ${forecasters.length} models`);
  const forecasts = await forecast(history, rows, forecasters, { progress: progress(say) });
  const sample = sampleOf(history, rows);
  say("judging");
  const judged = judge(bench, sample, forecasts);
  const alarms = await judgeMarketAlarms(bench);
  const committee = headlineOf(alarms);
  say("crises, by the members that had not seen them");
  const leftOut = await judgeLeftOut(history, forecasters, (bps) => baseOf(bench.reference, bps));
  say("the training years, by the members that held them back");
  const unchallenged = forecasters.filter(({ kind }) => kind !== "challenger");
  const heldBack = await judgeHeldBack(history, unchallenged, knownCrises(shapesOf(forecasters)), (bps) =>
    baseOf(bench.reference, bps),
  );
  say("looking for the future in the features");
  const cut = Math.floor((hourIndex(history, from) + hourIndex(history, to)) / 2) - 1;
  const future = await findLeaks(bench.prices, cut, forecasters);
  const { shuffled, ...parts } = judged;
  return {
    from: iso(from),
    to: iso(to),
    ...parts,
    crises: committee?.crises ?? [],
    falseAlarmsPerMonth: committee?.falseAlarmsPerMonth ?? null,
    alarms,
    leftOut,
    heldBack,
    controls: { shuffled, future },
    notices: [
      ...noticesOf(bench),
      ...(future.differences.length > 0 ? ["The features read the future."] : []),
    ],
  };
}

/** Chooses the alarm thresholds on the training years of a data folder and writes them. */
export function writeReference(data: string): Promise<Reference> {
  return chooseAlarm(openHistory(data), readAll(true));
}

function prepare(request: EvaluationRequest): Bench {
  const forecasters = readAll(request.challengers);
  const reference = readReference();
  const prices = readPanelCloses(request.data);
  const history = historyOf(prices);
  const index = marketIndex(history);
  const crises = findCrises(history, index, knownCrises(shapesOf(forecasters)));
  return { ...request, forecasters, reference, prices, history, index, crises };
}

const readAll = (challengers: boolean): Forecaster[] =>
  readForecasters(undefined, undefined, challengers ? CHALLENGERS_FOLDER : undefined);

const shapesOf = (forecasters: readonly Forecaster[]): Forecaster["manifest"][] =>
  forecasters.map(({ manifest }) => manifest);

function noRows({ history, from, to }: Bench): ResearchError {
  const [first, last] = [history.firstHour, history.firstHour + (history.hours - 1) * HOUR_S].map(iso);
  return new ResearchError(
    "EVALUATE_NO_ROWS",
    `No hour from ${iso(from)} to ${iso(to)} can be judged: prices run from ${first ?? ""} to ${last ?? ""}, and an hour needs some 41 days of them before it and one after.`,
  );
}

function progress(say: (line: string) => void): (done: number, rows: number) => void {
  let tenth = 0;
  return (done, rows) => {
    const now = Math.floor((10 * done) / rows);
    if (now > tenth) say(`forecasts: ${now * 10} %`);
    tenth = now;
  };
}

function judge(bench: Bench, sample: Sample, forecasts: readonly Forecast[]) {
  const { from, to, every, reference } = bench;
  const subjects = subjectsOf(forecasts);
  const years = byYear(sample, from, to);
  const thresholds = THRESHOLDS_BPS.map(
    (bps) => [bps, judgeThreshold(sample, subjects, bps, baseOf(reference, bps), every)] as const,
  );
  const committee = subjects.find(({ id }) => id === COMMITTEE);
  return {
    thresholds: named(thresholds),
    slices: named(
      thresholds.map(([bps, figures]) => [bps, slices(bench, sample, subjects, years, bps, figures)]),
    ),
    assets: byAsset(sample).map(({ name }) => name),
    everyHours: every,
    blocks: { unit: sample.blocks.unit, count: sample.blocks.count },
    volatility: judgeVolatility(sample, subjects, years),
    quantiles: judgeQuantiles(sample, subjects, inCrisis(bench, sample)),
    distribution: judgeDistribution(sample, subjects),
    corrections: correlateCorrections(sample, subjects),
    shuffled: committee === undefined ? null : judgeShuffled(committee.at(500), eventsOf(sample, 500)),
  };
}

const named = <T>(entries: readonly (readonly [number, T])[]): Record<string, T> =>
  Object.fromEntries(entries.map(([bps, value]) => [thresholdName(bps), value]));

/** Parts of the rows at one threshold: never pooled figures alone. */
function slices(
  bench: Bench,
  sample: Sample,
  subjects: readonly Subject[],
  years: readonly Slice[],
  bps: number,
  { bestBaseline }: ThresholdFigures,
) {
  const base = baseOf(bench.reference, bps);
  const judged = (parts: readonly Slice[]) => judgeSlices(sample, subjects, bestBaseline, parts, bps, base);
  return {
    byYear: judged(years),
    byPhase: judged(byPhase(sample, bps)),
    byAsset: judged(byAsset(sample)),
    byCrisis: judged(byCrisis(bench, sample)),
  };
}

function byCrisis({ crises, from, to }: Bench, { moments }: Sample): Slice[] {
  return crises
    .filter(({ troughAt }) => troughAt >= from && troughAt < to)
    .map(({ name, troughAt }) => ({
      name,
      places: placesWhere(
        moments.length,
        (i) => Math.abs((moments[i] ?? 0) - troughAt) <= CRISIS_HOURS * HOUR_S,
      ),
    }))
    .filter(({ places }) => places.length > 0);
}

function inCrisis(bench: Bench, sample: Sample): Uint8Array {
  const inside = new Uint8Array(sample.moments.length);
  for (const { places } of byCrisis(bench, sample)) for (const place of places) inside[place] = 1;
  return inside;
}

function baseOf({ trainingBase }: Reference, bps: number): number | null {
  return trainingBase[String(bps)] ?? null;
}

function noticesOf({ prices, history, forecasters, reference, from, to }: Bench): string[] {
  const hashes = Object.fromEntries(forecasters.map(({ id, manifest }) => [id, manifest.sha256]));
  const end = shapesOf(forecasters)
    .map(({ trained }) => trained.range.to)
    .sort()
    .at(-1);
  const inSample = end !== undefined && Date.parse(end) / 1000 > from;
  const none = forecasters.every(({ kind }) => kind !== "baseline");
  const lastLabelled = history.firstHour + (history.hours - 25) * HOUR_S;
  return [
    ...prices.notices,
    ...history.notices,
    ...(inSample
      ? [`Models were trained on dates before ${end}: what this range has of them is in sample.`]
      : []),
    ...(none ? ["There is no baseline under research/models/baselines: nothing is compared."] : []),
    ...(lastLabelled < to - HOUR_S
      ? [`Prices end early: the last hour that can be judged is ${iso(lastLabelled)}.`]
      : []),
    ...staleReference(reference, hashes),
  ];
}

const iso = (moment: number): string => {
  const text = new Date(moment * 1000).toISOString();
  return text.endsWith("T00:00:00.000Z") ? text.slice(0, 10) : text.slice(0, 13);
};
