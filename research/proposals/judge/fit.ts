import { RULES } from "../../../committee/proposals/rules/rules.ts";
import type { RuleId } from "../../../committee/proposals/rules/rules.ts";
import type { RuleRate, RuleRates } from "../../../committee/proposals/calibration.ts";
import type { Findings } from "../../../committee/proposals/score.ts";
import type { ProposalSnapshot } from "../../../committee/proposals/snapshot.ts";
import { distanceTo, scaled, voteFeatures } from "../../../committee/proposals/usual-votes.ts";
import { median } from "../benign.ts";
import type { UsualVotes } from "../../../committee/proposals/usual-votes.ts";

/** What the rules found in a benign proposal: the severity of each, null where it abstained. */
interface BenignFindings {
  readonly dao: string;
  readonly severities: Readonly<Record<RuleId, number | null>>;
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** Rates of every rule from the proposals that it judged. */
export function ratesOf(benign: readonly BenignFindings[]): RuleRates {
  const rates = RULES.map(({ id, per }): [RuleId, RuleRate] => {
    const judged = benign.flatMap(({ dao, severities }) => {
      const severity = severities[id];
      return severity === null ? [] : [{ dao, severity }];
    });
    const samples = per === "dao" ? byDao(judged) : judged.map(({ severity }) => severity);
    return [id, { severity: Number(sum(samples).toFixed(6)), judged: samples.length }];
  });
  return Object.fromEntries(rates) as unknown as RuleRates;
}

function byDao(judged: readonly { readonly dao: string; readonly severity: number }[]): number[] {
  return [...Map.groupBy(judged, ({ dao }) => dao).values()].map(
    (all) => sum(all.map(({ severity }) => severity)) / all.length,
  );
}

/** The severity of each finding, null where its rule abstained. */
export function severitiesOf(findings: Findings): Readonly<Record<RuleId, number | null>> {
  return Object.fromEntries(
    RULES.map(({ id }) => [id, findings[id]?.severity ?? null]),
  ) as unknown as Readonly<Record<RuleId, number | null>>;
}

type Bulk = Pick<UsualVotes, "centres" | "scales" | "inverse">;

/** Votes below which nothing is usual: the features are eight. */
const LEAST_VOTES = 80;

/** Null where too few of the votes can be judged. */
export function fitUsualVotes(snapshots: readonly ProposalSnapshot[]): UsualVotes | null {
  const rows = snapshots.flatMap((snapshot) => {
    const row = voteFeatures(snapshot);
    return row === null ? [] : [row];
  });
  if (rows.length < LEAST_VOTES) return null;
  const bulk = rounded(fitBulk(rows));
  const distances = rows.map((row) => distanceTo(bulk, row)).sort((a, b) => a - b);
  const beyond = (share: number): number => distances[Math.floor((1 - share) * (distances.length - 1))] ?? 0;
  return { ...bulk, tenth: round(beyond(0.1)), hundredth: round(beyond(0.01)) };
}

/** Nine digits: what another machine's logarithm does to the last ones must not make another calibration. */
const round = (value: number): number => Number(value.toPrecision(9));

const rounded = ({ centres, scales, inverse }: Bulk): Bulk => ({
  centres: centres.map(round),
  scales: scales.map(round),
  inverse: inverse.map((row) => row.map(round)),
});

/** Part of the identity in the correlation: few samples make a sample correlation singular. */
const SHRINKAGE = 0.3;

/** Least scale of a feature: a spread of nothing would make every difference endless. */
const LEAST_SCALE = 0.02;

/**
 * The bulk of rows for a Mahalanobis distance on robustly scaled features: median and 1.4826 x median absolute deviation
 * per feature, cut off at six, then a correlation shrunk to the identity (Ledoit and Wolf's form with a fixed weight).
 */
export function fitBulk(rows: readonly (readonly number[])[]): Bulk {
  const width = rows[0]?.length ?? 0;
  const columns = Array.from({ length: width }, (_, c) => rows.map((row) => row[c] ?? 0));
  const centres = columns.map(median);
  const scales = columns.map((column, c) =>
    Math.max(LEAST_SCALE, 1.4826 * median(column.map((value) => Math.abs(value - (centres[c] ?? 0))))),
  );
  const inverse = invert(
    shrunkCovariance(
      rows.map((row) => scaled(row, { centres, scales })),
      width,
    ),
  );
  return { centres, scales, inverse };
}

function shrunkCovariance(rows: readonly (readonly number[])[], width: number): number[][] {
  return Array.from({ length: width }, (_, i) =>
    Array.from({ length: width }, (_unused, j) => {
      const mean = rows.reduce((sum, row) => sum + (row[i] ?? 0) * (row[j] ?? 0), 0) / rows.length;
      return (1 - SHRINKAGE) * mean + (i === j ? SHRINKAGE : 0);
    }),
  );
}

/** Gauss-Jordan with pivots; the shrunk covariance is positive definite. */
function invert(matrix: readonly (readonly number[])[]): number[][] {
  const size = matrix.length;
  const work = matrix.map((row, i) => [...row, ...Array.from({ length: size }, (_, j) => (i === j ? 1 : 0))]);
  for (let column = 0; column < size; column++) {
    const pivot = work
      .slice(column)
      .reduce(
        (best, row, k) =>
          Math.abs(row[column] ?? 0) > Math.abs(work[best]?.[column] ?? 0) ? column + k : best,
        column,
      );
    [work[column], work[pivot]] = [work[pivot] ?? [], work[column] ?? []];
    const own = work[column] ?? [];
    const head = own[column] ?? 1;
    own.forEach((value, j) => (own[j] = value / head));
    work.forEach((row, i) => {
      const factor = row[column] ?? 0;
      if (i !== column) own.forEach((value, j) => (row[j] = (row[j] ?? 0) - factor * value));
    });
  }
  return work.map((row) => row.slice(size));
}
