import { setImmediate } from "node:timers/promises";
import type { InferenceSession as Onnx } from "onnxruntime-node";
import { FEATURE_COUNT } from "../features/schema.ts";
import { messageOf } from "../../lib/errors.ts";
import { ModelError } from "./errors.ts";
import { FORECASTER_INPUT, FORECASTERS, forecasterIn } from "./forecasters.ts";
import type { ForecasterName } from "./forecasters.ts";
import type { ModelManifest } from "./manifest.ts";

/**
 * Intel Macs and Alpine Linux have no native build, and the package for operators leaves it out: the WebAssembly build gives
 * the same scores there.
 */
async function load() {
  // The native ONNX Runtime collects usage data unless the process says otherwise.
  process.env["ORT_DISABLE_TELEMETRY"] ??= "1";
  try {
    const { InferenceSession, Tensor } = await import("onnxruntime-node");
    return { InferenceSession, Tensor, provider: "cpu", notice: null };
  } catch (error) {
    const [reason = ""] = messageOf(error).split("\n");
    const { env, InferenceSession, Tensor } = await import("onnxruntime-web").catch((cause: unknown) => {
      const message = `ONNX Runtime does not load (${reason}), and its WebAssembly build is not installed: run npm ci --loglevel=error.`;
      throw new ModelError("MODEL_RUNTIME_FAILED", message, {}, cause);
    });
    env.wasm.numThreads = 1;
    env.logLevel = "error";
    const isAbsent = (error as NodeJS.ErrnoException).code === "ERR_MODULE_NOT_FOUND";
    const why = isAbsent
      ? "onnxruntime-node is not installed"
      : `ONNX Runtime has no native build for this machine (${reason})`;
    const notice = `${why}: models run on its WebAssembly build, two to three times slower.`;
    return { InferenceSession, Tensor, provider: "wasm", notice };
  }
}

export const { InferenceSession, Tensor, provider, notice } = await load();

/** What the runtime needs to know of a model. */
type ModelTensors = Pick<ModelManifest, "id" | "steps" | "gridBps" | "input" | "output">;

/** One thread, no spinning: seven nodes may share two cores, and the sums keep one order. */
export const OPTIONS: Onnx.SessionOptions = {
  executionProviders: [provider],
  intraOpNumThreads: 1,
  interOpNumThreads: 1,
  executionMode: "sequential",
  graphOptimizationLevel: "all",
  logSeverityLevel: 3,
  extra: { session: { intra_op: { allow_spinning: "0" }, inter_op: { allow_spinning: "0" } } },
};

/**
 * ONNX Runtime blocks the thread for a batch, and keeps the memory of the largest. A multiple of 64, so that each value meets
 * the same vector instructions as in one large batch, and comes out the same to the bit.
 */
const WINDOWS_AT_ONCE = 256;

/** A loaded model. Timers and sockets are served between two of its batches, which take some milliseconds each. */
export interface Runtime {
  /** Names of the outputs that the file has. */
  readonly outputs: readonly string[];
  /** Whether it carries every forecaster. */
  readonly hasForecasters: boolean;
  /** The named outputs of so many windows, each flat and row-major: of the network, or of a forecaster. */
  run(
    windows: Float32Array,
    count: number,
    outputs: readonly string[],
    forecaster?: ForecasterName,
  ): Promise<readonly Float32Array[]>;
  /** What runs or is asked later is refused. */
  close(): Promise<void>;
}

/** Loads a model's verified bytes and checks its tensors against its manifest. Throws ModelError. */
export async function openRuntime(manifest: ModelTensors, bytes: Uint8Array): Promise<Runtime> {
  const { id, steps, gridBps, input } = manifest;
  const open = (file: Uint8Array) =>
    InferenceSession.create(file, OPTIONS).catch((error: unknown) => {
      const message = `Model ${id} is corrupt, ONNX Runtime cannot load it (${messageOf(error)}): restore or retrain it.`;
      throw new ModelError("MODEL_CORRUPT", message);
    });
  const session = await open(bytes);
  const forecasters = new Map<ForecasterName, Onnx>();
  for (const name of FORECASTERS) {
    const file = forecasterIn(bytes, name);
    if (file !== null) forecasters.set(name, await open(file));
  }
  let closing: Promise<unknown> | null = null;
  const runOn = async (
    on: Onnx,
    name: string,
    values: Float32Array,
    dims: number[],
    outputs: readonly string[],
  ) => {
    const refuseIfClosed = () => {
      if (closing === null) return;
      throw new ModelError("MODEL_CLOSED", `Model ${id} is closed: load it again to ask it for forecasts.`);
    };
    // The WebAssembly build would run batch after batch without a pause.
    await setImmediate();
    refuseIfClosed();
    const results = await on
      .run({ [name]: new Tensor("float32", values, dims) }, [...outputs])
      .catch((error: unknown) => {
        refuseIfClosed();
        throw new ModelError("MODEL_RUNTIME_FAILED", `Model ${id} failed: ${messageOf(error)}`, {}, error);
      });
    return outputs.map((output) => results[output]?.data as Float32Array);
  };
  checkTensor(manifest, "input", [steps, FEATURE_COUNT], session.inputMetadata);
  checkTensor(manifest, "output", [gridBps.length], session.outputMetadata);
  return {
    outputs: [...session.outputNames],
    hasForecasters: forecasters.size === FORECASTERS.length,
    run: async (windows, count, outputs, forecaster) => {
      const own = forecaster && forecasters.get(forecaster);
      if (own) return runOn(own, FORECASTER_INPUT, windows, [count, 1, windows.length / count], outputs);
      // A challenger with a further free dimension takes the windows as one group.
      const group = input.dims.slice(0, -3).map(() => 1);
      const [size, most] = [steps * FEATURE_COUNT, group.length > 0 ? count : WINDOWS_AT_ONCE];
      const parts: (readonly Float32Array[])[] = [];
      for (let first = 0; first < count; first += most) {
        const some = windows.subarray(first * size, (first + most) * size);
        parts.push(
          await runOn(
            session,
            input.name,
            some,
            [...group, some.length / size, steps, FEATURE_COUNT],
            outputs,
          ),
        );
      }
      return outputs.map((_, index) => joined(parts.flatMap((part) => part[index] ?? [])));
    },
    close: async () => {
      await (closing ??= Promise.all([session, ...forecasters.values()].map((one) => one.release())));
    },
  };
}

function joined(parts: readonly Float32Array[]): Float32Array {
  const all = new Float32Array(parts.reduce((length, part) => length + part.length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

/** The WebAssembly build reports a free dimension that has no name as -1, in 32 bits without a sign. */
const UNNAMED_DIMENSION = 2 ** 32 - 1;

/** Whether a dimension of a tensor takes any size. */
export const isFreeDimension = (size: number | string | undefined): boolean =>
  typeof size === "string" || size === UNNAMED_DIMENSION;

/** A tensor must bear the manifest's name, be float32, have its free dimensions and then exactly these. */
function checkTensor(
  manifest: ModelTensors,
  side: "input" | "output",
  dims: readonly number[],
  metadata: readonly Onnx.ValueMetadata[],
): void {
  const { name, dims: stated } = manifest[side];
  const free = stated.slice(0, stated.length - dims.length);
  const found = metadata.find((value) => value.name === name);
  const actual = found?.isTensor === true ? found : undefined;
  const shape = actual === undefined ? "no such tensor" : `${actual.type} [${actual.shape.join(", ")}]`;
  const expected = `float32 [${[...free, ...dims].join(", ")}]`;
  const fits =
    actual?.type === "float32" &&
    actual.shape.length === stated.length &&
    free.every((dim, i) => typeof dim === "string" && isFreeDimension(actual.shape[i])) &&
    dims.every((dim, i) => actual.shape[free.length + i] === dim);
  if (fits) return;
  const message = `Model ${manifest.id} must have the ${side} "${name}" as ${expected}, it has ${shape}: its manifest belongs to another file.`;
  throw new ModelError("MODEL_SHAPE_MISMATCH", message);
}
