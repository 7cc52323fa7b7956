import { execFile } from "node:child_process";
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { parseUnits } from "ethers";
import { messageOf } from "../../committee/lib/errors.ts";
import type { LocalChain } from "../local-chain/chain.ts";
import { readGovernanceParameters } from "../deploy/schemas/governance.ts";
import { rateEveryRound } from "../planning/schemas/ledger.ts";
import { readNetworkParameters } from "../deploy/network-parameters.ts";
import { openDeployment } from "../deploy/targets/pool/open.ts";
import type { OpenDeployment } from "../deploy/targets/pool/open.ts";
import { writeKey } from "../local-chain/members.ts";
import { FOUNDER, MARKET_MAKER } from "./accounts.ts";
import type { FundSections } from "./funds.ts";
import { DevError } from "../local-chain/errors.ts";

// All paths are relative to the run's folder, which is the working directory.

export const PARAMETERS_FILE = "deployments/parameters/dev.json";
export const RECORD_FILE = "deployments/dev/deployment.json";
const LOG_FILE = "setup.log";

/**
 * The example policies have bands that begin below the calm scores of WBTC and LINK. In a band, the steward would take back
 * the tour's raises of their LTVs within hours.
 */
const LOWEST_BAND_BPS = 5_00;

/** What can be sold of each collateral before its price falls by two per cent. */
export const DEPTH_USD = 5_000_000;

/** The committee also scores the chance that the pool loses 0.1 % of its loans. The guardian stops borrowing from 5 % on. */
const POOL_SCORE = {
  lossBps: 10,
  allCollateral: true,
  guardian: {
    budget: 2,
    budgetPeriod: 7 * 86_400,
    silence: 30 * 86_400,
    emergency: null,
    rungs: {
      borrowOff: { enterBps: 5_00, exitBps: 1_00, dwell: 2, minContributors: 3 },
      ltvZero: null,
      freeze: null,
      pause: null,
    },
  },
};

/** In whole tokens. The steward sets the cap of LINK. */
const SUPPLY_CAPS = { WETH: 1_000, wstETH: 800, WBTC: 40, USDC: 10_000_000 };
const USDC_BORROW_CAP = 4_500_000;

const BREAKWATER = join(import.meta.dirname, "../breakwater.ts");

export interface Site {
  readonly chain: LocalChain;
  /** Unix seconds. Quiet hours pass until then. */
  readonly present: number;
  /** Fires at Ctrl-C. */
  readonly signal: AbortSignal;
}

/** Runs one of the commands that users deploy with. What it prints goes to the log. */
async function runCommand({ chain, signal }: Site, ...words: readonly string[]): Promise<void> {
  const args = [...words, "--rpc", chain.httpUrl];
  appendFileSync(LOG_FILE, `\n$ npx breakwater ${args.join(" ")}\n`);

  try {
    const { stdout } = await promisify(execFile)(process.execPath, [BREAKWATER, ...args], { signal });
    appendFileSync(LOG_FILE, stdout);
  } catch (error) {
    const { stdout = "", stderr = "" } = error as { readonly stdout?: string; readonly stderr?: string };
    appendFileSync(LOG_FILE, `${stdout}${stderr}`);
    throw new DevError(`${stderr.trim() || messageOf(error)}\n${resolve(LOG_FILE)} has the details.`, error);
  }
}

/** Puts the test pool on the chain with `market`. Resolves with the parameters that it wrote. */
export async function createMarket(site: Site, memberFiles: readonly string[]) {
  const key = writeKey("market", MARKET_MAKER);
  await runCommand(site, "market", "--name", "dev", "--key", key, "--owner", FOUNDER.address, ...memberFiles);

  return readNetworkParameters(PARAMETERS_FILE);
}

export type TestMarket = Awaited<ReturnType<typeof createMarket>>;

interface Additions {
  /** The token that votes. */
  readonly token: string;
  /** By symbol: the feed that the tripwires hold the pool's price against. */
  readonly secondFeeds: Readonly<Record<string, string>>;
  readonly funds: FundSections;
}

/** Edits the parameters as a user would, adding a governor, a pool score, second prices and the DAO's funds, and carries them out with `deploy`. */
export async function deploySuite(
  site: Site,
  market: TestMarket,
  additions: Additions,
): Promise<OpenDeployment> {
  await editParameters(market, additions);
  await mintBonds(site, market);
  await setCaps(site, market);

  const key = writeKey("founder", FOUNDER);
  await runCommand(site, "deploy", "--parameters", PARAMETERS_FILE, "--key", key, "--send");

  return openDeployment(PARAMETERS_FILE, site.chain.httpUrl, undefined);
}

async function editParameters(
  { feeds, parameters }: TestMarket,
  { token, secondFeeds, funds }: Additions,
): Promise<void> {
  const file = JSON.parse(readFileSync(PARAMETERS_FILE, "utf8")) as {
    readonly reserves: Record<string, object>;
    readonly steward: Record<string, { bands: readonly { readonly enterBps: number }[] }>;
    readonly timelock: object;
  };
  for (const [symbol, feed] of Object.entries(secondFeeds))
    file.reserves[symbol] = {
      depthUsd: DEPTH_USD,
      depthSource: "The local Uniswap pools",
      ...file.reserves[symbol],
      secondPrices: { feeds: [feed] },
    };
  for (const policy of Object.values(file.steward))
    policy.bands = policy.bands.filter(({ enterBps }) => enterBps >= LOWEST_BAND_BPS);

  const governance = { ...(await readGovernanceParameters("demo")), token, treasuryFeed: feeds["WETH"] };
  // Only a vote decides: no key may propose to the timelock, or brake.
  const edited = {
    ...file,
    ...funds,
    governance,
    pool: POOL_SCORE,
    ledger: parameters.ledger && rateEveryRound(parameters.ledger),
    timelock: { ...file.timelock, proposers: [] },
    brake: undefined,
  };
  writeFileSync(PARAMETERS_FILE, `${JSON.stringify(edited, null, 2)}\n`);
}

async function setCaps(
  {
    chain: {
      connection: { ethers },
    },
  }: Site,
  { addressesProvider, tokens }: TestMarket,
): Promise<void> {
  const provider = await ethers.getContractAt("PoolAddressesProvider", addressesProvider ?? "");
  const founder = await ethers.getSigner(FOUNDER.address);
  const configurator = await ethers.getContractAt(
    "PoolConfiguratorInstance",
    await provider.getPoolConfigurator(),
    founder,
  );

  for (const [symbol, cap] of Object.entries(SUPPLY_CAPS))
    await configurator.setSupplyCap(tokens[symbol] ?? "", cap);
  await configurator.setBorrowCap(tokens["USDC"] ?? "", USDC_BORROW_CAP);
}

export async function mintBonds(
  { chain }: Pick<Site, "chain">,
  { parameters, tokens, members }: TestMarket,
): Promise<void> {
  if (parameters.bonds === undefined) return;

  const { token: symbol, minimumBond } = parameters.bonds;
  const token = await chain.connection.ethers.getContractAt("DemoToken", tokens[symbol] ?? "");

  await token.mint(FOUNDER, parseUnits(String(minimumBond * members.length), await token.decimals()));
}
