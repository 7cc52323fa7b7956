import { defineCommand } from "../../committee/lib/command-line/command.ts";
import { runCommand } from "../command-line/run.ts";
import { checkOptions, runTask } from "./hardhat/run-task.ts";

const command = defineCommand({
  call: "npm run build --",
  about: `Compiles every contract that changed. Any option goes to Hardhat's compiler, such as --force: npx hardhat build --help
lists them.`,
  options: {},
  words: "[FILE...]",
  passesOn: true,
  example: "--force",
  read: (_, args) => args,
});

async function main(args: readonly string[]): Promise<void> {
  await checkOptions("build", args);
  process.exitCode = runTask("build", args);
}

await runCommand(command, () => ({ main }));
