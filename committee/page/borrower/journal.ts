import { LogCursor } from "../../chain/log-cursor.ts";
import { readStretchesBack, topicOf } from "../../chain/logs.ts";
import type { LogQuery, RawLog } from "../../chain/logs.ts";
import type { PinnedRpc } from "../../chain/rpc.ts";
import { deleveragerAbi } from "../../lib/abi.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { withTimeout } from "../../lib/signals.ts";

/** A repayment by a keeper, or a liquidation. */
export interface Entry {
  readonly block: number;
  readonly transaction: Hex;
  readonly borrower: Hex;
  readonly collateral: Hex;
  readonly debt: Hex;
  /** The keeper or the liquidator. */
  readonly sender: Hex;
  readonly repaid: bigint;
  readonly taken: bigint;
  /** Null for a liquidation. */
  readonly deleveraged: {
    readonly feeBps: number;
    readonly healthBefore: number;
    readonly healthAfter: number;
  } | null;
}

/** All entries of the blocks from `from` up to `to`, the newest first. */
export interface Pages {
  readonly entries: readonly Entry[];
  readonly from: number;
  readonly to: number;
  readonly toHash: Hex;
}

export interface Moment {
  readonly block: number;
  readonly time: number;
  readonly at: PinnedRpc;
}

export interface Journal {
  /** Rejects where the newest blocks could not be read. */
  read(moment: Moment): Promise<Pages>;
  /** Unix seconds of a block. */
  readTime(block: number, at: PinnedRpc): Promise<number>;
}

const liquidationAbi = new Abi([
  "event LiquidationCall(address indexed collateral, address indexed debt, address indexed user, uint256 repaid, uint256 taken, address liquidator, bool receiveAToken)",
]);
const DELEVERAGED = topicOf(deleveragerAbi, "Deleveraged");
const LIQUIDATED = topicOf(liquidationAbi, "LiquidationCall");

const REACH_S = 90 * 86_400;
/** Blocks over which the chain's pace is measured. */
const PACE_BLOCKS = 10_000;
/** What one reading may take. The next one goes on where it ended. */
const MOST_STRETCHES = 10;
const LONGEST_MS = 10_000;
const MOST_ENTRIES = 20_000;
const MOST_TIMES = 5_000;

/**
 * The last 90 days of repayments and liquidations in a pool. They are read for all borrowers at once and only when somebody
 * asks, so that requests do not grow with the visitors.
 */
export function openJournal(pool: Hex, deleverager: Hex | undefined): Journal {
  const query: LogQuery = {
    address: deleverager === undefined ? [pool] : [pool, deleverager],
    topics: [[DELEVERAGED, LIQUIDATED]],
  };
  const times = new Map<number, number>();
  const readings = new WeakMap<PinnedRpc, Promise<Pages>>();
  let known: Pages | null = null;

  const readTime = async (block: number, { reader, signal }: PinnedRpc): Promise<number> => {
    const time = times.get(block) ?? Number((await reader.block(BigInt(block), signal))?.timestamp);
    if (Number.isNaN(time)) throw new RangeError(`The endpoints lack block ${block}.`);

    if (times.size >= MOST_TIMES) times.clear();
    times.set(block, time);

    return time;
  };

  const readOn = async (moment: Moment): Promise<Pages> => {
    const { block, time, at } = moment;
    const before = known !== null && (await isAncestor(known, moment)) ? known : null;
    if (before === null) times.clear();
    if (before?.to === block && before.from === 0) return before;

    const paceFrom = Math.max(0, block - PACE_BLOCKS - (block % PACE_BLOCKS));
    const blocksPerSecond = (block - paceFrom + 1) / (time - (await readTime(paceFrom, at)) + 1);
    const oldest = paceFrom === 0 ? 0 : Math.max(0, Math.floor(block - REACH_S * blocksPerSecond));

    const pages = await withTimeout(LONGEST_MS, at.signal, (until) =>
      extend(before, query, oldest, moment, until),
    );
    known = trim(pages, oldest);

    return known;
  };

  return {
    readTime,
    read(moment) {
      const reading = readings.get(moment.at) ?? readOn(moment);
      readings.set(moment.at, reading);

      return reading;
    },
  };
}

/** False after a reorganisation. */
async function isAncestor({ to, toHash }: Pages, { block, at }: Moment): Promise<boolean> {
  if (to >= block) return to === block && toHash === at.blockHash;

  return (await at.reader.block(BigInt(to), at.signal))?.hash === toHash;
}

/** Reads from the newest block back to what is known, and from there on into the past. No gap is ever left. */
async function extend(
  before: Pages | null,
  query: LogQuery,
  oldest: number,
  moment: Moment,
  signal: AbortSignal,
): Promise<Pages> {
  const { block, at } = moment;
  let entries: readonly Entry[] = [];
  let from = block + 1;
  let stretches = 0;

  const hasRoom = (): boolean => stretches < MOST_STRETCHES && entries.length < MOST_ENTRIES;
  const readBackTo = async (first: number): Promise<void> => {
    if (!hasRoom()) return;

    for await (const stretch of readStretchesBack(
      at.reader,
      query,
      BigInt(first),
      BigInt(from - 1),
      signal,
    )) {
      entries = [...entries, ...stretch.logs.map(decodeEntry).reverse()];
      from = Number(stretch.from);
      stretches += 1;
      if (!hasRoom()) break;
    }
  };

  try {
    if (before !== null) {
      await readBackTo(Number(LogCursor.after(BigInt(before.to), BigInt(before.from)).next));
      if (from <= before.to + 1) {
        entries = [...entries, ...before.entries.filter((entry) => entry.block < from)];
        from = before.from;
        // Reading the unsettled blocks again must not keep the history from growing.
        stretches = 0;
      }
    }
    await readBackTo(oldest);
  } catch (error) {
    // Endpoints refuse old blocks: what was read is complete from where it begins.
    if (from > block) throw error;
  }

  return { entries, from, to: block, toHash: at.blockHash };
}

/** Forgets what is too old or too much, by whole blocks. */
function trim(pages: Pages, oldest: number): Pages {
  const surplus = pages.entries[MOST_ENTRIES]?.block ?? -1;
  const from = Math.min(pages.to, Math.max(pages.from, oldest, surplus + 1));

  return { ...pages, from, entries: pages.entries.filter(({ block }) => block >= from) };
}

const toAddress = (word = ""): Hex => `0x${word.slice(-40).toLowerCase()}`;

function decodeEntry({ topics, data, blockNumber, transactionHash }: RawLog): Entry {
  const words = data.slice(2).match(/.{64}/g) ?? [];
  const toAmount = (place: number): bigint => BigInt(`0x${words[place] ?? ""}`);
  const [topic, first, second, third] = topics;
  const place = { block: Number(blockNumber), transaction: transactionHash as Hex };

  if (topic === LIQUIDATED)
    return {
      ...place,
      collateral: toAddress(first),
      debt: toAddress(second),
      borrower: toAddress(third),
      repaid: toAmount(0),
      taken: toAmount(1),
      sender: toAddress(words[2]),
      deleveraged: null,
    };

  return {
    ...place,
    borrower: toAddress(first),
    collateral: toAddress(second),
    debt: toAddress(third),
    sender: toAddress(words[0]),
    repaid: toAmount(1),
    taken: toAmount(2),
    deleveraged: {
      feeBps: Number(toAmount(3)),
      healthBefore: Number(toAmount(4)) / 1e18,
      healthAfter: Number(toAmount(5)) / 1e18,
    },
  };
}
