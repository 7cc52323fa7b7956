import type { LocalChain } from "../../scripts/local-chain/chain.ts";
import { createSyntheticPrices } from "./synthetic-prices.ts";

const HOUR_S = 3_600;
/** Rounds that one transaction writes into all feeds together. */
const ROUNDS_PER_BATCH = 1_800;
const ANSWER_DECIMALS = 8;

/** Feeds of seeded random walks, one for each market; the first two stand for BTC and ETH. */
export async function createBenchFeeds(chain: LocalChain, count: number) {
  const { ethers } = chain.connection;
  const writer = await ethers.deployContract("DemoFeedWriter");
  const addresses: string[] = [];
  for (let i = 0; i < count; i++) {
    const feed = await ethers.deployContract("ReplayFeed", [`bench ${i}`, ANSWER_DECIMALS, writer]);
    addresses.push(await feed.getAddress());
  }
  const prices = createSyntheticPrices(count);
  const batch = (from: number, to: number) => {
    const hours = Array.from({ length: (to - from) / HOUR_S + 1 }, (_, i) => from + i * HOUR_S);
    const rows = hours.map(() => prices.next());
    return addresses.map((feed, i) => ({
      feed,
      answers: rows.map((row) => BigInt(Math.round((row[i] ?? 1) * 10 ** ANSWER_DECIMALS))),
      updatedAts: hours.map(BigInt),
    }));
  };
  const hoursPerBatch = Math.ceil(ROUNDS_PER_BATCH / count);
  const [btc = "", eth = ""] = addresses;
  return {
    markets: addresses.map((feed, i) => ({ feed, thresholdBps: 300 + 50 * i })),
    panel: { BTC: btc, ETH: eth },
    /** Writes the hours from `from` to `to`, unix seconds, both included. */
    push: async (from: number, to: number): Promise<void> => {
      for (let start = from; start <= to; start += hoursPerBatch * HOUR_S) {
        const end = Math.min(to, start + (hoursPerBatch - 1) * HOUR_S);
        await (await writer.push(batch(start, end))).wait();
      }
    },
  };
}
