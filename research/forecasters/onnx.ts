import protobuf from "protobufjs";
import {
  EXCESS_OUTPUT,
  FAR_OUTPUT,
  FORECASTER_INPUT,
  NEAR_OUTPUT,
} from "../../committee/scoring/inference/forecasters.ts";
import type { Design, Regressions } from "./fit.ts";

/** As much of onnx.proto as a forecaster takes. */
const MODEL = protobuf
  .parse(
    `syntax = "proto2";
    message Model { optional int64 ir = 1; optional Graph graph = 7; repeated Opset opsets = 8; }
    message Opset { optional int64 version = 2; }
    message Graph { repeated Node nodes = 1; optional string name = 2; repeated Tensor constants = 5;
      repeated Value inputs = 11; repeated Value outputs = 12; }
    message Node { repeated string inputs = 1; repeated string outputs = 2; optional string op = 4; }
    message Tensor { repeated int64 dims = 1; optional int32 type = 2; repeated float values = 4 [packed = true];
      optional string name = 8; }
    message Value { optional string name = 1; optional Type type = 2; }
    message Type { optional TensorType tensor = 1; }
    message TensorType { optional int32 type = 1; optional Shape shape = 2; }
    message Shape { repeated Dim dims = 1; }
    message Dim { optional int64 size = 1; optional string name = 2; }`,
  )
  .root.lookupType("Model");

const FLOAT = 1;

/** A fitted forecaster. */
export interface Fitted {
  readonly design: Design;
  readonly near: Regressions;
  readonly far: Regressions;
  /** Of each input in the hours that it was fitted on. */
  readonly least: readonly number[];
  readonly most: readonly number[];
}

const node = (op: string, inputs: readonly string[], output: string) => ({ op, inputs, outputs: [output] });
const matrix = (name: string, rows: readonly (readonly number[])[]) => ({
  name,
  type: FLOAT,
  dims: [rows.length, rows[0]?.length ?? 0],
  values: rows.flat(),
});
const valueOf = (name: string, ...sizes: number[]) => ({
  name,
  type: { tensor: { type: FLOAT, shape: { dims: [{ name: "batch" }, ...sizes.map((size) => ({ size }))] } } },
});

/** A chain's chances in the order of the grid. ln sigmoid(z) = -softplus(-z), and a matrix of ones adds these up. */
function chainOf(output: string, chain: Regressions, isWorstFirst: boolean) {
  const [bias = [], ...weights] = (chain[0] ?? []).map((_, i) => chain.map((event) => -(event[i] ?? 0)));
  const levelOf = (column: number): number => (isWorstFirst ? chain.length - 1 - column : column);
  const sums = chain.map((_, level) => chain.map((__, column) => (level <= levelOf(column) ? -1 : 0)));
  const own = (name: string): string => `${output}.${name}`;
  return {
    constants: [matrix(own("weights"), weights), matrix(own("bias"), [bias]), matrix(own("sums"), sums)],
    nodes: [
      node("Gemm", ["row", own("weights"), own("bias")], own("odds")),
      node("Softplus", [own("odds")], own("losses")),
      node("MatMul", [own("losses"), own("sums")], own("logs")),
      node("Exp", [own("logs")], output),
    ],
  };
}

/** The chances of separate regressions in the order of the grid. Each matrix of picks moves them by one more event. */
function separateOf(output: string, regressions: Regressions, isWorstFirst: boolean) {
  const [bias = [], ...weights] = (regressions[0] ?? []).map((_, i) =>
    regressions.map((event) => event[i] ?? 0),
  );
  const levels = [...regressions.keys()];
  const columns = isWorstFirst ? levels.toReversed() : levels;
  const pick = (shift: number): number[][] =>
    levels.map((level) => columns.map((column) => Number(level === Math.max(0, column - shift))));
  const own = (name: string): string => `${output}.${name}`;

  return {
    constants: [
      matrix(own("weights"), weights),
      matrix(own("bias"), [bias]),
      ...levels.map((shift) => matrix(own(`picks${shift}`), pick(shift))),
    ],
    nodes: [
      node("Gemm", ["row", own("weights"), own("bias")], own("odds")),
      node("Sigmoid", [own("odds")], own("chances")),
      ...levels.map((shift) => node("MatMul", [own("chances"), own(`picks${shift}`)], own(`milder${shift}`))),
      node(
        "Min",
        levels.map((shift) => own(`milder${shift}`)),
        output,
      ),
    ],
  };
}

/** The ONNX file of a forecaster, with the tensors that committee/scoring/inference/forecasters.ts names. */
export function toOnnx(
  name: string,
  { design, near, far, least, most }: Fitted,
  isWorstFirst: boolean,
): Uint8Array {
  const partOf = design === "chain" ? chainOf : separateOf;
  const chains = [partOf(NEAR_OUTPUT, near, isWorstFirst), partOf(FAR_OUTPUT, far, isWorstFirst)];
  const sides = least.map((_, i) => [1, -1].flatMap((sign) => least.map((__, j) => (i === j ? sign : 0))));
  const graph = {
    name,
    inputs: [valueOf(FORECASTER_INPUT, 1, least.length)],
    outputs: [
      valueOf(NEAR_OUTPUT, near.length),
      valueOf(FAR_OUTPUT, far.length),
      valueOf(EXCESS_OUTPUT, 2 * least.length),
    ],
    constants: [
      ...chains.flatMap(({ constants }) => constants),
      matrix("sides", sides),
      matrix("bounds", [[...most.map((value) => -value), ...least]]),
    ],
    nodes: [
      node("Flatten", [FORECASTER_INPUT], "row"),
      ...chains.flatMap(({ nodes }) => nodes),
      node("Gemm", ["row", "sides", "bounds"], EXCESS_OUTPUT),
    ],
  };
  return MODEL.encode(MODEL.fromObject({ ir: 8, opsets: [{ version: 17 }], graph })).finish();
}
