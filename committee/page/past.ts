import { LogCursor } from "../chain/log-cursor.ts";
import { topicOf } from "../chain/logs.ts";
import type { RawLog } from "../chain/logs.ts";
import type { Config } from "../config.ts";
import { oracleAbi } from "../lib/abi.ts";
import { messageOf } from "../lib/errors.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { Block } from "../chain/chain-reader.ts";
import { toPrice } from "../chain/feeds/closes.ts";
import { feedOf, marketsIn, readRoster } from "../chain/roster.ts";
import type { Market, Roster } from "../chain/roster.ts";
import { findSnapshotBlock } from "../chain/rounds.ts";
import type { Snapshot } from "../scoring/snapshot.ts";
import type { NodeDeps } from "../node/parts.ts";
import { SCORE_KINDS } from "../scoring/scores/table.ts";
import { saidIn as saidInRound } from "./markets.ts";
import { refuse, unpackStored } from "./report.ts";
import type { Past } from "./outcomes.ts";
import type { HistoryState } from "./types.ts";

/** By market id. */
export type PastReader = () => ReadonlyMap<Hex, Past> | null;

const HOUR = 3_600;
/** A month. */
const HOURS = 720;
/** For the first reading, where endpoints give few blocks at a time. */
const LONGEST_MS = 600_000;
const WEEK_HOURS = 168;

/**
 * Every market's scores and prices of a month, hour by hour: scores from the oracle's events, which any endpoint has, prices
 * from this node's last snapshot. They are read beside the answers; null until they were read once.
 */
export function createPastReader(deps: NodeDeps): PastReader {
  const { config, contexts, log, store } = deps;
  const scores = createScoreReader(deps);
  let isKnown = false;
  let reading: Promise<void> | null = null;
  const readOn = async (): Promise<void> => {
    try {
      await scores.readOn();
      isKnown = true;
    } catch (error) {
      log.warn({ event: "page.unread", reason: messageOf(error) }, "The page lacks the markets' past.");
    }
    reading = null;
  };
  const said = new Map<number, ReturnType<typeof saidInRound>>();
  /** What the members signed in the first round of an hour. Before `from` the markets stood in another order. */
  const createSaidReader =
    ({ markets, roundLength }: Roster, from: number) =>
    (time: number) => {
      if (time < from) return [];
      if (said.size > 2 * HOURS) said.clear();
      const round = BigInt(Math.ceil(time / Number(roundLength)));
      const known = said.get(time) ?? saidInRound(round, markets.length, store);
      said.set(time, known);
      return known;
    };
  return () => {
    reading ??= readOn();
    const { roster, taker } = contexts.current ?? {};
    const snapshot = taker?.last ?? null;
    if (!isKnown || roster === undefined || snapshot === null) return null;
    const saidIn = createSaidReader(roster, scores.orderedFrom());
    return new Map(
      roster.markets.map((market, index) => {
        const { id, thresholdBps: fallBps, horizonSeconds } = market;
        const prices = pricesOf(market, snapshot, config.feeds);
        const times = prices.map((_, i) => Number(snapshot.hour) - (prices.length - 1 - i) * HOUR);
        const scoresBps = times.map((time) => scores.at(id, time));
        const saidAt = (time: number) =>
          saidIn(time).map(({ member, modelHash, scores: all }) => ({
            member,
            modelHash,
            scoreBps: all[index]?.scoreBps ?? null,
          }));
        return [id, { fallBps, horizonSeconds, times, scoresBps, pricesUsd: prices, saidAt }];
      }),
    );
  };
}

/** Answers GET /api/history. */
export const createHistoryReader =
  (readPast: PastReader) =>
  (query: URLSearchParams): Promise<HistoryState | null> => {
    const marketId = lowerHex(query.get("market") ?? "");
    const markets = readPast();
    if (markets === null) return Promise.resolve(null);
    const { times, scoresBps, pricesUsd } =
      markets.get(marketId) ?? refuse("This node knows no such market.");
    const first = scoresBps.findIndex((score) => score !== null);
    const days = query.get("days");
    if (days !== null && !/^(?:[1-9]|[12]\d|30)$/.test(days))
      refuse('"days" must be a whole number from 1 to 30.');

    const from =
      days === null
        ? Math.max(first, times.length - WEEK_HOURS)
        : Math.max(0, times.length - 1 - 24 * Number(days));
    return Promise.resolve({
      marketId,
      times: times.slice(from),
      scoresBps: scoresBps.slice(from),
      pricesUsd: pricesUsd.slice(from),
    });
  };

function pricesOf(market: Market, { feeds }: Snapshot, config: Config["feeds"]): readonly (number | null)[] {
  const own = feeds.find(({ feed }) => feed === feedOf(market, config));
  // What a pool loses is no price.
  if (own === undefined || SCORE_KINDS.get(market.kind)?.name === "pool")
    return Array<null>(HOURS).fill(null);
  return own.closes.slice(-HOURS).map((close) => (close === null ? null : toPrice(close, own.decimals)));
}

const CONFIGURED = topicOf(oracleAbi, "MarketsConfigured");
const UPDATED = topicOf(oracleAbi, "ScoreUpdated");

/** What the oracle's events say up to a block. */
interface Read {
  /** The first block that is still to be read. */
  next: number;
  /** What each market's score is the chance of, before that block. */
  events: Readonly<Record<Hex, string>>;
  /** Whether that was so at the first block too: endpoints may lack its state. */
  isSure: boolean;
  /** The first hour that was scored with the markets in their present order. */
  orderedFrom?: number | null;
  /** The first score of each hour, the one that was given for its price, by what it is the chance of. */
  scores: Record<string, Record<number, number | null>>;
}

const eventsOf = (markets: readonly Market[]): Read["events"] =>
  Object.fromEntries(
    markets.map(({ id, thresholdBps, horizonSeconds, referenceFeed }) => [
      id,
      [id, thresholdBps, horizonSeconds, referenceFeed].join(" "),
    ]),
  );

/** The scores stay in the store, so that a node which is started again reads on. */
function createScoreReader({ rpc, store, config }: Pick<NodeDeps, "rpc" | "store" | "config">) {
  const { chainId, oracle, committee, multicall, confirmations } = config.chain;
  const kept = store.pastOf(oracle);
  let read = kept === null ? null : (JSON.parse(kept) as Read);
  /** The same with the events of the unsettled blocks, which are not stored. */
  let shown = read;
  let shownAt: Hex | null = null;

  const begin = async (head: Block, last: bigint, since: bigint, signal: AbortSignal): Promise<Read> => {
    const first = await findSnapshotBlock(rpc, head, since, signal);
    const eventsAt = async ({ hash: blockHash }: Block) =>
      eventsOf((await readRoster(oracle, committee, { reader: rpc, multicall, blockHash, signal })).markets);
    const old = await eventsAt(first).catch(() => null);
    const events = old ?? (await eventsAt((await rpc.block(last, signal)) ?? head));
    return { next: Number(first.number), events, isSure: old !== null, scores: {} };
  };

  const take = (log: RawLog, known: Read): void => {
    if (log.topics[0] === CONFIGURED) {
      if (!known.isSure) known.scores = {};
      known.events = eventsOf(marketsIn(log, chainId));
      known.isSure = true;
      known.orderedFrom = null;
      return;
    }
    const packed = BigInt(log.data);
    const observedAt = Number(BigInt.asUintN(64, packed >> 64n));
    known.orderedFrom ??= observedAt - (observedAt % HOUR);
    const event = known.events[lowerHex(log.topics[1] ?? "")] ?? "";
    (known.scores[event] ??= {})[observedAt - (observedAt % HOUR)] ??= unpackStored(packed).scoreBps;
  };

  const keep = (known: Read, since: number): void => {
    for (const [event, scores] of Object.entries(known.scores)) {
      const recent = Object.entries(scores).filter(([hour]) => Number(hour) >= since);
      known.scores[event] = Object.fromEntries(recent);
    }
    store.keepPast(oracle, JSON.stringify(known));
  };

  return {
    at: (marketId: Hex, hour: number): number | null =>
      shown?.scores[shown.events[marketId] ?? ""]?.[hour] ?? null,
    orderedFrom: (): number => shown?.orderedFrom ?? Infinity,
    async readOn(): Promise<void> {
      const signal = AbortSignal.timeout(LONGEST_MS);
      const head = await rpc.head(signal);
      if (head.hash === shownAt) return;

      const last = head.number - BigInt(confirmations);
      const since = head.timestamp - BigInt(HOURS * HOUR);
      const known = (read ??= await begin(head, last, since, signal));
      const query = { address: oracle, topics: [[CONFIGURED, UPDATED]] };
      const cursor = new LogCursor(BigInt(known.next));
      const newest: RawLog[] = [];
      for await (const { settled, unsettled, next } of cursor.read(rpc, query, last, signal)) {
        for (const log of settled) take(log, known);
        known.next = Number(next);
        if (settled.length > 0) keep(known, Number(since));
        newest.push(...unsettled);
      }
      // No change has shown: the events were the same all the time.
      if (!known.isSure && newest.every(({ topics }) => topics[0] !== CONFIGURED)) {
        known.isSure = true;
        keep(known, Number(since));
      }

      shown = structuredClone(known);
      for (const log of newest) take(log, shown);
      shownAt = head.hash;
    },
  };
}
