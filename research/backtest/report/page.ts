import { writeReport } from "../../../scripts/report/markdown.ts";
import type { CrisisResult } from "../backtest.ts";
import { DAMAGES, curveOf } from "../judge/curve.ts";
import type { Group } from "../judge/compare.ts";
import { drawSquares } from "../../picture.ts";
import type { Curve, Square } from "../../picture.ts";
import { causedSentence, comparisonTable, crisisTable, curveTable, DAMAGE_NAMES } from "./tables.ts";

/** The report that people read: comparisons at equal capacity, crises, curves, and what must be known. */
export function reportOf(
  crises: readonly CrisisResult[],
  groups: readonly Group[],
  notices: readonly string[],
  draws: number,
): string {
  const deployed = groups[0]?.deployedShare ?? 0;
  return [
    `## At equal capacity`,
    "",
    `Damage left, as a share of the control's, and how much less (-) or more (+) the committee leaves, with 90 % bounds from 1,000 resamples of the crises. Each crisis is drawn ${draws} times.`,
    "",
    ...groups.flatMap((group) => DAMAGES.flatMap((damage) => [comparisonTable(group, damage), ""])),
    causedSentence(crises),
    "",
    `## By crisis`,
    "",
    `Bad debt in USD at the crisis's end / at its worst hour, every forecaster withholding ${(deployed * 100).toFixed(2)} % of all capacity over all crises.`,
    "",
    crisisTable(crises, deployed),
    "",
    `## Curves`,
    "",
    curveTable(crises),
    ...(notices.length > 0 ? ["", ...notices.map((notice) => `- ${notice}`)] : []),
  ].join("\n");
}

const COLORS = ["#0b6e4f", "#c0392b", "#8e44ad", "#d68910", "#2471a3", "#7b7d7d", "#a04000", "#17202a"];
/** Beyond this share of capacity no DAO would follow. */
const WIDEST = 0.12;

/** The curves of all forecasters: capacity withheld against damage left, one square a damage, as SVG. */
export function drawCurves(crises: readonly CrisisResult[]): string {
  const squares = DAMAGES.map((damage): Square => {
    const curves = Object.keys(crises[0]?.forecasters ?? {}).map((id, i): Curve => {
      const points = [{ capacityShare: 0, damageShare: 1 }, ...(curveOf(crises, id, damage) ?? [])]
        .filter(({ capacityShare }) => capacityShare <= WIDEST)
        .sort((a, b) => a.capacityShare - b.capacityShare)
        .map(({ capacityShare, damageShare }) => [capacityShare, damageShare] as const);
      return { name: id, color: COLORS[i % COLORS.length] ?? "", points, dots: true };
    });
    return {
      title: DAMAGE_NAMES[damage],
      xLabel: "share of borrow capacity withheld",
      yLabel: "share of the damage left",
      scale: "linear",
      xRange: [0, WIDEST],
      yRange: [0, 1],
      curves,
    };
  });
  return drawSquares(`Damage left against borrow capacity withheld: ${crises.length} crises`, squares);
}

/** Writes the report into reports/backtest.md, and its picture beside it. */
export function writePage(report: string, crises: readonly CrisisResult[]): void {
  const picture = "pictures/backtest.svg";
  writeReport(picture, drawCurves(crises));
  const title = "What is left of the damage, against the borrow capacity withheld";
  writeReport("backtest.md", `# Backtest\n\n![${title}](${picture})\n\n${report}\n`);
}
