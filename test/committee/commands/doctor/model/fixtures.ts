import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import protobuf from "protobufjs";
import { diagnoseModel } from "../../../../../committee/commands/doctor/model/diagnose.ts";
import type { ModelRequest } from "../../../../../committee/commands/doctor/model/diagnose.ts";
import { FEATURE_COUNT, featureIndex } from "../../../../../committee/scoring/features/schema.ts";

/** Made by `python docs/own-model/logistic.py dataset logistic.onnx`, with the versions that docs/own-model.md names. */
export const SCIKIT_LEARN_FILE: string = join(import.meta.dirname, "logistic.onnx");

/** As much of onnx.proto as these tests write. */
const MODEL = protobuf
  .parse(
    `syntax = "proto2";
    message Model { optional int64 ir = 1; optional Graph graph = 7; repeated Opset opsets = 8; }
    message Opset { optional string domain = 1; optional int64 version = 2; }
    message Graph { repeated Node nodes = 1; optional string name = 2; repeated Tensor constants = 5;
      repeated Value inputs = 11; repeated Value outputs = 12; }
    message Node { repeated string inputs = 1; repeated string outputs = 2; optional string op = 4;
      repeated Attribute attributes = 5; optional string domain = 7; }
    message Attribute { optional string name = 1; optional float f = 2; optional int64 i = 3; optional Graph g = 6;
      repeated int64 ints = 8; optional int32 type = 20; }
    message Tensor { repeated int64 dims = 1; optional int32 type = 2; repeated float floats = 4 [packed = true];
      repeated int32 flags = 5 [packed = true]; repeated int64 ints = 7 [packed = true]; optional string name = 8;
      repeated Entry external = 13; optional int32 location = 14; }
    message Entry { optional string key = 1; optional string value = 2; }
    message Value { optional string name = 1; optional Type type = 2; }
    message Type { optional TensorType tensor = 1; }
    message TensorType { optional int32 type = 1; optional Shape shape = 2; }
    message Shape { repeated Dim dims = 1; }
    message Dim { optional int64 size = 1; optional string name = 2; }`,
  )
  .root.lookupType("Model");

export const TYPES = { float32: 1, int64: 7, bool: 9, float64: 11 } as const;
const FALLS = 9;

/** A null dimension is free and has no name. */
type Dims = readonly (number | string | null)[];

export function aValue(name: string, dims: Dims, type: number = TYPES.float32): object {
  const toDim = (dim: Dims[number]) => (typeof dim === "number" ? { size: dim } : { name: dim });
  return { name, type: { tensor: { type, shape: { dims: dims.map(toDim) } } } };
}

export const aNode = (
  op: string,
  inputs: readonly string[],
  output: string,
  ...attributes: readonly object[]
) => ({
  op,
  inputs,
  outputs: [output],
  attributes,
});

export const floatAttribute = (name: string, f: number) => ({ name, f, type: 1 });
export const intAttribute = (name: string, i: number) => ({ name, i, type: 2 });
export const graphAttribute = (name: string, g: object) => ({ name, g, type: 5 });
export const intsAttribute = (name: string, ints: readonly number[]) => ({ name, ints, type: 7 });

export const aNumber = (name: string, value: number) => ({ name, type: TYPES.float32, floats: [value] });
export const aFlag = (name: string, value: boolean) => ({ name, type: TYPES.bool, flags: [Number(value)] });

export interface FileParts {
  readonly steps?: number;
  /** The feature whose sum over the window is the tensor "sum", in every column. */
  readonly feature?: string;
  readonly inputs?: readonly object[];
  readonly outputs?: readonly object[];
  /** These lead from the tensors "sum", "odds" and "chances" to the outputs. */
  readonly nodes?: readonly object[];
  readonly constants?: readonly object[];
  readonly ir?: number;
  readonly opset?: number;
}

const encode = (graph: object, { ir = 8, opset = 17 }: FileParts = {}): Uint8Array => {
  const opsets = [{ version: opset }, { domain: "ai.onnx.ml", version: 1 }, { domain: "my.ops", version: 1 }];
  return MODEL.encode(MODEL.fromObject({ ir, opsets, graph: { name: "test", ...graph } })).finish();
};

/** Protobuf merges a message that follows another, so these parts are added to the file's graph. */
export const extendFile = (
  file: Uint8Array,
  graph: Pick<FileParts, "nodes" | "constants" | "outputs">,
): Uint8Array => Buffer.concat([file, MODEL.encode(MODEL.fromObject({ graph })).finish()]);

/** A regression on one feature. Without any parts, it is a file that nodes can run. */
export function aFile(parts: FileParts = {}): Uint8Array {
  const { steps = 1, feature = "volRatio24", constants = [] } = parts;
  const size = steps * FEATURE_COUNT;
  const weights = Array.from({ length: size * FALLS }, (_, i) =>
    Number(Math.floor(i / FALLS) % FEATURE_COUNT === featureIndex(feature)),
  );

  const graph = {
    inputs: parts.inputs ?? [aValue("window", ["batch", steps, FEATURE_COUNT])],
    outputs: parts.outputs ?? [aValue("probability", ["batch", FALLS])],
    constants: [
      { name: "weights", type: TYPES.float32, dims: [size, FALLS], floats: weights },
      {
        name: "bias",
        type: TYPES.float32,
        dims: [FALLS],
        floats: Array.from({ length: FALLS }, (_, i) => -i),
      },
      ...constants,
    ],
    nodes: [
      aNode("Flatten", ["window"], "row"),
      aNode("MatMul", ["row", "weights"], "sum"),
      aNode("Add", ["sum", "bias"], "odds"),
      aNode("Sigmoid", ["odds"], "chances"),
      ...(parts.nodes ?? [aNode("Identity", ["chances"], "probability")]),
    ],
  };
  return encode(graph, parts);
}

/** A file whose output is its input, which may therefore have any shape and type. */
export const anEcho = (dims: Dims, type?: number): Uint8Array =>
  encode({
    inputs: [aValue("X", dims, type)],
    outputs: [aValue("variable", dims, type)],
    nodes: [aNode("Identity", ["X"], "variable")],
  });

/** What the doctor says. `faults` are the lines that begin with FAIL, without that word. */
export async function examine(request: ModelRequest) {
  const lines: string[] = [];
  const isWell = await diagnoseModel(request, (line) => lines.push(line));
  const faults = lines.filter((line) => line.startsWith("FAIL")).map((line) => line.replace(/^FAIL +/, ""));

  return { isWell, faults, text: lines.join("\n") };
}

/** Gives each test of a suite an empty folder. */
export function useFolder() {
  let folder = "";
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "breakwater-own-model-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  const pathOf = (name: string): string => join(folder, name);
  const write = (bytes: Uint8Array | string, name = "own.onnx"): string => {
    writeFileSync(pathOf(name), bytes);
    return pathOf(name);
  };
  return { pathOf, write };
}
