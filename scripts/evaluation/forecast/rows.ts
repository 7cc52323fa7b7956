import type { WindowShape } from "../../../committee/scoring/features/engine.ts";
import { hourIndex } from "./history.ts";
import type { History } from "./history.ts";
import { FEATURE_COUNT } from "../../../committee/scoring/features/schema.ts";

/** Asset-hours, asset after asset and hours rising within one: index of the asset, index of the hour. */
export interface Rows {
  readonly length: number;
  readonly asset: Uint16Array;
  readonly hour: Int32Array;
}

export interface RowRequest {
  /** First moment, unix seconds, and the first one that is no longer taken. */
  readonly from: number;
  readonly to: number;
  /** Take one hour of so many, counted from the epoch so that every asset has the same hours. */
  readonly every?: number;
  /** Symbols; every asset of the history where left away. */
  readonly assets?: readonly string[];
  /** Take rows whose outcome is not known too: what a node would have scored. */
  readonly unlabelled?: boolean;
}

/**
 * The rows that every given shape has a complete window for, so that all models are judged on the same ones; and, unless
 * `unlabelled` is set, whose next 24 h are known.
 */
export function usableRows(history: History, shapes: readonly WindowShape[], request: RowRequest): Rows {
  const { every = 1, unlabelled = false } = request;
  const [start, end] = [hourIndex(history, request.from), hourIndex(history, request.to)];
  const offset = Math.round(history.firstHour / 3600);
  const assets: number[] = [];
  const hours: number[] = [];
  history.assets.forEach(({ symbol, features, min24, logVariance24 }, asset) => {
    if (request.assets !== undefined && !request.assets.includes(symbol)) return;
    const masks = distinct(shapes).map((shape) => completeWindows(features, shape));
    for (let hour = start; hour < end; hour++) {
      if ((hour + offset) % every !== 0 || masks.some((mask) => mask[hour] !== 1)) continue;
      if (!unlabelled && Number.isNaN((min24[hour] ?? NaN) + (logVariance24[hour] ?? NaN))) continue;
      assets.push(asset);
      hours.push(hour);
    }
  });
  return { length: hours.length, asset: Uint16Array.from(assets), hour: Int32Array.from(hours) };
}

/** A part of the rows: those from one index up to another. */
export function sliceRows(rows: Rows, from: number, to: number): Rows {
  const [asset, hour] = [rows.asset.slice(from, to), rows.hour.slice(from, to)];
  return { length: hour.length, asset, hour };
}

/** Each shape once. */
export function distinct(shapes: readonly WindowShape[]): readonly WindowShape[] {
  const keyed = shapes.map(({ steps, strideHours }): [string, WindowShape] => [
    `${steps}x${strideHours}`,
    { steps, strideHours },
  ]);
  return [...new Map(keyed).values()];
}

/** A window with more missing rows than this share is not complete (committee/scoring/features/engine.ts). */
const MAX_MISSING_SHARE = 0.25;

/**
 * Windows of one asset, gathered from its feature rows exactly as the engine's `window` gives them.
 * @param features hours x FEATURE_COUNT of the asset
 * @param hourIndices the newest hour of each window
 * @returns hourIndices.length x steps x FEATURE_COUNT, row-major, oldest row first
 */
export function windows(
  features: Float32Array,
  hourIndices: ArrayLike<number>,
  shape: WindowShape,
): Float32Array<ArrayBuffer> {
  const values = new Float32Array(hourIndices.length * shape.steps * FEATURE_COUNT);
  for (let w = 0; w < hourIndices.length; w++) {
    writeWindow(features, hourIndices[w] ?? -1, shape, values, w * shape.steps * FEATURE_COUNT);
  }
  return values;
}

/** Writes one window into a batch; an hour before the first one is a missing row. */
export function writeWindow(
  features: Float32Array,
  newest: number,
  { steps, strideHours }: WindowShape,
  into: Float32Array,
  at: number,
): void {
  for (let step = 0; step < steps; step++) {
    const hour = newest - (steps - 1 - step) * strideHours;
    const to = at + step * FEATURE_COUNT;
    if (hour < 0) {
      into.fill(0, to, to + FEATURE_COUNT);
      into[to] = 1;
    } else {
      into.set(features.subarray(hour * FEATURE_COUNT, (hour + 1) * FEATURE_COUNT), to);
    }
  }
}

/**
 * For every hour whether the asset's window that ends there is complete: its newest row usable and at most a quarter of
 * its rows missing. One pass: the count of a window follows from that of the window one stride earlier.
 */
export function completeWindows(features: Float32Array, { steps, strideHours }: WindowShape): Uint8Array {
  const hours = features.length / FEATURE_COUNT;
  const missingAt = (hour: number): number => (hour < 0 ? 1 : (features[hour * FEATURE_COUNT] ?? 1));
  const counts = new Int32Array(hours);
  const complete = new Uint8Array(hours);
  for (let hour = 0; hour < hours; hour++) {
    const before = hour < strideHours ? steps : (counts[hour - strideHours] ?? steps);
    const count = before + missingAt(hour) - missingAt(hour - steps * strideHours);
    counts[hour] = count;
    complete[hour] = missingAt(hour) === 0 && count <= steps * MAX_MISSING_SHARE ? 1 : 0;
  }
  return complete;
}
