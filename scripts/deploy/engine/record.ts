import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { ZeroAddress } from "ethers";
import type { Provider } from "ethers";
import { z } from "zod";
import { refuseOldContracts } from "../../../committee/chain/refuse-old.ts";
import type { NamedContract } from "../../../committee/chain/refuse-old.ts";
import { RECORD_VERSION, migrateRecord, recordVersionSchema } from "../../../committee/lib/migrate-record.ts";
import { readJsonFile } from "../../../committee/lib/json-file.ts";
import { findOwnMulticall } from "../test-chain/setup.ts";
import { readBuildInfo } from "../../planning/artifacts.ts";
import type { OwnBreakwater } from "../targets/pool/plan.ts";
import type { Cancelling } from "../../planning/core.ts";
import { ParametersError, parseWith } from "../../planning/parameters.ts";
import { openChain } from "../../planning/chain.ts";
import { openSteps } from "../../planning/plan.ts";
import type { Plan, PlannedContract } from "../../planning/plan.ts";
import { verificationInput } from "./verification.ts";
import { openEvents } from "./events.ts";
import type { SearchBudget } from "../../events/budget.ts";

const contractSchema = z.object({ address: z.string(), constructorArguments: z.string() });

const replacementSchema = z.object({
  /** Who lets the successors take over. */
  installer: z.string(),
  /** The predecessors' addresses and their successors, by their names in the plan. */
  replaced: z.record(z.string(), z.string()),
  contracts: z.record(z.string(), contractSchema),
});

export type RecordedReplacement = z.infer<typeof replacementSchema>;

/** A policy that waits in the timelock, with the calldata that executes it. */
const policySchema = z.object({ title: z.string(), operation: z.string(), data: z.string() });

export type RecordedPolicy = z.infer<typeof policySchema>;

const schema = z.object({
  version: recordVersionSchema,
  chainId: z.number(),
  deployer: z.string(),
  /** No event of its contracts is older. */
  fromBlock: z.number(),
  /** By their names in the plan. */
  contracts: z.record(z.string(), contractSchema),
  /** Once there has been more than one: every canceller that this deployment has created, the oldest first. */
  cancellers: z.array(contractSchema).optional(),
  /** Every replacement that was proposed, the oldest first. */
  replacements: z.array(replacementSchema).optional(),
  /** Of a deployment with `upgrades`: the policies that it scheduled, which need the pool's roles. */
  firstPolicies: z.array(policySchema).optional(),
  markets: z.record(z.string(), z.object({ marketId: z.string(), asset: z.string() })).optional(),
  pools: z.array(z.object({ pool: z.string() })).optional(),
  proposals: z
    .object({
      governors: z.array(
        z.object({
          governor: z.string(),
          fromBlock: z.number().default(0),
          formerCancellers: z.array(z.string()).optional(),
        }),
      ),
    })
    .optional(),
  feeds: z.record(z.string(), z.string()).optional(),
  ownRules: z.array(z.unknown()).readonly().optional(),
  incentives: z.array(z.string()).optional(),
  treasury: z.array(z.object({ rebalancer: z.string(), edges: z.array(z.string()) })).optional(),
  /** Only a gate without a pool records its signers. */
  members: z.array(z.string()).optional(),
});

/** What a deployment left in `deployments/NAME/deployment.json`. */
export type DeploymentRecord = z.infer<typeof schema>;

type RecordedContract = z.infer<typeof contractSchema>;

/** Every canceller that the deployment has created, the oldest first. */
export function listCancellers(
  record: Pick<DeploymentRecord, "contracts" | "cancellers"> | undefined,
): readonly RecordedContract[] {
  const { contracts = {}, cancellers = [] } = record ?? {};
  const planned = contracts["RiskCanceller"] ?? contracts["SeatCanceller"];
  if (planned === undefined) return [];

  return cancellers.some(({ address }) => address === planned.address)
    ? cancellers
    : [...cancellers, planned];
}

/** What a node has to know of a governor's cancellers, in the form of node.json. */
export const toCancellerKeys = ({ fromBlock, address, formerCancellers = [], pools = [] }: Cancelling) => ({
  fromBlock,
  canceller: address,
  ...(formerCancellers.length > 0 && { formerCancellers: [...formerCancellers] }),
  ...(pools.length > 0 && { pools: [...pools] }),
});

/** Whether the record names one of these contracts as live. */
export const namesAnyOf = (
  record: DeploymentRecord | undefined,
  contracts: readonly Pick<PlannedContract, "id" | "address">[],
): boolean => contracts.some(({ id, address }) => record?.contracts[id]?.address === address);

const fileIn = (folder: string): string => join(folder, "deployment.json");

/** Undefined where there is none yet. Refuses a record of another chain. */
export const readRecord = (folder: string, chainId: number): DeploymentRecord | undefined => {
  const file = fileIn(folder);
  if (!existsSync(file)) return undefined;
  const source = readJsonFile(file);
  const record = parseWith(schema, () => [], file, migrateRecord(source.json), source);
  if (record.chainId === chainId) return record;
  throw new ParametersError(
    `${file} is of chain ${record.chainId}, and the endpoint serves ${chainId}: name another --rpc, or rename the parameters to begin anew.`,
  );
};

/** With the keys that only others read. */
const readWhole = (folder: string): DeploymentRecord =>
  migrateRecord(readJsonFile(fileIn(folder)).json) as DeploymentRecord;

export const readRecordText = (folder: string): string | null =>
  existsSync(fileIn(folder)) ? readFileSync(fileIn(folder), "utf8") : null;

export interface OpenOptions {
  readonly timeoutMs?: number | undefined;
  /** Without it, every reading of events searches all blocks since the deployment. */
  readonly budget?: SearchBudget | undefined;
}

/** The endpoint's chain, which must be the file's, and what earlier runs of that file have recorded. */
export async function openRecord(
  file: string,
  { name, chainId }: { readonly name: string; readonly chainId: number },
  url: string,
  { timeoutMs, budget }: OpenOptions = {},
) {
  const chain = await openChain(url, timeoutMs);
  if (chainId !== chain.chainId)
    throw new ParametersError(
      `${file} is for chain ${chainId}, the endpoint serves ${chain.chainId}: name another --rpc.`,
    );

  const folder = join("deployments", name);
  const record = readRecord(folder, chainId);
  const { RiskOracle, Deleverager, RiskCanceller, SeatCanceller } = record?.contracts ?? {};
  const named: readonly NamedContract[] = [
    ["oracle", RiskOracle?.address],
    ["deleverager", Deleverager?.address],
    ["canceller", (RiskCanceller ?? SeatCanceller)?.address],
  ];
  await refuseOldContracts(named, chain.rpc, new AbortController().signal);

  const events = budget && openEvents(chain, url, name, budget);
  return { chain: { ...chain, events }, folder, record };
}

interface RecordedChain {
  readonly chainId: number;
  readonly provider: Provider;
}

/** The block in which the first run began. A local chain may have been started anew since. */
export async function findFromBlock(folder: string, { chainId, provider }: RecordedChain): Promise<number> {
  return Math.min(readRecord(folder, chainId)?.fromBlock ?? Infinity, await provider.getBlockNumber());
}

interface PlannedAlone {
  readonly folder: string;
  readonly chain: RecordedChain;
  readonly plan: Plan;
}

/** Of a gate or a deleverager that is deployed alone. Contracts that stand without a record may be of any age. */
export async function findFirstEventBlock({ folder, chain, plan }: PlannedAlone): Promise<number> {
  const isOfAnyAge = !existsSync(fileIn(folder)) && (await openSteps(plan.steps)).length < plan.steps.length;

  return isOfAnyAge ? 0 : findFromBlock(folder, chain);
}

/**
 * Records a gate or a deleverager that is deployed alone.
 * @param live The record, if its contracts stand.
 */
export async function recordWithoutMarkets(
  { folder, chain, plan }: PlannedAlone,
  live: DeploymentRecord | undefined,
  deployer: string | undefined,
  sections: object,
): Promise<void> {
  const about = {
    chainId: chain.chainId,
    deployer: live?.deployer ?? deployer ?? ZeroAddress,
    fromBlock: await findFirstEventBlock({ folder, chain, plan }),
    multicall: await findOwnMulticall(chain.provider),
    ...sections,
  };
  writeRecord(folder, plan, { markets: [], scoreFeeds: {} }, about, live !== undefined);
}

/**
 * Writes what others import: addresses, markets, and for each contract the input with which an explorer verifies it.
 * `deployed_addresses.json` has the form of Hardhat Ignition's.
 */
export const writeRecord = (
  folder: string,
  { contracts }: Plan,
  {
    markets,
    scoreFeeds,
    forecasts = [],
  }: Pick<OwnBreakwater, "markets" | "scoreFeeds"> & Partial<Pick<OwnBreakwater, "forecasts">>,
  about: Omit<DeploymentRecord, "version" | "contracts"> & Readonly<Record<string, unknown>>,
  /** What is written of a contract that stands stays as it is: this build may be a later one. */
  keeps = false,
): void => {
  const before = keeps ? readWhole(folder) : undefined;
  const earlierCancellers = [...listCancellers(before)];
  const { replacements } = before ?? {};
  const entries = contracts.map((contract) => {
    const { id, artifact, address } = contract;
    const successors = replacements?.map((replacement) => replacement.contracts[id]) ?? [];
    const written = [before?.contracts[id], ...earlierCancellers, ...successors].find(
      (one) => one?.address === address,
    );
    return [id, written ?? recordContract(folder, contract, contracts, artifact.contractName)] as const;
  });
  const scored = markets.map(({ symbol, marketId, asset, feed }) => [
    symbol,
    { marketId, asset, feed, scoreFeed: scoreFeeds[symbol] },
  ]);
  const sections = [...Map.groupBy(forecasts, ({ section }) => section)].map(([section, own]) => [
    section,
    Object.fromEntries(own.map(({ symbol, marketId }) => [symbol, { marketId }])),
  ]);
  const recorded = Object.fromEntries<RecordedContract>(entries);
  const cancellers = listCancellers({ contracts: recorded, cancellers: earlierCancellers });
  writeJson(fileIn(folder), {
    version: RECORD_VERSION,
    ...about,
    markets: Object.fromEntries(scored) as object,
    ...(Object.fromEntries(sections) as object),
    contracts: recorded,
    ...(cancellers.length > 1 && { cancellers }),
    replacements,
  });
  const addresses = contracts.map(({ id, address }) => [`Breakwater#${id}`, address]);
  writeJson(join(folder, "deployed_addresses.json"), Object.fromEntries(addresses) as object);
};

/** Writes what an explorer needs of a contract to `verification/NAME.json`, and returns the contract's entry in the record. */
function recordContract(
  folder: string,
  { artifact, address, code }: PlannedContract,
  contracts: readonly PlannedContract[],
  fileName: string,
) {
  const libraries = contracts.filter((one) => one.artifact.contractName.startsWith("Steward"));
  const input = `verification/${fileName}.json`;
  writeJson(join(folder, input), verificationInput(artifact, libraries));

  return {
    address,
    name: `${artifact.inputSourceName}:${artifact.contractName}`,
    compiler: `v${readBuildInfo(artifact).solcLongVersion}`,
    constructorArguments: code.slice(artifact.bytecode.length),
    input,
  };
}

/** Adds the replacements that the record lacks, and returns whether there were any. `contracts` goes on naming what is live. */
export function recordReplacements(
  folder: string,
  {
    plan,
    replacements,
  }: { readonly plan: Plan; readonly replacements: readonly Omit<RecordedReplacement, "contracts">[] },
): boolean {
  const record = readWhole(folder);
  const earlier = record.replacements ?? [];

  const added = replacements.flatMap((replacement) => {
    const successors = plan.contracts.filter(({ id }) => id in replacement.replaced || id === "Successions");
    const isSame = ({ contracts }: RecordedReplacement): boolean =>
      Object.keys(contracts).length === successors.length &&
      successors.every(({ id, address }) => contracts[id]?.address === address);
    if (earlier.some(isSame)) return [];

    const entries = successors.map(
      (one) => [one.id, recordContract(folder, one, plan.contracts, `${one.id}-${one.address}`)] as const,
    );
    return { ...replacement, contracts: Object.fromEntries(entries) };
  });
  if (added.length === 0) return false;

  writeJson(fileIn(folder), { ...record, replacements: [...earlier, ...added] });
  return true;
}

/** Whole or not at all: a deployment that breaks off here finds its record again. */
export const writeJson = (file: string, json: object): void => {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${file}.partial`, `${JSON.stringify(json, null, 2)}\n`);
  renameSync(`${file}.partial`, file);
};
