import { defineCommand } from "../../../committee/lib/command-line/command.ts";
import { runCommand } from "../../command-line/run.ts";

const command = defineCommand({
  call: "npm run prove:static --",
  about: `Runs slither over the contracts, and fails on the first finding that nobody explained and on any compiler warning.
Needs Python 3.11 or later.`,
  options: {
    write: {
      about: "write the explained findings with their reasons into reports/static.md, which git ignores",
    },
  },
  example: "--write",
  read: (values) => values,
});

await runCommand(command, () => import("./static/main.ts"));
