import { defineCommand, UsageError } from "../committee/lib/command-line/command.ts";
import { toRunner } from "./command-line/run.ts";

const command = defineCommand({
  call: "npx breakwater init",
  about: `Writes a project with a small lender, its adapter, and tests in which a score lowers the LTV and stops the market.
The project brings the package @breakwater/contracts along. No file is overwritten. docs/your-own-market.md is the guide.`,
  options: { foundry: { about: "a project for Foundry, instead of Hardhat" } },
  words: "DIR",
  example: "../my-market",
  read: ({ foundry }, [folder = "", ...others]) => {
    if (folder === "" || others.length > 0) throw new UsageError("Name one folder for the project");

    return { folder, foundry };
  },
});

export const run = toRunner(command, () => import("./init/main.ts"));
