import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pageTable } from "./block.ts";

/** Contracts below contracts/ that are deployed for one purpose. What they import belongs to the first scope that needs it. */
const SCOPES: readonly (readonly [name: string, purpose: string, contracts: string, deployedBy: string])[] = [
  [
    "core",
    "scores, the committee and its bonds, steward and guardian on Aave",
    "{RiskOracle,Committee,ModelRegistry,MemberBonds,EquivocationCourt,SkillLedger,SampledSkillLedger,CollateralSteward,PauseGuardian,adapters/AaveV3{Collateral,Pause,LendingPause}*}",
    "yes",
  ],
  ["caps", "caps that trail usage on Aave", "{TrailingCaps,adapters/AaveV3Cap*}", "with `caps`"],
  ["deleverager", "repays a part of loans on Aave", "Deleverager", "with `deleverager`"],
  ["executor", "a keeper's flash loans and sales", "KeeperExecutor", "by each keeper"],
  [
    "readers",
    "history, facades, a record of models in shadow",
    "{ScoreHistory,ShadowLedger,feeds/{Pool,Risk,Score}*}",
    "yes",
  ],
  [
    "governance",
    "scores of proposals, the gated governor",
    "{ProposalOracle,governance/!(*Canceller*|GuardianSeat),simulation/*}",
    "with `governance`",
  ],
  [
    "canceller",
    "the gate for a DAO that keeps its own governor",
    "governance/{*Canceller*,GuardianSeat}",
    "with `canceller`",
  ],
  ["mirror", "the same scores on another chain", "{MirrorOracle,MirrorCommittee}", "`deployMirror`"],
  [
    "other protocols",
    "steward, guardian and losses on Compound v3 and Morpho's vaults; guardian and caps on Compound v2; those and the steward on Venus; Safes and pausable contracts",
    "{adapters,feeds}/*",
    "on their protocol",
  ],
  ["liquidity", "fees, deposits, rewards, a treasury and cover that follow scores", "liquidity/*", "no"],
  ["successors", "take the place of live hooks and deleveragers", "successors/*", "with `replaces`"],
];

const IMPORT = /from "(\.[^"]+)"/g;
const read = (file: string): string => readFileSync(file, "utf8");

/** The files themselves and all that they import, of ours. */
function closureOf(files: readonly string[]): ReadonlySet<string> {
  const found = new Set(files);
  for (const file of found) {
    for (const [, path = ""] of read(file).matchAll(IMPORT)) found.add(join(dirname(file), path));
  }
  return found;
}

/** Lines that hold more than a comment. */
const linesOf = (file: string): number =>
  read(file)
    .split("\n")
    .filter((line) => line.trim() !== "" && !/^\s*(\/\/|\/\*|\*)/.test(line)).length;

/** The least that scores a market and can stop it. */
export const SMALLEST_FORK = [
  "RiskOracle",
  "Committee",
  "ModelRegistry",
  "PauseGuardian",
  "adapters/AaveV3PauseAdapter",
];

/** All of our files that the smallest fork needs. */
export const smallestFork = (): readonly string[] =>
  [...closureOf(SMALLEST_FORK.map((name) => `contracts/${name}.sol`))].sort();

/** What an auditor may leave out: lines by scope. Each line counts once, where it is needed first. */
export function scopeTable(): string {
  const counted = new Set<string>();
  const rows = SCOPES.map(([name, purpose, contracts, deployedBy]) => {
    const own = [...closureOf(globSync(`contracts/${contracts}.sol`))].filter((file) => !counted.has(file));
    for (const file of own) counted.add(file);
    const lines = own.reduce((sum, file) => sum + linesOf(file), 0).toLocaleString("en");
    return [name, purpose, lines, deployedBy];
  });
  const rest = globSync("contracts/**/*.sol").filter(
    (file) => !counted.has(file) && !file.startsWith("contracts/testing/"),
  );
  if (rest.length > 0) throw new Error(`${rest.join(", ")}: in no scope of scripts/tools/docs/scope.ts.`);
  const fork = smallestFork();
  const lines = fork.reduce((sum, file) => sum + linesOf(file), 0).toLocaleString("en");
  return `${pageTable(["scope", "what it does", "lines", "deployed by default"], rows)}

**The smallest useful fork** is ${SMALLEST_FORK.map((name) => `\`${name}\``).join(", ")}. With their imports, these are ${lines} lines in ${fork.length} files. These contracts can score a market and stop it.`;
}
