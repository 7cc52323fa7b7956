import { inline, paragraph, sectionAsText, wrapped } from "../report/text.ts";
import { depthsOf, sectionsOf, summaryOf } from "./sections.ts";
import type { Assessment } from "./types.ts";

/** The report for a terminal. It ends with the verdicts, since that is what stays on the screen. */
export function asText(assessments: readonly Assessment[]): string {
  const reports = assessments.flatMap((one) => [
    `# ${inline(one.pool)}`,
    summaryOf(one),
    ...sectionsOf(one).map(sectionAsText),
  ]);
  const depths = depthsOf(assessments).map((text) => wrapped(text));
  return `${[...reports, "# Verdict", ...depths, ...assessments.map(({ verdict }) => paragraph(verdict))].join("\n\n")}\n`;
}

/** One object: that of the pool, or for several pools their sums and the highest score, with each one's own in `pools`. */
export function asJson(pools: readonly Assessment[]): object {
  const [first] = pools;
  if (first !== undefined && pools.length === 1) return first;
  const sumOf = (value: (one: Assessment) => number): number =>
    pools.reduce((sum, one) => sum + value(one), 0);
  const scores = pools.flatMap(({ scoreBps }) => scoreBps ?? []);
  const debtUsd = sumOf((one) => one.debtUsd);
  return {
    verdict: pools.map(({ verdict }) => verdict).join(" "),
    loans: sumOf((one) => one.loans),
    debtUsd,
    judgedShare: debtUsd === 0 ? 0 : sumOf((one) => one.judgedShare * one.debtUsd) / debtUsd,
    scoreBps: scores.length === 0 ? null : Math.max(...scores),
    flags: pools.flatMap(({ pool, flags }) => flags.map((flag) => `${pool}: ${flag}`)),
    falls: pools.flatMap(({ pool, falls }) => falls.map((fall) => ({ pool, ...fall }))),
    pools,
  };
}
