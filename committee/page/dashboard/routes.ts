import { id } from "ethers";
import { MarketError } from "../../chain/chain-reader.ts";
import type { Block } from "../../chain/chain-reader.ts";
import type { Rpc } from "../../chain/rpc.ts";
import type { Config, PoolConfig } from "../../config.ts";
import { messageOf } from "../../lib/errors.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import type { ChainDeps } from "../../node/chain-parts.ts";
import { toProposalBook } from "../../pool/proposal-book.ts";
import type { ProposalBook } from "../../pool/proposal-book.ts";
import { usdOf } from "../../pool/dollar.ts";
import { openPoolReading } from "../../pool/pools.ts";
import { PROTOCOLS } from "../../pool/protocols.ts";
import { listDisputed } from "../../pool/reader.ts";
import type { BorrowerStore, Priced } from "../../pool/reader.ts";
import type { BookReader } from "../../proposals/simulation/loans.ts";
import type { VisitorAccess } from "../access.ts";
import type { Background, Route } from "../listener.ts";
import type { Past } from "../outcomes.ts";
import { refuse } from "../report.ts";
import { MinuteReading } from "./minute-reading.ts";
import { PriceHistories, findDayAgoPrice } from "./prices.ts";
import type { FeedSettings } from "./prices.ts";
import { PriceSamples } from "./samples.ts";
import { readTotals } from "./totals.ts";
import type { DashboardState, PoolOverview, Trend } from "./types.ts";

export interface DashboardDeps extends Pick<ChainDeps, "log">, VisitorAccess {
  readonly config: Pick<Config, "pools"> & {
    readonly chain: { readonly multicall: Hex };
    readonly feeds?: FeedSettings;
  };
  readonly store: BorrowerStore;
  readonly clock: { now(): number };
}

/** What only a member knows. */
interface Scores {
  readonly readPast: () => ReadonlyMap<Hex, Past> | null;
  readonly findFeed: (pool: Hex, asset: Hex) => Hex | undefined;
}

export interface Dashboard extends Background {
  readonly routes: {
    readonly "/api/dashboard": () => Promise<DashboardState>;
    readonly "/api/prices": Route;
  };
  /** The loans as the page has read them last. */
  readonly readBook: BookReader;
}

const USUAL_FEEDS: FeedSettings = { staleAfterSeconds: 7_200, staleAfterSecondsOf: {} };
const HEAD_MS = 15_000;
const TREND_HOURS = 72;
const HOUR_S = 3_600;
const OLDEST_BOOK_S = 600;

/** The figures of the tab Markets. Loans are read only while somebody asks. */
export function openDashboard(deps: DashboardDeps, scores?: Scores): Dashboard {
  // A search for borrowers must not hold up the totals.
  const readers = { loans: deps.openSlowRpc?.() ?? deps.rpc, totals: deps.openSlowRpc?.() ?? deps.rpc };
  const pools = deps.config.pools.map((config) => followPool(config, deps, readers, scores));

  const readDashboard = async (): Promise<DashboardState> => {
    const head = await deps.rpc.head(AbortSignal.timeout(HEAD_MS));
    const overviews = await Promise.all(pools.map(({ read }) => read(head)));
    const trends = [...(scores?.readPast() ?? [])].map(
      ([market, past]) => [market, toTrend(past, head)] as const,
    );

    return { pools: overviews, trends: Object.fromEntries(trends) };
  };

  const readPrices: Route = (query) => {
    const found = pools.find(({ pool }) => pool === lowerHex(query.get("pool") ?? ""));
    const prices = found?.findPrices(lowerHex(query.get("asset") ?? ""));

    return Promise.resolve(prices ?? refuse("This node has no price history of that asset."));
  };

  return {
    routes: { "/api/dashboard": readDashboard, "/api/prices": readPrices },
    readBook: async (pool, head) =>
      (await pools.find((one) => one.pool === pool)?.readProposalBook(head)) ?? null,
    keepUp: () =>
      Promise.all(
        pools.map(async ({ totals }) => totals.ask(await deps.rpc.head(AbortSignal.timeout(HEAD_MS)))),
      ),
    close: async () => {
      await Promise.all(pools.map(({ close }) => close()));
    },
  };
}

function toTrend(past: Past, head: Block): Trend {
  const now = Number(head.timestamp);
  const first = past.times.indexOf(now - (now % HOUR_S) - (TREND_HOURS - 1) * HOUR_S);

  return {
    scoresBps: Array.from({ length: TREND_HOURS }, (_, i) =>
      first < 0 ? null : (past.scoresBps[first + i] ?? null),
    ),
    dayAgoUsd: findDayAgoPrice(past, now),
  };
}

function followPool(
  config: PoolConfig,
  deps: DashboardDeps,
  readers: Readonly<Record<"loans" | "totals", Rpc>>,
  scores: Scores | undefined,
) {
  const { pool, protocol } = config;
  const prices = new PriceHistories(deps.config.feeds ?? USUAL_FEEDS);
  const samples = new PriceSamples(deps.store, pool);
  const readBook = openPoolReading(config, { ...deps, rpc: readers.loans, store: separateStore(deps.store) });
  let priced: readonly Priced[] = [];
  let proposalBook: ProposalBook | null = null;

  const warn = (error: unknown): void => {
    deps.log.warn(
      { event: "page.unread", pool, reason: messageOf(error) },
      "The page could not read a pool.",
    );
  };

  const totalsDeps = {
    config,
    prices,
    samples,
    findScoredFeed: (asset: Hex) => scores?.findFeed(pool, asset),
    findUsd: (asset: Hex) => priced.filter((one) => one.asset === asset).map(usdOf)[0] ?? NaN,
  };
  const totals = new MinuteReading(deps.clock, warn, (block, signal) =>
    readTotals(totalsDeps, block, {
      reader: readers.totals,
      multicall: deps.config.chain.multicall,
      blockHash: block.hash,
      signal,
    }),
  );

  const loans = new MinuteReading(deps.clock, warn, async (block, signal) => {
    const { book, depthsUsd, problem } = await readBook(block, signal);
    if (book === null || listDisputed(book).length > 0)
      throw new MarketError("CALL_FAILED", problem ?? "The pool gives other figures for some loans.", {
        pool,
      });

    priced = book.assets;
    proposalBook = toProposalBook(book, pool, protocol);

    // A node without a seat loads the simulation only if somebody opens Markets.
    const { summarizeLoans } = await import("./loans.ts");
    return summarizeLoans(book, config, depthsUsd);
  });

  return {
    pool,
    totals,
    findPrices: (asset: Hex) => prices.find(asset) ?? samples.list(asset),
    readProposalBook: async (head: Block): Promise<ProposalBook | null> => {
      const { last, hasFailed } = await loans.ask(head);
      return hasFailed || Number(head.timestamp) - (last?.time ?? 0) > OLDEST_BOOK_S ? null : proposalBook;
    },
    read: async (head: Block): Promise<PoolOverview> => ({
      pool,
      title: PROTOCOLS[protocol].words.title,
      // The totals may need a price that comes with the loans.
      loans: await loans.ask(head),
      totals: await totals.ask(head, loans.blockNumber),
    }),
    close: () => Promise.all([loans.close(), totals.close()]),
  };
}

/**
 * The page keeps its own book, so that a visitor can neither delay a round nor change what the node signs. It begins with a
 * copy of the rounds' book if there is one, which saves a second search for borrowers.
 */
function separateStore(store: BorrowerStore): BorrowerStore {
  const toKey = (pool: Hex): Hex => id(`page of ${pool}`) as Hex;
  /** Decided at the first entry, because the entries of a book belong together. */
  let isCopying: boolean | undefined;

  return {
    borrowersOf: (pool) => {
      const own = store.borrowersOf(toKey(pool));
      const original = own === null && isCopying !== false ? store.borrowersOf(pool) : null;

      isCopying ??= original !== null;
      if (original !== null) store.saveBorrowers(toKey(pool), original.accounts, original.upTo);

      return own ?? original;
    },
    saveBorrowers: (pool, accounts, upTo) => {
      store.saveBorrowers(toKey(pool), accounts, upTo);
    },
    forgetAccounts: (pool) => {
      store.forgetAccounts(toKey(pool));
    },
    notesOf: (topic) => {
      const own = store.notesOf(toKey(topic));
      const original = own.size === 0 && isCopying !== false ? store.notesOf(topic) : new Map<Hex, string>();

      isCopying ??= original.size > 0;
      if (original.size === 0) return own;

      store.saveNotes(toKey(topic), original);
      return original;
    },
    saveNotes: (topic, notes) => {
      store.saveNotes(toKey(topic), notes);
    },
  };
}
