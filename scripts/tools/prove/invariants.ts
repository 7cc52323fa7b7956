import { globSync } from "node:fs";
import { defineCommand } from "../../../committee/lib/command-line/command.ts";
import { runCommand } from "../../command-line/run.ts";
import { runTask } from "../hardhat/run-task.ts";
import { ProveError } from "./errors.ts";

const command = defineCommand({
  call: "npm run prove:invariants --",
  about:
    "Runs the stateful invariants, 256 sequences of 100 calls for each, and the fuzz tests with 256 inputs.",
  options: {
    short: { about: "64 sequences, and no fuzz tests" },
    nightly: { about: "2,560 sequences and inputs" },
  },
  example: "--short",
  read: (values) => values,
});

function main({ short, nightly }: { readonly short: boolean; readonly nightly: boolean }): void {
  // `npm test` runs the fuzz tests as often as the short form would.
  const files = globSync(`test/${short ? "invariant" : "{contracts,invariant}"}/**/*.t.sol`).sort();
  const profile = nightly ? "nightly" : short ? "short" : "thorough";
  if (runTask("test", ["solidity", "--test-profile", profile, ...files]) !== 0) {
    throw new ProveError(
      "An invariant broke: the calls that broke it stand above, shortened to what it takes.",
    );
  }
}

await runCommand(command, () => ({ main }));
