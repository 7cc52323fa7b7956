import { toBeHex } from "ethers";
import { network } from "hardhat";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { planOf } from "../../../../committee/jobs/tripwires/plans.ts";
import type { Market } from "../../../../committee/chain/roster.ts";
import { Watcher } from "../../../../committee/jobs/tripwires/watcher.ts";
import { readParameters } from "../../../../scripts/deploy/parameters.ts";
import type { DeploymentParameters } from "../../../../scripts/planning/parameters.ts";
import { gasKey } from "../../../fixtures/committee/aCommittee.ts";
import { aConfig } from "../../../fixtures/committee/aConfig.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import type { NetworkConnection } from "hardhat/types/network";
import { OPENING_PRICES } from "../../../fixtures/deployAave.ts";
import { deploySuite } from "../../../fixtures/deploySuite.ts";
import { pushPrice } from "../../pool/aMarketOf.ts";

export const NEVER = new AbortController().signal;
const TOKEN = 10n ** 18n;
export const tokens = (count: number): bigint => BigInt(Math.round(count)) * TOKEN;

interface Watching {
  readonly connection: NetworkConnection;
  readonly pool: string;
  readonly multicall: string;
  /** The oracle's markets; none unless told. */
  readonly listed?: readonly Market[];
  readonly tamper?: Tamper;
}

/** A node's watcher of a pool under some sections of node.json. `trips` looks at the newest block. */
export async function aWatcher(
  { connection, pool, multicall, listed = [], tamper }: Watching,
  sections = {},
) {
  const config = aConfig({ tripwires: {}, ...sections });
  const rpc = hardhatRpc(connection.provider, 31_337, tamper);
  const plan = planOf(lowerHex(pool), { ...config, tripwires: config.tripwires! }, () => listed);
  const deps = { rpc, multicall: lowerHex(multicall), signal: NEVER };
  const watcher = await Watcher.open(plan, await rpc.head(NEVER), deps);
  const trips = async (): Promise<string[]> => {
    await watcher.advance(await rpc.head(NEVER));
    return watcher.findings().map(({ name, rule }) => `${name} ${rule}`);
  };
  return {
    watcher,
    deps,
    trips,
    /** Whatever trips in the next blocks, 12 s apart. */
    tripsWithin: async (blocks: number): Promise<string[]> => {
      const all = await trips();
      for (let block = 0; block < blocks; block++) {
        await connection.networkHelpers.time.increase(12);
        all.push(...(await trips()));
      }
      return [...new Set(all)];
    },
    coverageOf: (name: string) => watcher.coverage().find((one) => one.name === name)!,
  };
}

/** The example policies on the real Aave. LINK costs 4 dollars, there and in an exchange pool that has stood for hours. */
export async function aWatchedPool(given?: NetworkConnection, sections: Partial<DeploymentParameters> = {}) {
  const connection = given ?? (await network.create());
  const { ethers, networkHelpers } = connection;
  const suite = await deploySuite(connection, { ...(await readParameters("localhost")), ...sections });
  const { aave } = suite;
  const [link, usdc] = [lowerHex(aave.tokens["LINK"]!), lowerHex(aave.tokens["USDC"]!)];
  const multicall = await (await ethers.deployContract("Multicall3")).getAddress();
  const token = await ethers.getContractAt("DemoToken", link);
  await token.mint(suite.stranger, tokens(1e8));
  const anExchange = async (usd: number) => {
    const contract = await ethers.deployContract("CurvePool", [1, [usdc, link]]);
    const quote = (price: number, held = usd) =>
      contract.fill([BigInt(held) * 10n ** 6n, tokens(held / price)], { gasLimit: 100_000 });
    await quote(4);
    return { address: lowerHex(await contract.getAddress()), quote };
  };
  const [deep, thin] = [await anExchange(1e8), await anExchange(1e6)];
  for (let member = 0; member < 7; member++)
    await ethers.provider.send("hardhat_setBalance", [gasKey(member).address, toBeHex(10n ** 20n)]);
  // Nodes refuse a feed without past rounds.
  for (const [symbol, answer] of Object.entries(OPENING_PRICES))
    await pushPrice(connection, aave.feeds[symbol]!, Number(answer) / 1e8);
  for (let step = 0; step < 16; step++) await networkHelpers.time.increase(1_000);
  const snapshot = await networkHelpers.takeSnapshot();
  return {
    ...suite,
    connection,
    pool: await aave.pool.getAddress(),
    multicall,
    link,
    usdc,
    token,
    deep,
    thin,
    anExchange,
    reset: () => snapshot.restore(),
    rungOf: (asset = link) => suite.pauseAdapter.rungOf(aave.pool, asset),
  };
}

export type WatchedPool = Awaited<ReturnType<typeof aWatchedPool>>;
