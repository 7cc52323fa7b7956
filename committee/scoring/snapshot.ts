import type { PoolConfig } from "../config.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import { memoised } from "../lib/memo.ts";
import { merkleLeaf, merkleRoot } from "../lib/merkle.ts";
import { MarketError } from "../chain/chain-reader.ts";
import type { Block, ChainReader, PinnedReader } from "../chain/chain-reader.ts";
import {
  LEARNED_HOURS,
  hashCloses,
  hourlyCloses,
  HOUR,
  hourOf,
  noteSuccession,
} from "../chain/feeds/closes.ts";
import { decodeRound, latestRoundCall, readDecimals, roundsOf } from "../chain/feeds/feed.ts";
import type { FeedRound } from "../chain/feeds/feed.ts";
import { extendHistory, readHistory } from "../chain/feeds/history.ts";
import type { FeedHistory } from "../chain/feeds/history.ts";
import { readMany, wordsOf } from "../chain/views.ts";
import { configDigestCall } from "../chain/roster.ts";
import type { PoolBook } from "../pool/reader.ts";

export interface PoolReading {
  readonly config: PoolConfig;
  /** Null where the pool could not be read: then its markets abstain, and the others do not wait. */
  readonly book: PoolBook | null;
  /** What can be sold of each of the book's assets, USD. */
  readonly depthsUsd: readonly number[];
  readonly problem?: string;
}

/** Where the state of a rollup's sequencer stands, and how long after its return prices are still taken for stale. */
interface SequencerWatch {
  readonly feed: Hex;
  readonly graceSeconds: number;
}

/**
 * The uptime feeds of the rollups that a committee may live on, by chain id, as
 * https://docs.chain.link/data-feeds/l2-sequencer-feeds lists them: OP Mainnet, Base, Arbitrum One.
 */
export const UPTIME_FEEDS: Readonly<Partial<Record<number, Hex>>> = {
  10: "0x371ead81c9102c9bf4874a9075ffff170f2ee389",
  8453: "0xbcf85224fc0756b9fa45aa7892530b47e10b6433",
  42161: "0xfdb631f5ee196f0ed6faa767959853a9f217697d",
};

/** A sequencer as its uptime feed had it at the snapshot block. */
export interface SequencerState {
  readonly feed: Hex;
  readonly up: boolean;
  /** When it went down or came back; unix seconds, zero where the feed was never written. */
  readonly since: bigint;
  /** Whether it is up, and has been for longer than the grace time: only then do prices count as fresh. */
  readonly settled: boolean;
}

/**
 * Reads `latestRoundData` of a Chainlink L2 sequencer uptime feed: its answer is 0 while the sequencer is up and 1 while
 * it is down, `startedAt` is the time of the last change. The rule is that of Aave's PriceOracleSentinel.
 */
function toSequencerState(
  { feed, graceSeconds }: SequencerWatch,
  answer: Hex | null,
  { timestamp }: Block,
): SequencerState {
  const [, status, since = 0n] = answer?.length === 2 + 5 * 64 ? wordsOf(answer) : [];
  if (status !== 0n && status !== 1n) {
    throw new MarketError(
      "FEED_UNUSABLE",
      `${feed} does not answer like a sequencer uptime feed, with 0 or 1: correct "feeds.sequencer.feed", or take "feeds.sequencer" out where the chain has none.`,
      { feed },
    );
  }
  const up = status === 0n;
  return { feed, up, since, settled: up && since > 0n && timestamp - since > BigInt(graceSeconds) };
}

/** One feed as it stood at the snapshot block. */
export interface FeedReading {
  readonly feed: Hex;
  readonly decimals: number;
  readonly latest: FeedRound | null;
  /** Hourly closes in the feed's decimals, oldest first, ending with the snapshot's hour; null is missing. */
  readonly closes: readonly (bigint | null)[];
}

/** The share of a lending reserve that was not lent out in each hour, bps, oldest first; or why it has none. */
export type ReserveHours = readonly (number | null)[] | string;

/** All inputs of one round, read at one block. */
export interface Snapshot {
  readonly block: Block;
  /** The last full hour at or before the block, unix seconds. */
  readonly hour: bigint;
  readonly configDigest: Hex;
  readonly feeds: readonly FeedReading[];
  /** Only where an uptime feed is watched. */
  readonly sequencer?: SequencerState;
  /** Only where lending pools are. */
  readonly pools?: readonly PoolReading[];
  /** One for each pool that could be read, under the same root as the prices. */
  readonly poolLeaves?: readonly Hex[];
  /** By market; only where the liquidity of reserves is scored. */
  readonly reserves?: ReadonlyMap<Hex, ReserveHours>;
  /** By pool market, the lowest score at which the guardian acts; only where the node knows the guardian. */
  readonly actsFromBps?: ReadonlyMap<Hex, number>;
  readonly root: Hex;
}

export interface SnapshotDeps {
  readonly reader: ChainReader;
  readonly multicall: Hex;
  readonly oracle: Hex;
  readonly feeds: readonly Hex[];
  /** Those of the feeds that may be unusable. Such a feed has no closes then, and is tried again in the next round. */
  readonly optionalFeeds?: readonly Hex[];
  readonly historyHours: number;
  /** No price is stale before; how long after, each feed's own rounds say. */
  readonly staleAfterSeconds: number;
  /** By feed, where its operator knows better than its rounds. */
  readonly staleAfterSecondsOf?: Readonly<Record<Hex, number>>;
  readonly sequencer?: SequencerWatch | undefined;
}

/** Takes snapshots one after the other and reads only what is new since the one before. */
export interface SnapshotTaker {
  take(block: Block, signal: AbortSignal): Promise<Snapshot>;
  /** What was taken last; null before the first. */
  readonly last: Snapshot | null;
}

/** What was read at a block. */
interface Known {
  readonly block: Block;
  readonly histories: readonly FeedHistory[];
}

export function createSnapshotTaker(deps: SnapshotDeps): SnapshotTaker {
  /** The newest, and the one that it went on from: what is left when a reorg drops the newest. */
  let known: readonly Known[] = [];
  let last: Snapshot | null = null;
  return {
    get last() {
      return last;
    },
    async take(block, signal) {
      const base = await findAncestor(known, block, deps.reader, signal);
      const at = { reader: deps.reader, multicall: deps.multicall, blockHash: block.hash, signal };
      const { oracle, feeds, sequencer: watch } = deps;
      const newest = [...feeds, ...(watch === undefined ? [] : [watch.feed])].map(latestRoundCall);
      const [digest, ...latest] = await readMany([configDigestCall(oracle), ...newest], at);
      if (digest?.length !== 66) {
        throw new MarketError("CALL_FAILED", `${oracle} does not answer configDigest().`, { oracle });
      }
      const sequencer =
        watch === undefined ? undefined : toSequencerState(watch, latest[feeds.length] ?? null, block);
      const rounds = feeds.map((_, index) => decodeRound(latest[index] ?? null));
      const histories = await readHistories(base?.histories ?? null, rounds, block, at, deps);
      if (base?.block.hash !== block.hash) known = [{ block, histories }, ...(base === null ? [] : [base])];
      last = assemble(block, lowerHex(digest), histories, sequencer, last, deps);
      return last;
    },
  };
}

/** What was read before is worth keeping only if its block is an ancestor of the new one. */
async function findAncestor(
  known: readonly Known[],
  { number, hash, parentHash }: Block,
  reader: ChainReader,
  signal: AbortSignal,
): Promise<Known | null> {
  for (const candidate of known) {
    const before = candidate.block;
    if (before.hash === hash || before.hash === parentHash) return candidate;
    if (before.number >= number) continue;
    if ((await reader.block(before.number, signal))?.hash === before.hash) return candidate;
  }
  return null;
}

async function readHistories(
  before: readonly FeedHistory[] | null,
  newest: readonly (FeedRound | null)[],
  { timestamp: now }: Block,
  at: PinnedReader,
  { feeds, historyHours, optionalFeeds = [] }: SnapshotDeps,
): Promise<readonly FeedHistory[]> {
  const hours = historyHours - 1 > LEARNED_HOURS ? BigInt(historyHours - 1) : LEARNED_HOURS;
  const window = { firstHour: hourOf(now) - hours * HOUR, now };
  const readOne = async (feed: Hex, index: number): Promise<FeedHistory> => {
    const [history, latest, read] = [before?.[index], newest[index] ?? null, roundsOf(feed, at)];
    const isNew = history === undefined || (history.rounds.length === 0 && optionalFeeds.includes(feed));
    if (!isNew) return extendHistory(history, latest, window, read);
    return readHistory({ feed, decimals: await readDecimals(feed, at) }, latest, window, read);
  };
  const readings = feeds.map((feed, index) =>
    readOne(feed, index).catch((error: unknown): FeedHistory => {
      const isUnusable = error instanceof MarketError && error.code === "FEED_UNUSABLE";
      if (isUnusable && optionalFeeds.includes(feed)) return { feed, decimals: 0, rounds: [] };
      throw error;
    }),
  );
  return Promise.all(readings);
}

/** A feed that has not spoken within the same hour keeps its reading, and with it all that was computed of that. */
const readings = new WeakMap<FeedHistory, { readonly hour: bigint; readonly reading: FeedReading }>();

function assemble(
  block: Block,
  configDigest: Hex,
  histories: readonly FeedHistory[],
  sequencer: SequencerState | undefined,
  last: Snapshot | null,
  { historyHours, staleAfterSeconds, staleAfterSecondsOf }: SnapshotDeps,
): Snapshot {
  const hour = hourOf(block.timestamp);
  const feeds = histories.map((history, index) => {
    const { feed, decimals, rounds } = history;
    const before = readings.get(history);
    if (before?.hour === hour) return before.reading;
    const own = staleAfterSecondsOf?.[feed];
    const ownLimit = own === undefined ? undefined : BigInt(own);
    const closes = hourlyCloses(rounds, hour, historyHours, BigInt(staleAfterSeconds), ownLimit);
    noteSuccession(last?.feeds[index]?.closes ?? [], closes);
    const reading = { feed, decimals, latest: rounds.at(-1) ?? null, closes };
    readings.set(history, { hour, reading });
    return reading;
  });
  const watched = sequencer === undefined ? {} : { sequencer };
  return { block, hour, configDigest, feeds, ...watched, root: snapshotRoot(feeds, sequencer) };
}

/**
 * Merkle root over one leaf per feed, in the order in which the node lists its feeds:
 * (feed, id, answer and time of the newest round, sha256 of the hourly window); then one of the sequencer, if watched.
 */
export function snapshotRoot(feeds: readonly FeedReading[], sequencer?: SequencerState): Hex {
  const leaves = feeds.map((feed) => snapshotLeaf(feed));
  if (sequencer === undefined) return merkleRoot(leaves);
  const { feed, up, since } = sequencer;
  return merkleRoot([...leaves, merkleLeaf(["address", "bool", "uint256"], [feed, up, since])]);
}

const snapshotLeaf = memoised(({ feed, latest, closes }: FeedReading): Hex =>
  merkleLeaf(
    ["address", "uint80", "int256", "uint256", "bytes32"],
    [feed, latest?.id ?? 0n, latest?.answer ?? 0n, latest?.updatedAt ?? 0n, hashCloses(closes)],
  ),
);
