import { fieldsOf } from "../../../scoring/inference/forecasters.ts";

type Message =
  "model" | "function" | "graph" | "node" | "attribute" | "sparse" | "tensor" | "operator" | "external";

/** The numbers of the fields of onnx.proto that lead to a node's `op_type`, or to a tensor's `external_data`. */
const FIELDS: Readonly<Record<Message, Readonly<Record<number, Message>>>> = {
  model: { 7: "graph", 25: "function" },
  function: { 7: "node" },
  graph: { 1: "node", 5: "tensor", 15: "sparse" },
  node: { 4: "operator", 5: "attribute" },
  attribute: { 5: "tensor", 6: "graph", 10: "tensor", 11: "graph", 22: "sparse" },
  sparse: { 1: "tensor", 2: "tensor" },
  tensor: { 13: "external" },
  operator: {},
  external: {},
};

const RANDOM_OPERATORS: ReadonlySet<string> = new Set([
  "Bernoulli",
  "Multinomial",
  "RandomNormal",
  "RandomNormalLike",
  "RandomUniform",
  "RandomUniformLike",
]);

/** Every message of the wanted kind in an ONNX file, also in the bodies of loops, branches and functions. */
function* findAll(wanted: Message, bytes: Uint8Array, kind: Message = "model"): Generator<Uint8Array> {
  for (const [number, inner] of fieldsOf(bytes)) {
    const innerKind = FIELDS[kind][number];
    if (innerKind === wanted) yield inner;
    else if (innerKind !== undefined) yield* findAll(wanted, inner, innerKind);
  }
}

/**
 * The native build looks for such weights in the working directory, so it may load a file whose hash does not cover them.
 */
export const hasExternalWeights = (onnx: Uint8Array): boolean => [...findAll("external", onnx)].length > 0;

/** The names of the operators that a file uses, each once. */
export function listOperators(onnx: Uint8Array): readonly string[] {
  const text = new TextDecoder();
  return [...new Set([...findAll("operator", onnx)].map((name) => text.decode(name)))];
}

/** Running a file twice would miss a draw that only seldom changes the result. */
export const findRandomOperators = (onnx: Uint8Array): readonly string[] =>
  listOperators(onnx).filter((name) => RANDOM_OPERATORS.has(name));
