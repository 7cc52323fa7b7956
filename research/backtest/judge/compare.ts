import { drawBlocks } from "../../../scripts/evaluation/metrics/bootstrap.ts";
import type { CrisisResult } from "../backtest.ts";
import { addUp, capacityShares, damageOf, DAMAGES, mixAt, sharesOf } from "./curve.ts";
import type { Damage } from "./curve.ts";
import { COMMITTEE, SCALES } from "../policies.ts";
import { REPLAYED } from "../replays/windows.ts";
import { LEAD_IN_DAYS } from "../window.ts";

/** A difference with its 90 % bootstrap bounds over crises; null where the resamples do not say. */
export interface Interval {
  readonly mean: number;
  readonly lo: number | null;
  readonly hi: number | null;
}

const DAY_S = 86_400;
const RESAMPLES = 1_000;
/** Fixed, so that a second run prints the same bounds. */
const SEED = 20_260_101;
/** Fewer resamples with an answer than this give no bounds. */
const ENOUGH = 0.9;

/**
 * Compares a forecaster with every other one at equal capacity lost: by damage, one comparison a share of capacity; null
 * where the control had no such damage.
 */
export function compare(
  crises: readonly CrisisResult[],
  reference: string,
  capacityShares: readonly number[],
) {
  const ids = Object.keys(crises[0]?.forecasters ?? {});
  // The mixes do not depend on the damage: found once for each resample and share.
  const withMixes = (sums: ReturnType<typeof addUp>) => {
    const shares = ids.map((id) => sharesOf(sums, id));
    return { sums, mixes: capacityShares.map((share) => shares.map((of) => mixAt(of, share))) };
  };
  const all = withMixes(addUp(crises));
  const resampled = drawBlocks(crises.length, RESAMPLES, SEED).map((weights) =>
    withMixes(addUp(crises, weights)),
  );
  /** Damage left by each forecaster as a share of the control's; undefined where its curve does not reach. */
  const left = ({ sums, mixes }: typeof all, i: number, damage: Damage): (number | undefined)[] => {
    const full = sums.control[damage];
    return ids.map((id, forecaster) => {
      const mix = mixes[i]?.[forecaster];
      return mix === undefined || !(full > 0) ? undefined : damageOf(sums, id, mix, damage) / full;
    });
  };
  const of = (damage: Damage) => {
    if (!(all.sums.control[damage] > 0)) return null;
    return capacityShares.map((capacityShare, i) => {
      const draws = resampled.map((one) => left(one, i, damage));
      return { capacityShare, ...against(ids, reference, left(all, i, damage), draws) };
    });
  };
  const [badDebtUsd, peakBadDebtUsd, liquidatedUsd] = [of(DAMAGES[0]), of(DAMAGES[1]), of(DAMAGES[2])];
  return { badDebtUsd, peakBadDebtUsd, liquidatedUsd };
}

type Difference = (ours: number | undefined, theirs: number | undefined) => number | undefined;

const lessOf: Difference = (ours, theirs) =>
  ours === undefined || theirs === undefined || theirs <= 0 ? undefined : 1 - ours / theirs;

const pointsOf: Difference = (ours, theirs) =>
  ours === undefined || theirs === undefined ? undefined : theirs - ours;

function against(
  ids: readonly string[],
  reference: string,
  shares: readonly (number | undefined)[],
  draws: readonly (readonly (number | undefined)[])[],
) {
  const own = ids.indexOf(reference);
  const intervals = (of: Difference) =>
    Object.fromEntries(
      ids.flatMap((id, other): [string, Interval | null][] => {
        if (other === own) return [];
        const mean = of(shares[own], shares[other]);
        if (mean === undefined) return [[id, null]];
        return [[id, { mean, ...bounds(draws.flatMap((some) => of(some[own], some[other]) ?? [])) }]];
      }),
    );
  return {
    /** Damage as a share of the control's; null where a forecaster's curve does not reach so far. */
    damageShare: Object.fromEntries(ids.map((id, i) => [id, shares[i] ?? null])),
    /** 1 - ours / theirs: the part of another's damage that the reference avoids. */
    less: intervals(lessOf),
    /** theirs - ours, as shares of the control's damage: does not explode where theirs is next to nothing. */
    points: intervals(pointsOf),
  };
}

function bounds(draws: readonly number[]): { lo: number | null; hi: number | null } {
  if (draws.length < RESAMPLES * ENOUGH) return { lo: null, hi: null };
  const sorted = draws.toSorted((a, b) => a - b);
  const at = (q: number): number => sorted[Math.round(q * (sorted.length - 1))] ?? NaN;
  return { lo: at(0.05), hi: at(0.95) };
}

/** Shares of all borrow capacity at which forecasters are compared, besides the committee's own as deployed. */
const CAPACITY_SHARES = [0.005, 0.01, 0.02, 0.04, 0.08];

/** Crises that are judged together. */
export type Group = ReturnType<typeof groupOf>;

/**
 * All crises; all but the one in which the control lost most, since one crisis must not carry the verdict; and apart from
 * each other those before and after the date up to which models were fitted;
 * and the same for the windows of --replays and all that lies outside them.
 */
export function groupsOf(crises: readonly CrisisResult[], fittedUntil: number): Group[] {
  const worst = crises.toSorted((a, b) => b.control.badDebtUsd - a.control.badDebtUsd)[0];
  const before = crises.filter(({ from }) => from < fittedUntil);
  const after = crises.filter(({ from }) => from >= fittedUntil);
  const groups: [string, readonly CrisisResult[]][] = [["all crises", crises]];
  if (worst !== undefined && crises.length > 1) {
    groups.push([`all but ${worst.name}`, crises.filter((crisis) => crisis !== worst)]);
  }
  if (before.length > 0 && after.length > 0) {
    groups.push(["before the fits' last date", before], ["after the fits' last date", after]);
  }
  const replayed = crises.filter(({ name }) => REPLAYED.includes(name));
  const apart = crises.filter((one) =>
    replayed.every(({ from, to }) => one.to <= from - LEAD_IN_DAYS * DAY_S || one.from >= to),
  );
  if (replayed.length > 0 && apart.length > 0) {
    groups.push(["the replayed windows", replayed], ["apart from the replayed windows", apart]);
  }
  return groups.map(([name, some]) => groupOf(name, some));
}

function groupOf(name: string, crises: readonly CrisisResult[]) {
  const deployedShare = capacityShares(crises, COMMITTEE)[SCALES.indexOf(1)] ?? 0;
  return {
    name,
    crises: crises.map((crisis) => crisis.name),
    /** What the committee withholds with the bands as deployed: the first share that is compared. */
    deployedShare,
    comparisons: compare(crises, COMMITTEE, [deployedShare, ...CAPACITY_SHARES]),
  };
}
