import { parentPort, workerData } from "node:worker_threads";
import { messageOf } from "../lib/errors.ts";
import { ModelError } from "./errors.ts";
import type { ModelManifest } from "./manifest.ts";
import type { Failure, Opened, Question } from "./model.ts";
import { notice, openRuntime } from "./runtime.ts";

const failure = (error: unknown): Failure => ({
  code: error instanceof ModelError ? error.code : "MODEL_RUNTIME_FAILED",
  message: messageOf(error),
});

try {
  const { manifest, bytes } = workerData as { readonly manifest: ModelManifest; readonly bytes: Uint8Array };
  const runtime = await openRuntime(manifest, bytes);
  parentPort?.on("message", ({ windows, count, outputs, forecaster, port }: Question) => {
    void runtime
      .run(windows, count, outputs, forecaster)
      .catch(failure)
      .then((answer) => {
        port.postMessage(answer);
        port.close();
      });
  });
  parentPort?.postMessage({
    outputs: runtime.outputs,
    hasForecasters: runtime.hasForecasters,
    notice,
  } satisfies Opened);
} catch (error) {
  parentPort?.postMessage(failure(error));
}
