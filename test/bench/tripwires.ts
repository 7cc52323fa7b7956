import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { THRESHOLDS } from "../../committee/jobs/tripwires/rules.ts";
import { deployAaveMarket } from "../../scripts/deploy/aave-market.ts";
import { deployDemoAssets } from "../../scripts/deploy/demo-assets.ts";
import { readParameters } from "../../scripts/deploy/parameters.ts";
import { askChain } from "../../scripts/local-chain/rpc.ts";
import { aUniswapFactory } from "../committee/jobs/tripwires/aUniswapPool.ts";
import { aWatchedPool, aWatcher } from "../committee/jobs/tripwires/aWatchedPool.ts";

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
  const [uniswap, all] = [await aUniswapFactory(connection), Object.values(tokens)];
  const assets: Record<string, object> = {};
  const staleAfterSecondsOf: Record<string, number> = {};
  for (const [i, token] of all.entries()) {
    const next = feeds[symbols[(i + 1) % RESERVES]!]!;
    const exchange = await uniswap.open(token, all[(i + 1) % RESERVES]!, 1, 3_000);
    await exchange.add(0, Infinity, 1e6);
    assets[token] = { feeds: [next], exchanges: [exchange.address] };
    staleAfterSecondsOf[next] = 604_800;
  }
  const multicall = await (await ethers.deployContract("Multicall3")).getAddress();
  return {
    pool: await pool.getAddress(),
    multicall,
    sections: { tripwires: { assets }, feeds: { staleAfterSecondsOf } },
  };
}

/**
 * What makes a watcher trip on a sound asset whose only source is a pool of the least depth: the dollars that are sold, and what
 * arbitrage takes back after each block. Where selling is not enough, the attacker also offers the fewest tokens that are.
 */
async function measureProvocations() {
  const world = await aWatchedPool();
  const [{ networkHelpers }, price] = [world.connection, 4];
  const wrong = 0.99 * price * (1 - THRESHOLDS.wideGapBps / 1e4);
  const provoke = async (from: number, to: number) => {
    await world.reset();
    const uniswap = await aUniswapFactory(world.connection);
    const pool = await uniswap.open(world.link, world.usdc, price);
    await pool.add(from, to, 1.02 * THRESHOLDS.minDepthUsd);
    await uniswap.stand();
    const [sold] = await pool.moveTo(0.99 * wrong);
    const costWith = async (offer: number) => {
      const before = await networkHelpers.takeSnapshot();
      if (offer > 0) await pool.add(0.99 * wrong, wrong, offer);
      const tripwires = { assets: { [world.link]: { exchanges: [pool.address] } } };
      const trips = await (await aWatcher(world, { tripwires })).tripsWithin(2);
      const [tokens, dollars] = await pool.moveTo(price);
      await before.restore();
      return trips.length === 0 ? null : Math.round(-tokens * price - dollars);
    };
    let [tooFew, enough, lostUsd] = [0, 1e6, await costWith(0)];
    const soldUsd = Math.round(sold * price);
    if (lostUsd !== null) return { soldUsd, lostUsd };
    while (enough > 1.01 * tooFew) {
      const offer = (tooFew + enough) / 2;
      const cost = await costWith(offer);
      [tooFew, enough, lostUsd] = cost === null ? [offer, enough, lostUsd] : [tooFew, offer, cost];
    }
    return { soldUsd, lostUsd };
  };
  return {
    fullRange: await provoke(0, Infinity),
    withinTwoPercent: await provoke(0.98 * price, 1.02 * price),
  };
}

/**
 * The CPU time of a look, with a day of readings behind it: from the request to the last rule. The chain runs in this
 * process too, so a first watcher fetches each answer, and the second one, which is timed, gets it as JSON text.
 */
export async function measureTripwires() {
  const connection = await network.create();
  const { provider, networkHelpers } = connection;
  const { sections, ...large } = await aLargePool(connection);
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
    provocation: await measureProvocations(),
    callsPerLook: calls,
    lookCpuMs: { p50: cpuMs[LOOKS >> 1]!, most: cpuMs.at(-1)! },
  };
}
