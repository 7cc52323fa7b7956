import { percent } from "../../../lib/words.ts";
import { openUnchecked } from "../../../scoring/inference/builds.ts";
import type { UncheckedSession } from "../../../scoring/inference/builds.ts";
import { RISE } from "../../../scoring/inference/model.ts";
import { capAtOne, isChance, probabilityAt } from "../../../scoring/inference/score.ts";
import { listOperators } from "./graph.ts";
import { quoteError } from "./loading.ts";
import type { Report } from "./report.ts";
import type { Tensors } from "./tensors.ts";
import type { TrialWindow } from "./windows.ts";

/** A loaded file, and the windows on which it is tried. */
export interface Trial {
  readonly bytes: Uint8Array;
  readonly sessions: readonly UncheckedSession[];
  readonly tensors: Tensors;
  readonly windows: readonly TrialWindow[];
}

/** The chances of each window of a trial. */
type Rows = readonly Float32Array[];

/** What one build gives for one output. */
interface Runs {
  readonly output: string;
  readonly first: Rows;
  readonly second: Rows;
  readonly inFreshSession: Rows;
  /** Each window in a batch of its own, as `verify` runs it. */
  readonly alone: Rows;
}

/** `verify` accepts a score that is one basis point off. */
const TOLERANCE = 1e-4;

/** Runs the file on every build, and reports whether its results are chances that anybody can recompute. */
export async function diagnoseResults(trial: Trial, report: Report): Promise<void> {
  const all: Runs[] = [];
  for (const session of trial.sessions) {
    try {
      for (const output of trial.tensors.outputs) all.push(await runInEveryWay(session, output, trial));
    } catch (error) {
      const wayOut = "It must run on batches of any size: look for a fixed size in a Reshape.";
      report.judge("run", [
        `the model fails on the ${session.build} build (${quoteError(error)}). ${wayOut}`,
      ]);
      report.skip("results", "they cannot be checked until the model runs.");
      return;
    }
  }

  // The builds differ in the last digits, so the same fault would be told twice.
  const valueFaults = trial.tensors.outputs.flatMap((output) => {
    const ofBuilds = all.filter((runs) => runs.output === output).map((runs) => findValueFaults(runs, trial));
    return ofBuilds.find((faults) => faults.length > 0) ?? [];
  });
  const fact = `from 0 to 1, and never rising with the fall, on ${trial.windows.length} calm, crashing and extreme windows`;
  report.judge("chances", valueFaults.length > 0 ? valueFaults : findHorizonFaults(all, trial), fact);

  const repeatFaults = trial.tensors.outputs.flatMap((output) =>
    findRepeatFaults(
      all.filter((runs) => runs.output === output),
      trial,
    ),
  );
  const faults = repeatFaults.length > 0 ? repeatFaults : await findDropoutFaults(trial);
  report.judge("repeatability", faults, "the same scores in every run, session and batch");
}

/** ONNX Runtime's optimiser removes most Dropout, also in training mode. Another version of it need not. */
async function findDropoutFaults({ bytes, sessions, tensors, windows }: Trial): Promise<readonly string[]> {
  const build = sessions[0]?.build;
  if (build === undefined || !listOperators(bytes).includes("Dropout")) return [];

  const batch = windows.map(({ values }) => values);
  const session = await openUnchecked(build, bytes, { isOptimised: false });
  try {
    for (const output of tensors.outputs) {
      if (isSame(await session.run(batch, output), await session.run(batch, output))) continue;
      return [
        `Dropout is in training mode, so "${output}" differs between two runs of the graph as it is written. Export the model in evaluation mode.`,
      ];
    }
    return [];
  } finally {
    await session.close();
  }
}

async function runInEveryWay(session: UncheckedSession, output: string, trial: Trial): Promise<Runs> {
  const windows = trial.windows.map(({ values }) => values);
  const width = trial.tensors.gridBps.length;

  const run = async (on: UncheckedSession, batch: readonly Float32Array[]): Promise<Rows> => {
    const values = await on.run(batch, output);
    if (values.length !== batch.length * width)
      throw new Error(
        `"${output}" has ${values.length} values for ${batch.length} windows, not ${width} for each`,
      );
    return batch.map((_, row) => values.slice(row * width, (row + 1) * width));
  };

  const first = await run(session, windows);
  const second = await run(session, windows);

  const alone: Float32Array[] = [];
  for (const window of windows) alone.push(...(await run(session, [window])));

  const fresh = await openUnchecked(session.build, trial.bytes);
  const inFreshSession = await run(fresh, windows).finally(() => fresh.close());

  return { output, first, second, inFreshSession, alone };
}

/** Each test is given a chance, and the chance of the next smaller fall. */
const VALUE_RULES: readonly {
  readonly isBroken: (chance: number, before: number) => boolean;
  readonly tell: (chance: number, before: number) => string;
  readonly wayOut: string;
}[] = [
  {
    isBroken: (chance) => Number.isNaN(chance),
    tell: () => "gives NaN",
    wayOut: "Look for a division by 0, an overflow, or a logarithm or root of a negative number.",
  },
  {
    isBroken: (chance) => !Number.isNaN(chance) && !isChance(chance),
    tell: (chance) => `gives ${formatChance(chance)}, which is outside 0 to 1,`,
    wayOut: "End the graph with a Sigmoid or a Clip.",
  },
  {
    isBroken: (chance, before) => capAtOne(chance) > before + RISE,
    tell: (chance, before) => `rises from ${formatChance(before)} to ${formatChance(chance)}`,
    wayOut:
      "A larger fall cannot be more likely. Each column must be the chance of at least its fall, the smallest fall first.",
  },
];

/** Enough digits to tell the next float32 above 1 from 1. */
const formatChance = (chance: number): string => String(Number(chance.toPrecision(8)));

function findValueFaults({ output, first }: Runs, { windows, tensors }: Trial): readonly string[] {
  return VALUE_RULES.flatMap(({ isBroken, tell, wayOut }) => {
    const breaches = first.flatMap((row, at) => {
      const column = row.findIndex((chance, i) => isBroken(chance, row[i - 1] ?? NaN));
      if (column < 0) return [];

      const what = tell(row[column] ?? NaN, row[column - 1] ?? NaN);
      return `${what} for a fall of ${percent(tensors.gridBps[column] ?? NaN)} on ${windows[at]?.name ?? ""}`;
    });

    const [example] = breaches;
    if (example === undefined) return [];
    return `"${output}" ${example} (${breaches.length} of ${windows.length} windows fail so). ${wayOut}`;
  });
}

/** A fall within a day is also one within three days. The first two runs are the two outputs of one build. */
function findHorizonFaults([near, far]: readonly Runs[], { windows, tensors }: Trial): readonly string[] {
  if (tensors.outputs.length < 2 || near === undefined || far === undefined) return [];

  const window = windows.find((_, at) =>
    far.first[at]?.some((chance, i) => chance < (near.first[at]?.[i] ?? NaN) - TOLERANCE),
  );
  if (window === undefined) return [];

  const wayOut = "Check that the outputs are not swapped, or take the Max of both for the longer horizon.";
  return [`"${far.output}" is below "${near.output}" on ${window.name}. ${wayOut}`];
}

const isSame = (a: Float32Array, b: Float32Array): boolean => a.every((chance, i) => Object.is(chance, b[i]));

/** Only the first cause is named, because a result that changes between runs differs in every other comparison too. */
function findRepeatFaults(ofBuilds: readonly Runs[], { windows, tensors }: Trial): readonly string[] {
  const isClose = (a: Float32Array, b: Float32Array): boolean => haveSameScores(a, b, tensors.gridBps);

  const drawn = "Remove what is random, such as Dropout in training mode.";
  const mixed =
    "`verify` runs each window alone. Remove what mixes windows, such as a mean or a Softmax over the batch.";
  const rounded = "Nodes and `verify` may run either. Avoid steps that magnify rounding errors.";
  const reference = ofBuilds[0]?.alone ?? [];
  const comparisons = ofBuilds.flatMap(({ output, first, second, inFreshSession, alone }) => [
    { output, a: first, b: second, agree: isSame, how: "between two runs", wayOut: drawn },
    { output, a: first, b: inFreshSession, agree: isSame, how: "between two sessions", wayOut: drawn },
    { output, a: first, b: alone, agree: isClose, how: "with the other windows of the batch", wayOut: mixed },
    {
      output,
      a: first,
      b: reference,
      agree: isClose,
      how: "between the native and the WebAssembly build",
      wayOut: rounded,
    },
  ]);

  for (const { output, a, b, agree, how, wayOut } of comparisons) {
    const window = windows.find((_, at) => !agree(a[at] as Float32Array, b[at] as Float32Array));
    if (window !== undefined) return [`"${output}" differs ${how}, on ${window.name}. ${wayOut}`];
  }

  return [];
}

/** Compares the scores of the grid's falls and of those halfway between, where log-odds magnify a difference near 0 or 1. */
function haveSameScores(a: Float32Array, b: Float32Array, gridBps: readonly number[]): boolean {
  const areChances = [...a, ...b].every(isChance);
  if (!areChances)
    return a.every(
      (value, i) => !(Math.abs(value - (b[i] ?? NaN)) > TOLERANCE * Math.max(1, Math.abs(value))),
    );

  const falls = gridBps.flatMap((fall, i) => [fall, (fall + (gridBps[i + 1] ?? fall)) / 2]);
  return falls.every(
    (fall) =>
      Math.abs(
        probabilityAt(a.map(capAtOne), gridBps, fall) - probabilityAt(b.map(capAtOne), gridBps, fall),
      ) < TOLERANCE,
  );
}
