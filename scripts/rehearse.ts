import { defineCommand, UsageError } from "../committee/lib/command-line/command.ts";
import { FILE, oneOf } from "../committee/lib/command-line/values.ts";
import { compileFor } from "./command-line/compile-for.ts";
import { toRunner } from "./command-line/run.ts";
import { FORK_OPTIONS, listGiven, readForkOptions } from "./fork/options.ts";
import { DRILL_NAMES } from "./rehearse/types.ts";

const command = defineCommand({
  call: "npx breakwater rehearse",
  about: `Deploys Breakwater on a local copy of a real chain, and runs drills with four real nodes. It needs no key and no funds.
The report is printed, and saved as text, JSON and HTML in .breakwater/rehearsal/. The exit code is 0 only if no drill has failed
and at least one has run. docs/dev.md is the manual. The example names Aave's pool on Ethereum.`,
  options: {
    ...FORK_OPTIONS,
    drill: { value: oneOf("NAME", DRILL_NAMES), repeats: true, about: "run only this drill" },
    replay: { value: FILE, about: "repeat a rehearsal from its answers.json.gz, without a network" },
    json: { about: "print the report as JSON" },
  },
  example: "--fork $RPC_URL --pool 0x87870Bca3F3fD6335C3F4ce8392D69350B4fA4E2",
  read: ({ drill: drills, json: isJson, replay, ...given }) => {
    if (replay !== undefined) {
      const other = given.fork === undefined ? listGiven(given).find((name) => name !== "script") : "fork";
      if (other !== undefined)
        throw new UsageError(`--${other} does not go with --replay, whose file holds the run`);

      return { run: { replay, script: given.script }, drills, isJson };
    }

    const options = readForkOptions(given);
    if (options === null) throw new UsageError("--fork is missing");

    return { run: options, drills, isJson };
  },
});

export const run = toRunner(command, () => {
  compileFor("scripts/rehearse/main.ts", "scripts/deploy/commands/deploy.ts");
  return import("./rehearse/main.ts");
});
