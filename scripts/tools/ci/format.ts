import { spawnSync } from "node:child_process";
import { defineCommand } from "../../../committee/lib/command-line/command.ts";
import { runCommand } from "../../command-line/run.ts";

const command = defineCommand({
  call: "npm run format --",
  about: "Formats every file of the repository.",
  options: {},
  example: "",
  read: () => null,
});

function main(): void {
  const { status } = spawnSync("prettier", ["--write", "--log-level", "warn", "."], { stdio: "inherit" });
  process.exitCode = status ?? 1;
}

await runCommand(command, () => ({ main }));
