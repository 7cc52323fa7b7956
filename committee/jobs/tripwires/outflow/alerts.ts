import type { Outbox } from "../../../alerts/outbox.ts";
import { MARKET_KIND } from "../../../chain/roster.ts";
import type { Market } from "../../../chain/roster.ts";
import { messageOf } from "../../../lib/errors.ts";
import type { Hex } from "../../../lib/hex.ts";
import { dollars, percent } from "../../../lib/words.ts";
import { withTimeout } from "../../../lib/signals.ts";
import type { ChainDeps } from "../../../node/chain-parts.ts";
import { PROTOCOLS } from "../../../pool/protocols.ts";
import type { OutflowAlert, OutflowState } from "../types.ts";
import type { Watcher } from "../watcher.ts";
import { span } from "../words.ts";
import { measureReserves } from "./reserves.ts";
import type { ReserveOutflow } from "./reserves.ts";
import { isDraining, listFlows, measureOutflow, OUTFLOW_LIMITS } from "./rule.ts";
import type { Balances, Outflow, OutflowLimits } from "./rule.ts";
import { findWithdrawals } from "./transactions.ts";

interface OutflowDeps extends Pick<ChainDeps, "rpc" | "log" | "metrics"> {
  readonly outbox: Outbox;
  readonly signal: AbortSignal;
}

type BlockBalances = Balances<Hex> & { readonly block: bigint };
type Measured = Outflow<BlockBalances, Hex>;
type MeasuredReserve = ReserveOutflow<BlockBalances, Hex>;

/** What trips at one block. */
interface Trip {
  /** Null where only single reserves do. */
  readonly whole: Measured | null;
  readonly singles: readonly MeasuredReserve[];
  readonly to: BlockBalances;
}

/** From a pool's first trip until it has been quiet for a while. */
interface Episode {
  /** Null for one that an earlier run told. */
  readonly alert: OutflowAlert | null;
  /** The last outflow of the whole pool that was told, if any. */
  readonly told: Measured | null;
  /** Unix seconds of the last trip; null before this run's first look. */
  lastAt: number | null;
}

export const OUTFLOW_RULE = "outflow";

const QUIET_SECONDS = 600;
/** For so long, a reserve is told again only when it falls further, because anybody can fill and empty it over and over. */
const REPEAT_SECONDS = 86_400;
/** An alert names at most so many reserves, and so many transactions. */
const MOST_NAMED = 5;
/** The alert waits no longer for the transactions. */
const SEARCH_MS = 5_000;

const labelsOf = (pool: Hex) => ({ pool, asset: "all", rule: OUTFLOW_RULE });

/**
 * Tells when money leaves a pool, or one of its reserves, much faster than it usually does. It never orders anything and puts no price in doubt,
 * because a large withdrawal by its owner looks the same.
 */
export class OutflowAlerts {
  readonly #deps: OutflowDeps;
  readonly #limits: OutflowLimits;
  readonly #episodes = new Map<Hex, Episode>();
  /** By pool and asset, the last outflow of a reserve that was told. */
  readonly #toldReserves = new Map<string, MeasuredReserve>();
  /** By pool; null where the newest reading shows no cash. */
  readonly #limitsUsd = new Map<Hex, number | null>();

  constructor(deps: OutflowDeps, limits: Partial<OutflowLimits>) {
    this.#deps = deps;
    this.#limits = { ...OUTFLOW_LIMITS, ...limits };

    for (const { fields } of deps.outbox.open) {
      if (fields.rule === OUTFLOW_RULE && fields.pool !== undefined)
        this.#episodes.set(fields.pool, { alert: null, told: null, lastAt: null });
    }
  }

  get state(): OutflowState[] {
    return [...this.#limitsUsd].map(([pool, limitUsd]) => ({
      pool,
      limitUsd,
      alert: this.#episodes.get(pool)?.alert ?? null,
    }));
  }

  /** After a look at a pool. `markets` are the oracle's, of which one is named for a pause. */
  async follow(watcher: Watcher, markets: readonly Market[]): Promise<void> {
    const { pool } = watcher.plan;
    const series = watcher.readings.map(({ block, readings }) => ({
      block: block.number,
      at: Number(block.timestamp),
      reserves: readings,
    }));
    const outflow = measureOutflow<Hex, BlockBalances>(series, this.#limits);
    const episode = this.#episodes.get(pool);

    this.#limitsUsd.set(pool, outflow?.limitUsd ?? null);
    // Cash that cannot be read ends no alert.
    if (outflow === null) return;

    const { to } = outflow;
    const whole = isDraining(outflow) ? outflow : null;
    const singles = measureReserves<Hex, BlockBalances>(series, this.#limits).filter(
      (one) => isDraining(one) && this.#classify(pool, one) !== "repeated",
    );
    if (whole === null && singles.length === 0) {
      this.#endIfQuiet(pool, to.at);
      return;
    }

    if (episode !== undefined) episode.lastAt = to.at;
    const told = episode?.told ?? null;
    const isWholeNew =
      whole !== null &&
      (told === null || whole.from.block > told.to.block || hasGrown(told, to, this.#limits.minAmountUsd));
    if (!isWholeNew && !singles.some((one) => this.#classify(pool, one) === "new")) return;

    const alert = await this.#describe(watcher, { whole, singles, to }, markets);
    this.#episodes.set(pool, { alert, told: whole ?? told, lastAt: to.at });
    for (const one of singles) this.#toldReserves.set(`${pool} ${one.asset}`, one);
    this.#deps.metrics.count("breakwater_tripwire_alerts_total", { rule: OUTFLOW_RULE, mode: "alert" });
    this.#tell(pool, { ...alert, isActive: true }, `${alert.sentence} ${alert.outcome}`);
  }

  /** A repeat takes out only what has come in since the reserve's last alert. It keeps no episode open. */
  #classify(pool: Hex, { asset, from, to, floorUsd }: MeasuredReserve): "new" | "told" | "repeated" {
    const told = this.#toldReserves.get(`${pool} ${asset}`);
    if (told === undefined || to.at - told.to.at >= REPEAT_SECONDS || hasGrown(told, to, floorUsd))
      return "new";

    return from.block > told.to.block ? "repeated" : "told";
  }

  #endIfQuiet(pool: Hex, now: number): void {
    const episode = this.#episodes.get(pool);
    if (episode === undefined) return;

    episode.lastAt ??= now;
    if (now - episode.lastAt <= QUIET_SECONDS) return;

    this.#episodes.delete(pool);
    this.#tell(
      pool,
      { isActive: false },
      `Money no longer leaves the pool ${pool} unusually fast. What left has not been checked.`,
    );
  }

  #tell(pool: Hex, about: { readonly isActive: boolean }, text: string): void {
    const { log, metrics, outbox } = this.#deps;
    const event = about.isActive ? "tripwire.tripped" : "tripwire.cleared";
    const fields = { pool, rule: OUTFLOW_RULE, mode: "alert", ...about };

    metrics.set("breakwater_tripwire_tripped", Number(about.isActive), labelsOf(pool));
    log.warn({ event, ...fields }, text);
    outbox.add(event, fields, text);
  }

  async #describe(watcher: Watcher, trip: Trip, markets: readonly Market[]): Promise<OutflowAlert> {
    const { pool } = watcher.plan;
    const { whole, singles, to } = trip;
    const nameOf = (asset: Hex): string =>
      watcher.survey.assets.find((one) => one.asset === asset)?.name ?? asset;
    const reserves = listLosses(trip).map((loss) => ({ ...loss, name: nameOf(loss.asset) }));

    const since = [...singles, ...(whole ? [whole] : [])].reduce(
      (first, { from }) => (from.block < first ? from.block : first),
      to.block,
    );
    const { transactions, words } = await this.#findTransactions(
      watcher,
      [since + 1n, to.block],
      reserves.slice(0, MOST_NAMED),
    );

    const sentences = [
      ...(whole ? [describeOutflow(whole, `the pool ${pool}`)] : []),
      ...singles
        .slice(0, MOST_NAMED)
        .map((one) =>
          describeOutflow(one, `the reserve ${nameOf(one.asset)}${whole ? "" : ` of the pool ${pool}`}`),
        ),
    ];

    return {
      block: Number(to.block),
      time: to.at,
      usd: whole?.usd ?? singles.reduce((sum, { usd }) => sum + usd, 0),
      isOfPool: whole !== null,
      reserves,
      transactions,
      sentence: `${sentences.join(" ")} Reserves: ${listLargest(reserves)}. ${words}`,
      outcome: `A large withdrawal by its owner looks the same, so the rule only alerts. ${describeLimitOfPause(watcher)}${describePause(pool, reserves, markets)}`,
    };
  }

  async #findTransactions(
    watcher: Watcher,
    blocks: readonly [bigint, bigint],
    reserves: OutflowAlert["reserves"],
  ) {
    const { rpc, log, signal } = this.#deps;
    const priced = reserves.flatMap(({ asset, usd, tokens }) => {
      const cash = watcher.survey.assets.find((one) => one.asset === asset)?.cash;
      return cash === undefined ? [] : { cash, price: usd / tokens };
    });

    try {
      const all = await withTimeout(SEARCH_MS, signal, (until) =>
        findWithdrawals(priced, blocks, rpc, until),
      );
      const named = listLargest(all.map(({ hash, usd }) => ({ name: hash, usd })));

      return {
        transactions: all.slice(0, MOST_NAMED),
        words: all.length === 0 ? "No event shows which transactions took it." : `Transactions: ${named}.`,
      };
    } catch (error) {
      log.warn(
        { event: "tripwire.unsearched", reason: messageOf(error) },
        "An outflow is told without its transactions.",
      );

      return { transactions: null, words: "The endpoint did not list the transactions." };
    }
  }
}

/** Whether as much has left again since the last alert, or half of what was left. A withdrawal must not hide a drain after it. */
function hasGrown(told: Measured, to: BlockBalances, minAmountUsd: number): boolean {
  const since = listFlows(told.to, to).reduce((sum, { usd }) => sum + usd, 0);

  return since >= Math.max(minAmountUsd, Math.min(told.limitUsd, (told.cashUsd - told.usd) / 2));
}

/** The largest first. A reserve that trips by itself counts from its own peak. */
function listLosses({ whole, singles }: Trip) {
  const own = singles.flatMap(({ flows, shareBps }) => flows.map((flow) => ({ ...flow, shareBps })));
  const others = (whole?.flows ?? []).filter(
    ({ asset, usd }) => usd >= 1 && own.every((one) => one.asset !== asset),
  );

  return [...own, ...others].sort((a, b) => b.usd - a.usd);
}

function describeOutflow({ from, to, usd, cashUsd, usualUsd }: Measured, source: string): string {
  const usual =
    usualUsd === null
      ? "This node does not know its usual flows yet."
      : `Its usual flow is ${dollars(usualUsd)} an hour.`;

  return (
    `${dollars(usd)} has left ${source} within ${span(to.at - from.at)}, which is ${percent(1e4 * Math.min(1, usd / cashUsd))} of its cash ` +
    `(blocks ${from.block + 1n} to ${to.block}). ${usual}`
  );
}

function listLargest(all: readonly { readonly name: string; readonly usd: number }[]): string {
  const named = all.slice(0, MOST_NAMED).map(({ name, usd }) => `${name} ${dollars(usd)}`);

  return named.join(", ") + (all.length > MOST_NAMED ? `, and ${all.length - MOST_NAMED} smaller ones` : "");
}

const describeLimitOfPause = ({ survey: { protocol } }: Watcher): string =>
  protocol && PROTOCOLS[protocol].words.isPauseOfLiquidations
    ? "On this protocol, a pause stops loans but no withdrawal. "
    : "";

/** Names the market of the reserve that lost most, or else another of the pool. Only a member's node knows the markets. */
function describePause(pool: Hex, reserves: OutflowAlert["reserves"], markets: readonly Market[]): string {
  const own = markets.filter(({ kind, target }) => kind === MARKET_KIND.Collateral && target === pool);
  const hit = reserves.flatMap(({ asset, name }) =>
    own.filter(({ subject }) => subject === asset).map(({ id }) => ({ id, name })),
  );
  const [first, ...others] = hit.slice(0, MOST_NAMED);
  const command = (id: string): string =>
    `npx breakwater propose-pause --config node.json --market ${id} --rung pause --reason TEXT.`;

  if (first !== undefined)
    return `To pause ${first.name}: ${command(first.id)}${others.map(({ id, name }) => ` The market of ${name} is ${id}.`).join("")}`;
  if (own[0] !== undefined)
    return `These reserves have no market in the oracle. To pause through another market of the pool: ${command(own[0].id)}`;

  return `This node knows no market of the pool. A member of its committee pauses one with: ${command("MARKET_ID")}`;
}
