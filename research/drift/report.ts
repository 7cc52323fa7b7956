import { HORIZONS } from "../../committee/scoring/calibration/horizons.ts";
import { table } from "../../scripts/report/markdown.ts";
import { percent } from "../../scripts/evaluation/cells.ts";
import { mean } from "../../scripts/evaluation/metrics/probability.ts";
import type { ModelDrift } from "./study.ts";
import { FALLS_BPS } from "./tally.ts";
import type { StretchFigures } from "./tally.ts";

const plain = (value: number): string => (Number.isFinite(value) ? value.toFixed(2) : "-");

const MONTH = /^\d{4}-\d{2}$/;
const YEAR = /^\d{4}$/;

/** Markdown tables of a study, the mean over members where a table has no column for them. */
export function describeDrift(models: readonly ModelDrift[]): string {
  const members = models.map(({ id, stretches }) => [id, stretches["all"]] as const);
  const stretches = stretchNames(models).map((name) => [name, meanFigures(models, name)] as const);
  return [
    "## Members, all hours",
    "",
    horizonTables("member", members),
    "",
    "## Late shares of misses: exceeded in one hour of a hundred",
    "",
    table(
      ["member", ...headsOf(["5 %", "1 %"])],
      members.map(([id, figures]) => [id, ...highCells(figures)]),
    ),
    "",
    "## Stretches, mean over members",
    "",
    horizonTables("stretch", stretches),
    "",
    "## Online recalibration, the ablation: Brier score with an offset learnt online against without",
    "",
    table(
      ["member", ...FALLS_BPS.map((fall) => `${fall / 100} %`), "ratio at 5 %, with and without"],
      members.map(([id, figures]) => [id, ...recalibrationCells(figures)]),
    ),
    "",
  ].join("\n");
}

/** The quantiles of each horizon, then what does not depend on one. */
function horizonTables(
  unit: string,
  rows: readonly (readonly [name: string, figures: StretchFigures | undefined])[],
): string {
  const miss = ["5 % missed", "corrected", "1 % missed", "corrected", "drifting"];
  const ratios = FALLS_BPS.map((fall) => `p / base at ${fall / 100} %`);
  return [
    table(
      [unit, "hours", ...headsOf(miss), "flagged"],
      rows.map(([name, figures]) => [name, ...missCells(figures)]),
    ),
    "",
    table(
      [unit, "out of distribution", "abstained", ...ratios],
      rows.map(([name, figures]) => [name, ...otherCells(figures)]),
    ),
  ].join("\n");
}

/** All, stress and calm, the years, then the crises; months stand in the JSON only. */
function stretchNames(models: readonly ModelDrift[]): string[] {
  const names = Object.keys(models[0]?.stretches ?? {}).filter((name) => !MONTH.test(name));
  const first = ["all", "calm", "stress"];
  const years = names.filter((name) => YEAR.test(name));
  const crises = names.filter((name) => !first.includes(name) && !YEAR.test(name));
  return [...first.filter((name) => names.includes(name)), ...years, ...crises];
}

/** The same columns for each horizon. */
function headsOf(columns: readonly string[]): string[] {
  return [HORIZONS.near, HORIZONS.far].flatMap(({ hours }) => columns.map((head) => `${hours} h: ${head}`));
}

function highCells(figures: StretchFigures | undefined): string[] {
  if (figures === undefined) return [];
  const { near, far } = figures.horizons;
  return [...near.highMissRates, ...far.highMissRates].map((rate) => percent(rate));
}

function missCells(figures: StretchFigures | undefined): string[] {
  if (figures === undefined) return [];
  const { near, far } = figures.horizons;
  const cells = [near, far].flatMap(({ misses, drifting }) => [
    ...(misses.length > 0
      ? misses.flatMap(({ raw, corrected }) => [percent(raw), percent(corrected)])
      : ["-", "-", "-", "-"]),
    percent(drifting),
  ]);
  return [figures.hours.toFixed(0), ...cells, percent(figures.flagged)];
}

function otherCells(figures: StretchFigures | undefined): string[] {
  if (figures === undefined) return [];
  const { outOfDistribution, abstained, falls } = figures;
  return [percent(outOfDistribution, 2), percent(abstained, 2), ...falls.map(({ ratio }) => plain(ratio))];
}

function recalibrationCells(figures: StretchFigures | undefined): string[] {
  if (figures === undefined) return [];
  const changes = figures.falls.map(({ brier, recalibratedBrier }) => {
    const better = 1 - recalibratedBrier / brier;
    return `${better >= 0 ? "+" : ""}${percent(better, 2)}`;
  });
  const [first] = figures.falls;
  return [...changes, `${plain(first?.recalibratedRatio ?? NaN)} / ${plain(first?.ratio ?? NaN)}`];
}

/** Members have the same hours to live through; their shares are averaged with equal weight. */
function meanFigures(models: readonly ModelDrift[], name: string): StretchFigures | undefined {
  const all = models.flatMap(({ stretches }) => stretches[name] ?? []);
  return all.length === 0 ? undefined : (meanOf(all) as StretchFigures);
}

/** The mean of things of one shape, number by number. */
function meanOf(all: readonly unknown[]): unknown {
  const [first] = all;
  if (typeof first !== "object" || first === null) return mean(all.map(Number));
  const keys = Object.keys(first) as (keyof typeof first)[];
  const means = keys.map((key) => [key, meanOf(all.map((one) => (one as typeof first)[key]))] as const);
  return Array.isArray(first) ? means.map(([, value]) => value) : Object.fromEntries(means);
}
