import { defineCommand, UsageError } from "../committee/lib/command-line/command.ts";
import { oneOf } from "../committee/lib/command-line/values.ts";
import { compileFor } from "./command-line/compile-for.ts";
import { runCommand } from "./command-line/run.ts";
import { FORK_OPTIONS, readForkOptions } from "./fork/options.ts";
import { DRILL_NAMES } from "./rehearse/types.ts";

const command = defineCommand({
  call: "npx breakwater rehearse",
  about: `Deploys Breakwater on a local copy of a real chain, and runs drills with four real nodes. It needs no key and no funds.
The report is printed, and saved as text, JSON and HTML in .breakwater/rehearsal/. The exit code is 0 only if no drill has failed
and at least one has run. docs/dev.md is the manual. The example names Aave's pool on Ethereum.`,
  options: {
    ...FORK_OPTIONS,
    drill: { value: oneOf("NAME", DRILL_NAMES), repeats: true, about: "run only this drill" },
    json: { about: "print the report as JSON" },
  },
  example: "--fork $RPC_URL --pool 0x87870Bca3F3fD6335C3F4ce8392D69350B4fA4E2",
  read: ({ drill, json, ...given }) => {
    const options = readForkOptions(given);
    if (options === null) throw new UsageError("--fork is missing");

    return { options, drills: drill.length > 0 ? drill : DRILL_NAMES, isJson: json };
  },
});

await runCommand(command, () => {
  compileFor("scripts/rehearse/main.ts", "scripts/deploy/commands/deploy.ts");
  return import("./rehearse/main.ts");
});
