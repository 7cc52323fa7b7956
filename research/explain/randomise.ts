import protobuf from "protobufjs";
import type { ExplainedModel } from "../../committee/scoring/explain/explain.ts";
import type { ModelManifest } from "../../committee/scoring/inference/manifest.ts";
import { batchOf, rowsOf } from "../../committee/scoring/inference/model.ts";
import { openRuntime } from "../../committee/scoring/inference/runtime.ts";
import type { Random } from "../../scripts/simulation/random.ts";
import { ResearchError } from "../errors.ts";
import { mean } from "../../scripts/evaluation/metrics/probability.ts";

/** What standardises inputs is no weight, and a negative scale would be no scale. */
const KEPT = new Set(["mean", "scale"]);

/**
 * A copy of an ONNX file whose weights are drawn anew: normal, with each tensor's own root mean square. Scalars
 * (calibration, caps) and the scaler stay.
 */
export function randomiseWeights(bytes: Uint8Array, random: Random): Uint8Array {
  const copy = Buffer.from(bytes);
  for (const { name, raw } of weightTensors(copy)) {
    if (KEPT.has(name)) continue;
    const places = Array.from({ length: raw.length / 4 }, (_, i) => 4 * i);
    const scale = Math.sqrt(mean(places.map((at) => raw.readFloatLE(at) ** 2)));
    for (const at of places) raw.writeFloatLE(scale * random.normal(), at);
  }
  return copy;
}

/** A model of other bytes under the same manifest, in this thread: for checks only, nothing verifies its hash. */
export async function openUnverified(manifest: ModelManifest, bytes: Uint8Array): Promise<ExplainedModel> {
  const runtime = await openRuntime(manifest, bytes);
  return {
    manifest,
    probabilities: async (windows) => {
      const batch = batchOf(manifest, windows);
      const [values = batch] = await runtime.run(batch, windows.length, [manifest.output.name]);
      // Of weights that were drawn, probabilities may rise with the fall: they are levelled, not refused.
      return rowsOf(manifest, values, windows.length);
    },
  };
}

/** As much of onnx.proto as leads to the stored tensors. */
const Model = protobuf
  .parse(
    `syntax = "proto3";
    message Model { Graph graph = 7; }
    message Graph { repeated Tensor initializer = 5; }
    message Tensor { repeated int64 dims = 1; int32 type = 2; string name = 8; bytes raw = 9; }`,
  )
  .root.lookupType("Model");
const FLOAT = 1;

interface Tensor {
  readonly dims: readonly unknown[];
  readonly type: number;
  readonly name: string;
  /** Memory of the file that was decoded. */
  readonly raw: Buffer;
}

/**
 * The float tensors of an ONNX file that are stored raw, as exporters write them; scalars are left out. Throws ResearchError
 * when there is none.
 */
export function weightTensors(file: Buffer): Tensor[] {
  let decoded: { readonly graph?: { readonly initializer: readonly Tensor[] } | null };
  try {
    decoded = Model.decode(file) as unknown as typeof decoded;
  } catch (cause) {
    const message = "The model file is no whole ONNX file: restore it.";
    throw new ResearchError("EXPLAIN_WEIGHTS_UNREADABLE", message, {}, cause);
  }
  const tensors = decoded.graph?.initializer ?? [];
  const weights = tensors.filter(
    ({ dims, type, raw }) => dims.length > 0 && type === FLOAT && raw.length > 0,
  );
  if (weights.length > 0) return weights;
  const message =
    "The model file stores no raw float tensors: its weights cannot be drawn anew; export it again.";
  throw new ResearchError("EXPLAIN_WEIGHTS_UNREADABLE", message);
}
