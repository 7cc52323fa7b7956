import { existsSync, readFileSync } from "node:fs";
import { basename, delimiter, dirname, join } from "node:path";
import hre from "hardhat";
import { SCOPES, listTests } from "../scopes.ts";
import { isProof } from "./plugin.ts";
import { isLong } from "./test-files.ts";

const ROOT = join(import.meta.dirname, "..", "..", "..");
const IMPORT = /(?:from |import |import\()"((?:\.|@breakwater\/)[^"]+)"/g;
const NAME = /"([A-Z]\w+)"/g;

const GOVERNANCE =
  "RiskGatedGovernor|RiskCanceller|SeatCanceller|GuardianSeat|ProposalOracle|ScoreCondition|TermsCondition";
const OTHER_PROTOCOLS = "Comet.*|CompoundV2.*|Venus.*|.*Morpho.*";
const UNUSED_HOOKS =
  "PriceBound|AaveV3HoldingAdapter|TrailingCaps|AaveV3CapAdapter|TreasuryRebalancer|AaveIncentiveGate|StakingRewardsGate";

/**
 * The deployment's code names every contract that it can deploy. These are the ones that a program never asks it for. CI
 * runs `npm start` and then the core's tests before it compiles anything else, so it fails if they need one of them.
 */
const NOT_DEPLOYED: Readonly<Record<string, RegExp>> = {
  "scripts/demo/crisis.ts": new RegExp(`^(?:${GOVERNANCE}|${OTHER_PROTOCOLS}|${UNUSED_HOOKS})$`),
  core: new RegExp(`^(?:${GOVERNANCE}|${OTHER_PROTOCOLS}|${UNUSED_HOOKS}|Success.*)$`),
};

/** Few runs of a command replace a contract, so scripts/deploy/targets/replacement/standing.ts has the successors compiled when one does. */
const isCompiledLater = (entry: string, name: string): boolean =>
  /^Success(?:or|ions)/.test(name) &&
  /^scripts\/(?!tools\/|deploy\/targets\/replacement\/standing\.ts)/.test(entry);

/** The file and everything that it imports from this repository, types included. */
function withImports(entry: string, found = new Set<string>()): ReadonlySet<string> {
  if (found.has(entry)) return found;
  found.add(entry);
  for (const [, path = ""] of readFileSync(entry, "utf8").matchAll(IMPORT)) {
    const file = path.startsWith(".")
      ? join(dirname(entry), path)
      : join(ROOT, path.replace("@breakwater/", "").replace(/\.js$/, ".ts"));
    if (existsSync(file)) withImports(file, found);
  }
  return found;
}

/**
 * The contracts' files whose names a program has in quotes: what it deploys, and what it may call.
 * @param entry one file, several in the form of PATH, or the name of a scope for its quick tests
 */
export async function contractsNamedBy(entry: string): Promise<readonly string[]> {
  const scope = SCOPES.find(({ name }) => name === entry);
  const entries =
    scope === undefined ? entry.split(delimiter) : listTests(scope).filter((file) => !isLong(file));

  const found = new Set<string>();
  for (const file of entries) withImports(join(ROOT, file), found);

  const files = [...found];
  const names = new Set(
    files.flatMap((file) => [...readFileSync(file, "utf8").matchAll(NAME)].map(([, n]) => n)),
  );
  const isDeployed = (name: string): boolean =>
    names.has(name) && NOT_DEPLOYED[entry]?.test(name) !== true && !isCompiledLater(entry, name);

  return (await everyContract()).filter((file) => files.includes(file) || isDeployed(basename(file, ".sol")));
}

/** All that tests and commands deploy. */
export const everyContract = async (): Promise<readonly string[]> =>
  (await hre.solidity.getRootFilePaths()).filter((file) => !isProof(file));
