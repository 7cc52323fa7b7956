import { setImmediate as nextTurn, setTimeout as delay } from "node:timers/promises";
import type { Block } from "../../chain/chain-reader.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { currencySymbolOf } from "../../lib/currency.ts";
import { messageOf } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Logger } from "../../lib/logger.ts";
import type { EntryDeps, KnownVote } from "./entry.ts";
import { addCauses, readFunds } from "./funds.ts";
import type { FundReading } from "./funds.ts";
import { History } from "./history.ts";
import type { HistoryDeps } from "./history.ts";
import { readLimits } from "./limits.ts";
import type { NamedLimit } from "./limits.ts";
import { Lookups } from "./lookups.ts";
import { summarizeLosses } from "./loss-entries.ts";
import { listRestrictions } from "./restrictions.ts";
import type { Tables } from "./rows.ts";
import { SharedReading } from "./shared-reading.ts";
import { findSources, listEmitters, listPoolSources } from "./sources.ts";
import type { ScoredMarket, Sources, TimelineConfig } from "./sources.ts";
import type { PoolLosses, TimelineState } from "./types.ts";

type Reader = Pick<Rpc, "send" | "block" | "call" | "head">;

export interface FollowerDeps {
  readonly config: TimelineConfig & { readonly chain: { readonly chainId: number } };
  readonly rpc: Reader;
  readonly openSlowRpc?: () => Reader;
  readonly log: Logger;
  readonly clock: { now(): number };
  readonly watched?: () => { readonly cancellers: readonly Hex[] } | undefined;
  readonly readVotes: () => Promise<readonly KnownVote[]>;
}

/** An answer waits no longer for one step, or for all of them. The readings go on in the background. */
const STEP_MS = 1_000;
const ANSWER_MS = 5_000;
/** A long reading ends when nobody has asked for this long. */
const UNVISITED_MS = 60_000;
/** An endpoint that refuses old blocks will go on refusing them. */
const PAST_RETRY_MS = 120_000;
/** A reading that is further behind the chain says nothing about now. */
const MOST_LAG_S = 120n;
const DAY_S = 86_400n;

const waitAtMost = (ms: number, work: Promise<unknown>): Promise<unknown> =>
  Promise.race([work, delay(ms, undefined, { ref: false })]);

/** Keeps the stored timeline and the restrictions up with the chain for a minute after each visit. */
export class TimelineFollower {
  readonly #deps: FollowerDeps;
  readonly #tables: Tables;
  readonly #history: History;
  readonly #lookups: Lookups;
  readonly #slowRpc: Reader;
  readonly #stop = new AbortController();
  readonly #sources: SharedReading<Sources>;
  readonly #newest: SharedReading<Block>;
  readonly #past: SharedReading<unknown>;
  readonly #limits: SharedReading<{ readonly block: Block; readonly all: readonly NamedLimit[] }>;
  readonly #funds: SharedReading<{ readonly block: Block; readonly all: readonly FundReading[] }>;
  #markets: readonly ScoredMarket[] = [];
  #votes: readonly KnownVote[] = [];
  #head: Block | null = null;
  #losses: { readonly key: string; readonly all: readonly PoolLosses[] } | null = null;
  #visitedAt = 0;
  #updating: Promise<void> | null = null;

  constructor(deps: FollowerDeps, tables: Tables) {
    this.#deps = deps;
    this.#tables = tables;
    this.#history = new History(tables);
    this.#lookups = new Lookups(currencySymbolOf(deps.config.chain.chainId) ?? "Native coin");
    this.#slowRpc = deps.openSlowRpc?.() ?? deps.rpc;

    this.#sources = new SharedReading(deps.clock, this.#warn);
    this.#newest = new SharedReading(deps.clock, this.#warn);
    this.#past = new SharedReading(deps.clock, this.#warn, PAST_RETRY_MS);
    this.#limits = new SharedReading(deps.clock, this.#warn);
    this.#funds = new SharedReading(deps.clock, this.#warn);
  }

  async visit(
    markets: readonly ScoredMarket[],
  ): Promise<Pick<TimelineState, "completeSince" | "block" | "restrictions" | "losses" | "funds">> {
    this.#visitedAt = this.#deps.clock.now();
    this.#markets = markets;

    this.#updating ??= this.#update()
      .catch((error: unknown) => {
        this.#head = null;
        this.#warn(error);
      })
      .finally(() => (this.#updating = null));
    await this.#updating;

    const limits = this.#limits.value;
    const isCurrent = this.#isRecent(this.#newest.value);
    const completeSince = isCurrent ? this.#history.since : null;
    const unbrokenFrom = isCurrent ? this.#history.unbrokenFrom : Infinity;
    const funds = this.#funds.value;

    return {
      completeSince,
      ...(completeSince !== null && {
        block: Number(this.#newest.value?.number),
        losses: this.#summarizeLosses(completeSince),
      }),
      restrictions:
        limits !== null && this.#isRecent(limits.block)
          ? listRestrictions(limits.all, this.#tables, this.#votes, unbrokenFrom)
          : null,
      ...(this.#hasFunds && {
        funds:
          funds !== null && this.#isRecent(funds.block)
            ? addCauses(funds.all, this.#tables, unbrokenFrom)
            : null,
      }),
    };
  }

  /** Resolves when nothing will touch the store any more. */
  async close(): Promise<void> {
    this.#stop.abort();

    await this.#updating;
    for (const reading of [this.#sources, this.#newest, this.#past, this.#limits, this.#funds])
      await reading.running;
  }

  #listSeen(pool: Hex): Hex[] {
    return this.#tables.listSettings(pool).map((setting) => setting.split(" ")[1] as Hex);
  }

  /** Visitors share the sums until the timeline has moved at one of its ends. */
  #summarizeLosses(since: number): readonly PoolLosses[] {
    const { hash = "", timestamp = 0n } = this.#newest.value ?? {};
    const hasWholeDay = BigInt(since) <= timestamp - DAY_S || this.#history.reaches(this.#oldestBlock);
    const key = `${hash} ${since} ${hasWholeDay}`;

    if (this.#losses?.key !== key) {
      const pools = listPoolSources(this.#sources.value ?? {}).filter(
        ({ lossEmitters }) => lossEmitters !== undefined,
      );
      const all = pools.map(({ pool }) => ({
        ...summarizeLosses(this.#tables.losses, pool, since, Number(timestamp)),
        hasWholeDay,
      }));
      this.#losses = { key, all };
    }

    return this.#losses.all;
  }

  async #update(): Promise<void> {
    const head = await this.#deps.rpc.head(AbortSignal.timeout(ANSWER_MS));

    this.#head = head;
    await waitAtMost(ANSWER_MS, this.#read(head));
  }

  async #read(head: Block): Promise<void> {
    const { config, rpc, watched, readVotes } = this.#deps;
    const cancellers = watched?.()?.cancellers ?? [];
    const marketIds = this.#markets.map(({ id }) => id).join();

    await Promise.all([
      waitAtMost(
        STEP_MS,
        readVotes().then((votes) => (this.#votes = votes), this.#warn),
      ),
      // A pool may list a new market, which then emits its own events.
      this.#sources.update(`${marketIds} ${cancellers.join()} ${head.timestamp / DAY_S}`, () =>
        findSources(config, this.#markets, cancellers, this.#pin(rpc, head).at),
      ),
    ]);

    const sources = this.#sources.value;
    if (sources === null || !this.#isWanted()) return;

    const historyDeps = this.#openHistoryDeps(head);
    await waitAtMost(
      STEP_MS,
      this.#newest.update(head.hash + listEmitters(sources).join(), () =>
        this.#history.readOn(head, sources, historyDeps).then(() => head),
      ),
    );
    if (!this.#isWanted()) return;

    // Restrictions change with an entry. Once a minute they are read all the same, in case an event is unknown or missing.
    const newestBlock = this.#tables.findBlockBefore(Number.MAX_SAFE_INTEGER)?.hash ?? "";
    const news =
      this.#newest.value?.hash === head.hash ? `${newestBlock} ${head.timestamp / 60n}` : head.hash;

    await Promise.all([
      this.#readPast(head, historyDeps),
      this.#limits.update(marketIds + news, async () => ({
        block: head,
        all: await readLimits(config, sources, this.#listSeen.bind(this), this.#pin(rpc, head)),
      })),
      // A button may need a value from the past.
      this.#funds.update(`${news} ${this.#history.reaches(this.#oldestBlock)}`, async () => ({
        block: head,
        all: await readFunds(config, this.#tables, this.#pin(rpc, head)),
      })),
    ]);
  }

  get #hasFunds(): boolean {
    const { incentives = [], treasury = [] } = this.#deps.config.hooks ?? {};

    return incentives.length + treasury.length > 0;
  }

  /** Only the visit that starts it waits a moment. */
  async #readPast(head: Block, deps: HistoryDeps): Promise<void> {
    if (this.#past.running !== null || this.#newest.value === null) return;

    const read = (): Promise<void> =>
      this.#history.readBack(head, this.#oldestBlock, deps).catch((error: unknown) => {
        if (this.#isWanted()) throw error;
      });
    await waitAtMost(STEP_MS, this.#past.update(String(this.#visitedAt) + head.hash, read));
  }

  get #oldestBlock(): bigint {
    const { pools, proposals } = this.#deps.config;
    const starts = [...pools, ...(proposals?.governors ?? [])].map(({ fromBlock }) => fromBlock);

    return BigInt(
      pools.length === 0 && this.#markets.length > 0 ? 0 : (starts.toSorted((a, b) => a - b)[0] ?? 0),
    );
  }

  #openHistoryDeps(head: Block): HistoryDeps {
    let pinned = this.#pin(this.#slowRpc, head);

    return {
      rpc: this.#slowRpc,
      signal: this.#stop.signal,
      getEntryDeps: () => {
        if (this.#head !== null && this.#head.hash !== pinned.at.blockHash)
          pinned = this.#pin(this.#slowRpc, this.#head);
        return pinned;
      },
      pause: async () => {
        await nextTurn();
        if (!this.#isWanted()) throw new Error("Nobody looks at the timeline.");
      },
    };
  }

  #pin(rpc: Reader, head: Block): EntryDeps {
    const at = {
      reader: rpc,
      multicall: this.#deps.config.chain.multicall,
      blockHash: head.hash,
      signal: this.#stop.signal,
    };

    return { at, head, rpc, lookups: this.#lookups, markets: this.#markets, votes: this.#votes };
  }

  #isRecent(block: Block | null): boolean {
    return block !== null && this.#head !== null && this.#head.timestamp - block.timestamp <= MOST_LAG_S;
  }

  #isWanted(): boolean {
    return !this.#stop.signal.aborted && this.#deps.clock.now() - this.#visitedAt < UNVISITED_MS;
  }

  readonly #warn = (error: unknown): void => {
    if (this.#isWanted())
      this.#deps.log.warn(
        { event: "page.unread", reason: messageOf(error) },
        "The page lacks a part of the timeline.",
      );
  };
}
