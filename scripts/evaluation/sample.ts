import { HOUR_S } from "../market-data/hours.ts";
import { RollingMax } from "../../committee/scoring/features/series.ts";
import type { History } from "./forecast/history.ts";
import type { Rows } from "./forecast/rows.ts";
import { blocksOf } from "./metrics/bootstrap.ts";
import type { Blocks } from "./metrics/bootstrap.ts";
import { labelSeries } from "./forecast/labels.ts";

const FULL_BPS = 10_000;
const DAY = 24;

/** Rows with what came after them; every array has one entry a row. */
export interface Sample {
  readonly history: History;
  readonly rows: Rows;
  /** Unix seconds. */
  readonly moments: Float64Array;
  readonly min24: Float64Array;
  readonly min72: Float64Array;
  readonly logVariance24: Float64Array;
  readonly blocks: Blocks;
}

export function sampleOf(history: History, rows: Rows): Sample {
  const moments = Float64Array.from(rows.hour, (hour) => history.firstHour + hour * HOUR_S);
  const column = (name: "min24" | "min72" | "logVariance24"): Float64Array =>
    Float64Array.from(rows.hour, (hour, i) => history.assets[rows.asset[i] ?? 0]?.[name][hour] ?? NaN);
  return {
    history,
    rows,
    moments,
    min24: column("min24"),
    min72: column("min72"),
    logVariance24: column("logVariance24"),
    blocks: blocksOf(moments),
  };
}

/** 1 where the lowest close of the next 24 h lay at least the threshold below the row's close. */
export function eventsOf({ min24 }: Pick<Sample, "min24">, thresholdBps: number): Uint8Array {
  const bound = Math.log1p(-thresholdBps / FULL_BPS);
  return Uint8Array.from(min24, (low) => (low <= bound ? 1 : 0));
}

/**
 * 1 where such a fall is under way or just over: in one of the last 24 hours the close stood at least the threshold
 * below the high of the 24 h before it. Known at the row's own hour; the other rows are those of an onset.
 */
export function insideEpisode(
  { history, rows }: Pick<Sample, "history" | "rows">,
  thresholdBps: number,
): Uint8Array {
  const bound = Math.log1p(-thresholdBps / FULL_BPS);
  const inside = history.assets.map(({ closes }) => {
    const high = new RollingMax(DAY);
    const fall = new RollingMax(DAY);
    return Uint8Array.from(closes, (close) => {
      const log = Math.log(close);
      high.push(log);
      fall.push(high.max() - log);
      return fall.max() >= -bound ? 1 : 0;
    });
  });
  return Uint8Array.from(rows.hour, (hour, i) => inside[rows.asset[i] ?? 0]?.[hour] ?? 0);
}

/** The rows at the given places, as a sample of their own. */
export const narrowed = ({ history, rows }: Sample, places: Uint32Array): Sample =>
  sampleOf(history, {
    length: places.length,
    asset: Uint16Array.from(places, (place) => rows.asset[place] ?? 0),
    hour: Int32Array.from(places, (place) => rows.hour[place] ?? 0),
  });

/** The values at the given places. */
export function pick(values: ArrayLike<number>, places: Uint32Array): Float64Array {
  return Float64Array.from(places, (place) => values[place] ?? NaN);
}

export function pickBits(values: Uint8Array, places: Uint32Array): Uint8Array {
  return Uint8Array.from(places, (place) => values[place] ?? 0);
}

/** Places in 0..length where a condition holds. */
export function placesWhere(length: number, holds: (place: number) => boolean): Uint32Array {
  const places: number[] = [];
  for (let place = 0; place < length; place++) if (holds(place)) places.push(place);
  return Uint32Array.from(places);
}

/** A number as JSON can carry it: six decimals; null where it is none. */
export function said(value: number | null): number | null {
  return value !== null && Number.isFinite(value) ? Number(value.toFixed(6)) : null;
}

/** Falls that are judged: a market's score is read at its own buffer, these stand for them. */
export const THRESHOLDS_BPS = [500, 800, 1200, 2000] as const;

/** A threshold as the result names it: "0.05" for 500 bps. */
export const thresholdName = (bps: number): string => (bps / 10_000).toFixed(2);

/** An hour is market-wide when at least this share of the assets judged in it have the event. */
export const EPISODE_SHARE = 0.25;
/** Two market-wide hours at most this many hours apart belong to one episode: the horizon of the event. */
export const EPISODE_GAP_HOURS = 24;

/**
 * How many separate market-wide episodes the event rows come from: the sample size that counts, since assets fall
 * together and neighbouring hours share their outcome.
 */
export function countEpisodes({ moments }: Pick<Sample, "moments">, y: Uint8Array): number {
  const hours = new Map<number, [number, number]>();
  y.forEach((event, i) => {
    const count = hours.get(moments[i] ?? NaN) ?? [0, 0];
    count[0] += event;
    count[1]++;
    hours.set(moments[i] ?? NaN, count);
  });
  const wide = [...hours].filter(([, [events, assets]]) => events > 0 && events >= EPISODE_SHARE * assets);
  const rising = wide.map(([moment]) => moment).sort((a, b) => a - b);
  return rising.filter((moment, i) => i === 0 || moment - (rising[i - 1] ?? 0) > EPISODE_GAP_HOURS * 3600)
    .length;
}

/** 1 in hours after which the index falls by at least the threshold within 24 h. */
export function marketEvents(index: Float64Array, thresholdBps: number): Uint8Array {
  const bound = Math.log1p(-thresholdBps / 10_000);
  const closes = Array.from(index, (log) => (Number.isNaN(log) ? null : Math.exp(log)));
  return Uint8Array.from(labelSeries(closes), ({ min24 }) => (min24 !== null && min24 <= bound ? 1 : 0));
}
