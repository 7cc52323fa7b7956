import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { io } from "../../committee/lib/command-line/io.ts";

/** Full reports of commands; git ignores the folder. */
const REPORTS = join(import.meta.dirname, "..", "..", "reports");

/** Writes a whole file into reports/, which is made when absent, and says so. */
export function writeReport(name: string, text: string): void {
  const path = join(REPORTS, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  io.stderr.write(`Wrote reports/${name}.\n`);
}

/** A Markdown table, its columns padded, so that it reads on a screen too. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return "None.";
  const widths = head.map((title, i) =>
    Math.max(title.length, 3, ...rows.map((row) => (row[i] ?? "").length)),
  );
  const line = (cells: readonly string[]): string =>
    `| ${widths.map((width, i) => (cells[i] ?? "").padEnd(width)).join(" | ")} |`;
  return [line(head), line(widths.map((width) => "-".repeat(width))), ...rows.map(line)].join("\n");
}

/** Source text inside a table's cell. */
export const code = (text: string): string => `\`${text.replaceAll(/\s+/g, " ").replaceAll("|", "\\|")}\``;
