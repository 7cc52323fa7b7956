import { improvement } from "../../../scripts/evaluation/metrics/bootstrap.ts";
import type { Blocks, Interval } from "../../../scripts/evaluation/metrics/bootstrap.ts";
import { mean } from "../../../scripts/evaluation/metrics/probability.ts";
import { said } from "../../../scripts/evaluation/sample.ts";
import { COMMITTEE, isRival } from "../../../scripts/evaluation/subjects.ts";
import type { Subject } from "../../../scripts/evaluation/subjects.ts";

/** What a subject's forecasts lost, row by row; less is better. */
export interface Lost extends Pick<Subject, "id" | "kind"> {
  readonly loss: Float64Array;
}

/** Judges the subjects by one loss. */
export function compareLosses(lost: readonly Lost[], blocks: Blocks) {
  const ours = lost.find(({ id }) => id === COMMITTEE)?.loss;
  const baselines = lost
    .filter(({ kind }) => kind === "baseline")
    .map(({ id, loss }) => ({ id, score: mean(loss) }));
  return {
    means: Object.fromEntries(lost.map(({ id, loss }) => [id, said(mean(loss))])),
    /** The best one on the judged rows themselves: chosen with hindsight, against ourselves. */
    bestBaseline: baselines.toSorted((a, b) => a.score - b.score)[0]?.id ?? null,
    /** The committee's relative improvement on every baseline and challenger. */
    against: Object.fromEntries(
      lost.flatMap(({ id, kind, loss }) =>
        ours === undefined || !isRival(kind) ? [] : [[id, rounded(improvement(ours, loss, blocks))] as const],
      ),
    ),
  };
}

/** An interval with six decimals; a bound that is no number becomes null. */
export function rounded({ mean: middle, lo, hi, reason }: Interval): Interval {
  const values = { mean: said(middle), lo: said(lo), hi: said(hi) };
  return reason === undefined ? values : { ...values, reason };
}
