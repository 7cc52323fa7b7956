import { readAllCloses } from "../../scripts/market-data/closes.ts";
import { MARKET_ASSETS } from "../../scripts/market-data/panel.ts";
import { assetSeries, replayEngine } from "../../scripts/evaluation/forecast/asset-series.ts";
import { marketValues } from "./features/schemas.ts";
import type { MonitorFeature } from "./features/schemas.ts";
import { HOUR_S } from "../../scripts/market-data/hours.ts";
import { onGrid } from "./sources/series.ts";
import type { Series } from "./sources/series.ts";
import { RollingMax } from "../../committee/scoring/features/series.ts";

/** The histories that monitors read: pegs of assets, reserves of lending pools, two-asset pools. */
export type HistoryKind = "peg" | "reserve" | "pool";

/** One series hour by hour: what the node's engine gave, the state now, and what came after. */
export interface SeriesHistory {
  readonly name: string;
  /** Moment of the first hour in unix seconds; hours follow without a gap. */
  readonly firstHour: number;
  readonly hours: number;
  /** hours x features, row-major, from the engine that nodes run. */
  readonly rows: Float32Array;
  /** What the event compares with its threshold, now: NaN when missing. Not an input. */
  readonly state: Float64Array;
  /** By outcome: the quantity whose highest value ahead the outcome is, this hour; NaN when missing. Not an input. */
  readonly severity: Readonly<Record<string, Float64Array>>;
  /** By outcome: what the next hours brought; NaN where the horizon is not known. Not inputs. */
  readonly outcomes: Readonly<Record<string, Float64Array>>;
}

export interface MonitorHistory {
  readonly kind: HistoryKind;
  readonly features: readonly MonitorFeature[];
  readonly schemaHash: string;
  readonly series: readonly SeriesHistory[];
}

/** The window of an hour, row-major, or null when the engine would call it incomplete. */
export function windowAt(
  series: SeriesHistory,
  width: number,
  hour: number,
  steps: number,
): Float32Array | null {
  const from = hour - steps + 1;
  if (from < 0 || series.rows[hour * width] === 1) return null;
  const values = series.rows.subarray(from * width, (hour + 1) * width);
  let missing = 0;
  for (let step = 0; step < steps; step++) missing += values[step * width] === 1 ? 1 : 0;
  return missing <= steps * 0.25 ? values : null;
}

/** Hours without a gap, the first in unix seconds. */
export interface HourGrid {
  readonly firstHour: number;
  readonly hours: number;
}

/** A series on whole hours; NaN is missing. Inputs read `live`, states and outcomes `settled`. */
export interface HourColumns {
  readonly live: Float64Array;
  readonly settled: Float64Array;
}

/** The whole hours from the first to the last observation of any of the series. */
export function gridOf(series: readonly Series[]): HourGrid {
  const ends = series.flatMap(({ live }) => [live[0], live.at(-1)].flatMap((seen) => seen?.knownAt ?? []));
  if (ends.length === 0) return { firstHour: 0, hours: 0 };
  const [first, last] = [Math.min(...ends), Math.max(...ends)].map((moment) => Math.ceil(moment / HOUR_S));
  return { firstHour: (first ?? 0) * HOUR_S, hours: (last ?? 0) - (first ?? 0) + 1 };
}

export function columnsOf(series: Series, grid: HourGrid): HourColumns {
  const column = (observations: Series["settled"]): Float64Array =>
    Float64Array.from(onGrid(observations, grid, series.staleSeconds), (value) => value ?? NaN);
  return { live: column(series.live), settled: column(series.settled) };
}

/** Rows of an engine that reads ether's inputs too, over the hours of a grid; a sample is null where one is missing. */
export function rowsOf<Sample>(
  engine: { readonly row: Float32Array; push(sample: Sample | null, market: MarketHour): void },
  { firstHour, hours }: HourGrid,
  sampleAt: (hour: number) => Sample | null,
  market: MarketInputs,
): Float32Array {
  const rows = new Float32Array(hours * engine.row.length);
  for (let i = 0; i < hours; i++) {
    engine.push(sampleAt(i), market.get(firstHour + i * HOUR_S) ?? null);
    rows.set(engine.row, i * engine.row.length);
  }
  return rows;
}

/** A column's value at an hour of the grid as the engines take it: null where it is missing. */
export function knownAt(column: Float64Array | undefined, hour: number): number | null {
  const value = column?.[hour] ?? NaN;
  return Number.isNaN(value) ? null : value;
}

/** A horizon is known when so much of it was observed; what was not observed is never filled. */
const MIN_OBSERVED = 0.9;

/**
 * Highest value of the next `horizon` hours after each hour, that hour left out; NaN when fewer than 90 % of them were
 * observed. Hour i reads values i + 1 .. i + horizon and nothing else.
 */
export function highestAhead(values: Float64Array, horizon: number): Float64Array {
  const result = new Float64Array(values.length).fill(NaN);
  const highest = new RollingMax(horizon);
  let observed = 0;
  for (let i = values.length - 1; i >= 0; i--) {
    const whole = i + horizon < values.length;
    if (whole && observed >= horizon * MIN_OBSERVED) result[i] = highest.max();
    const leaving = values[i + horizon];
    highest.push(values[i] ?? NaN);
    observed += Number.isNaN(values[i]) ? 0 : 1;
    observed -= leaving === undefined || Number.isNaN(leaving) ? 0 : 1;
  }
  return result;
}

/** The smaller of an hour's value and the last one observed at most three hours before: a lone tick does not count. */
export function sustained(values: Float64Array): Float64Array {
  let [last, at] = [NaN, -Infinity];
  return values.map((value, i) => {
    const before = i - at <= 3 ? last : NaN;
    if (!Number.isNaN(value)) [last, at] = [value, i];
    return Math.min(value, before);
  });
}

/** Ether's inputs by hour, from the price engine that nodes run; null where an hour has none. */
export type MarketInputs = ReadonlyMap<number, MarketHour>;
type MarketHour = Readonly<Record<string, number>> | null;

/** Runs the price engine over bitcoin's and ether's closes of a data folder. Throws MarketDataError. */
export function readMarket(folder: string): MarketInputs {
  const prices = readAllCloses(folder, MARKET_ASSETS);
  const inputs = new Map<number, MarketHour>();
  const series = MARKET_ASSETS.map((symbol) => assetSeries(prices, symbol));
  replayEngine(series, prices, ({ symbol }, i, row) => {
    if (symbol === "ETH") inputs.set(prices.firstHour + i * HOUR_S, marketValues(row));
  });
  return inputs;
}
