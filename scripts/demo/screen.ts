import { speakTime } from "../market-data/hours.ts";
import type { Common, EndLine, Hour, HourLine, Line, NamesLine, RunLine } from "./recording.ts";

/** Puts the hours and the result of one scenario into rows. */
export type Teller<H extends Hour, R extends Common> = (
  line: HourLine<H> | EndLine<R> | NamesLine,
) => readonly string[];

const COLUMNS = 100;
/** In a run's folder: what its last lines leave out. */
export const DETAILS_FILE = "details.txt";

/** Tells a run on a terminal of 100 columns. */
export function createScreen<H extends Hour, R extends Common>(
  run: RunLine,
  tell: Teller<H, R>,
  say: (row: string) => void,
): (line: Line<H, R>) => void {
  let isSilent = false;
  const rowsOf = (line: Line<H, R>): readonly string[] => {
    if (line.kind === "run") return headOf(line);
    if (line.kind === "loans") return [];
    if (line.kind === "step") return [line.text];
    if (line.kind !== "hour" || line.accepted !== isSilent) return tell(line);
    isSilent = !isSilent;
    return [...tell(line), `    ${silenceOf(line, run.quorum)}`];
  };
  return (line) => {
    for (const row of rowsOf(line)) for (const part of wrapped(row)) say(part);
  };
}

const headOf = ({ title, source, from, to, story, notes }: RunLine): readonly string[] => [
  `${title} (${source}), ${speakTime(from)} to ${speakTime(to)} UTC.`,
  story,
  ...notes,
];

/** Said once when reports stop and once when they come back. */
function silenceOf({ accepted, alive }: HourLine, quorum: number): string {
  if (accepted) return "reports are accepted again";
  if (alive >= quorum) return "no report was accepted in time; the last score ages";
  return `no quorum: ${alive} of ${quorum} nodes; no report is accepted, the score goes stale, nothing is loosened`;
}

/** Breaks a row between words; what follows stands under the row's last column. */
export function wrapped(row: string): readonly string[] {
  const indent = /^.* {2}/.exec(row)?.[0].length ?? 0;
  const parts: string[] = [];
  let rest = row;
  while (rest.length > COLUMNS) {
    const end = rest.lastIndexOf(" ", COLUMNS);
    if (end <= indent) break;
    parts.push(rest.slice(0, end));
    rest = " ".repeat(indent) + rest.slice(end + 1);
  }
  return [...parts, rest];
}

/** Cells of a table's row: filled up to each column's width from the left, or from the right where that is negative. */
export const rowOf = (widths: readonly number[], cells: readonly string[]): string =>
  cells.map((cell, i) => cell.padStart(widths[i] ?? 0).padEnd(-(widths[i] ?? 0))).join("  ");

/** The last row of every summary but one. */
export const committeeRow = ({ committee }: Common, rounds: number): string =>
  `Committee: ${committee.reportsAccepted} of ${rounds} reports accepted, ${committee.killed} of ${committee.members} nodes killed.`;

/** `80,000` of a number. */
export const count = (value: number): string => Math.round(value).toLocaleString("en-US");

/** `USD 1,234,567` of a number. */
export const usd = (value: number): string => `USD ${count(value)}`;

/** `1.23m`, `45k` or `678` of a number, for narrow columns. */
export function short(value: number): string {
  if (value >= 1e6) return `${(value / 1e6).toFixed(2)}m`;
  if (value >= 1e4) return `${Math.round(value / 1e3)}k`;
  return String(Math.round(value));
}
