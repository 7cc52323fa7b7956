import type { NetworkConnection } from "hardhat/types/network";
import type { Endpoint } from "../../../../committee/chain/endpoint.ts";
import { parseConfig } from "../../../../committee/config.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { createMetrics } from "../../../../committee/lib/metrics.ts";
import { startSeatlessNode } from "../../../../committee/node/seatless.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { hardhatEndpoint } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { testClock } from "../../../fixtures/committee/testClock.ts";
import { FRESH_BLOCKS } from "./aWatchedDao.ts";

/** Not that of a development chain, because there a watch never pauses. */
export const CHAIN_ID = 4_242;

interface Setup {
  readonly governor: string;
  readonly blockSeconds: number;
  readonly endpoints: number;
}

/** The node of `review --watch`, whose time stands still while it works. */
export async function startPausingWatch({ provider, networkHelpers }: NetworkConnection, setup: Setup) {
  const events: unknown[] = [];
  const traffic = { requests: 0, subscriptions: 0, isHalted: false };
  let minedUntilMs = testClock.now();
  let mining: Promise<void> = Promise.resolve();

  /** Blocks are made only when somebody looks, which is much quicker. */
  const mineUpToNow = async (): Promise<void> => {
    const blocks = Math.floor((testClock.now() - minedUntilMs) / 1_000 / setup.blockSeconds);
    minedUntilMs += blocks * setup.blockSeconds * 1_000;
    if (blocks === 0 || traffic.isHalted) return;

    await networkHelpers.time.setNextBlockTimestamp(
      (await networkHelpers.time.latest()) + setup.blockSeconds,
    );
    await networkHelpers.mine(blocks, { interval: setup.blockSeconds });
  };

  const openEndpoint = (url: string): Endpoint => ({
    ...hardhatEndpoint(provider, url),
    onHead: () => void (traffic.subscriptions += 1),
    send: async (...request) => {
      traffic.requests += 1;
      mining = mining.then(mineUpToNow);
      await testClock.waitOut(mining);

      return hardhatEndpoint(provider, url).send(...request);
    },
  });

  const rpcUrls = ["ws://first", "http://second"].slice(0, setup.endpoints);
  const json = {
    name: "watcher",
    chain: { chainId: CHAIN_ID, rpcUrls },
    http: { listen: "127.0.0.1:0" },
    page: { listen: "127.0.0.1:0" },
    store: ":memory:",
    proposals: { governors: [{ governor: setup.governor, name: "Harbour" }], freshBlocks: FRESH_BLOCKS },
  };
  const note = ({ event }: Readonly<Record<string, unknown>>): void => void events.push(event);
  const node = await startSeatlessNode(parseConfig(json, "node.json"), {
    clock: testClock,
    log: { ...silentLogger, info: note, warn: note },
    metrics: createMetrics("watcher"),
    endpoints: rpcUrls.map(openEndpoint),
    store: openSqliteStore(":memory:"),
  });
  await testClock.settle();

  /** Resolves with the requests and the logged events of so many minutes. */
  const live = async (minutes: number): Promise<{ requests: number; events: unknown[] }> => {
    const first = traffic.requests;
    await testClock.pass(60_000 * minutes);

    return { requests: traffic.requests - first, events: events.splice(0) };
  };

  return { node, traffic, live };
}
