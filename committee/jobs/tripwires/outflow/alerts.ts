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
import { isDraining, listFlows, measureOutflow, OUTFLOW_LIMITS } from "./rule.ts";
import type { Balances, Outflow, OutflowLimits } from "./rule.ts";
import { findWithdrawals } from "./transactions.ts";

interface OutflowDeps extends Pick<ChainDeps, "rpc" | "log" | "metrics"> {
  readonly outbox: Outbox;
  readonly signal: AbortSignal;
}

type BlockBalances = Balances<Hex> & { readonly block: bigint };
type Measured = Outflow<BlockBalances, Hex>;

/** From a pool's first trip until it has been quiet for a while. */
interface Episode {
  /** Null for one that an earlier run told. */
  readonly told: { readonly alert: OutflowAlert; readonly outflow: Measured } | null;
  /** Unix seconds of the last trip; null before this run's first look. */
  lastAt: number | null;
}

export const OUTFLOW_RULE = "outflow";

const QUIET_SECONDS = 600;
/** An alert names at most so many reserves, and so many transactions. */
const MOST_NAMED = 5;
/** The alert waits no longer for the transactions. */
const SEARCH_MS = 5_000;

const labelsOf = (pool: Hex) => ({ pool, asset: "all", rule: OUTFLOW_RULE });

/**
 * Tells when money leaves a pool much faster than it usually does. It never orders anything and puts no price in doubt,
 * because a large withdrawal by its owner looks the same.
 */
export class OutflowAlerts {
  readonly #deps: OutflowDeps;
  readonly #limits: OutflowLimits;
  readonly #episodes = new Map<Hex, Episode>();
  /** By pool; null where the newest reading shows no cash. */
  readonly #limitsUsd = new Map<Hex, number | null>();

  constructor(deps: OutflowDeps, limits: Partial<OutflowLimits>) {
    this.#deps = deps;
    this.#limits = { ...OUTFLOW_LIMITS, ...limits };

    for (const { fields } of deps.outbox.open) {
      if (fields.rule === OUTFLOW_RULE && fields.pool !== undefined)
        this.#episodes.set(fields.pool, { told: null, lastAt: null });
    }
  }

  get state(): OutflowState[] {
    return [...this.#limitsUsd].map(([pool, limitUsd]) => ({
      pool,
      limitUsd,
      alert: this.#episodes.get(pool)?.told?.alert ?? null,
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

    if (!isDraining(outflow)) {
      this.#endIfQuiet(pool, outflow.to.at);
      return;
    }

    if (episode !== undefined) episode.lastAt = outflow.to.at;
    if (episode?.told != null && !hasGrown(episode.told.outflow, outflow, this.#limits)) return;

    const alert = await this.#describe(watcher, outflow, markets);
    this.#episodes.set(pool, { told: { alert, outflow }, lastAt: outflow.to.at });
    this.#deps.metrics.count("breakwater_tripwire_alerts_total", { rule: OUTFLOW_RULE, mode: "alert" });
    this.#tell(pool, { ...alert, isActive: true }, `${alert.sentence} ${alert.outcome}`);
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

  async #describe(watcher: Watcher, outflow: Measured, markets: readonly Market[]): Promise<OutflowAlert> {
    const { pool } = watcher.plan;
    const { from, to, flows, usd, cashUsd, usualUsd } = outflow;
    const reserves = flows
      .filter((flow) => flow.usd >= 1)
      .sort((a, b) => b.usd - a.usd)
      .map((flow) => ({
        ...flow,
        name: watcher.survey.assets.find(({ asset }) => asset === flow.asset)?.name ?? flow.asset,
      }));
    const { transactions, words } = await this.#findTransactions(
      watcher,
      outflow,
      reserves.slice(0, MOST_NAMED),
    );

    const usual =
      usualUsd === null
        ? "This node does not know its usual flows yet."
        : `Its usual flow is ${dollars(usualUsd)} an hour.`;

    return {
      block: Number(to.block),
      time: to.at,
      usd,
      reserves,
      transactions,
      sentence:
        `${dollars(usd)} has left the pool ${pool} within ${span(to.at - from.at)}, which is ${percent(1e4 * Math.min(1, usd / cashUsd))} of its cash ` +
        `(blocks ${from.block + 1n} to ${to.block}). ${usual} Reserves: ${listLargest(reserves)}. ${words}`,
      outcome: `A large withdrawal by its owner looks the same, so the rule only alerts. ${describeLimitOfPause(watcher)}${describePause(pool, reserves, markets)}`,
    };
  }

  async #findTransactions(watcher: Watcher, { from, to }: Measured, reserves: OutflowAlert["reserves"]) {
    const { rpc, log, signal } = this.#deps;
    const priced = reserves.flatMap(({ asset, usd, tokens }) => {
      const cash = watcher.survey.assets.find((one) => one.asset === asset)?.cash;
      return cash === undefined ? [] : { cash, price: usd / tokens };
    });

    try {
      const all = await withTimeout(SEARCH_MS, signal, (until) =>
        findWithdrawals(priced, [from.block + 1n, to.block], rpc, until),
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
function hasGrown(told: Measured, { from, to }: Measured, { minAmountUsd }: OutflowLimits): boolean {
  if (from.block > told.to.block) return true;

  const since = listFlows(told.to, to).reduce((sum, { usd }) => sum + usd, 0);

  return since >= Math.max(minAmountUsd, Math.min(told.limitUsd, (told.cashUsd - told.usd) / 2));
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
    `npx breakwater sign-pause --config node.json --market ${id} --rung pause --reason TEXT.`;

  if (first !== undefined)
    return `To pause ${first.name}: ${command(first.id)}${others.map(({ id, name }) => ` The market of ${name} is ${id}.`).join("")}`;
  if (own[0] !== undefined)
    return `These reserves have no market in the oracle. To pause through another market of the pool: ${command(own[0].id)}`;

  return `This node knows no market of the pool. A member of its committee pauses one with: ${command("MARKET_ID")}`;
}
