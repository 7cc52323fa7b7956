import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, extname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { defineCommand } from "../../committee/lib/command-line/command.ts";
import { FOLDER, whole } from "../../committee/lib/command-line/values.ts";
import { writeReport } from "../command-line/report.ts";
import { runCommand } from "../command-line/run.ts";
import type { CrisisResult } from "../demo/crisis/result.ts";
import { PRICE_FILE } from "../market-data/closes.ts";
import { checkFolder } from "../market-data/file.ts";
import { BOOK } from "../simulation/book.ts";
import { pageTable, withBlock } from "./block.ts";
import { runDemo } from "./run-demo.ts";

const PAGE = "docs/results.md";
/** The one picture that a page shows, README.md; the others go to reports/. */
const SHOWN = "black-thursday.png";
const PICTURES = join("docs", "pictures");
const OTHER_PICTURES = join("reports", "pictures");
const RECORDING = join("docs", "recordings", "black-thursday.jsonl.gz");
const MARKER = "<!-- generated: npm run results -->";
const RUNS = join(".breakwater", "results");

const SCENARIOS = ["black-thursday", "may-2021", "ust-steth-2022", "calm", "false-alarm"] as const;
/** The crises in the public data: the two days and a quarter around each fall. */
const WINDOWS = [
  ["2020-03-11T12", "2020-03-13T18"],
  ["2021-05-18T12", "2021-05-20T18"],
  ["2022-05-10T12", "2022-05-12T18"],
  ["2022-06-12T00", "2022-06-14T06"],
  ["2022-11-08T00", "2022-11-10T06"],
  ["2023-03-10T00", "2023-03-12T06"],
] as const;

const command = defineCommand({
  call: "npm run results --",
  about: `Runs every embedded scenario and writes the table of ${PAGE}, and README's figures, picture and recording.
Notes on each run and the other pictures go to reports/, which git ignores. Takes two to three minutes for each.`,
  options: {
    data: { value: FOLDER, about: "run the same crises on these real hourly prices too" },
    runs: { value: whole(1, SCENARIOS.length + WINDOWS.length), about: "make only the first so many runs" },
    resume: { about: "keep the rows of a run that was interrupted" },
  },
  example: "--data data --resume",
  read: (values) => values,
});

/** What a replay came to; with `resume`, one that an interrupted run left behind is taken. */
function replay(name: string, options: readonly string[], resume: boolean): CrisisResult {
  process.stderr.write(`${name}\n`);
  const out = join(RUNS, name.replaceAll(" ", "-"));
  const kept = `${out}.json`;
  if (!resume || !existsSync(kept)) {
    rmSync(out, { recursive: true, force: true });
    writeFileSync(kept, runDemo(["--out", out, ...options]));
  }
  return JSON.parse(readFileSync(kept, "utf8")) as CrisisResult;
}

const usd = (value: number): string => Math.round(value).toLocaleString("en-US");
const pair = (guarded: number, control: number): string => `${usd(guarded)} / ${usd(control)}`;

const HEAD = [
  "run",
  "bad debt, USD, guarded / alone",
  "at its worst",
  "liquidated, USD",
  "users liquidated",
  "new loans, USD",
  "bad debt kept, other borrowers",
  "capacity-hours lost",
  "first warning before the trough",
  "false alarms",
  "actions",
  "reports",
];

/** At the demo's own turnover. */
function keptCell({ worth }: CrisisResult): string {
  const kept = worth.ranges.find(({ turnoverPerDay }) => turnoverPerDay === BOOK.turnoverPerDay)?.keptShare;
  return kept == null ? "none to keep" : `${Math.round(100 * kept)} %`;
}

function rowOf(result: CrisisResult & { readonly name: string }): readonly (string | number)[] {
  const { name, guarded, control, warnings, committee, actions } = result;
  const first = warnings.firstHoursBeforeTrough;
  return [
    name,
    pair(guarded.badDebtUsd, control.badDebtUsd),
    pair(guarded.peakBadDebtUsd, control.peakBadDebtUsd),
    pair(guarded.liquidatedUsd, control.liquidatedUsd),
    pair(guarded.usersLiquidated, control.usersLiquidated),
    pair(guarded.newLoansUsd, control.newLoansUsd),
    keptCell(result),
    guarded.capacityHoursLost.toFixed(1),
    first === null ? "none" : `${first} h`,
    warnings.falseAlarms,
    actions.length,
    `${committee.reportsAccepted} of ${result.hours}`,
  ];
}

function keepPictures(name: string, files: readonly string[]): void {
  mkdirSync(OTHER_PICTURES, { recursive: true });
  for (const file of files) {
    const picture = `${name}${extname(file)}`;
    copyFileSync(file, join(picture === SHOWN ? PICTURES : OTHER_PICTURES, picture));
  }
}

/** README says of the first run what its terminal and its page say. */
function publish({ files, worth }: CrisisResult): void {
  writeFileSync(RECORDING, gzipSync(readFileSync(join(dirname(files[0] ?? ""), "run.jsonl"))));
  const words = [worth.summary, "", ...worth.byTurnover.map((sentence) => `- ${sentence}`)].join("\n");
  writeFileSync("README.md", withBlock("README.md", MARKER, words));
}

function main({ data, runs: most, resume }: ReturnType<typeof command.read>): void {
  if (data !== undefined) checkFolder(data, PRICE_FILE);
  const embedded = SCENARIOS.map((name) => ({ name, options: ["--scenario", name] }));
  const real = WINDOWS.map(([from, to]) => ({
    name: `real prices ${from.slice(0, 10)}`,
    options: ["--data", data ?? "", "--from", from, "--to", to],
  }));
  const runs = [...embedded, ...(data === undefined ? [] : real)].slice(0, most);
  const results = runs.map(({ name, options }) => ({ name, ...replay(name, options, resume) }));
  for (const { name, files } of results) keepPictures(name, files);
  if (results[0] !== undefined) publish(results[0]);
  const table = pageTable(HEAD, results.map(rowOf));
  const notes = results.map(({ name, notes: all }) => `- ${name}: ${all.join(" ")}`);
  writeFileSync(PAGE, withBlock(PAGE, MARKER, table));
  writeReport("results.md", ["# Results of the replays", "", table, "", ...notes, ""].join("\n"));
}

await runCommand(command, () => ({ main }));
