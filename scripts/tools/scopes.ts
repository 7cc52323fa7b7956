// The parts into which an audit and the tests are divided.
import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

const ROOT = join(import.meta.dirname, "../..");

export interface Scope {
  readonly name: string;
  readonly purpose: string;
  /** A pattern below contracts/. What these contracts import belongs to the first scope that needs it. */
  readonly contracts?: string;
  readonly deployedBy?: string;
  /** Patterns below test/ for the beginnings of files. A file may test several scopes. */
  readonly tests: readonly string[];
  readonly guarantees?: RegExp;
}

export const SCOPES: readonly Scope[] = [
  {
    name: "core",
    purpose: "scores, the committee, steward and guardian on Aave",
    contracts:
      "{RiskOracle,Committee,ModelRegistry,CollateralSteward,PauseGuardian,adapters/AaveV3{Collateral,Pause}*}",
    deployedBy: "always",
    tests: [
      "{contracts,invariant}/{RiskOracle,Committee,ModelRegistry,*Steward,PauseGuardian}",
      "contracts/{Ballot,BoundedCall,CodeStore,FeedReader,MarketSet,NaiveRiskOracle,PackedScore,ParameterBundle}",
      "contracts/{ReportParts,ScoreBands,ScoreVector,SpendingLog,imports}",
      "contracts/adapters/AaveV3",
      "integration/{hooksOnAave,stewardOnAave,fights.steward,guardianFights,adversary,compromise,oneWay,wholeCore}",
      "integration/{otherAdmins,olderAave}",
      "symbolic/Facts",
    ],
    guarantees: /^(?!R1[1-4])[RHGC]/,
  },
  {
    name: "bonds",
    purpose: "the members' bonds, and the court that slashes them",
    contracts: "{MemberBonds,EquivocationCourt}",
    deployedBy: "with `bonds`",
    tests: ["{contracts,invariant}/{MemberBonds,EquivocationCourt}"],
    guarantees: /^R11$/,
  },
  {
    name: "ledger",
    purpose: "ratings of members and of models in shadow, and the weights that follow",
    contracts: "{SkillLedger,ShadowLedger}",
    deployedBy: "with `ledger`",
    tests: [
      "{contracts,invariant}/{SkillLedger,ShadowLedger,BrierLoss,FeedWalk,Weight}",
      "integration/{sampledLedger,hindsight}",
    ],
    guarantees: /^R1[2-4]$/,
  },
  {
    name: "caps",
    purpose: "caps that trail usage on Aave",
    contracts: "{TrailingCaps,adapters/AaveV3Cap*}",
    deployedBy: "with `caps`",
    tests: ["*/[Tt]railingCaps"],
    guarantees: /^T/,
  },
  {
    name: "bounds",
    purpose: "bounds on the prices of wrappers and stablecoins",
    contracts: "feeds/PriceBound",
    deployedBy: "with `bounds`",
    tests: ["*/{PriceBound,price-bounds}"],
    guarantees: /^B/,
  },
  {
    name: "holds",
    purpose: "stops money from moving at a wrong price on Aave",
    contracts: "adapters/AaveV3Holding*",
    deployedBy: "with `holds`",
    tests: ["**/{PriceHolds,holds}"],
    guarantees: /^L/,
  },
  {
    name: "deleverager",
    purpose: "repays a part of loans on Aave",
    contracts: "Deleverager",
    deployedBy: "with `deleverager`",
    tests: ["*/[Dd]eleverager", "*/ScoreReader"],
    guarantees: /^D/,
  },
  {
    name: "executor",
    purpose: "a keeper's flash loans and sales",
    contracts: "KeeperExecutor",
    deployedBy: "by each keeper",
    tests: ["*/KeeperExecutor"],
    guarantees: /^E/,
  },
  {
    name: "readers",
    purpose: "the history of scores, their facades, and the feed of Aave's losses",
    contracts: "{ScoreHistory,feeds/{Pool,Risk,Score}*}",
    deployedBy: "unless `readers` is false; the feed of losses with `pool`",
    tests: ["*/{ScoreHistory,LossFeed,PoolLossFeed,RiskParameterFeed,ScoreFeed,ScoreValues,Readers}"],
    guarantees: /^R(?:9|10)$/,
  },
  {
    name: "governance",
    purpose: "scores of proposals, the gated governor",
    contracts: "{ProposalOracle,governance/!(*Canceller*|GuardianSeat),simulation/!(FundsRehearsal*)}",
    deployedBy: "with `governance`",
    tests: [
      "{contracts,invariant}/**/{ProposalOracle,*Governor,RiskClasses,RiskSettings,ScoreCondition,TermsCondition,AcceptedGaps,PayloadSimulator}",
      "integration/{governance,feeChange}",
    ],
    guarantees: /^V/,
  },
  {
    name: "canceller",
    purpose: "the gate for a DAO that keeps its own governor",
    contracts: "governance/{*Canceller*,GuardianSeat}",
    deployedBy: "with `canceller`",
    tests: ["{contracts,invariant}/**/{RiskCanceller,GuardianSeat,LastingTerms}", "integration/cancellers"],
    guarantees: /^X/,
  },
  {
    name: "mirror",
    purpose: "the same scores on another chain",
    contracts: "{MirrorOracle,MirrorCommittee}",
    deployedBy: "`deployMirror`",
    tests: ["*/Mirror", "integration/mirror"],
  },
  {
    name: "own-lender",
    purpose: "the base of your own adapter",
    contracts: "adapters/BasicAdapter",
    deployedBy: "no",
    tests: [
      "contracts/adapters/{Basic,example}Adapter",
      "contracts/testing/",
      "integration/own{Market,Protocol}",
    ],
  },
  {
    name: "other-protocols",
    purpose:
      "steward, guardian and losses on Compound v3 and Morpho's vaults; guardian and caps on Compound v2; those and the steward on Venus; Safes and pausable contracts",
    contracts: "{adapters,feeds}/*",
    deployedBy: "on their protocol",
    tests: [
      "contracts/**/{Comet,Compound,Venus,*Morpho,Pausable,*Properties,switchConsequences,vaultWithdrawals}",
      "integration/{hooksOn{Comet,MetaMorpho},pausables}",
      "protocols/",
    ],
    guarantees: /^(?:M[1-57]|P7)$/,
  },
  {
    name: "liquidity",
    purpose: "fees, deposits, rewards, a treasury and cover that follow scores",
    contracts: "{liquidity/*,simulation/FundsRehearsal}",
    deployedBy: "with `incentives` and `treasury`; not the other three",
    tests: [
      "*/{*IncentiveGate,CoverPool,EdgeRows,FundsRehearsal,Premium,ScoreFee.,ScoreFeeHook,ScoreGate,ScoreReader,StakingRewardsGate,Treasury}",
      "integration/{coverFights,gatedVault,treasury}",
    ],
    guarantees: /^R(?:9|10)$/,
  },
  {
    name: "successors",
    purpose: "take the place of live hooks and deleveragers",
    contracts: "successors/*",
    deployedBy: "with `replaces`",
    tests: ["*/Successor", "deployments/{replace,protocols/}"],
    guarantees: /^U/,
  },
  {
    name: "node",
    purpose: "members, keepers and tripwires, in `committee/`",
    tests: ["{committee,fuzz,simulator}/**/"],
    guarantees: /^[KPWN]|^M[56]$/,
  },
  { name: "app", purpose: "the web app, in `app/`", tests: ["app/**/"] },
  { name: "research", purpose: "backtests and evaluations, in `research/`", tests: ["research/**/"] },
  { name: "rest", purpose: "commands, tools, documents and whole systems", tests: [] },
];

const IMPORT = /from "(\.[^"]+)"/g;
const find = (patterns: readonly string[]): string[] => globSync(patterns, { cwd: ROOT }).sort();
const findTests = (beginnings: readonly string[]): string[] =>
  find(beginnings.map((beginning) => `test/${beginning}*`)).filter((file) =>
    /\.(?:test\.ts|t\.sol)$/.test(file),
  );

/** The files themselves and all that they import, of ours. */
export function closureOf(files: readonly string[]): ReadonlySet<string> {
  const found = new Set(files);

  for (const file of found) {
    for (const [, path = ""] of readFileSync(join(ROOT, file), "utf8").matchAll(IMPORT))
      found.add(join(dirname(file), path));
  }

  return found;
}

export function listContracts(scope: Scope): readonly string[] {
  const collect = (scopes: readonly Scope[]): ReadonlySet<string> =>
    closureOf(
      find(scopes.flatMap(({ contracts }) => (contracts === undefined ? [] : `contracts/${contracts}.sol`))),
    );
  const earlier = collect(SCOPES.slice(0, SCOPES.indexOf(scope)));

  return [...collect([scope])].filter((file) => !earlier.has(file)).sort();
}

/** Both the quick and the long ones. The scope without patterns has all that no other has. */
export function listTests({ tests }: Scope): readonly string[] {
  if (tests.length > 0) return findTests(tests);

  const taken = new Set(findTests(SCOPES.flatMap((scope) => scope.tests)));
  return findTests(["**/"]).filter((file) => !taken.has(file));
}
