import { defineCommand, UsageError } from "../../../committee/lib/command-line/command.ts";
import { runCommand } from "../../command-line/run.ts";
import { text, whole } from "../../../committee/lib/command-line/values.ts";

const isPattern = (words: string): boolean => {
  try {
    return new RegExp(words) instanceof RegExp;
  } catch {
    return false;
  }
};

const command = defineCommand({
  call: "npm run prove:mutate --",
  about: `Changes the contracts in one place at a time and sees whether a test notices. A run can be stopped and goes on
where it was. It ends with 1 while a chosen mutant has no verdict.`,
  options: {
    sample: {
      value: whole(1, Infinity),
      about: "only so many, the same for the same seed, and all tried on this machine",
    },
    seed: { value: whole(0, Infinity), default: "1", about: "what the sample is drawn with" },
    only: { value: text("PATTERN", "a regular expression"), about: "sources whose path it fits" },
    jobs: { value: whole(1, 64), default: "1", about: "how many to try side by side" },
    minutes: {
      value: whole(0, Infinity),
      about:
        "stop after so long; 0 tries none, and passes if the mutants compile (default when all are tried)",
    },
    write: {
      about:
        "write all results into reports/mutation.md, which git ignores, and the verdicts into test/snapshots",
    },
    list: { about: "print the changes and try none" },
  },
  example: "--sample 300 --jobs 2",
  read: (values) => {
    if (!isPattern(values.only ?? "")) throw new UsageError("--only is no regular expression");
    return values;
  },
});

export type MutateOptions = ReturnType<typeof command.read>;

await runCommand(command, () => import("./mutate/main.ts"));
