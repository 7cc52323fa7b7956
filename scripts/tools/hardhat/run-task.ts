import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { UsageError } from "../../../committee/lib/command-line/command.ts";

const HARDHAT = join(
  import.meta.dirname,
  "..",
  "..",
  "..",
  "node_modules",
  "hardhat",
  "dist",
  "src",
  "cli.js",
);

/** Throws UsageError where the arguments have an option that neither Hardhat nor its task knows. */
export async function checkOptions(task: string, args: readonly string[]): Promise<void> {
  const named = args.flatMap((arg) => /^--([^=]+)/.exec(arg)?.[1] ?? []);
  if (named.length === 0) return;
  const { default: hre } = await import("hardhat");
  const { options, subtasks } = hre.tasks.getTask(task);
  const known = new Set([
    ...Object.keys(hre.globalOptions),
    ...options.keys(),
    ...[...subtasks.values()].flatMap((subtask) => [...subtask.options.keys()]),
  ]);
  const strange = named.find(
    (name) => !known.has(name.replaceAll(/-(.)/g, (_, c: string) => c.toUpperCase())),
  );
  if (strange === undefined) return;
  throw new UsageError(`--${strange} is no option of Hardhat's: npx hardhat ${task} --help lists them.`);
}

/** Hands a command line over to a task of Hardhat's and returns its exit code. */
export function runTask(task: string, args: readonly string[]): number {
  return spawnSync(process.execPath, [HARDHAT, task, ...args], { stdio: "inherit" }).status ?? 130;
}
