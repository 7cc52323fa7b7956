import { globSync } from "node:fs";
import { FORGE as FORGE_PACKAGE } from "../../init/project.ts";
import { Project } from "./project.ts";
import { read, ROOT } from "./sources.ts";

export const INSTALL = ["install", "--no-audit", "--no-fund", "--loglevel=error"];
/** Before a manual's lines: it gives them job control, and ends their jobs however they end. */
export const AS_IN_A_TERMINAL =
  "set -m; trap 'for job in $(jobs -p); do kill -- -$job 2> /dev/null || true; done; wait' EXIT";
export const FORGE = `${FORGE_PACKAGE.name}@${FORGE_PACKAGE.version}`;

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
  const project = new Project(parent, name, Object.fromEntries(files));
  project.run("Install the example", "npm", ...INSTALL, contracts, FORGE, ...more);
  return project;
}
