import { globSync } from "node:fs";
import { Project } from "./project.ts";
import { read, ROOT } from "./sources.ts";

export const INSTALL = ["install", "--no-audit", "--no-fund", "--loglevel=error"];
/** Before a manual's lines: it gives them job control, and ends their jobs however they end. */
export const AS_IN_A_TERMINAL =
  "set -m; trap 'for job in $(jobs -p); do kill -- -$job 2> /dev/null || true; done; wait' EXIT";
export const FORGE = "@foundry-rs/forge@1.7.1";

/** What Foundry asks of a compiler, answered by npm's: a build needs no other host. */
export const SOLC = `#!/usr/bin/env node
const solc = require("solc");
if (process.argv.includes("--version")) {
  console.log("solc, the solidity compiler commandline interface\\nVersion: " + solc.version().replace(".Emscripten.clang", ".Linux.g++"));
} else {
  process.stdout.write(solc.compile(require("node:fs").readFileSync(0, "utf8")));
}
`;

/**
 * A copy of docs/example outside the repository, with `@breakwater/contracts` from this tarball or folder.
 * @param more further packages
 */
export function installExample(
  parent: string,
  name: string,
  contracts: string,
  ...more: readonly string[]
): Project {
  const files = globSync("{*.*,contracts/*,test/*}", { cwd: `${ROOT}/docs/example` }).map(
    (file) => [file, read(`docs/example/${file}`)] as const,
  );
  const project = new Project(parent, name, { ...Object.fromEntries(files), "solc.cjs": SOLC });
  project.run("Install the example", "npm", ...INSTALL, contracts, FORGE, ...more);
  return project;
}
