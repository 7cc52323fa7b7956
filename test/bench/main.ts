import { existsSync } from "node:fs";
import { join } from "node:path";
import { defineCommand, UsageError } from "../../committee/lib/command-line/command.ts";
import { FILE, FOLDER, whole } from "../../committee/lib/command-line/values.ts";
import { runCommand } from "../../scripts/command-line/run.ts";

/** What can be measured alone: the gas of whole transactions, a large pool, a supply cap, the demo with other borrowers. */
const PARTS = [
  "caps",
  "draws",
  "endpoints",
  "fast-fall",
  "governance",
  "growth",
  "hooks",
  "idle",
  "ledger",
  "liquidity",
  "pool",
  "report",
  "round",
  "treasury",
  "tripwires",
] as const;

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
    rounds: { value: whole(1, 100_000), about: "with the part round or growth: how many are timed" },
    beside: {
      value: FOLDER,
      about: "with the part round, endpoints or fast-fall: also measure this clone",
    },
  },
  words: "[PART]",
  example: "--json",
  read: ({ json, markdown, book, rounds, beside }, [word, another]) => {
    const part = PARTS.find((name) => name === word);
    if (word !== undefined && part === undefined) throw new UsageError(`There is no part "${word}"`);
    if (another !== undefined) throw new UsageError(`"${another}" is one part too many`);
    if (markdown !== undefined && part !== "report") throw new UsageError("--markdown needs the part report");
    if (book !== undefined && part !== "pool") throw new UsageError("--book needs the part pool");
    if (beside !== undefined && part !== "round" && part !== "endpoints" && part !== "fast-fall")
      throw new UsageError("--beside needs the part round, endpoints or fast-fall");
    if (beside !== undefined && !existsSync(join(beside, "committee/main.ts")))
      throw new UsageError(`--beside needs a clone of Breakwater: ${beside} has no committee/main.ts`);
    if (rounds !== undefined && part !== "round" && part !== "growth")
      throw new UsageError("--rounds needs the part round or growth");
    return { json, markdown, book, rounds, beside, part };
  },
});

await runCommand(command, () => import("./measure.ts"));
