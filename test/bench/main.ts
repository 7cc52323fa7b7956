import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { defineCommand, UsageError } from "../../committee/lib/command-line/command.ts";
import { FILE, FOLDER, text, whole } from "../../committee/lib/command-line/values.ts";
import { runCommand } from "../../scripts/command-line/run.ts";

/** What can be measured alone: the gas of whole transactions, a large pool, a supply cap, the demo with other borrowers. */
const PARTS = [
  "bill",
  "caps",
  "dashboard",
  "draws",
  "endpoints",
  "fast-fall",
  "fork",
  "governance",
  "growth",
  "holds",
  "hooks",
  "idle",
  "incidents",
  "judge",
  "large-pool",
  "ledger",
  "liquidity",
  "models",
  "pool",
  "report",
  "round",
  "speed",
  "start-up",
  "treasury",
  "tripwires",
  "weights",
] as const;

/** Release 0.8.0. */
const USUAL_COMMIT = "cb282d68";
/** Release 0.9.0, the last that folded no loans with several collaterals. */
const LARGE_POOL_COMMIT = "7286e487";

function findCommit(name: string): string {
  const args = ["rev-parse", "--verify", "--quiet", "--end-of-options", `${name}^{commit}`];
  const { status, stdout } = spawnSync("git", args, { cwd: import.meta.dirname, encoding: "utf8" });
  if (status !== 0)
    throw new UsageError(`--against needs a commit of this clone, and git finds no "${name}"`);

  return stdout.trim();
}

const command = defineCommand({
  call: "npm run bench --",
  about: `Prints what a report costs in gas, and a round of seven nodes in time and memory. Takes some minutes. With a PART it prints
only what that part costs: ${PARTS.join(", ")}.`,
  options: {
    json: { about: "one JSON object on standard output instead of a table" },
    markdown: { value: FILE, about: "with the part report: also write tables, and where the gas goes, here" },
    book: {
      value: FILE,
      about: "with the part pool: time the forecast on this book's largest pool, not on a made-up one",
    },
    books: { value: FOLDER, about: "with the part large-pool: also measure the books in this folder" },
    incident: {
      value: FILE,
      repeats: true,
      about: "with the part incidents: replay this file, and not those in scripts/demo/incident/losses",
    },
    data: {
      value: FOLDER,
      about: "with the part judge or weights: hourly prices that reach into 2025 or later",
    },
    rounds: { value: whole(1, 100_000), about: "with the part round or growth: how many are timed" },
    beside: {
      value: FOLDER,
      about: "with the part round, endpoints, fast-fall or start-up: also measure this clone",
    },
    against: {
      value: text("COMMIT", "a commit"),
      about: `the commit that the part speed or large-pool compares with; ${USUAL_COMMIT} or ${LARGE_POOL_COMMIT} if left away`,
    },
    pairs: {
      value: whole(1, 99),
      about: "with the part speed: how many pairs are timed, about 40 minutes each; 3 if left away",
    },
  },
  words: "[PART]",
  example: "--json",
  read: (
    { json, markdown, book, books, incident, data, rounds, beside, against, pairs },
    [word, another],
  ) => {
    const part = PARTS.find((name) => name === word);
    if (word !== undefined && part === undefined) throw new UsageError(`There is no part "${word}"`);
    if (another !== undefined) throw new UsageError(`"${another}" is one part too many`);
    if (markdown !== undefined && part !== "report") throw new UsageError("--markdown needs the part report");
    if ((data !== undefined) !== (part === "judge" || part === "weights"))
      throw new UsageError("--data and the part judge or weights need each other");
    if (book !== undefined && part !== "pool") throw new UsageError("--book needs the part pool");
    if (beside !== undefined && !["round", "endpoints", "fast-fall", "start-up"].includes(part ?? ""))
      throw new UsageError("--beside needs the part round, endpoints, fast-fall or start-up");
    if (beside !== undefined && !existsSync(join(beside, "committee/main.ts")))
      throw new UsageError(`--beside needs a clone of Breakwater: ${beside} has no committee/main.ts`);
    if (rounds !== undefined && part !== "round" && part !== "growth")
      throw new UsageError("--rounds needs the part round or growth");
    if (books !== undefined && part !== "large-pool")
      throw new UsageError("--books needs the part large-pool");
    if (books !== undefined && !existsSync(books)) throw new UsageError(`--books finds no ${books}`);
    if (incident.length > 0 && part !== "incidents")
      throw new UsageError("--incident needs the part incidents");
    if (pairs !== undefined && part !== "speed") throw new UsageError("--pairs needs the part speed");

    const isCompared = part === "speed" || part === "large-pool";
    if (against !== undefined && !isCompared)
      throw new UsageError("--against needs the part speed or large-pool");

    const commit = isCompared
      ? findCommit(against ?? (part === "speed" ? USUAL_COMMIT : LARGE_POOL_COMMIT))
      : "";
    return { json, markdown, book, books, incident, data, rounds, beside, against: commit, pairs, part };
  },
});

await runCommand(command, () => import("./measure.ts"));
