import { FEED, FEEDS } from "../contracts.ts";
import type { Month } from "../months.ts";
import { firstBig, units } from "../rpc.ts";
import type { Rpc } from "../rpc.ts";
import type { Row } from "../store.ts";
import { fromChain, hourly } from "./task.ts";
import type { HourEnd } from "./task.ts";

export type FeedName = keyof typeof FEEDS;

/** A feed that has not answered for longer than its slowest heartbeat and an hour has no price. */
const MAX_AGE_S = 25 * 3600;

const PEGGED = ["USDC/USD", "USDT/USD", "DAI/USD", "FRAX/USD"] as const;

/** Prices of feeds at a block and moment; null where a feed has no answer or an old one. */
export async function feedPrices(
  rpc: Rpc,
  feeds: readonly FeedName[],
  { hour: moment, block }: HourEnd,
): Promise<(number | null)[]> {
  const views = feeds.map((feed) => ({ to: FEEDS[feed], abi: FEED, name: "latestRoundData" }));
  return (await rpc.read(views, block)).map((result, i) => {
    const [answer, updatedAt] = [BigInt(String(result?.[1] ?? 0)), Number(result?.[3] ?? 0)];
    const decimals = feeds[i]?.endsWith("/ETH") ? 18 : 8;
    return answer > 0n && moment - updatedAt <= MAX_AGE_S ? units(answer, decimals) : null;
  });
}

/** Stablecoin prices at the end of every hour, as lending protocols read them. */
export const stablesTask = hourly("stables", async (rpc, at) => {
  const prices = await feedPrices(rpc, PEGGED, at);
  return PEGGED.flatMap((feed, i) => {
    const price = prices[i] ?? null;
    return price === null ? [] : [[at.hour, feed.replace("/USD", ""), price, "chainlink"]];
  });
});

/** stETH in ETH at the end of every hour. */
export const stethTask = hourly("steth", async (rpc, at) => {
  const [ratio = null] = await feedPrices(rpc, ["STETH/ETH"], at);
  return ratio === null ? [] : [[at.hour, ratio]];
});

/** A proxy's round id is its aggregator's round below, the aggregator's phase above these bits. */
const PHASE_BITS = 64n;
const ROUNDS_AT_ONCE = 50n;

/** Every answered round of the stablecoin feeds in the month: time, feed, answer (1e8). */
export const roundsTask = fromChain(
  "rounds",
  () => PEGGED,
  async (feed, { rpc, blocks }, month) => {
    const [start, end] = [await blocks.at(month.from), await blocks.at(month.to)];
    const latest = async (block: number): Promise<bigint | null> =>
      firstBig((await rpc.read([{ to: FEEDS[feed], abi: FEED, name: "latestRoundData" }], block))[0]);
    const [from, to] = [await latest(start.number), await latest(end.number)];
    return to === null ? [] : rounds(rpc, feed, { from, to, block: end.number, month });
  },
);

interface RoundSpan {
  /** Null where the feed did not exist when the month began. */
  readonly from: bigint | null;
  readonly to: bigint;
  readonly block: number;
  readonly month: Month;
}

/** Walks the rounds of each phase: an aggregator that was replaced ends with its first round that has no answer. */
async function rounds(rpc: Rpc, feed: FeedName, { from, to, block, month }: RoundSpan): Promise<Row[]> {
  const rows: Row[] = [];
  const [firstPhase, lastPhase] = [(from ?? 1n << PHASE_BITS) >> PHASE_BITS, to >> PHASE_BITS];
  for (let phase = firstPhase; phase <= lastPhase; phase++) {
    const base = phase << PHASE_BITS;
    const end = phase === lastPhase ? to : base + (1n << PHASE_BITS) - 1n;
    let id = phase === firstPhase && from !== null ? from : base + 1n;
    for (let isAnswered = true; isAnswered && id <= end; id += ROUNDS_AT_ONCE) {
      const count = Number(end - id < ROUNDS_AT_ONCE ? end - id + 1n : ROUNDS_AT_ONCE);
      const views = Array.from({ length: count }, (_, i) => ({
        to: FEEDS[feed],
        abi: FEED,
        name: "getRoundData",
        args: [id + BigInt(i)],
      }));
      const answered = (await rpc.read(views, block))
        .map((result) => [Number(result?.[3] ?? 0), feed, Number(result?.[1] ?? 0)] as const)
        .filter(([updatedAt, , answer]) => answer > 0 && updatedAt > 0);
      rows.push(...answered.filter(([updatedAt]) => updatedAt >= month.from && updatedAt < month.to));
      isAnswered = answered.length > 0;
    }
  }
  return rows;
}
