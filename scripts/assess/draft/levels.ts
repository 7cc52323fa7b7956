import { createFeatureEngine } from "../../../committee/scoring/features/engine.ts";
import type { Model } from "../../../committee/scoring/inference/model.ts";
import { probabilityAt, toScoreBps } from "../../../committee/scoring/inference/score.ts";
import { aggregate } from "../../../committee/consensus/quorum/aggregate.ts";
import { HOUR_S } from "../../market-data/hours.ts";
import { ENOUGH_DAYS } from "./bands.ts";
import type { ScoreHistory } from "./bands.ts";

/** Hourly closes up to `hour`, oldest first and all of one length. */
export interface History {
  readonly hour: number;
  readonly closes: ReadonlyMap<string, readonly (number | null)[]>;
  /** The series of BTC and ETH. */
  readonly panel: readonly string[];
  /** The series to forecast, if not all. */
  readonly wanted?: readonly string[];
}

/** For each sampled hour that has a score, each model's chances of the falls of its grid. */
export interface Forecasts {
  readonly days: number;
  readonly hours: readonly (readonly Float64Array[])[];
}

/** A longer history is sampled every fifth hour, which comes round to every hour of the day and of the week. */
const [WHOLE_HOURS, STRIDE] = [2_400, 5];
const WINDOWS_AT_ONCE = 128;

/** What the models would have forecast for each series, as a node does it. */
export async function forecastHistory(
  { hour, closes, panel, wanted }: History,
  models: readonly Model[],
  onSeries: (series: string) => void = () => undefined,
): Promise<ReadonlyMap<string, Forecasts>> {
  const found = new Map<string, Forecasts>();
  for (const [series, own] of closes) {
    if (wanted?.includes(series) === false) continue;
    const assets = [...new Set([series, ...panel])];
    const engine = createFeatureEngine({ assets, marketAssets: panel });
    const first = own.findIndex((close) => close !== null);
    const stride = own.length - first > WHOLE_HOURS ? STRIDE : 1;
    const samples: Float32Array[][] = [];
    for (let i = 0; i < own.length; i++) {
      const row = Object.fromEntries(assets.map((one) => [one, closes.get(one)?.[i] ?? null]));
      engine.push({ hour: hour - (own.length - 1 - i) * HOUR_S, closes: row });
      if (i < first || i % stride !== 0) continue;
      const windows = models.map(({ manifest }) => engine.window(series, manifest));
      if (windows.every(({ complete }) => complete)) samples.push(windows.map(({ values }) => values));
    }
    found.set(series, { days: (samples.length * stride) / 24, hours: await forecast(samples, models) });
    onSeries(series);
  }
  return found;
}

async function forecast(samples: readonly Float32Array[][], models: readonly Model[]) {
  const hours: Float64Array[][] = [];
  for (let first = 0; first < samples.length; first += WINDOWS_AT_ONCE) {
    const some = samples.slice(first, first + WINDOWS_AT_ONCE);
    const byModel = await Promise.all(
      models.map((model, m) => model.probabilities(some.flatMap((windows) => windows[m] ?? []))),
    );
    hours.push(...some.map((_, i) => byModel.flatMap((rows) => rows[i] ?? [])));
  }
  return hours;
}

/**
 * Where trailing caps begin to shrink, and where they are least. `share` is the part of all hours that reach a
 * level. With a short history a level is the asset's median score to the `power`.
 */
export const LEVELS = [
  { share: 0.08, power: 0.62 },
  { share: 0.001, power: 0.16 },
] as const;

/** The least distance between two levels, and from either end of the scale. */
const APART_BPS = 100;

/** The scores at which an asset's caps shrink, by `LEVELS`. */
export interface Levels {
  readonly enterBps: readonly number[];
  readonly medianBps: number;
  readonly days: number;
}

/** What the committee of these models would have said of a fall. */
export const scoresOf = (
  { hours, days }: Forecasts,
  models: readonly Model[],
  fallBps: number,
): ScoreHistory => ({
  days,
  hours: hours.map((rows) =>
    aggregate(
      models.map(({ manifest }, m) => ({
        value: toScoreBps(probabilityAt(rows[m] ?? [], manifest.gridBps, fallBps)),
        weight: 1,
      })),
    ),
  ),
});

/** Score plus spread of each hour, lowest first. */
export const risksOf = ({ hours }: ScoreHistory): number[] =>
  hours.map(({ scoreBps, spreadBps }) => scoreBps + spreadBps).sort((a, b) => a - b);

/** @param risks lowest first, at least one */
export function levelsOf(risks: readonly number[], days: number): Levels {
  const reachedIn = (share: number): number =>
    risks[Math.min(risks.length - 1, Math.floor((1 - share) * risks.length))] ?? 0;
  const medianBps = reachedIn(0.5);
  let before = 0;
  const enterBps = LEVELS.map(({ share, power }, i) => {
    const fallback = 10_000 * (Math.max(medianBps, 1) / 10_000) ** power;
    // A year without a crash must not make the least room a common thing.
    const seen = i === 0 ? reachedIn(share) : Math.max(reachedIn(share), fallback);
    const wanted = 10 * Math.ceil((days < ENOUGH_DAYS ? fallback : seen) / 10);
    before = Math.min(Math.max(wanted, before + APART_BPS), 10_000 - APART_BPS * (LEVELS.length - i));
    return before;
  });
  return { enterBps, medianBps, days };
}
