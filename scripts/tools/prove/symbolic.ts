import { defineCommand } from "../../../committee/lib/command-line/command.ts";
import { runCommand } from "../../command-line/run.ts";
import { text } from "../../../committee/lib/command-line/values.ts";

const command = defineCommand({
  call: "npm run prove:symbolic --",
  about: `Proves the properties in test/symbolic for all values, with halmos, and sees to it that those named refuted_ are
found to be false. Needs Python 3.11 or later; the first run installs the tools under .breakwater.`,
  options: {
    only: { value: text("NAME", "the start of a property's name"), about: "properties whose name begins so" },
    nightly: { about: "run those named nightly_ too, which take longer" },
    write: {
      about:
        "write the outcome of every property into reports/symbolic.md, which git ignores, with what was not run",
    },
  },
  example: "--only check_",
  read: (values) => values,
});

export type SymbolicOptions = ReturnType<typeof command.read>;

await runCommand(command, () => import("./symbolic/main.ts"));
