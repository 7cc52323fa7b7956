import { zeroPadValue } from "ethers";
import { readAllLogs, topicOf } from "../../chain/logs.ts";
import type { RawLog } from "../../chain/logs.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { withDeadline } from "../../lib/clock.ts";
import { messageOf } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Logger } from "../../lib/logger.ts";
import { tokenAbi } from "../../lib/token.ts";
import type { Block, PinnedReader } from "../../chain/chain-reader.ts";
import { HOUR, hourOf } from "../../chain/feeds/closes.ts";
import type { Market } from "../../chain/roster.ts";
import { findSnapshotBlock } from "../../chain/rounds.ts";
import type { ReserveHours, SnapshotTaker } from "../../scoring/snapshot.ts";
import { readOptionalViews, wordsOf } from "../../chain/views.ts";
import type { PoolBudget } from "../pools.ts";
import { decodeConfiguration, poolAbi } from "./abi.ts";

type Reserve = Pick<Market, "id" | "target" | "subject">;

/** Why a Liquidity market of anything else gets no score. */
export const NO_RESERVE =
  "it is no reserve of an Aave v3 pool, and no forecaster has skill for other liquidity";

/** The pool's events are read a day at a time. */
const DAY_HOURS = 24;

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

/** Aave pays lenders borrow rate x utilisation x (1 - reserve factor), so an event's two rates give the free share. */
function freeBpsIn({ data }: RawLog, configuration: bigint): number {
  const paidBps = 10_000 - Number(decodeConfiguration(configuration).reserveFactor);
  const [lenders = 0n, , borrowers = 0n] = wordsOf(data as Hex);
  const lentBps = lenders === 0n ? 0 : (1e8 * Number(lenders)) / Number(borrowers) / paidBps;

  return Math.max(0, Math.round(10_000 - lentBps));
}

interface Past {
  readonly reserve: Reserve;
  readonly now: Now;
  readonly block: Block;
  /** The hours that are asked for, counted back from the block. */
  readonly ages: readonly number[];
  /** How many days of events are read at most. */
  readonly days: number;
}

/**
 * Yields the free share so many hours before a block, the newest day first, from the pool's events: they need no archive. A
 * sample is the state at the end of a block, so a flash loan leaves no trace. A day's samples are spread evenly over its
 * blocks. An hour that is not yielded has no event before it.
 */
async function* readPast(
  { reserve, now, block, ages, days }: Past,
  rpc: Rpc,
  signal: AbortSignal,
): AsyncGenerator<readonly [age: number, freeBps: number]> {
  const timeOf = (age: number): bigint => block.timestamp - BigInt(age) * HOUR;
  const isUnchanged = (age: number): boolean => now.data.updatedAt < timeOf(age);
  for (const age of ages.filter(isUnchanged)) yield [age, now.freeBps];

  // Where lenders earn nothing of the debt, the rates say nothing of it.
  if (now.data.liquidityRate === 0n && now.freeBps < 10_000) return;

  const query = {
    address: reserve.target,
    topics: [topicOf(poolAbi, "ReserveDataUpdated"), zeroPadValue(reserve.subject, 32)],
  };
  const open = new Set(ages.filter((age) => !isUnchanged(age)));
  const blockOf = new Map<number, bigint>();
  let last = block;

  for (let day = 0; day < days && open.size > 0; day++) {
    const [newest, oldest] = [day * DAY_HOURS, (day + 1) * DAY_HOURS];
    const first = await findSnapshotBlock(rpc, last, timeOf(oldest), signal);
    const due = [...open].filter((age) => age <= oldest);

    // An hour of a newer day keeps its block: it is still open because the event before it is older.
    for (const age of due.filter((one) => one > newest))
      blockOf.set(
        age,
        last.number - ((last.number - first.number) * BigInt(age - newest)) / BigInt(DAY_HOURS),
      );

    const logs = due.length === 0 ? [] : await readAllLogs(rpc, query, first.number, last.number, signal);
    for (const age of due) {
      const event = logs.findLast(({ blockNumber }) => BigInt(blockNumber) <= (blockOf.get(age) ?? -1n));
      if (event === undefined) continue;

      open.delete(age);
      yield [age, freeBpsIn(event, now.data.configuration)];
    }

    last = first;
  }
}

interface ReserveDeps {
  readonly rpc: Rpc;
  readonly multicall: Hex;
  readonly log: Logger;
  /** How many hours of a reserve the forecaster reads, the present one included. */
  readonly hours: number;
}

/**
 * Reads lending reserves hour by hour. It keeps each round's reading, and asks the pool's events only for hours that it has
 * missed. Where they cannot all be read in time, it keeps what it has, and goes on in the next round.
 */
export function createReserveReader({ rpc, multicall, log, hours }: ReserveDeps) {
  const kept = new Map<Hex, ReadonlyMap<bigint, number | null>>();

  const read = async (reserve: Reserve, block: Block, budget: PoolBudget, signal: AbortSignal) => {
    const now = await readNow(reserve, { reader: rpc, multicall, blockHash: block.hash, signal });
    if (typeof now === "string") return now;

    const hourAt = (age: number): bigint => hourOf(block.timestamp) - BigInt(age) * HOUR;
    const known = new Map(kept.get(reserve.id)).set(hourAt(0), now.freeBps);
    const all = Array.from({ length: hours }, (_, i) => hours - 1 - i);
    const ages = all.filter((age) => !known.has(hourAt(age)));

    // The oldest hour's state was written before it, so the search goes as far back again.
    const past = { reserve, now, block, ages, days: (2 * hours) / DAY_HOURS };
    try {
      await withDeadline(budget.clock, budget.ms, signal, async (until) => {
        for await (const [age, freeBps] of readPast(past, rpc, until)) known.set(hourAt(age), freeBps);
      });
      for (const hour of ages.map(hourAt)) known.set(hour, known.get(hour) ?? null);
    } catch (error) {
      signal.throwIfAborted();
      const fields = { event: "pool.unread", pool: reserve.target, reason: messageOf(error) };
      log.warn(fields, "A part of a reserve's past could not be read.");
    }

    kept.set(reserve.id, new Map([...known].filter(([hour]) => hour >= hourAt(hours - 1))));
    return all.map((age) => known.get(hourAt(age)) ?? null);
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
