// Deprecated: only the challenger joint-transformer needs this file.
import { FEATURE_COUNT } from "../../../committee/scoring/features/schema.ts";
import { checkProbabilities, FAR_OUTPUT } from "../../../committee/scoring/inference/model.ts";
import { openRuntime } from "../../../committee/scoring/inference/runtime.ts";
import type { History } from "./history.ts";
import type { Forecaster } from "./manifest.ts";
import { completeWindows, writeWindow } from "./rows.ts";
import type { Rows } from "./rows.ts";

/** Whether a model reads the windows of all assets of an hour together. */
export const readsPanel = ({ manifest }: Forecaster): boolean => manifest.input.dims.length === 4;

/**
 * Runs such a model hour by hour on all assets that have a complete window, asked for or not: what it says of one
 * depends on the others. Returns its probabilities over 24 h and 72 h and its log volatility, null where it has none.
 */
export async function forecastPanel({ assets }: History, rows: Rows, { manifest, bytes }: Forecaster) {
  const runtime = await openRuntime(manifest, bytes);
  const all = [manifest.output.name, FAR_OUTPUT, "logvol"];
  const outputs = all
    .filter((name) => runtime.outputs.includes(name))
    .map((name) => ({ name, width: name === "logvol" ? 1 : manifest.gridBps.length }))
    .map((output) => ({ ...output, values: new Float32Array(rows.length * output.width) }));
  const masks = assets.map(({ features }) => completeWindows(features, manifest));
  const size = manifest.steps * FEATURE_COUNT;
  for (const [hour, asked] of Map.groupBy(rows.hour.keys(), (row) => rows.hour[row] ?? -1)) {
    const present = assets.filter((_, asset) => masks[asset]?.[hour] === 1);
    const places = asked.map((row) => present.findIndex((one) => one === assets[rows.asset[row] ?? -1]));
    if (places.includes(-1)) throw new RangeError(`${manifest.id} was asked about an incomplete window.`);
    const batch = new Float32Array(present.length * size);
    for (const [i, { features }] of present.entries()) writeWindow(features, hour, manifest, batch, i * size);
    const answers = await runtime.run(
      batch,
      present.length,
      outputs.map(({ name }) => name),
    );
    for (const [o, { values, width }] of outputs.entries()) {
      const answer = answers[o] ?? new Float32Array();
      if (width > 1) checkProbabilities(manifest, answer, present.length);
      for (const [i, place] of places.entries())
        values.set(answer.subarray(place * width, (place + 1) * width), (asked[i] ?? NaN) * width);
    }
  }
  return all.map((name) => outputs.find((output) => output.name === name)?.values ?? null);
}
