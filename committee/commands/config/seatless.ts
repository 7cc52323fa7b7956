import { basename, dirname, relative, resolve } from "node:path";
import { z } from "zod";
import { MULTICALL } from "../../chain/multicall.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { address } from "../../lib/schema.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { UPTIME_FEEDS } from "../../scoring/snapshot.ts";
import { readOptionalView } from "../../chain/views.ts";
import { providerAbi } from "../../pool/aave/abi.ts";
import { findPool, KINDS_OF_POOL } from "../../pool/protocols.ts";
import { chainIdSchema, deploymentSchema } from "./deployment.ts";
import { inspectKeyFile, readServedPool } from "../keeper.ts";
import { readForm, refuse } from "../keys.ts";
import { findChainId, probeMulticall, withRpc } from "../open-rpc.ts";
import type { SeatlessSetup } from "./arguments.ts";
import { mergeConfig } from "./merge.ts";
import { describeOtherChains, refuseExisting, writeConfig } from "./sections.ts";

const TIMEOUT_MS = 10_000;

/** The keys under which a file of parameters names a pool that is not Aave's. Each reads as the pool's address. */
const POOL_KEYS = {
  comet: z.object({ market: address }).transform(({ market }) => market),
  compoundV2: z.object({ comptroller: address }).transform(({ comptroller }) => comptroller),
  venus: z.object({ comptroller: address }).transform(({ comptroller }) => comptroller),
  metaMorpho: z.object({ vault: address }).transform(({ vault }) => vault),
  morphoVaultV2: z.object({ vault: address }).transform(({ vault }) => vault),
};

/** What `config` reads of a file of parameters. The rest is for a deployment, and may be unfinished. */
const parametersSchema = z.object({
  chainId: chainIdSchema,
  addressesProvider: address.optional(),
  ownRules: z.array(z.looseObject({ assets: z.array(z.string()).default([]) })).optional(),
  ...z.object(POOL_KEYS).partial().shape,
  reserves: z
    .record(
      z.string(),
      z.object({
        token: address,
        feed: address.optional(),
        depthUsd: z.number().default(0),
        pricedBy: z.string().optional(),
        secondPrices: z.unknown().optional(),
      }),
    )
    .default({}),
});

interface PoolEntry {
  readonly pool: Hex;
  readonly assets?: object;
}

/** What a deployment, a file of parameters or an address says. */
interface Source {
  readonly chainId: number;
  readonly multicall: Hex;
  readonly pools: readonly PoolEntry[];
  /** Aave's, which names the pool of `assets`. */
  readonly provider?: { readonly address: Hex; readonly assets: object };
  readonly secondPrices?: object | undefined;
  readonly ownRules?: readonly unknown[] | undefined;
  readonly deleverager?: Hex | undefined;
}

/** Writes node.json for a node without a seat. Resolves with what to do next. */
export async function configureSeatless(input: SeatlessSetup): Promise<string> {
  const { rpc: rpcUrls, out, webhook, page } = input;
  refuseExisting(out);

  const source = await readSource(input);
  const { chainId, multicall } = source;
  const deleverager = input.deleverager === undefined ? source.deleverager : lowerHex(input.deleverager);
  const key = input.keeperKey === undefined ? undefined : inspectKeyFile(input.keeperKey, input.passwordFile);
  if (key !== undefined && deleverager === undefined)
    refuse("A keeper needs a deleverager: add --deleverager.");

  const pools = await findPools({ ...source, deleverager }, rpcUrls);

  const here = (path: string): string => relative(dirname(resolve(out)), resolve(path));
  const name = basename(out, ".json");
  const uptimeFeed = UPTIME_FEEDS[chainId];
  const config = {
    name,
    chain: { chainId, rpcUrls, multicall },
    feeds: uptimeFeed && { sequencer: { feed: uptimeFeed } },
    keys: key?.passwordFile && { passwordFile: here(key.passwordFile) },
    http: { listen: "127.0.0.1:7201" },
    page: page && { listen: page },
    store: `${name}.sqlite`,
    pools,
    deleverager: deleverager && { address: deleverager, keeper: key && `${key.scheme}://${here(key.file)}` },
    tripwires: { assets: source.secondPrices, own: source.ownRules, webhook },
  };
  writeConfig(out, mergeConfig(config, await describeOtherChains(input)));

  const alerts =
    webhook === undefined ? 'Alerts go to the log alone until "tripwires.webhook" is set.\n' : "";
  return `${out} is written, for a node without a seat.\n${alerts}Check it: npx breakwater doctor --config ${out}\n`;
}

/** What such a node takes from a record. */
export async function decideSeatless(input: Pick<SeatlessSetup, "deployment" | "rpc">): Promise<object> {
  const source = await readSource(input);
  const { deleverager: address, secondPrices, ownRules } = source;

  return {
    pools: await findPools(source, input.rpc),
    ...(address && { deleverager: { address } }),
    tripwires: { ...(secondPrices && { assets: secondPrices }), own: ownRules },
  };
}

async function findPools(source: Source, rpcUrls: readonly string[]): Promise<readonly object[]> {
  const { chainId, multicall } = source;
  const chain = await probeMulticall({ chainId, rpcUrls, multicall }, TIMEOUT_MS);

  return withRpc((rpc, signal) => readPools(source, rpc, signal), chain, TIMEOUT_MS);
}

type SourceOptions = Pick<SeatlessSetup, "deployment" | "rpc"> &
  Partial<Pick<SeatlessSetup, "parameters" | "pool">>;

async function readSource({ deployment, parameters, pool, rpc }: SourceOptions): Promise<Source> {
  if (parameters !== undefined) return readParameters(parameters);
  if (deployment === undefined)
    return {
      chainId: await findChainId(rpc),
      multicall: MULTICALL,
      pools: pool === undefined ? [] : [{ pool: lowerHex(pool) }],
    };

  const {
    chainId,
    multicall,
    pools = [],
    secondPrices,
    ownRules,
    contracts,
  } = readForm(deployment, deploymentSchema);
  const deleverager = contracts["Deleverager"]?.address;
  if (pools.length === 0 && deleverager === undefined)
    refuse(`${deployment} names no pool: give --parameters or --pool in its place.`);
  return { chainId, multicall, pools, secondPrices, ownRules, deleverager };
}

function readParameters(file: string): Source {
  const { chainId, addressesProvider, reserves, ownRules, ...named } = readForm(file, parametersSchema);
  const listed = Object.values(reserves);
  const assets = Object.fromEntries(
    listed.map(({ token, feed, depthUsd, pricedBy }) => [token, { feed, depthUsd, pricedBy }]),
  );
  const secondPrices = Object.fromEntries(
    listed.map(({ token, secondPrices: own }) => [token, own]).filter(([, own]) => own !== undefined),
  ) as object;

  const shared = {
    chainId,
    multicall: MULTICALL,
    secondPrices,
    ownRules: ownRules?.map((rule) => ({
      ...rule,
      assets: rule.assets.map((symbol) => reserves[symbol]?.token ?? symbol),
    })),
  };
  if (addressesProvider !== undefined)
    return { ...shared, pools: [], provider: { address: addressesProvider, assets } };

  const pool = Object.values(named)[0] ?? refuse(`${file} names no market: give --pool in its place.`);
  return { ...shared, pools: [{ pool, assets }] };
}

/** The section `pools`: each pool with its protocol. Rejects with a sentence where an address is no pool. */
async function readPools(source: Source, rpc: Rpc, signal: AbortSignal): Promise<readonly object[]> {
  const { chainId, multicall, provider, deleverager } = source;
  const at: PinnedReader = { reader: rpc, multicall, blockHash: (await rpc.head(signal)).hash, signal };
  const entries = [...source.pools];

  if (provider !== undefined) {
    const pool = await readOptionalView(providerAbi.at(provider.address).getPool(), at);
    const known =
      pool ??
      refuse(
        `"addressesProvider" ${provider.address} names no pool on chain ${chainId}: correct it, or --rpc.`,
      );
    entries.push({ pool: lowerHex(known), assets: provider.assets });
  }
  if (deleverager !== undefined) {
    const served = await readServedPool(deleverager, chainId, rpc, signal);
    if (entries.every(({ pool }) => pool !== served)) entries.push({ pool: served });
  }

  const describe = async ({ pool, assets = {} }: PoolEntry): Promise<object> => {
    const found = await findPool(pool, at, Object.keys(assets) as Hex[]);
    const { protocol } =
      found ?? refuse(`${pool} is no ${KINDS_OF_POOL} on chain ${chainId}: check its address and --rpc.`);
    return { pool, protocol, assets };
  };
  return Promise.all(entries.map(describe));
}
