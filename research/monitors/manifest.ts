import { z } from "zod";
import { PEG_SCHEMA_HASH, POOL_SCHEMA_HASH, RESERVE_SCHEMA_HASH } from "./features/schemas.ts";
import { ModelError } from "../../committee/scoring/inference/errors.ts";
import { readVerifiedModel } from "../../committee/scoring/inference/model.ts";
import { modelFields, readManifestOf } from "../../committee/scoring/inference/manifest.ts";
import type { InferenceSession as Onnx } from "onnxruntime-node";
import { messageOf } from "../../committee/lib/errors.ts";
import { InferenceSession, Tensor } from "../../committee/scoring/inference/runtime.ts";

/** The inputs that this node computes for each kind of monitor. */
export const MONITOR_SCHEMAS = {
  peg: PEG_SCHEMA_HASH,
  reserve: RESERVE_SCHEMA_HASH,
  pool: POOL_SCHEMA_HASH,
} as const;

const { schemaVersion, id, title, file, sha256, featureSchema } = modelFields;
const tensor = z.object({ name: z.string(), dims: z.array(z.union([z.int(), z.string()])) });

/** What a monitor says of itself, as far as it is needed to run it; written by training. */
export const monitorManifestSchema = z.object({
  schemaVersion,
  id,
  kind: z.enum(["peg", "reserve", "pool"]),
  title,
  file,
  sha256,
  residual: z.boolean(),
  featureSchema,
  features: z.array(z.string()).min(2),
  steps: z.int().min(1).max(96),
  events: z
    .array(
      z.object({
        name: z.string(),
        outcome: z.string(),
        threshold: z.number(),
        unit: z.string(),
        horizonSeconds: z.int().positive(),
        /** Hours that are already beyond the threshold are not forecast. */
        atRisk: z.boolean(),
        baseRate: z.number().min(0).max(1),
      }),
    )
    .min(1),
  input: tensor,
  outputs: z.array(tensor).length(2),
  trained: z.object({ range: z.object({ from: z.iso.date(), to: z.iso.date() }) }),
});

export type MonitorManifest = Readonly<z.infer<typeof monitorManifestSchema>>;
export type MonitorEvent = MonitorManifest["events"][number];

/** Reads the manifest of a monitor's folder. Throws ModelError. */
export const readMonitorManifest = (directory: string): MonitorManifest =>
  readManifestOf(monitorManifestSchema, directory, "monitor", ({ kind }) => MONITOR_SCHEMAS[kind]);

/** What a monitor says of one window, one value an event of its manifest. */
export interface MonitorScores {
  readonly probability: Float32Array;
  /** The rule alone, without the LSTM's correction. */
  readonly rule: Float32Array;
}

/** A verified monitor of pegs, lending reserves or pools. Well under a millisecond a window: it needs no thread. */
export interface Monitor {
  readonly manifest: MonitorManifest;
  /** @param windows count x steps x features, row-major, no NaN. @returns both outputs, count x events, row-major */
  scores(windows: Float32Array, count: number): Promise<MonitorScores>;
}

/** Loads a monitor's folder; verifies manifest, input schema, sha256 and tensors first. Throws ModelError. */
export async function loadMonitor(directory: string): Promise<Monitor> {
  const manifest = readMonitorManifest(directory);
  const session = await openSession(directory, manifest);
  return { manifest, scores: (windows, count) => run(session, manifest, windows, count) };
}

async function openSession(directory: string, manifest: MonitorManifest): Promise<Onnx> {
  const bytes = readVerifiedModel(directory, manifest);
  let session: Onnx;
  try {
    const options = { intraOpNumThreads: 1, interOpNumThreads: 1, logSeverityLevel: 3 } as const;
    session = await InferenceSession.create(bytes, options);
  } catch (cause) {
    const message = `ONNX Runtime cannot load monitor ${manifest.id} (${messageOf(cause)}): train it again.`;
    throw new ModelError("MODEL_CORRUPT", message, { directory }, { cause });
  }
  const names = [session.inputNames.join(), session.outputNames.join()];
  const expected = [manifest.input.name, manifest.outputs.map(({ name }) => name).join()];
  if (names.join() === expected.join()) return session;
  const message = `Monitor ${manifest.id} has the tensors ${names.join(" -> ")}, its manifest says ${expected.join(" -> ")}.`;
  throw new ModelError("MODEL_SHAPE_MISMATCH", message, { directory });
}

async function run(
  session: Onnx,
  manifest: MonitorManifest,
  windows: Float32Array,
  count: number,
): Promise<MonitorScores> {
  const { id, steps, features, events } = manifest;
  if (
    !(count >= 1) ||
    windows.length !== count * steps * features.length ||
    !windows.every(Number.isFinite)
  ) {
    const message = `Monitor ${id} needs ${count} finite windows of ${steps} x ${features.length}: mark missing hours instead.`;
    throw new ModelError("MODEL_INPUT_INVALID", message, { count });
  }
  const feeds = { [manifest.input.name]: new Tensor("float32", windows, [count, steps, features.length]) };
  const results = await session.run(feeds);
  const [probability, rule] = manifest.outputs.map(({ name }) => results[name]?.data);
  const valid = (data: unknown): data is Float32Array =>
    data instanceof Float32Array &&
    data.length === count * events.length &&
    data.every((p) => p >= 0 && p <= 1);
  if (valid(probability) && valid(rule)) return { probability, rule };
  throw new ModelError("MODEL_OUTPUT_INVALID", `Monitor ${id} gave something other than probabilities.`, {});
}
