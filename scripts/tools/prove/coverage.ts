import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { defineCommand } from "../../../committee/lib/command-line/command.ts";
import { FILE } from "../../../committee/lib/command-line/values.ts";
import { runCommand } from "../../command-line/run.ts";
import { runTask } from "../hardhat/run-task.ts";
import { ProveError } from "./errors.ts";
import { table } from "../../report/markdown.ts";

const GOAL = 0.99;
const REPORT = join("coverage", "lcov.info");

const command = defineCommand({
  call: "npm run prove:coverage --",
  about:
    "Runs the tests of the contracts with coverage; fails where fewer than 99 % of the contracts' lines ran.",
  options: { lcov: { value: FILE, about: "a report that is there already, instead of a new run" } },
  example: `--lcov ${REPORT}`,
  read: (values) => values,
});

/** The contracts' own lines in an LCOV report, and of each file those that never ran. */
function readLcov(text: string): {
  readonly lines: number;
  readonly missed: ReadonlyMap<string, readonly string[]>;
} {
  const records = text.split("end_of_record").filter((record) => /^SF:.*contracts\//m.test(record));
  const linesOf = (record: string, hits: string): readonly string[] =>
    [...record.matchAll(new RegExp(`^DA:(\\d+),${hits}$`, "gm"))].map(([, line = ""]) => line);
  const missed = records.map((record) => {
    const file = /^SF:.*?(contracts\/.*)$/m.exec(record)?.[1] ?? "";
    return [file, linesOf(record, "0")] as const;
  });
  return {
    lines: records.reduce((sum, record) => sum + linesOf(record, "\\d+").length, 0),
    missed: new Map(missed.filter(([, lines]) => lines.length > 0)),
  };
}

function measure(): string {
  rmSync(REPORT, { force: true });
  const status = runTask("test", ["--coverage"]);
  if (status !== 0) throw new ProveError("The tests fail under coverage.");
  if (!existsSync(REPORT)) throw new ProveError(`There is no coverage report at ${REPORT}.`);
  return REPORT;
}

function main({ lcov }: { readonly lcov: string | undefined }): void {
  const { lines, missed } = readLcov(readFileSync(lcov ?? measure(), "utf8"));
  if (lines === 0) throw new ProveError("The coverage report names no line of the contracts.");
  const rows = [...missed].map(([file, own]) => [file, own.join(", ")]);
  if (rows.length > 0) process.stdout.write(`${table(["source", "lines that never ran"], rows)}\n`);
  const share = 1 - [...missed.values()].flat().length / lines;
  const percent = (100 * share).toFixed(2);
  if (share < GOAL) throw new ProveError(`${percent} % of ${lines} lines ran, below ${100 * GOAL} %.`);
  process.stdout.write(`${percent} % of ${lines} lines ran.\n`);
}

await runCommand(command, () => ({ main }));
