import { interval, ratioWithin } from "../../../scripts/evaluation/metrics/bootstrap.ts";
import type { Blocks, Interval } from "../../../scripts/evaluation/metrics/bootstrap.ts";
import { sumOf } from "./outcome.ts";
import type { Measure, Outcome } from "./outcome.ts";
import { PLACES } from "./trials.ts";
import type { Tried } from "./trials.ts";

const DRAWS = 2_000;

const blocksOf = (count: number): Blocks => ({
  unit: "window",
  count,
  of: Uint16Array.from({ length: count }, (_, i) => i),
});

/** The sum of one policy less that of another, with 90 % bounds over the crises. Both have an outcome for each. */
export function differenceOf(ours: readonly Outcome[], theirs: readonly Outcome[], key: Measure): Interval {
  const gaps = ours.map((one, i) => one[key] - (theirs[i]?.[key] ?? NaN));
  const sum = (counts?: Float64Array): number =>
    gaps.reduce((all, gap, i) => all + gap * (counts?.[i] ?? 1), 0);
  return interval(sum(), blocksOf(gaps.length), DRAWS, sum);
}

/** The same as a share of the other's sum. */
export function changeOf(ours: readonly Outcome[], theirs: readonly Outcome[], key: Measure): Interval {
  const gaps = ours.map((one, i) => one[key] - (theirs[i]?.[key] ?? NaN));
  return ratioWithin(
    gaps,
    theirs.map((one) => one[key]),
    blocksOf(gaps.length),
    DRAWS,
  );
}

/**
 * The one fixed trigger that sells as much as a policy over all the crises, as a mix of the two that were played around it.
 * Where there are no such two it is the nearest.
 */
export function sellingAsMuch(crises: readonly Pick<Tried, "fixed">[], policy: readonly Outcome[]) {
  const wantedUsd = sumOf(policy).soldUsd;
  const overUsd = PLACES.map(
    (_, p) => sumOf(crises.flatMap(({ fixed }) => fixed[p] ?? [])).soldUsd - wantedUsd,
  );
  const weights = weightsOf(overUsd);
  return {
    place: PLACES.reduce((sum, place, p) => sum + place * (weights[p] ?? 0), 0),
    outcomes: crises.map(({ fixed }) => sumOf(fixed, (p) => weights[p] ?? 0)),
  };
}

/** Weights under which the values cancel. */
function weightsOf(values: readonly number[]): number[] {
  const first = values.findIndex((value, i) => value * (values[i + 1] ?? NaN) < 0);
  const [low, high] = [values[first], values[first + 1]];
  if (low !== undefined && high !== undefined)
    return values.map((_, i) => (i === first ? high : i === first + 1 ? -low : 0) / (high - low));
  const distances = values.map((value) => Math.abs(value));
  return values.map((_, i) => (i === distances.indexOf(Math.min(...distances)) ? 1 : 0));
}

/** By how much a measure must be higher to count: less is rounding. */
const HARMS = { paidUsd: 0.5, badDebtUsd: 0.5, worstBadDebtUsd: 0.5, usersLiquidated: 1e-6 } as const;

/** The measures by which a pool is worse off than another. */
export const harmsOf = (ours: Outcome, theirs: Outcome): Measure[] =>
  (Object.keys(HARMS) as (keyof typeof HARMS)[]).filter((key) => !(ours[key] - theirs[key] <= HARMS[key]));
