import { outcomeFrom } from "../replay.ts";
import type { Outcome } from "../replay.ts";
import { partOf } from "./capacity.ts";

export type Spread = ReturnType<typeof spreadOf>;

/** Mean and range over drawings. */
export function spreadOf(values: readonly number[]) {
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  return { mean, min: Math.min(...values), max: Math.max(...values) };
}

/**
 * What is left of the control's damage: all drawings' over all drawings' of the control, with the range of the single
 * drawings in which the control had any. Null where it had none in any.
 */
export function shareOf(guarded: readonly number[], control: readonly number[]): Spread | null {
  const whole = control.reduce((sum, value) => sum + value, 0);
  if (!(whole > 0)) return null;
  const single = guarded.flatMap((value, draw) => {
    const alone = control[draw] ?? 0;
    return alone > 0 ? [value / alone] : [];
  });
  const left = guarded.reduce((sum, value) => sum + value, 0);
  return { mean: left / whole, min: Math.min(...single), max: Math.max(...single) };
}

/** Drawings in which the one left less, and more, than the other; a cent is no difference. */
export function scoreOf(ours: readonly number[], theirs: readonly number[]) {
  const gaps = ours.map((value, draw) => value - (theirs[draw] ?? NaN));
  return {
    less: gaps.filter((gap) => gap < -CENT).length,
    more: gaps.filter((gap) => gap > CENT).length,
  };
}

const CENT = 0.01;

/** One drawing of each window together, drawing by drawing: every column's sum. */
export function pooled(windows: readonly (readonly Outcome[])[]): Outcome[] {
  const [first = []] = windows;
  return first.map((_, draw) =>
    outcomeFrom((key) => windows.reduce((total, outcomes) => total + (outcomes[draw]?.[key] ?? NaN), 0)),
  );
}

/** Drawings of one window under the louder and the softer of two policies. */
export interface Pair {
  readonly loud: readonly Outcome[];
  readonly soft: readonly Outcome[];
}

/**
 * The part of the louder policies with which a mix of two loses in calm days, over some windows and all drawings, what
 * the reference does.
 */
export function partAtEqualLoss(pairs: readonly Pair[], reference: readonly (readonly Outcome[])[]): number {
  const lost = (windows: readonly (readonly Outcome[])[]): number =>
    windows.flat().reduce((sum, { calmCapacityHoursLost }) => sum + calmCapacityHoursLost, 0);
  return partOf(lost(pairs.map(({ loud }) => loud)), lost(pairs.map(({ soft }) => soft)), lost(reference));
}

/** The mix drawing by drawing: the louder policy in `part` of the time, else the softer. */
export function mixed({ loud, soft }: Pair, part: number): Outcome[] {
  return loud.map((one, draw) => {
    const other = soft[draw] ?? one;
    return outcomeFrom((key) => other[key] + part * (one[key] - other[key]));
  });
}
