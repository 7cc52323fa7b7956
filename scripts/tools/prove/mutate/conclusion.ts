/** Of the mutants that nobody showed to be equivalent. */
const GOAL = 0.95;

export interface Counts {
  readonly killed: number;
  readonly survived: number;
  /** Mutants that the run was to try, and all that there are. */
  readonly chosen: number;
  readonly all: number;
  /** Whether the chosen ones were drawn at random. */
  readonly isSample: boolean;
}

/** The last line of a run, and whether it passed. A mutant without a verdict is never taken for killed. */
export function conclusionOf({ killed, survived, chosen, all, isSample }: Counts): {
  line: string;
  passed: boolean;
} {
  const tried = killed + survived;
  const isWhole = tried === chosen && tried > 0;
  const [low, high] = boundsOf(killed, tried).map((share) => (100 * share).toFixed(1));
  // Constants are tried last, so a sample that was cut short is no longer random.
  const bounds = isSample && isWhole ? ` (95 % bounds for all: ${low ?? ""} to ${high ?? ""} %)` : "";
  const meetsGoal = killed >= GOAL * tried;
  const faults = [
    ...(tried < chosen
      ? [`${chosen - tried} of the ${chosen} that were chosen are untried: run it again to go on.`]
      : []),
    ...(chosen === 0 ? ["No mutant was chosen."] : []),
    ...(meetsGoal ? [] : [`That is less than ${100 * GOAL} % killed: tests are missing.`]),
  ];
  const line = [
    `${killed} of ${tried} tried mutants killed${bounds}; ${all - tried} of ${all} have no verdict.`,
    ...faults,
  ];
  return { line: line.join(" "), passed: isWhole && meetsGoal };
}

/** Wilson's interval at 95 %. */
function boundsOf(hits: number, count: number): readonly number[] {
  const z = 1.96;
  const middle = (hits + (z * z) / 2) / (count + z * z);
  const half = (z * Math.sqrt((hits * (count - hits)) / count + (z * z) / 4)) / (count + z * z);
  return [middle - half, middle + half];
}
