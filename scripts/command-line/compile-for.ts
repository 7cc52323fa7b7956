import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";

const COMPILE = join(import.meta.dirname, "..", "setup", "compile.mjs");

/**
 * Compiles what these programs or tests deploy, files by their paths in the repository, or `all`, unless it is there.
 * Ends the process when that fails: the reason is on the screen then.
 */
export function compileFor(...purposes: readonly string[]): void {
  // The package `breakwater` has no compiler and brings its contracts compiled.
  if (!existsSync(COMPILE)) return;
  const { status } = spawnSync(process.execPath, [COMPILE, ...purposes], {
    stdio: ["ignore", "ignore", "inherit"],
    env: { ...process.env, HARDHAT_COVERAGE: undefined },
  });
  if (status !== 0) process.exit(status ?? 130);
}
