// Judges what the drills have found, and writes that as text.
import { count, listed, moment, several } from "../report/words.ts";
import { sectionAsText, wrapped } from "../report/text.ts";
import { DRILL_TITLES } from "./types.ts";
import type { DrillName, DrillReport, Findings, Outcome, Report } from "./types.ts";

export const LIMITS =
  "A rehearsal shows what these contracts did on a copy of one block, with prices and votes that were made up. Breakwater is not audited.";

export function judgeDrill(name: DrillName, { isNotRun, ...findings }: Findings): DrillReport {
  const outcome = findings.failures.length > 0 ? "failed" : isNotRun ? "not run" : "passed";

  return { name, title: DRILL_TITLES[name], outcome, ...findings };
}

export function judge(
  drills: readonly DrillReport[],
  warnings: readonly string[],
): Pick<Report, "outcome" | "verdict"> {
  const select = (outcome: Outcome): readonly DrillReport[] =>
    drills.filter((drill) => drill.outcome === outcome);
  const failed = select("failed");
  const passed = select("passed");
  const skipped = select("not run").length;
  const caveats = new Set(drills.flatMap((drill) => drill.caveats ?? []));

  const ofSkipped = skipped === 0 ? "" : ` ${skipped} ${skipped === 1 ? "was" : "were"} not run.`;
  const ofWarnings = warnings.length === 0 ? [] : [`The report has ${several(warnings.length, "warning")}.`];
  const rest = [ofSkipped, ...caveats, ...ofWarnings].join(" ");

  if (failed.length > 0) {
    const titles = listed(failed.map(({ title }) => `"${title}"`));
    return {
      outcome: "failed",
      verdict: `${several(failed.length, "drill")} failed: ${titles}. ${passed.length} passed.${rest}`,
    };
  }

  return passed.length > 0
    ? { outcome: "passed", verdict: `${several(passed.length, "drill")} passed, and none failed.${rest}` }
    : { outcome: "not run", verdict: "No drill could be run, so nothing is known." };
}

export const describeSubject = ({ chainId, block, parameters }: Report): string =>
  `Chain ${chainId} at block ${count(block.number)} of ${moment(block.time)}, whose hash is ${block.hash}. ` +
  `The parameters come from ${parameters.file}, and the SHA-256 of ${parameters.hashed === "file" ? "that file" : "its policies"} is ${parameters.sha256}.`;

/** What a reader should know before the drills. */
export const listPrefaces = ({
  warnings,
  gaps,
}: Report): readonly { readonly title: string; readonly points: readonly string[] }[] =>
  [
    { title: "Warnings", points: warnings },
    { title: "Assets that the drills cover only in part, or not at all", points: gaps },
  ].filter(({ points }) => points.length > 0);

/** It ends with the verdict, since that is what stays on the screen. */
export function toText(report: Report): string {
  const sections = report.drills.map(({ title, outcome, summary, failures, notes = [], table }) =>
    sectionAsText({
      title: `${title}: ${outcome}`,
      lead: summary,
      points: [...failures, ...notes],
      ...(table && { table }),
    }),
  );
  const prefaces = listPrefaces(report).map(sectionAsText);

  return `${["# Rehearsal", wrapped(describeSubject(report)), ...prefaces, ...sections, "# Verdict", wrapped(LIMITS), wrapped(report.verdict)].join("\n\n")}\n`;
}
