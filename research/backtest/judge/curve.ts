import type { CrisisResult } from "../backtest.ts";
import type { Outcome } from "../replay.ts";

/** What a policy is judged by: a column of an outcome, in USD. */
export const DAMAGES = ["badDebtUsd", "peakBadDebtUsd", "liquidatedUsd"] as const;
/** What tables call them where a share of each is shown. */
export const DAMAGE_HEADS: readonly string[] = ["bad debt left", "at its worst", "liquidated"];
export type Damage = (typeof DAMAGES)[number] & keyof Outcome;

/**
 * One policy over many crises.
 * @property capacityShare Borrow capacity withheld, as a share of all hours' capacity.
 * @property damageShare Damage as a share of the control's.
 */
export interface CurvePoint {
  readonly policy: number;
  readonly capacityShare: number;
  readonly damageShare: number;
}

/** What one crisis and the sum of many have in common. */
interface Sums {
  readonly hours: number;
  readonly control: Readonly<Record<Damage | "capacityHoursLost", number>>;
  readonly forecasters: Readonly<Record<string, readonly Sums["control"][]>>;
}

/** Adds crises up, each as often as its weight says. */
export function addUp(crises: readonly Sums[], weights: ArrayLike<number> = crises.map(() => 1)): Sums {
  const total = (of: (crisis: Sums) => number | undefined): number =>
    crises.reduce((sum, crisis, i) => sum + (weights[i] ?? 0) * (of(crisis) ?? NaN), 0);
  const outcome = (of: (crisis: Sums) => Sums["control"] | undefined): Sums["control"] => ({
    badDebtUsd: total((crisis) => of(crisis)?.badDebtUsd),
    peakBadDebtUsd: total((crisis) => of(crisis)?.peakBadDebtUsd),
    liquidatedUsd: total((crisis) => of(crisis)?.liquidatedUsd),
    capacityHoursLost: total((crisis) => of(crisis)?.capacityHoursLost),
  });
  const policies = Object.entries(crises[0]?.forecasters ?? {}).map(([id, all]) => [
    id,
    all.map((_, i) => outcome(({ forecasters }) => forecasters[id]?.[i])),
  ]);
  return {
    hours: total(({ hours }) => hours),
    control: outcome(({ control }) => control),
    forecasters: Object.fromEntries(policies) as Sums["forecasters"],
  };
}

export const sharesOf = ({ hours, forecasters }: Sums, forecaster: string): number[] =>
  (forecasters[forecaster] ?? []).map(({ capacityHoursLost }) => capacityHoursLost / hours);

/** Capacity withheld by each policy of a forecaster over some crises, as a share of all hours' capacity. */
export const capacityShares = (crises: readonly CrisisResult[], forecaster: string): number[] =>
  sharesOf(addUp(crises), forecaster);

/** A forecaster's curve over some crises, one point a policy; undefined where the control had no damage. */
export function curveOf(
  crises: readonly CrisisResult[],
  forecaster: string,
  damage: Damage,
): CurvePoint[] | undefined {
  const sums = addUp(crises);
  const full = sums.control[damage];
  if (!(full > 0)) return undefined;
  return sharesOf(sums, forecaster).map((capacityShare, i) => ({
    policy: crises[0]?.forecasters[forecaster]?.[i]?.policy ?? NaN,
    capacityShare,
    damageShare: (sums.forecasters[forecaster]?.[i]?.[damage] ?? NaN) / full,
  }));
}

/** A policy between two: `part` of the time the upper, else the lower; -1 is no policy at all, the control. */
export interface Mix {
  readonly lower: number;
  readonly upper: number;
  readonly part: number;
}

/**
 * The mix of two neighbouring policies that withholds exactly a share of capacity: straight lines between a curve's
 * points and to the control. Undefined past the last point: nothing is extrapolated.
 */
export function mixAt(shares: readonly number[], capacityShare: number): Mix | undefined {
  const points = [{ index: -1, share: 0 }, ...shares.map((share, index) => ({ index, share }))];
  points.sort((a, b) => a.share - b.share || b.index - a.index);
  const above = points.findIndex(({ share }) => share >= capacityShare);
  const [high, low] = [points[above], points[Math.max(0, above - 1)]];
  if (high === undefined || low === undefined) return undefined;
  const width = high.share - low.share;
  const part = width === 0 ? 1 : (capacityShare - low.share) / width;
  return { lower: low.index, upper: high.index, part };
}

/** What a mix does to a crisis or to many, in USD. */
export function damageOf(
  { control, forecasters }: Sums,
  forecaster: string,
  mix: Mix,
  damage: Damage,
): number {
  const at = (index: number): number =>
    (index < 0 ? control : forecasters[forecaster]?.[index])?.[damage] ?? NaN;
  return at(mix.lower) + mix.part * (at(mix.upper) - at(mix.lower));
}
