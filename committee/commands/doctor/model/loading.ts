import { messageOf } from "../../../lib/errors.ts";
import { BUILDS, openUnchecked } from "../../../scoring/inference/builds.ts";
import type { Build, UncheckedSession } from "../../../scoring/inference/builds.ts";
import { findRandomOperators, hasExternalWeights } from "./graph.ts";
import type { Report } from "./report.ts";

const NOT_ONNX =
  "this is no ONNX file, or it is cut short. Export or copy it again; a pickle or a checkpoint must be converted first.";
const EXTERNAL_WEIGHTS =
  "they lie in a separate file, which the model hash would not cover. Save the model as one file: onnx.save(onnx.load(OLD), NEW).";

/** What ONNX Runtime's errors mean for the author of a file. The first that matches is taken. */
const MEANINGS: readonly (readonly [RegExp, (found: readonly string[]) => string])[] = [
  [
    /protobuf parsing failed|No graph was found|ModelProto does not have a graph|Missing opset/,
    () => NOT_ONNX,
  ],
  [
    /IR version: (\d+), max supported IR version: (\d+)/,
    ([, own, most]) =>
      `the file has IR version ${own}, and nodes read at most ${most}. Set model.ir_version = 8 before you save it.`,
  ],
  [
    /Opset (\d+) is under development.* domain (\S+) is till opset (\d+)/,
    ([, own, domain, most]) =>
      `the file has opset ${own} of ${domain}, and nodes run at most ${most}. Export it for an older opset.`,
  ],
  [
    /(?<=No Op registered for )\S+|[^\s(]+(?=\(-?\d+\) is not a registered)/,
    ([name]) =>
      `nodes do not know the operator ${name}. Replace it with standard operators of the file's opset.`,
  ],
  [
    /Could not find an implementation for ([^\s(]+)/,
    ([, name]) =>
      `nodes cannot run the operator ${name} on the type that it gets here. Compute in float32, or replace the operator.`,
  ],
  [
    /Type 'tensor\(double\)' of .* of operator \((\S+)\)/,
    ([, name]) =>
      `the operator ${name} cannot take float64. Export the model in float32; in skl2onnx, pass X.astype("float32").`,
  ],
];

/** ONNX Runtime's error on one line, without the words that only the WebAssembly build puts before it. */
export const quoteError = (error: unknown): string =>
  messageOf(error)
    .replace(/^.*ERROR_MESSAGE: /, "")
    .replaceAll(/\s+/g, " ")
    .trim();

function explainRefusal(build: Build, error: unknown): string {
  const words = quoteError(error);
  for (const [pattern, explain] of MEANINGS) {
    const found = pattern.exec(words);
    if (found !== null) return explain(found);
  }

  return `the ${build} build of ONNX Runtime refuses the file (${words}). onnx.checker.check_model(model, full_check=True) may say more.`;
}

/** Loads a file on every build that this machine has, and reports what is wrong with its graph. Returns those that load it. */
export async function diagnoseLoading(
  bytes: Uint8Array,
  report: Report,
): Promise<readonly UncheckedSession[]> {
  const sessions: UncheckedSession[] = [];
  const faults: string[] = [];
  for (const build of BUILDS) {
    try {
      sessions.push(await openUnchecked(build, bytes));
    } catch (error) {
      faults.push(explainRefusal(build, error));
    }
  }

  if (faults.includes(NOT_ONNX)) {
    report.judge("format", [NOT_ONNX]);
    return sessions;
  }

  const isExternal = hasExternalWeights(bytes);
  report.judge("weights", isExternal ? [EXTERNAL_WEIGHTS] : []);

  const ownFaults = faults.filter((fault) => !(isExternal && /external.?data/i.test(fault)));
  const draws = findRandomOperators(bytes).map(
    (name) => `${name} draws random numbers, so nobody could recompute a score, even with a seed. Remove it.`,
  );
  const fact = `all are known to the ${BUILDS.join(" and the ")} build of ONNX Runtime`;
  report.judge("operators", [...ownFaults, ...draws], faults.length === 0 ? fact : undefined);

  if (!BUILDS.includes("native"))
    report.skip("native build", "this machine has none. Install onnxruntime-node to check that build too.");

  return sessions;
}
