import { BreakwaterError } from "../../lib/errors.ts";
import { FEATURE_COUNT, FEATURES } from "./schema.ts";
import { BRIDGE_HOURS, PriceSeries } from "./series.ts";

const HOUR = 3600;

/** The closes of one hour. `hour` is the moment of the close: unix seconds, a multiple of 3,600. */
export interface HourlySample {
  readonly hour: number;
  /** USD price by asset; null (or no entry) says that this hour has none. It is never filled forward. */
  readonly closes: Readonly<Record<string, number | null>>;
}

/** The rows of a window end at the newest hour and lie `strideHours` apart. */
export interface WindowShape {
  readonly steps: number;
  readonly strideHours: number;
}

export interface FeatureWindow {
  /** steps x FEATURE_COUNT, row-major, oldest row first. */
  readonly values: Float32Array;
  /** How many of the rows carry the `missing` flag. */
  readonly missing: number;
  /** The newest row is usable and at most a quarter of the rows is missing. A window that is not is never scored. */
  readonly complete: boolean;
}

/** A sample or a request that the feature engine refuses; the message says what is wrong and how to mend it. */
export class FeatureError extends BreakwaterError<
  | "FEATURE_BAD_CLOSE"
  | "FEATURE_BAD_HOUR"
  | "FEATURE_BAD_INPUT"
  | "FEATURE_UNKNOWN_ASSET"
  | "FEATURE_WINDOW_TOO_LONG"
> {}

/** Hours before the first usable row: the longest statistic and the gap that may lie before it. */
export const WARMUP_HOURS = 720 + BRIDGE_HOURS + 1;

/** The longest span of a window, in hours from its first row to its last. */
export const MAX_SPAN_HOURS = 239;

/** A window with more missing rows than this share is not complete. */
const MAX_MISSING_SHARE = 0.25;

interface Track {
  readonly series: PriceSeries;
  state: State | null;
  /** Of the last hours, the newest last. */
  readonly rows: Float32Array[];
}

export type FeatureEngine = ReturnType<typeof createFeatureEngine>;

/**
 * Features of every asset, hour by hour, at constant cost per asset-hour. Two engines that saw the same samples
 * from `WARMUP_HOURS` before a window on give the same bits: sums are exact integers, maxima are exact, nothing decays.
 */
export function createFeatureEngine({ assets, marketAssets }: FeatureEngineOptions) {
  const tracks = new Map(
    assets.map((asset): [string, Track] => [asset, { series: new PriceSeries(), state: null, rows: [] }]),
  );
  const trackOf = (asset: string): Track => {
    const track = tracks.get(asset);
    if (track !== undefined) return track;
    const message = `The feature engine has no asset "${asset}", only ${assets.join(", ")}.`;
    throw new FeatureError("FEATURE_UNKNOWN_ASSET", message, { asset });
  };
  const market = marketAssets.map(trackOf);
  let newest: number | null = null;
  let count = 0;
  return {
    /** Takes the next hour. Throws FeatureError when the hour does not follow, or a close is not a positive number. */
    push(sample: HourlySample): void {
      const { hour } = sample;
      assertFollows(hour, newest);
      const closes = assets.map((asset) => checkedClose(asset, sample));
      newest = hour;
      count += 1;
      [...tracks.values()].forEach((track, i) => {
        track.series.push(closes[i] ?? null);
        track.state = count >= WARMUP_HOURS ? assetState(track.series) : null;
      });
      const common = commonState(market, hour);
      for (const { state, rows } of tracks.values()) {
        rows.push(rowOf(state, common));
        if (rows.length > MAX_SPAN_HOURS + 1) rows.shift();
      }
    },
    /** The window that ends at the newest hour. Throws FeatureError for an unknown asset or too long a window. */
    window(asset: string, { steps, strideHours }: WindowShape): FeatureWindow {
      const { rows } = trackOf(asset);
      const span = (steps - 1) * strideHours;
      if (!(steps >= 1 && strideHours >= 1 && span <= MAX_SPAN_HOURS)) {
        const message = `A window of ${steps} rows ${strideHours} h apart does not fit: it may span at most ${MAX_SPAN_HOURS} h.`;
        throw new FeatureError("FEATURE_WINDOW_TOO_LONG", message, { steps, strideHours });
      }
      const values = new Float32Array(steps * FEATURE_COUNT);
      let missing = 0;
      for (let step = 0; step < steps; step++) {
        const row = rows.at(step * strideHours - span - 1) ?? MISSING_ROW;
        values.set(row, step * FEATURE_COUNT);
        missing += row[0] ?? 0;
      }
      const newestUsable = values[(steps - 1) * FEATURE_COUNT] === 0;
      return { values, missing, complete: newestUsable && missing <= steps * MAX_MISSING_SHARE };
    },
  };
}

interface FeatureEngineOptions {
  readonly assets: readonly string[];
  /** The assets whose mean is "the market": bitcoin and ether under the names they bear in `assets`. */
  readonly marketAssets: readonly string[];
}

function assertFollows(hour: number, before: number | null): void {
  if (Number.isInteger(hour) && hour % HOUR === 0 && (before === null || hour === before + HOUR)) return;
  const expected = before === null ? "a multiple of 3600" : String(before + HOUR);
  const message = `Sample of hour ${hour} does not follow: expected ${expected}; push a missing hour with null closes.`;
  throw new FeatureError("FEATURE_BAD_HOUR", message, { hour });
}

function checkedClose(asset: string, { hour, closes }: HourlySample): number | null {
  const close = closes[asset] ?? null;
  if (close === null || (Number.isFinite(close) && close > 0)) return close;
  const message = `Close ${close} of ${asset} at hour ${hour} is no price: pass null for a missing one.`;
  throw new FeatureError("FEATURE_BAD_CLOSE", message, { asset, hour });
}

const DAY = 86_400;
/** 1970-01-01 was a Thursday: day 2 of the epoch was a Saturday, day 3 a Sunday. */
const WEEKEND_DAYS: readonly number[] = [2, 3];

/** Share of the `hours` from `start` (unix seconds, a full hour) that lie in a Saturday or a Sunday, UTC. */
export function weekendShare(start: number, hours: number): number {
  let inside = 0;
  for (let k = 0; k < hours; k++) {
    const day = Math.floor((start + k * HOUR) / DAY) % 7;
    if (WEEKEND_DAYS.includes(day)) inside++;
  }
  return inside / hours;
}

/** Figures of one hour by name: features, and what relative ones are made of. */
type State = Readonly<Record<string, number>>;

/** The asset's own statistics, or null when any of them is unknown this hour. */
function assetState(series: PriceSeries): State | null {
  if (!series.present) return null;
  const [week, month] = [series.volatility(168), series.volatility(720)];
  const state = {
    return1: series.logReturn(1) / week,
    return6: series.logReturn(6) / (week * Math.sqrt(6)),
    return24: series.logReturn(24) / (week * Math.sqrt(24)),
    return168: series.logReturn(168) / (month * Math.sqrt(168)),
    volRatio6: Math.log(series.volatility(6) / week),
    volRatio24: Math.log(series.volatility(24) / week),
    volRatio72: Math.log(series.volatility(72) / week),
    volRatio168: Math.log(week / month),
    logVol720: Math.log(month),
    downShare24: series.downShare(24),
    downShare168: series.downShare(168),
    jump24: series.jump() / week,
    bipower24: series.logBipowerRatio(),
    kurtosis168: series.logKurtosis(168),
    kurtosis720: series.logKurtosis(720),
    drawdown24: series.drawdown(24) / (week * Math.sqrt(24)),
    drawdown168: series.drawdown(168) / (week * Math.sqrt(168)),
    drawdown720: series.drawdown(720) / (month * Math.sqrt(720)),
    week,
    logWeek: Math.log(week),
    logReturn24: series.logReturn(24),
  };
  return Object.values(state).some(Number.isNaN) ? null : state;
}

/**
 * What is the same for every asset: means of the market's usable assets, against which relative features are held, and what
 * the clock says. Null where no asset of the market is usable. `hour` is unix seconds.
 */
function commonState(market: readonly Track[], hour: number): State | null {
  const usable = market.map(({ state }) => state).filter((state) => state !== null);
  if (usable.length === 0) return null;
  const mean = (name: string): number =>
    usable.reduce((sum, state) => sum + (state[name] ?? NaN), 0) / usable.length;
  return {
    meanLogReturn24: mean("logReturn24"),
    meanLogWeek: mean("logWeek"),
    marketReturn6: mean("return6"),
    marketReturn24: mean("return24"),
    marketReturn168: mean("return168"),
    marketDrawdown168: mean("drawdown168"),
    marketVolRatio24: mean("volRatio24"),
    marketVolRatio168: mean("volRatio168"),
    weekendAhead24: weekendShare(hour, 24),
    weekendAhead72: weekendShare(hour, 72),
    weekendBehind24: weekendShare(hour - 24 * HOUR, 24),
  };
}

/** The row of an hour without inputs: the flag, and zeros. */
const MISSING_ROW: Float32Array = Float32Array.from(FEATURES, ({ name }) => (name === "missing" ? 1 : 0));

/** One row in the order of FEATURES, clipped to their bounds. */
function rowOf(own: State | null, common: State | null): Float32Array {
  if (own === null || common === null) return MISSING_ROW;
  const { week = NaN, logWeek = NaN, logReturn24 = NaN } = own;
  const { meanLogReturn24 = NaN, meanLogWeek = NaN } = common;
  const values: State = {
    ...common,
    ...own,
    missing: 0,
    relativeReturn24: (logReturn24 - meanLogReturn24) / (week * Math.sqrt(24)),
    relativeVol168: logWeek - meanLogWeek,
  };
  return Float32Array.from(FEATURES, ({ name, min, max }) =>
    Math.min(Math.max(values[name] ?? NaN, min), max),
  );
}
