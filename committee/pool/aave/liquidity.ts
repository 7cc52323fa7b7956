import { zeroPadValue } from "ethers";
import { readAllLogs, topicOf } from "../../chain/logs.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { withDeadline } from "../../lib/clock.ts";
import { messageOf } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Logger } from "../../lib/logger.ts";
import { tokenAbi } from "../../lib/token.ts";
import type { Block, PinnedReader } from "../../market/chain-reader.ts";
import { HOUR, hourOf } from "../../market/closes.ts";
import type { Market } from "../../market/roster.ts";
import { findSnapshotBlock } from "../../market/rounds.ts";
import type { ReserveHours, SnapshotTaker } from "../../market/snapshot.ts";
import { readOptionalViews, wordsOf } from "../../market/views.ts";
import type { PoolBudget } from "../pools.ts";
import { decodeConfiguration, poolAbi } from "./abi.ts";

type Reserve = Pick<Market, "id" | "target" | "subject">;

/** Why a Liquidity market of anything else gets no score. */
export const NO_RESERVE =
  "it is no reserve of an Aave v3 pool, and no forecaster has skill for other liquidity";

/** Hours of a reserve that a forecast reads, the present one included. */
export const RESERVE_HOURS = 24;

/** The share of a reserve that is not lent out, in bps, beside what Aave keeps of it; or why there is none. */
async function readNow({ target, subject }: Reserve, at: PinnedReader) {
  const views = [
    poolAbi.at(target).getReserveData(subject),
    poolAbi.at(target).getVirtualUnderlyingBalance(subject),
  ] as const;
  const [data, virtual] = await readOptionalViews(views, at);
  if (data === null || BigInt(data.aToken) === 0n) return NO_RESERVE;
  const [debt, held] = await readOptionalViews(
    [tokenAbi.at(data.debtToken).totalSupply(), tokenAbi.at(subject).balanceOf(data.aToken)],
    at,
  );
  // From v3.1 on, tokens that were merely sent to the reserve cannot be withdrawn.
  const free = virtual ?? held;
  if (debt === null || free === null) return NO_RESERVE;
  if (debt + free === 0n) return "nothing is supplied to the reserve";
  return { data, freeBps: Number((10_000n * free) / (debt + free)) };
}

type Now = Exclude<Awaited<ReturnType<typeof readNow>>, string>;

/**
 * The free share in the hours before a block, oldest first, from the pool's events: they need no archive. Aave pays lenders
 * borrow rate x utilisation x (1 - reserve factor). A sample is the state at the end of a block, so a flash loan leaves no
 * trace, and the samples are spread evenly over the day's blocks.
 */
async function readPast(
  reserve: Reserve,
  { data, freeBps }: Now,
  block: Block,
  rpc: Rpc,
  signal: AbortSignal,
) {
  const count = RESERVE_HOURS - 1;
  const since = block.timestamp - BigInt(count) * HOUR;
  if (data.updatedAt < since) return Array<number>(count).fill(freeBps);
  // Where lenders earn nothing of the debt, the rates say nothing of it.
  if (data.liquidityRate === 0n && freeBps < 10_000) return Array<null>(count).fill(null);
  const first = (await findSnapshotBlock(rpc, block, since, signal)).number;
  const span = block.number - first;
  // The state at the first block was written before it.
  const query = {
    address: reserve.target,
    topics: [topicOf(poolAbi, "ReserveDataUpdated"), zeroPadValue(reserve.subject, 32)],
  };
  const logs = await readAllLogs(rpc, query, first > span ? first - span - 1n : 0n, block.number, signal);
  const paidBps = 10_000 - Number(decodeConfiguration(data.configuration).reserveFactor);
  return Array.from({ length: count }, (_, hour) => {
    const number = first + (span * BigInt(hour)) / BigInt(count);
    const last = logs.findLast(({ blockNumber }) => BigInt(blockNumber) <= number);
    if (last === undefined) return null;
    const [lenders = 0n, , borrowers = 0n] = wordsOf(last.data as Hex);
    const lentBps = lenders === 0n ? 0 : (1e8 * Number(lenders)) / Number(borrowers) / paidBps;
    return Math.max(0, Math.round(10_000 - lentBps));
  });
}

interface ReserveDeps {
  readonly rpc: Rpc;
  readonly multicall: Hex;
  readonly log: Logger;
}

/**
 * Reads lending reserves hour by hour. It keeps each round's reading, and asks the pool's events only for hours that it has
 * missed. Where they cannot be read in time, those hours stay unknown until the next round.
 */
export function createReserveReader({ rpc, multicall, log }: ReserveDeps) {
  const kept = new Map<Hex, ReadonlyMap<bigint, number | null>>();

  const read = async (reserve: Reserve, block: Block, budget: PoolBudget, signal: AbortSignal) => {
    const now = await readNow(reserve, { reader: rpc, multicall, blockHash: block.hash, signal });
    if (typeof now === "string") return now;
    const hour = hourOf(block.timestamp);
    const hours = Array.from(
      { length: RESERVE_HOURS },
      (_, i) => hour - BigInt(RESERVE_HOURS - 1 - i) * HOUR,
    );
    const known = new Map(kept.get(reserve.id)).set(hour, now.freeBps);
    const past = hours.every((one) => known.has(one))
      ? []
      : await withDeadline(budget.clock, budget.ms, signal, (until) =>
          readPast(reserve, now, block, rpc, until),
        ).catch((error: unknown) => {
          signal.throwIfAborted();
          const fields = { event: "pool.unread", pool: reserve.target, reason: messageOf(error) };
          log.warn(fields, "A reserve's last day could not be read.");
          return [];
        });
    const values = hours.map((one, i) => [one, known.has(one) ? known.get(one) : past[i]] as const);
    kept.set(reserve.id, new Map(values.flatMap(([one, free]) => (free === undefined ? [] : [[one, free]]))));
    return values.map(([, free]): number | null => free ?? null);
  };

  /** Takes snapshots that hold these reserves too. A member signs what it read of them with its explanations. */
  return (taker: SnapshotTaker, reserves: readonly Reserve[], budget: PoolBudget): SnapshotTaker =>
    reserves.length === 0
      ? taker
      : {
          get last() {
            return taker.last;
          },
          async take(block, signal) {
            const readOne = async (one: Reserve): Promise<[Hex, ReserveHours]> => [
              one.id,
              await read(one, block, budget, signal),
            ];
            const [snapshot, ...all] = await Promise.all([
              taker.take(block, signal),
              ...reserves.map(readOne),
            ]);
            return { ...snapshot, reserves: new Map(all) };
          },
        };
}
