import { createHash } from "node:crypto";
import { MAX_SPAN_HOURS, WARMUP_HOURS, createFeatureEngine } from "../../../scoring/features/engine.ts";
import type { WindowShape } from "../../../scoring/features/engine.ts";
import { FEATURE_COUNT, FEATURES, featureIndex } from "../../../scoring/features/schema.ts";
import type { Feature } from "../../../scoring/features/schema.ts";

/** A window on which a model is tried. */
export interface TrialWindow {
  /** Completes "on", such as "a calm market". */
  readonly name: string;
  readonly values: Float32Array;
}

const HOUR = 3_600;
const ASSETS = ["asset", "BTC", "ETH"];
const CALM_HOURS = WARMUP_HOURS + MAX_SPAN_HOURS;
const CRASH_HOURS = 24;
const MIXED_WINDOWS = 32;

/** From 0 to 1, and always the same for a seed, so that a verdict does not depend on luck. */
const draw = (seed: string): number => createHash("sha256").update(seed).digest().readUInt32BE() / 2 ** 32;

/** The windows that a node computes from made-up prices: calm weeks, and then a day in which they fall by 40 %. */
export function buildMarketWindows(shape: WindowShape): readonly TrialWindow[] {
  const engine = createFeatureEngine({ assets: ASSETS, marketAssets: ASSETS.slice(1) });
  const prices = new Map(ASSETS.map((asset) => [asset, 100]));
  let hours = 0;

  const advance = (count: number, hourlyDrift: number): Float32Array => {
    for (const end = hours + count; hours < end; hours++) {
      for (const [asset, price] of prices)
        prices.set(asset, price * Math.exp(hourlyDrift + (draw(`${asset} ${hours}`) - 0.5) / 50));
      engine.push({ hour: hours * HOUR, closes: Object.fromEntries(prices) });
    }
    return engine.window("asset", shape).values;
  };

  const calm = { name: "a calm market", values: advance(CALM_HOURS, 0) };
  const crash = { name: "a crash", values: advance(CRASH_HOURS, Math.log(0.6) / CRASH_HOURS) };

  // A node scores no window in which more than a quarter of the rows is missing.
  const missingRows = Math.floor(shape.steps / 4);
  if (missingRows === 0) return [calm, crash];
  return [calm, crash, withMissingRows(calm, missingRows), withMissingRows(crash, missingRows)];
}

/** The missing rows lie just before the newest one, which a node never scores without. */
function withMissingRows({ name, values }: TrialWindow, count: number): TrialWindow {
  const end = values.length - FEATURE_COUNT;
  const start = end - count * FEATURE_COUNT;

  const gapped = values.slice().fill(0, start, end);
  for (let row = start; row < end; row += FEATURE_COUNT) gapped[row + featureIndex("missing")] = 1;

  return { name: `${name} with missing hours`, values: gapped };
}

/** Windows at the bounds to which a node clips the features, and in between. */
export function buildExtremeWindows(steps: number, calmRow: readonly number[]): readonly TrialWindow[] {
  const build = (
    name: string,
    valueOf: (feature: Feature, step: number) => number | undefined,
  ): TrialWindow => {
    const rows = Array.from({ length: steps }, (_, step) =>
      FEATURES.map((feature, column) =>
        feature.unit === "flag" ? 0 : (valueOf(feature, step) ?? calmRow[column] ?? NaN),
      ),
    );
    return { name, values: Float32Array.from(rows.flat()) };
  };

  const oneAtABound = FEATURES.filter(({ unit }) => unit !== "flag").flatMap((moved) =>
    [moved.min, moved.max].map((bound) =>
      build(`a window with ${moved.name} at ${bound}`, (feature) => (feature === moved ? bound : undefined)),
    ),
  );
  const mixed = Array.from({ length: MIXED_WINDOWS }, (_, index) =>
    build(
      "a window of mixed values within the features' bounds",
      ({ name, min, max }, step) => min + (max - min) * draw(`${index} ${step} ${name}`),
    ),
  );

  return [
    ...oneAtABound,
    build("a window with every feature at its minimum", ({ min }) => min),
    build("a window with every feature at its maximum", ({ max }) => max),
    ...mixed,
  ];
}
