import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ZeroHash, id } from "ethers";
import type { Rpc } from "../../committee/chain/rpc.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { silentLogger } from "../../committee/lib/logger.ts";
import { uniformFrom } from "../../committee/lib/random.ts";
import type { Block } from "../../committee/chain/chain-reader.ts";
import { MARKET_KIND } from "../../committee/chain/roster.ts";
import type { Market } from "../../committee/chain/roster.ts";
import type { Snapshot, SnapshotTaker } from "../../committee/scoring/snapshot.ts";
import { createPoolReaders, withPools } from "../../committee/pool/pools.ts";
import { scorePools } from "../../committee/scoring/scores/pool.ts";
import { openSqliteStore } from "../../committee/store/sqlite.ts";
import { aConfig } from "../fixtures/committee/aConfig.ts";
import { aModel } from "../fixtures/committee/aModel.ts";
import { COLLATERALS, POOL, aLendingPool, assetOf } from "./lending-pool.ts";

const BORROWERS = 100_000;
const CHANGED = { quiet: 50, crisis: 5_000 };
const NEVER = new AbortController().signal;
const FEEDS = Array.from(
  { length: COLLATERALS },
  (_, i): Hex => `0x${"fe".repeat(19)}${(16 + i).toString(16)}`,
);
const PRICES = FEEDS.map((_, i) => {
  const uniform = uniformFrom(i);
  return Array.from({ length: 1_000 }, () => 100 + uniform());
});

const MARKET: Market = {
  id: id("pool") as Hex,
  kind: MARKET_KIND.Pool,
  target: POOL,
  subject: `0x${"00".repeat(20)}`,
  thresholdBps: 10,
  horizonSeconds: 86_400,
  referenceFeed: POOL,
};

/** What a lending pool of 100,000 borrowers, one in ten with debt above dust, costs a node: CPU time and memory. */
export async function measurePool(book?: string): Promise<object> {
  const program = [join(import.meta.dirname, "pool-engine.ts"), ...(book === undefined ? [] : [book])];
  const engine = JSON.parse(execFileSync(process.execPath, program, { encoding: "utf8" })) as object;
  const folder = mkdtempSync(join(tmpdir(), "breakwater-bench-"));
  const pool = aLendingPool(BORROWERS);
  const assets = Object.fromEntries(FEEDS.map((feed, i) => [assetOf(i), { feed, depthUsd: 2e7 }]));
  const config = aConfig({ pools: [{ pool: POOL, assets }] });
  const file = join(folder, "store.sqlite");
  let store = openSqliteStore(file);
  const open = () => {
    const readers = createPoolReaders({ config, rpc: pool.rpc as Rpc, store, log: silentLogger });
    return withPools(prices, readers);
  };
  let taker = open();
  const round = async (block: Block, chance: number) => {
    const lap = stopwatch(pool.served);
    const snapshot = await taker.take(block, NEVER);
    const read = lap();
    const [score] = await scorePools([MARKET], {
      round: block.number,
      readings: snapshot.pools ?? [],
      model: aModel(id("model"), chance),
      panel: FEEDS.slice(0, 2),
      windowOf: () => ({ complete: true, missing: 0, values: new Float32Array(4 * 40) }),
      closesOf: (feed) => PRICES[FEEDS.indexOf(feed as Hex)] ?? [],
    });
    if (score?.pool?.borrowers !== BORROWERS || score.degraded)
      throw new Error(`The pool was not scored: ${score?.explanation}.`);
    return { updateMs: read.ms, forecastMs: lap().ms, requests: read.requests, peakMb: peakMb() };
  };
  try {
    const cold = await round(pool.mine(1, []), 0.01);
    const quiet = await round(pool.mine(1, some(CHANGED.quiet)), 0.01);
    const crisis = await round(pool.mine(0.8, some(CHANGED.crisis)), 0.9);
    store.close();
    store = openSqliteStore(file);
    taker = open();
    const restart = await round(pool.mine(0.8, some(CHANGED.quiet)), 0.01);
    return { engine, cold, quiet, crisis, restart };
  } finally {
    store.close();
    rmSync(folder, { recursive: true, force: true });
  }
}

const some = (count: number): readonly number[] =>
  Array.from({ length: count }, (_, i) => Math.floor((i * BORROWERS) / count));

const peakMb = (): number => Math.round(process.resourceUsage().maxRSS / 1_024);

/** CPU time of this process since the last lap, all threads, less what the endpoint in it took. */
export function stopwatch(served: { readonly ms: number; readonly calls: number }) {
  let [usage, before] = [process.cpuUsage(), { ...served }];
  return () => {
    const { user, system } = process.cpuUsage(usage);
    const lap = {
      ms: Math.round((user + system) / 1_000 - (served.ms - before.ms)),
      requests: served.calls - before.calls,
    };
    [usage, before] = [process.cpuUsage(), { ...served }];
    return lap;
  };
}

/** Feeds cost the same with and without pools. */
const prices: SnapshotTaker = { last: null, take: (block) => Promise.resolve(emptySnapshot(block)) };

const emptySnapshot = (block: Block): Snapshot => ({
  block,
  hour: block.timestamp,
  configDigest: ZeroHash as Hex,
  feeds: [],
  root: ZeroHash as Hex,
});
