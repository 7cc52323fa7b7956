import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { io } from "../../lib/command-line/io.ts";
import { FEATURE_COUNT } from "../features/schema.ts";
import { ModelError } from "./errors.ts";
import {
  EXCESS_OUTPUT,
  FAR_OUTPUT,
  NEAR_OUTPUT,
  forecasterIn,
  widthOf,
  withForecasters,
} from "./forecasters.ts";
import type { ForecasterName, ForecasterVersion } from "./forecasters.ts";
import { readForecasterManifest, readManifest } from "./manifest.ts";
import type { ModelManifest } from "./manifest.ts";
import type { Runtime } from "./runtime.ts";
import { capAtOne, isChance } from "./score.ts";

export { FAR_OUTPUT };

/** A verified model, ready to forecast. */
export interface Model {
  readonly id: string;
  /** sha256 of the ONNX file, 0x-prefixed: the model hash that an observation carries. */
  readonly sha256: string;
  readonly manifest: ModelManifest;
  /**
   * Forecasts windows in one batch.
   * @param windows each steps x FEATURE_COUNT, row-major, no NaN
   * @returns per window the probability of each fall of `manifest.gridBps`
   */
  probabilities(windows: readonly Float32Array[]): Promise<readonly Float64Array[]>;
  /** The same from one inference with those of three days beside it; they are null when the file does not say. */
  horizons(
    windows: readonly Float32Array[],
  ): Promise<readonly { readonly near: Float64Array; readonly far: Float64Array | null }[]>;
  /** What a forecaster says of one market, within a day and within three; absent where the file carries none. */
  forecast?(
    name: ForecasterName,
    inputs: readonly number[],
  ): Promise<{ readonly near: Float32Array; readonly far: Float32Array; readonly isUnfamiliar: boolean }>;
  /** How many inputs each forecaster takes; absent where the file carries none. */
  readonly widths?: Readonly<Record<ForecasterName, number>>;
  close(): Promise<void>;
}

/** Which version of the forecasters a member's file gets, if any. Each gives another model hash. */
export interface ModelOptions {
  readonly withForecasters?: false | ForecasterVersion | undefined;
}

/** The model hash of a file: its sha256, 0x-prefixed. */
export const hashOf = (bytes: Uint8Array): string => "0x" + createHash("sha256").update(bytes).digest("hex");

/** The ONNX file that a member signs for, and its hash. Throws ModelError. */
export function readMemberFile(
  directory: string,
  options: ModelOptions = {},
  manifest = readManifest(directory),
) {
  const own = readVerifiedModel(directory, manifest);
  const version = options.withForecasters ?? false;
  if (version === false) return { bytes: own, sha256: hashOf(own) };

  const bytes = withForecasters(own, (name) => readVerifiedModel(...readForecasterManifest(name, version)));
  return { bytes, sha256: hashOf(bytes) };
}

/**
 * Loads a model folder. Before the first inference it verifies the manifest, the
 * feature schema, the file's sha256, and the names and shapes of its tensors. Throws ModelError.
 */
export async function loadModel(directory: string, options: ModelOptions = {}): Promise<Model> {
  const manifest = readManifest(directory);
  const { id, output } = manifest;
  const { bytes, sha256 } = readMemberFile(directory, options, manifest);
  const session = await startSession(manifest, bytes);
  const widthIn = (name: ForecasterName): number => widthOf(forecasterIn(bytes, name) ?? new Uint8Array());
  const widths = { peg: widthIn("peg"), reserve: widthIn("reserve") };
  const forecast: NonNullable<Model["forecast"]> = async (name, inputs) => {
    const row = Float32Array.from(inputs.slice(0, widths[name]));
    const [near = row, far = row, excess = row] = await session.run(
      row,
      1,
      [NEAR_OUTPUT, FAR_OUTPUT, EXCESS_OUTPUT],
      name,
    );
    return { near, far, isUnfamiliar: excess.some((by) => by > 0) };
  };
  const run = async (windows: readonly Float32Array[], names: readonly string[]) => {
    if (windows.length === 0) return [];
    const outputs = await session.run(batchOf(manifest, windows), windows.length, names);
    return outputs.map((values) => {
      checkProbabilities(manifest, values, windows.length);
      return rowsOf(manifest, values, windows.length);
    });
  };
  return {
    id,
    sha256,
    manifest,
    probabilities: async (windows) => (await run(windows, [output.name]))[0] ?? [],
    horizons: async (windows) => {
      const far = session.outputs.filter((name) => name === FAR_OUTPUT);
      const [near = [], later] = await run(windows, [output.name, ...far]);
      return near.map((row, i) => ({ near: row, far: later?.[i] ?? null }));
    },
    ...(session.hasForecasters && { forecast, widths }),
    close: () => session.close(),
  };
}

/** The bytes of a model folder's ONNX file, once they have the sha256 that its manifest says. Throws ModelError. */
export function readVerifiedModel(
  directory: string,
  manifest: Pick<ModelManifest, "id" | "file" | "sha256">,
): Uint8Array {
  const path = join(directory, manifest.file);
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(path);
  } catch (cause) {
    const message = `Model ${manifest.id} has no readable file ${path}: restore it from the repository or retrain it.`;
    throw new ModelError("MODEL_FILE_MISSING", message, { path }, cause);
  }
  const actual = hashOf(bytes);
  if (actual === manifest.sha256) return bytes;
  throw new ModelError(
    "MODEL_SHA256_MISMATCH",
    `Model file ${path} has sha256 ${actual}, its manifest says ${manifest.sha256}: one of them was changed; restore both.`,
    { path, actual, expected: manifest.sha256 },
  );
}

/** The windows one after the other. Throws ModelError where one is too long or short, or holds what is no number. */
export function batchOf({ id, steps }: ModelManifest, windows: readonly Float32Array[]): Float32Array {
  const size = steps * FEATURE_COUNT;
  const batch = new Float32Array(windows.length * size);
  for (const [at, window] of windows.entries()) {
    if (window.length !== size) {
      const message = `Model ${id} was given a window of ${window.length} values, it needs ${size}.`;
      throw new ModelError("MODEL_INPUT_INVALID", message);
    }
    batch.set(window, at * size);
  }
  let index = 0;
  while (index < batch.length && Number.isFinite(batch[index])) index++;
  if (index === batch.length) return batch;
  const message = `Model ${id} was given ${batch[index] ?? ""} as value ${index}: mark missing inputs instead.`;
  throw new ModelError("MODEL_INPUT_INVALID", message, { index });
}

/** Far in the tail the sums of float32 leave a few 1e-8: a rise by no more is levelled, a larger one is refused. */
export const RISE = 1e-6;

type Grid = Pick<ModelManifest, "id" | "gridBps">;

/** Refuses an output that is not, window by window, probabilities that do not rise with the fall. */
export function checkProbabilities({ id, gridBps }: Grid, output: Float32Array, count: number): void {
  const width = gridBps.length;
  const isWrong = (p: number, i: number) =>
    !(isChance(p) && (i % width === 0 || capAtOne(p) <= (output[i - 1] ?? 0) + RISE));
  const bad = output.findIndex(isWrong);
  if (bad < 0 && output.length === count * width) return;
  const message = `Model ${id} gave ${output[bad] ?? "too few values"}, not falling probabilities: retrain or restore it.`;
  throw new ModelError("MODEL_OUTPUT_INVALID", message, { index: bad });
}

/** The probabilities of each window, each at most the one before it. */
export function rowsOf({ gridBps }: Grid, output: Float32Array, count: number): readonly Float64Array[] {
  const [width, all] = [gridBps.length, new Float64Array(output)];
  return Array.from({ length: count }, (_, row) => {
    const own = all.subarray(row * width, (row + 1) * width);
    for (let at = 0, least = 1; at < width; at++) own[at] = least = Math.min(least, own[at] ?? NaN);
    return own;
  });
}

let noticed = false;

/** ONNX Runtime is loaded only now: most commands that read models never run one. */
async function startSession(manifest: ModelManifest, bytes: Uint8Array): Promise<Runtime> {
  const { notice, openRuntime } = await import("./runtime.ts");
  if (notice !== null && !noticed) io.stderr.write(`${notice}\n`);
  noticed ||= notice !== null;
  return openRuntime(manifest, bytes);
}
