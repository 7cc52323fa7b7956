// Runs models over rows of a history on a thread of its own.
import { workerData } from "node:worker_threads";
import { FEATURE_COUNT } from "../../../committee/scoring/features/schema.ts";
import { checkProbabilities, FAR_OUTPUT } from "../../../committee/scoring/inference/model.ts";
import { openRuntime } from "../../../committee/scoring/inference/runtime.ts";
import type { Runtime } from "../../../committee/scoring/inference/runtime.ts";
import { capAtOne } from "../../../committee/scoring/inference/score.ts";
import { answerJobs } from "../threads.ts";
import type { ThreadData, ThreadOutputs } from "./forecast.ts";
import type { ForecastManifest } from "./manifest.ts";
import { writeWindow } from "./rows.ts";
import type { Rows } from "./rows.ts";

const VOLATILITY = "logvol";

const { features, models } = workerData as ThreadData;
const opened: { readonly manifest: ForecastManifest; readonly runtime: Runtime }[] = [];
for (const { manifest, bytes } of models)
  opened.push({ manifest, runtime: await openRuntime(manifest, bytes) });

/** The rows' windows of one shape. */
function batchOf({ asset, hour, length }: Rows, manifest: ForecastManifest): Float32Array {
  const size = manifest.steps * FEATURE_COUNT;
  const batch = new Float32Array(length * size);
  for (let row = 0; row < length; row++) {
    const own = features[asset[row] ?? -1] ?? new Float32Array();
    writeWindow(own, hour[row] ?? -1, manifest, batch, row * size);
  }
  return batch;
}

answerJobs(async (rows: Rows): Promise<ThreadOutputs> => {
  // Windows of every shape are gathered once.
  const batches = new Map<string, Float32Array>();
  const outputs: [Float32Array, Float32Array | null, Float32Array | null][] = [];
  for (const { manifest, runtime } of opened) {
    const shape = `${manifest.steps}x${manifest.strideHours}`;
    const batch = batches.get(shape) ?? batchOf(rows, manifest);
    batches.set(shape, batch);
    const names = [FAR_OUTPUT, VOLATILITY].filter((name) => runtime.outputs.includes(name));
    const [near = new Float32Array(), ...values] = await runtime.run(batch, rows.length, [
      manifest.output.name,
      ...names,
    ]);
    const of = (name: string): Float32Array | null => values[names.indexOf(name)] ?? null;
    const [far, volatility] = [of(FAR_OUTPUT), of(VOLATILITY)];
    checkProbabilities(manifest, near, rows.length);
    if (far !== null) checkProbabilities(manifest, far, rows.length);
    if (volatility?.every(Number.isFinite) === false)
      throw new Error(`Model ${manifest.id} gave a log volatility that is no number: retrain or restore it.`);
    outputs.push([near.map(capAtOne), far?.map(capAtOne) ?? null, volatility]);
  }
  return outputs;
});
