import { MAX_SPAN_HOURS } from "../../../scoring/features/engine.ts";
import { FEATURE_COUNT } from "../../../scoring/features/schema.ts";
import type { TensorMetadata, UncheckedSession } from "../../../scoring/inference/builds.ts";
import { FAR_OUTPUT, NEAR_OUTPUT } from "../../../scoring/inference/forecasters.ts";
import type { ModelManifest } from "../../../scoring/inference/manifest.ts";
import { isFreeDimension } from "../../../scoring/inference/runtime.ts";
import type { Report } from "./report.ts";

/** What is known of a model before its file is loaded. A manifest says all of it. */
export type Declared = Pick<ModelManifest, "gridBps"> & {
  readonly [Key in "input" | "output" | "steps" | "strideHours"]?: ModelManifest[Key] | undefined;
};

/** How a node calls a file. */
export interface Tensors extends Pick<ModelManifest, "steps" | "strideHours" | "gridBps"> {
  readonly input: string;
  /** The chances within a day, and then those within three days if the file gives them. */
  readonly outputs: readonly [string, ...string[]];
}

type Shape = readonly (number | string)[];

const formatShape = (shape: Shape): string =>
  `[${shape.map((size) => (isFreeDimension(size) ? "batch" : size)).join(", ")}]`;

const describe = (tensor: TensorMetadata): string =>
  `"${tensor.name}" is ${tensor.isTensor ? `${tensor.type} ${formatShape(tensor.shape)}` : "a sequence or a map"}`;

/** Reports on the input, the window and the outputs. Returns null if the file cannot be run as a node runs it. */
export function diagnoseTensors(
  session: UncheckedSession,
  declared: Declared,
  report: Report,
): Tensors | null {
  const input = diagnoseInput(session.inputs, declared, report);
  const outputs = diagnoseOutputs(session.outputs, declared, report);
  if (input === null) return null;

  const { name, steps } = input;
  const strideHours = diagnoseWindow(steps, declared.strideHours, report);
  if (strideHours === null || outputs === null) return null;

  return { input: name, outputs, steps, strideHours, gridBps: declared.gridBps };
}

function diagnoseInput(inputs: readonly TensorMetadata[], declared: Declared, report: Report) {
  const [input] = inputs;
  if (inputs.length !== 1 || input?.isTensor !== true) {
    const wanted = `A node gives one tensor, float32 [batch, steps, ${FEATURE_COUNT}]. Export the model with only that input.`;
    report.judge("input", [`${inputs.map(describe).join(", ") || "there is none"}. ${wanted}`]);
    return null;
  }

  const { name, type, shape } = input;
  const faults = [...findCommonFaults(type, shape), ...findWindowFaults(shape, declared.steps)];
  if (declared.input !== undefined && declared.input.name !== name)
    faults.push(`The manifest calls it "${declared.input.name}". Correct input.name there.`);

  const sentences = faults.map((fault) => `${describe(input)}. ${fault}`);
  return report.judge("input", sentences, describe(input)) ? { name, steps: Number(shape[1]) } : null;
}

function findCommonFaults(type: string, [batch]: Shape): readonly string[] {
  const faults: string[] = [];
  if (type !== "float32") faults.push("Nodes use float32. Export the model with that type.");
  if (batch !== undefined && !isFreeDimension(batch))
    faults.push("A node runs many windows at once. Make the first dimension dynamic.");

  return faults;
}

function findWindowFaults(shape: Shape, declaredSteps?: number): readonly string[] {
  const faults: string[] = [];
  const steps = shape[1];

  if (shape.length !== 3) {
    const wayOut = `If your model reads one row, declare [batch, 1, ${FEATURE_COUNT}] and put a Flatten in front, as docs/own-model.md shows.`;
    faults.push(`A node gives [batch, steps, ${FEATURE_COUNT}]. ${wayOut}`);
  } else if (isFreeDimension(steps) || steps === 0) {
    faults.push("The second dimension tells a node how many steps to give. Make it a fixed number from 1.");
  } else if (declaredSteps !== undefined && declaredSteps !== steps) {
    faults.push(`The manifest says ${declaredSteps} steps. Correct steps there.`);
  }

  if (shape.length > 1 && shape.at(-1) !== FEATURE_COUNT) {
    const wayOut = `Take all that "features" in dataset.json lists, in that order, and drop columns inside the graph.`;
    faults.push(`The last dimension must be the ${FEATURE_COUNT} features. ${wayOut}`);
  }

  return faults;
}

/** Returns the hours between two steps with which the file is run, or null if no node can build its window. */
function diagnoseWindow(steps: number, declaredStride: number | undefined, report: Report): number | null {
  const strideHours = declaredStride ?? 1;
  const span = (steps - 1) * strideHours;

  if (span > MAX_SPAN_HOURS) {
    const fault = `${steps} steps that are ${strideHours} h apart span ${span} h, and a node keeps only ${MAX_SPAN_HOURS} h. Train on a shorter window.`;
    report.judge("window", [fault]);
    return null;
  }

  if (steps === 1) report.judge("window", [], "the newest hour alone");
  else if (declaredStride !== undefined) report.judge("window", [], `${steps} steps, ${strideHours} h apart`);
  else
    report.skip("window", `the file does not say how far apart its ${steps} steps are. Add --stride-hours.`);

  return strideHours;
}

function diagnoseOutputs(all: readonly TensorMetadata[], declared: Declared, report: Report) {
  const { gridBps } = declared;
  const wantedName = declared.output?.name ?? NEAR_OUTPUT;
  const far = all.find(({ name }) => name === FAR_OUTPUT);
  const others = all.filter((output) => output !== far);
  const takesAnyName = declared.output === undefined && others.length === 1;
  const near = takesAnyName ? others[0] : others.find(({ name }) => name === wantedName);

  if (near === undefined) {
    const wanted = `Give that name to the chances of the falls, float32 [batch, ${gridBps.length}].`;
    const faults = others.flatMap((output) => (output.isTensor ? [] : findOutputFaults(output, gridBps)));
    report.judge("output", [
      `none is named "${wantedName}": ${all.map(describe).join(", ")}. ${wanted}`,
      ...faults,
    ]);
  }

  const fits = (output: TensorMetadata): boolean =>
    report.judge("output", findOutputFaults(output, gridBps), describe(output));
  const nearFits = near !== undefined && fits(near);
  const farFits = far === undefined || fits(far);
  if (!nearFits || !farFits) return null;

  if (far !== undefined) return [near.name, far.name] as const;
  report.skip(
    "72 hours",
    `there is no output "${FAR_OUTPUT}", so its node abstains on markets with that horizon.`,
  );
  return [near.name] as const;
}

function findOutputFaults(output: TensorMetadata, gridBps: readonly number[]): readonly string[] {
  if (!output.isTensor)
    return [`${describe(output)}. A node reads only tensors. In skl2onnx, pass options={"zipmap": False}.`];

  const { type, shape } = output;
  const faults = [...findCommonFaults(type, shape)];
  if (shape.length !== 2 || shape[1] !== gridBps.length) {
    const falls = gridBps.map((fall) => fall / 100).join(", ");
    const merged = ` skl2onnx may put a regressor's targets into one column: then end with a Reshape to [-1, ${gridBps.length}].`;
    const hint = shape[1] === 1 ? merged : "";
    faults.push(
      `A node reads [batch, ${gridBps.length}]. Give a column for each fall of at least ${falls} %.${hint}`,
    );
  }

  return faults.map((fault) => `${describe(output)}. ${fault}`);
}
