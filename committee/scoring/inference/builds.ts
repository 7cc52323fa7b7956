import type { InferenceSession as Onnx } from "onnxruntime-node";
import { FEATURE_COUNT } from "../features/schema.ts";
import { InferenceSession, OPTIONS, Tensor, provider } from "./runtime.ts";

/** A node runs one of the two builds of ONNX Runtime, and so does whoever verifies its scores. */
export type Build = "native" | "WebAssembly";

/** The builds that this machine has. */
export const BUILDS: readonly Build[] = provider === "wasm" ? ["WebAssembly"] : ["native", "WebAssembly"];

export type TensorMetadata = Onnx.ValueMetadata;

/** A file on one build, with none of a node's checks. */
export interface UncheckedSession {
  readonly build: Build;
  readonly inputs: readonly TensorMetadata[];
  readonly outputs: readonly TensorMetadata[];
  /** One output for these windows, flat and row-major. They go to the file's first input, in one batch. */
  run(windows: readonly Float32Array[], output: string): Promise<Float32Array>;
  close(): Promise<void>;
}

/** ONNX Runtime would print each error that it also throws. */
const FATAL_ONLY = 4;

async function importWebAssembly() {
  const runtime = await import("onnxruntime-web");
  runtime.env.wasm.numThreads = 1;
  runtime.env.logLevel = "fatal";
  return runtime;
}

/** Loads a file with a node's options. Rejects with ONNX Runtime's own error. */
export async function openUnchecked(
  build: Build,
  bytes: Uint8Array,
  { isOptimised = true } = {},
): Promise<UncheckedSession> {
  const runtime = build === "native" ? { InferenceSession, Tensor } : await importWebAssembly();
  const session = await runtime.InferenceSession.create(bytes, {
    ...OPTIONS,
    ...(!isOptimised && { graphOptimizationLevel: "disabled" }),
    executionProviders: [build === "native" ? "cpu" : "wasm"],
    logSeverityLevel: FATAL_ONLY,
  });

  const run: UncheckedSession["run"] = async (windows, output) => {
    const [input = ""] = session.inputNames;
    const size = windows[0]?.length ?? 0;
    const values = new Float32Array(windows.length * size);
    for (const [at, window] of windows.entries()) values.set(window, at * size);

    const batch = new runtime.Tensor("float32", values, [
      windows.length,
      size / FEATURE_COUNT,
      FEATURE_COUNT,
    ]);
    const results = await session.run({ [input]: batch }, [output], { logSeverityLevel: FATAL_ONLY });
    return results[output]?.data as Float32Array;
  };

  return {
    build,
    inputs: session.inputMetadata,
    outputs: session.outputMetadata,
    run,
    close: () => session.release(),
  };
}
