import { messageOf } from "../../../lib/errors.ts";
import { scoreAndExplain } from "../../../scoring/explain/explain.ts";
import { FORECASTER_VERSIONS } from "../../../scoring/inference/forecasters.ts";
import { loadModel } from "../../../scoring/inference/model.ts";
import type { Model, ModelOptions } from "../../../scoring/inference/model.ts";
import { provider } from "../../../scoring/inference/runtime.ts";
import type { Report } from "./report.ts";
import type { TrialWindow } from "./windows.ts";

/** Any threshold will do: a node checks the chances of all falls, whichever it explains. */
const THRESHOLD_BPS = 500;
const TIMED_RUNS = 21;

/** Loads a folder with the node's own code, with and without the forecasters, and explains scores with it. */
export async function diagnoseAsNode(
  folder: string,
  windows: readonly TrialWindow[],
  report: Report,
): Promise<void> {
  const check = async (name: string, options: ModelOptions, use: (model: Model) => Promise<string>) => {
    try {
      const model = await loadModel(folder, options);
      return report.judge(name, [], await use(model).finally(() => model.close()));
    } catch (error) {
      return report.judge(name, [messageOf(error)]);
    }
  };

  const loads = await check("node", {}, async (model) => {
    await explainAll(model, windows);
    return `it loads the model and explains its scores; ${await describeSpeed(model, windows)}`;
  });
  if (!loads) return;

  for (const version of FORECASTER_VERSIONS)
    await check("forecasters", { withForecasters: version }, async (model) => {
      await explainAll(model, windows.slice(0, 1));
      return `with "withForecasters": ${version} in node.json, the model hash is ${model.sha256}`;
    });
}

/** An explanation runs the model on mixtures of a window and the calm row. `horizons` checks both outputs on them. */
async function explainAll(model: Model, windows: readonly TrialWindow[]): Promise<void> {
  const probabilities: Model["probabilities"] = async (mixtures) =>
    (await model.horizons(mixtures)).map(({ near }) => near);

  for (const { name, values } of windows) {
    try {
      await scoreAndExplain({ manifest: model.manifest, probabilities }, [
        { window: values, thresholdBps: THRESHOLD_BPS },
      ]);
    } catch (cause) {
      const how =
        "An explanation replaces groups of features with their calm values, and the model must give chances there too.";
      throw new Error(`it cannot explain the score of ${name} (${messageOf(cause)}) ${how}`, { cause });
    }
  }
}

async function describeSpeed(model: Model, windows: readonly TrialWindow[]): Promise<string> {
  const markets = windows.slice(0, 1).map(({ values }) => ({ window: values, thresholdBps: THRESHOLD_BPS }));
  const forecastMs = await measureMedianMs(() => model.horizons(markets.map(({ window }) => window)));
  const explainedMs = await measureMedianMs(() => scoreAndExplain(model, markets));

  const build = provider === "wasm" ? "WebAssembly" : "native";
  return `a market takes ${forecastMs.toFixed(2)} ms on this machine's ${build} build, or ${explainedMs.toFixed(2)} ms with its explanation`;
}

async function measureMedianMs(action: () => Promise<unknown>): Promise<number> {
  const times: number[] = [];
  for (let run = 0; run < TIMED_RUNS; run++) {
    const started = performance.now();
    await action();
    times.push(performance.now() - started);
  }

  return times.sort((a, b) => a - b)[Math.floor(TIMED_RUNS / 2)] ?? NaN;
}
