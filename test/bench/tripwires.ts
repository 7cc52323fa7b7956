import { createRequire } from "node:module";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { DEPTH_SLIPPAGE } from "../../committee/pool/liquidators.ts";
import { THRESHOLDS } from "../../committee/tripwires/rules.ts";
import { deployAaveMarket } from "../../scripts/deploy/aave-market.ts";
import { deployDemoAssets } from "../../scripts/deploy/demo-assets.ts";
import { readParameters } from "../../scripts/deploy/parameters.ts";
import { askChain } from "../../scripts/demo/stage/rpc.ts";
import { aWatcher } from "../committee/tripwires/aWatchedPool.ts";

/** As many as Aave's largest pool has. */
const RESERVES = 67;
const [BLOCK_S, DAY_BLOCKS, LOOKS] = [12, 7_500, 41];

/** The real Aave, with a second feed for each reserve and a real pool of Uniswap v3 that trades it for the next one. */
async function aLargePool(connection: NetworkConnection) {
  const { ethers } = connection;
  const file = await readParameters("localhost");
  const symbols = Array.from({ length: RESERVES }, (_, i) => `T${i}`);
  const reserves = Object.fromEntries(symbols.map((symbol) => [symbol, file.reserves["DAI"]!]));
  const parameters = { ...file, reserves, steward: {} };
  const { tokens, feeds } = await deployDemoAssets(connection, { parameters });
  const now = await connection.networkHelpers.time.latest();
  for (const feed of Object.values(feeds))
    await (await ethers.getContractAt("ReplayFeed", feed)).push([1e8], [now]);
  const { pool } = await deployAaveMarket(connection, { id: "Large", tokens, feeds, parameters });
  const { abi, bytecode } = createRequire(import.meta.url)(
    "@uniswap/v3-core/artifacts/contracts/UniswapV3Factory.sol/UniswapV3Factory.json",
  ) as { abi: object[]; bytecode: string };
  const factory = await new ethers.ContractFactory(abi, bytecode, (await ethers.getSigners())[0]).deploy();
  const desk = await ethers.deployContract("V3Desk");
  const all = Object.values(tokens);
  for (const token of all) await (await ethers.getContractAt("DemoToken", token)).mint(desk, 10n ** 28n);
  const assets: Record<string, object> = {};
  const staleAfterSecondsOf: Record<string, number> = {};
  /** At par, with liquidity so many ticks to each side. */
  const anExchange = async (pair: readonly [string, string, fee: number], ticks: number): Promise<string> => {
    await factory.getFunction("createPool")(...pair);
    const exchange = (await factory.getFunction("getPool")(...pair)) as string;
    await (await ethers.getContractAt(["function initialize(uint160)"], exchange)).getFunction("initialize")(
      2n ** 96n,
    );
    await desk.mint(exchange, -ticks, ticks, 10n ** 26n);
    return exchange;
  };
  /** What it takes to open a wide gap in a pool that has just the least depth that counts. */
  const provoke = async (pair: readonly [string, string, number], ticks: number) => {
    const exchange = await anExchange(pair, ticks);
    const sell = async (price: number) =>
      (await desk.swap.staticCall(exchange, true, BigInt(Math.sqrt(price) * 2 ** 96))).map(Number) as [
        number,
        number,
      ];
    const [[depth], [sold, paid]] = [
      await sell(1 - DEPTH_SLIPPAGE),
      await sell(1 - THRESHOLDS.wideGapBps / 1e4),
    ];
    const usdOf = (amount: number) => Math.round((THRESHOLDS.minDepthUsd * amount) / depth);
    return { soldUsd: usdOf(sold), lostUsd: usdOf(sold + paid) };
  };
  const provocation = {
    fullRange: await provoke([all[0]!, all[1]!, 500], 887_220),
    withinTwoPercent: await provoke([all[1]!, all[2]!, 500], 200),
  };
  for (const [i, token] of all.entries()) {
    const next = feeds[symbols[(i + 1) % RESERVES]!]!;
    const exchange = await anExchange([token, all[(i + 1) % RESERVES]!, 3_000], 887_220);
    assets[token] = { feeds: [next], exchanges: [exchange] };
    staleAfterSecondsOf[next] = 604_800;
  }
  const multicall = await (await ethers.deployContract("Multicall3")).getAddress();
  return {
    pool: await pool.getAddress(),
    multicall,
    provocation,
    sections: { tripwires: { assets }, feeds: { staleAfterSecondsOf } },
  };
}

/**
 * The CPU time of a look, with a day of readings behind it: from the request to the last rule. The chain runs in this
 * process too, so a first watcher fetches each answer, and the second one, which is timed, gets it as JSON text.
 */
export async function measureTripwires() {
  const connection = await network.create();
  const { provider, networkHelpers } = connection;
  const { sections, provocation, ...large } = await aLargePool(connection);
  const start = await networkHelpers.time.latest();
  const mine = (block: number) => provider.request({ method: "evm_mine", params: [start + block * BLOCK_S] });
  for (let block = 1; block <= DAY_BLOCKS; block++) await mine(block);
  const answers = new Map<string, Promise<string>>();
  let calls = 0;
  const tamper = (method: string, params: readonly unknown[]) => {
    const key = JSON.stringify([method, params]);
    const answer = answers.get(key) ?? askChain(provider, method, params).then((one) => JSON.stringify(one));
    answers.set(key, answer);
    calls += Number(method === "eth_call");
    return answer.then((text) => JSON.parse(text) as unknown);
  };
  const open = () => aWatcher({ connection, ...large, tamper }, sections);
  const [first, timed] = [await open(), await open()];
  const cpuMs: number[] = [];
  for (let block = 1; block <= LOOKS; block++) {
    await mine(DAY_BLOCKS + block);
    answers.clear();
    await first.trips();
    calls = 0;
    const before = process.cpuUsage();
    await timed.trips();
    const { user, system } = process.cpuUsage(before);
    cpuMs.push(Math.round((user + system) / 100) / 10);
  }
  cpuMs.sort((a, b) => a - b);
  const watched = timed.watcher.coverage();
  return {
    reserves: watched.length,
    secondPrices: watched.reduce((sum, { secondPrices }) => sum + secondPrices, 0),
    pastHours: Math.floor(timed.watcher.span / 3_600),
    provocation,
    callsPerLook: calls,
    lookCpuMs: { p50: cpuMs[LOOKS >> 1]!, most: cpuMs.at(-1)! },
  };
}
