// Alerts about what a pool has stopped or limited, whoever has caused it.
import { id } from "ethers";
import type { Outbox } from "../alerts/outbox.ts";
import type { Block, PinnedReader } from "../chain/chain-reader.ts";
import { quantity } from "../chain/rpc.ts";
import { currencySymbolOf } from "../lib/currency.ts";
import { messageOf } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import { Job } from "../lib/job.ts";
import { withTimeout } from "../lib/signals.ts";
import type { ChainDeps } from "./chain-parts.ts";
import { readLimits } from "../page/timeline/limits.ts";
import type { NamedLimit } from "../page/timeline/limits.ts";
import { Lookups } from "../page/timeline/lookups.ts";
import { describeLimit } from "../page/timeline/restrictions.ts";
import { findSources, keepReadable } from "../page/timeline/sources.ts";
import type { ScoredMarket, TimelineConfig } from "../page/timeline/sources.ts";
import { SWITCHES } from "../pool/controls.ts";
import { openNotes } from "../pool/store.ts";
import type { Notes } from "../pool/store.ts";

export interface RestrictionDeps extends Pick<ChainDeps, "config" | "rpc" | "store" | "log" | "metrics"> {
  readonly clock: { now(): number };
  readonly outbox: Pick<Outbox, "add" | "open">;
  readonly listMarkets: () => readonly ScoredMarket[];
}

/** What is kept of a restriction, to tell its end. */
interface Known {
  readonly asset: Hex;
  readonly restriction: string;
  readonly title: string;
}

/** The events of the pools' admins and of the hooks are looked for so often. */
const LOOK_S = 60;
/** Without such an event the restrictions are read so often, in case a change has none. */
const READ_S = 900;
const LONGEST_MS = 60_000;

/** The steward sets and lifts the others by itself. The gravest comes first. */
const STOPS: readonly string[] = SWITCHES.filter((setting) => setting !== "emode-off");

const isSame = (a: Known, b: Known): boolean => a.asset === b.asset && a.restriction === b.restriction;

const toKnown = (limit: NamedLimit): Known => ({
  asset: limit.asset,
  restriction: limit.setting,
  title: describeLimit(limit),
});

/**
 * Compares the restrictions in force with those that it read last, also before a restart. What stands at the very first
 * reading of a pool is no news, but its end is.
 */
export class RestrictionAlerts {
  readonly #deps: RestrictionDeps;
  readonly #stop = new AbortController();
  readonly #job = new Job(() => this.#lookOrWarn());
  readonly #lookups: Lookups;
  /** By pool, as JSON: notes would read a token that is named "1" as a number. */
  readonly #known: Notes<string>;
  #head: Block | null = null;
  #looked: { readonly block: Block; readonly at: number; readonly markets: number } | null = null;
  #read: { readonly block: Block; readonly emitters: readonly string[]; readonly markets: number } | null =
    null;
  #failure: string | null = null;

  constructor(deps: RestrictionDeps) {
    this.#deps = deps;
    this.#lookups = new Lookups(currencySymbolOf(deps.config.chain.chainId) ?? "Native coin");
    this.#known = openNotes(deps.store, "0x", "restrictions");

    for (const { pool, asset, restriction } of deps.outbox.open.map(({ fields }) => fields))
      if (pool && asset && restriction)
        deps.metrics.set("breakwater_restricted", 1, { pool, asset, restriction });
  }

  onHead(head: Block): void {
    const last = this.#looked;
    const now = { block: head, at: this.#deps.clock.now(), markets: this.#deps.listMarkets().length };
    const passedS = Math.max(
      Number(head.timestamp - (last?.block.timestamp ?? 0n)),
      (now.at - (last?.at ?? 0)) / 1_000,
    );
    if (last !== null && passedS < LOOK_S && last.markets === now.markets) return;

    this.#looked = now;
    this.#head = head;
    this.#job.ask();
  }

  async close(): Promise<void> {
    this.#stop.abort();
    await this.#job.done;
  }

  async #lookOrWarn(): Promise<void> {
    try {
      await withTimeout(LONGEST_MS, this.#stop.signal, (signal) => this.#look(this.#head as Block, signal));
      this.#failure = null;
    } catch (error) {
      const reason = messageOf(error);
      if (!this.#stop.signal.aborted && reason !== this.#failure)
        this.#deps.log.warn(
          { event: "restrictions.unread", reason },
          "A restriction may begin or end without an alert.",
        );

      this.#failure = reason;
      this.#read = null;
    }
  }

  async #look(head: Block, signal: AbortSignal): Promise<void> {
    const { config, rpc, listMarkets } = this.#deps;
    const markets = listMarkets();
    if (!(await this.#mayHaveChanged(head, markets.length, signal))) return;

    const at = { reader: rpc, multicall: config.chain.multicall, blockHash: head.hash, signal };
    const pools = new Set([...config.pools.map(({ pool }) => pool), ...markets.map(({ target }) => target)]);

    // A pool that cannot be read must not silence the others.
    const readings = [...pools].map((pool) => this.#readPool(pool, markets, head, at));
    await Promise.allSettled(readings);

    this.#read = {
      block: head,
      emitters: [...new Set((await Promise.all(readings)).flat())],
      markets: markets.length,
    };
  }

  /** Resolves with the contracts whose events announce a change. */
  async #readPool(
    pool: Hex,
    all: readonly ScoredMarket[],
    head: Block,
    at: PinnedReader,
  ): Promise<readonly string[]> {
    const { chain, pools, hooks }: TimelineConfig = this.#deps.config;
    const config = { chain, hooks, pools: pools.filter((one) => one.pool === pool) };
    const markets = all.filter(({ target }) => target === pool);
    const listSeen = () => this.#listKnown(pool)?.map(({ asset }) => asset) ?? [];

    const onLtv = (asset: Hex, bps: number): void => {
      this.#deps.metrics.set("breakwater_ltv_bps", bps, { pool, asset });
    };

    const sources = keepReadable(await findSources(config, markets, [], at));
    this.#compare(
      pool,
      await readLimits(config, sources, listSeen, { at, markets, lookups: this.#lookups, onLtv }),
      head,
    );

    return Object.keys(sources);
  }

  async #mayHaveChanged(head: Block, markets: number, signal: AbortSignal): Promise<boolean> {
    const read = this.#read;
    if (read?.markets !== markets || head.timestamp - read.block.timestamp >= READ_S) return true;

    const address = read.emitters;
    if (address.length === 0 || head.number <= read.block.number) return false;

    const filter = { address, fromBlock: quantity(read.block.number + 1n), toBlock: quantity(head.number) };
    const logs = await this.#deps.rpc
      .send("eth_getLogs", [filter], signal, undefined, true)
      .catch(() => null);

    // An endpoint that refuses the search proves no calm.
    return !Array.isArray(logs) || logs.length > 0;
  }

  #listKnown(pool: Hex): readonly Known[] | undefined {
    const json = this.#known.all.get(id(pool) as Hex);

    return json === undefined ? undefined : (JSON.parse(json) as Known[]);
  }

  #compare(pool: Hex, all: readonly NamedLimit[], { number }: Block): void {
    // A hold has alerts of its own, and may stop every reserve.
    const limits = all.filter(({ isHeld }) => isHeld !== true);
    const now = limits.map(toKnown);
    const before = this.#listKnown(pool) ?? now;
    const begun = limits.filter((limit) => !before.some((one) => isSame(one, toKnown(limit))));

    for (const limit of begun) {
      // A freeze sets several switches, and one call is enough for whoever is on duty.
      const gravest = STOPS.find((stop) =>
        begun.some(({ asset, setting }) => asset === limit.asset && setting === stop),
      );
      const ending = limit.ending ?? "The DAO or an admin must end it.";
      const text = `${describeLimit(limit)} in the pool ${pool}, as of block ${number}. ${ending}`;
      this.#tell("restriction.began", pool, toKnown(limit), text, limit.setting === gravest);
    }

    for (const ended of before.filter((one) => !now.some((other) => isSame(one, other)))) {
      const text = `A restriction of the pool ${pool} has ended by block ${number}. It was: ${ended.title}.`;
      this.#tell("restriction.ended", pool, ended, text, this.#wasUrgent(pool, ended));
    }

    const json = JSON.stringify(now);
    if (json !== this.#known.all.get(id(pool) as Hex)) this.#known.put(new Map([[id(pool) as Hex, json]]));
  }

  /** Urgency is a part of an alert's identity at Alertmanager, so an end repeats it. */
  #wasUrgent(pool: Hex, { asset, restriction }: Known): boolean {
    return this.#deps.outbox.open.some(
      ({ fields }) =>
        fields.pool === pool &&
        fields.asset === asset &&
        fields.restriction === restriction &&
        fields.isUrgent === true,
    );
  }

  #tell(event: string, pool: Hex, { asset, restriction }: Known, text: string, isUrgent: boolean): void {
    const { log, metrics, outbox } = this.#deps;
    const fields = { pool, asset, restriction };

    metrics.set("breakwater_restricted", Number(event === "restriction.began"), fields);
    log.warn({ event, ...fields }, text);
    outbox.add(event, { ...fields, isUrgent }, text);
  }
}
