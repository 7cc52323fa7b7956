import { table } from "../command-line/report.ts";
import { printable } from "../command-line/terminal.ts";
import { depthsOf, sectionsOf, summaryOf } from "./sections.ts";
import type { Section } from "./sections.ts";
import type { Assessment } from "./types.ts";

const WIDTH = 110;

/** What Markdown or a forum takes for markup. An underscore within a word and a dollar sign before a digit are none. */
const MARKUP =
  /[\\`*[\]<|~#@]|(?<![\p{L}\d])_|_(?![\p{L}\d])|&(?=#?\w+;)|\$(?!\d)|:(?=\/\/|[a-z_+-][\w+-]*:)|(?<=www)\./giu;
/** What begins a quotation, a list or the line under a heading. */
const BLOCK = /^( *)(?=>|[-+](?: |$)|[-=:][-=: ]*$)|^( *\d{1,9})(?=[.)](?: |$))/gm;

/** A text that may hold anybody's names. They stay text in a terminal, and where the report is pasted as Markdown. */
const inline = (text: string): string => printable(text).replaceAll(MARKUP, "\\$&");

const unmarked = (lines: string): string => lines.replaceAll(BLOCK, "$1$2\\");

const paragraph = (text: string): string => unmarked(inline(text).trimStart());

/** Breaks lines between words, but not between a number and its per cent sign. */
export const wrapped = (text: string, indent = ""): string =>
  unmarked(
    inline(text)
      .trimStart()
      .replaceAll(new RegExp(`(?=.{${WIDTH + 1}})(.{1,${WIDTH}}) (?!%)|.+`, "g"), (rest, line?: string) =>
        line === undefined ? rest : `${line}\n${indent}`,
      ),
  );

export function sectionAsText({ title, lead, points = [], table: own }: Omit<Section, "id">): string {
  return [
    `## ${title}`,
    lead === undefined ? "" : wrapped(lead),
    points.map((point) => `- ${wrapped(point, "  ")}`).join("\n"),
    own === undefined
      ? ""
      : table(
          own.head,
          own.rows.map((row) => row.map(inline)),
        ),
  ]
    .filter((part) => part !== "")
    .join("\n\n");
}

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
