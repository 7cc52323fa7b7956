// Keeps what is derived from the contracts, such as the node's ABIs, in step with their sources.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { inRoot, ROOT, say, SetupError } from "./common.mjs";
import { hashFiles, listFilesBelow } from "./files.mjs";

/** The hash of the sources that the derived files come from. It is committed, so a new clone compiles nothing to know it. */
const RECORD = inRoot("scripts", "tools", "generate", "sources.sha256");

/** Some derived files hold bytecode, which also depends on the compiler's settings. */
const hashSources = () => `${hashFiles(["hardhat.config.ts", ...listFilesBelow("contracts", ".sol")])}\n`;

export const isDerivedStale = () => existsSync(RECORD) && readFileSync(RECORD, "utf8") !== hashSources();

/** Resolves once `write` has derived the files, and notes the sources as they were before it began. */
export async function recordDerived(write) {
  const hash = hashSources();

  // If `write` fails half way and the change is then undone, the files must not pass for those of the old sources.
  writeFileSync(RECORD, "unfinished\n");
  await write();
  writeFileSync(RECORD, hash);
}

/**
 * Derives the files again if a contract has changed. Throws SetupError.
 * @param {string} node The Node to run Hardhat with.
 */
export function refreshDerived(node) {
  if (!isDerivedStale()) return;

  say(
    "A contract or hardhat.config.ts has changed, so the files that are derived from them are written again.",
  );
  const args = ["--disable-warning=ExperimentalWarning", inRoot("scripts", "tools", "generate.ts")];
  const { status } = spawnSync(node, args, {
    cwd: ROOT,
    stdio: ["ignore", process.stderr, "inherit"],
    env: { ...process.env, HARDHAT_COVERAGE: undefined },
  });

  if (status !== 0) throw new SetupError("No command runs until that is mended.");
}
