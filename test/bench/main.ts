import { defineCommand, UsageError } from "../../committee/lib/command-line/command.ts";
import { FILE } from "../../committee/lib/command-line/values.ts";
import { runCommand } from "../../scripts/command-line/run.ts";

/** What can be measured alone: the gas of whole transactions, a large pool, a supply cap, the demo with other borrowers. */
const PARTS = [
  "caps",
  "draws",
  "governance",
  "hooks",
  "ledger",
  "liquidity",
  "pool",
  "report",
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
  },
  words: "[PART]",
  example: "--json",
  read: ({ json, markdown, book }, [word, another]) => {
    const part = PARTS.find((name) => name === word);
    if (word !== undefined && part === undefined) throw new UsageError(`There is no part "${word}"`);
    if (another !== undefined) throw new UsageError(`"${another}" is one part too many`);
    if (markdown !== undefined && part !== "report") throw new UsageError("--markdown needs the part report");
    if (book !== undefined && part !== "pool") throw new UsageError("--book needs the part pool");
    return { json, markdown, book, part };
  },
});

await runCommand(command, () => import("./measure.ts"));
