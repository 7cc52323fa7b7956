import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { BreakwaterError } from "../../committee/lib/errors.ts";

const COMPILE = join(import.meta.dirname, "..", "tools", "setup", "compile.mjs");

/** The package `breakwater` is JavaScript. It has no compiler, and brings its contracts compiled. */
const IS_PACKED = import.meta.filename.endsWith(".js");

const compiled = new Set<string>();

/**
 * Compiles what these programs or tests deploy, files by their paths in the repository, or `all`, unless it is there.
 * Ends the process when that fails: the reason is on the screen then.
 */
export function compileFor(...purposes: readonly string[]): void {
  if (IS_PACKED || purposes.every((purpose) => compiled.has(purpose))) return;
  if (!existsSync(COMPILE)) {
    const message = `The contracts cannot be compiled, because ${COMPILE} is missing: restore it from the repository.`;
    throw new BreakwaterError("COMPILER_ABSENT", message);
  }

  const { status } = spawnSync(process.execPath, [COMPILE, ...purposes], {
    stdio: ["ignore", "ignore", "inherit"],
    env: { ...process.env, HARDHAT_COVERAGE: undefined },
  });
  if (status !== 0) process.exit(status ?? 130);

  for (const purpose of purposes) compiled.add(purpose);
}
