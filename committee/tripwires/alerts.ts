import { id } from "ethers";
import type { Hex } from "../lib/hex.ts";
import type { Block } from "../market/chain-reader.ts";
import type { NodeDeps } from "../parts.ts";
import { openNotes } from "../pool/store.ts";
import type { Notes } from "../pool/store.ts";
import type { Outcome } from "./freezer.ts";
import { Outbox } from "./outbox.ts";
import type { AlertState } from "./types.ts";
import type { Finding } from "./watcher.ts";
import { sentenceOf } from "./words.ts";

interface AlertDeps extends Pick<NodeDeps, "config" | "log" | "metrics" | "clock" | "store" | "rpc"> {
  readonly signal: AbortSignal;
}

/** One rule on one asset, from its first trip until it has been quiet for a while. */
interface Episode {
  alert: AlertState;
  /** Unix seconds of its last trip. */
  lastAt: number;
  readonly told: Set<Outcome["kind"]>;
}

const QUIET_SECONDS = 600;
const KEPT_ALERTS = 32;

const keyOf = ({ watcher, asset, rule }: Finding) => id(`${watcher.plan.pool} ${asset} ${rule}`) as Hex;
const labelsOf = ({ pool, asset, rule }: AlertState) => ({ pool, asset, rule });

/** Tells log, metrics, page and webhook of each trip once, and of what came of it. */
export class Alerts {
  readonly #deps: AlertDeps;
  readonly #outbox: Outbox;
  readonly #active = new Map<Hex, Episode>();
  /** When each episode that led to a freeze last tripped. It is stored, so that a restart forgets none. */
  readonly #answered: Notes<number>;
  /** The block at which each of them was seen frozen; null once that block is reorganised away. */
  readonly #frozenAt: Notes<Pick<Block, "number" | "hash"> | null>;
  #ended: readonly AlertState[] = [];

  constructor(deps: AlertDeps) {
    const { chain } = deps.config;
    this.#deps = deps;
    this.#answered = openNotes(deps.store, chain.oracle, "answered trips");
    this.#frozenAt = openNotes(deps.store, chain.oracle, "blocks of freezes");
    this.#outbox = new Outbox(deps);
  }

  get all(): readonly AlertState[] {
    return [...this.#ended, ...[...this.#active.values()].map(({ alert }) => alert)];
  }

  /** Whether the market was frozen during this episode. If the DAO lifts that, the same trip must not freeze it again. */
  isAnswered(finding: Finding, now: number): boolean {
    return this.#isAnswered(keyOf(finding), now);
  }

  /** Forgets the freezes whose blocks are no longer part of the chain, so that a rule that still trips orders them again. */
  async dropReorganised(now: number): Promise<void> {
    const { rpc, signal } = this.#deps;
    for (const [key, block] of this.#frozenAt.all) {
      if (block === null || !this.#isAnswered(key, now)) continue;
      // An endpoint that does not know the block may only be behind.
      if (((await rpc.block(block.number, signal)) ?? block).hash === block.hash) continue;
      this.#frozenAt.put(new Map([[key, null]]));
      const episode = this.#active.get(key);
      if (episode === undefined) continue;
      const outcome = `Block ${block.number}, at which the market was frozen, was reorganised away.`;
      episode.alert = { ...episode.alert, outcome, isFrozen: false };
      episode.told.clear();
      this.#tell("tripwire.reorganised", episode.alert, `${episode.alert.sentence} ${outcome}`);
    }
  }

  #isAnswered(key: Hex, now: number): boolean {
    const isRecent = now - (this.#answered.all.get(key) ?? -Infinity) <= QUIET_SECONDS;
    return isRecent && this.#frozenAt.all.get(key) !== null;
  }

  /** Notes all that trips in a pool at a block. `marketOf` names the market that people would stop. */
  see(pool: Hex, findings: readonly Finding[], now: number, marketOf: (asset: Hex) => Hex | undefined): void {
    for (const finding of findings) {
      const key = keyOf(finding);
      const episode = this.#active.get(key) ?? this.#begin(finding, now, marketOf(finding.asset));
      episode.lastAt = now;
      this.#active.set(key, episode);
      const isDue = now - (this.#answered.all.get(key) ?? now) >= QUIET_SECONDS / 10;
      if (isDue && (episode.alert.isFrozen || this.isAnswered(finding, now)))
        this.#answered.put(new Map([[key, now]]));
    }
    for (const [key, { alert, lastAt }] of this.#active) {
      if (alert.pool !== pool || now - lastAt <= QUIET_SECONDS) continue;
      this.#active.delete(key);
      this.#ended = [...this.#ended, { ...alert, isActive: false }].slice(-KEPT_ALERTS);
      this.#deps.metrics.set("breakwater_tripwire_tripped", 0, labelsOf(alert));
      this.#tell(
        "tripwire.cleared",
        { ...alert, isActive: false },
        `The rule ${alert.rule} no longer trips on ${alert.name}.`,
      );
    }
  }

  conclude(finding: Finding, { kind, sentence: outcome, block }: Outcome): void {
    const episode = this.#active.get(keyOf(finding));
    if (episode === undefined) return;
    const alert = (episode.alert = { ...episode.alert, outcome, isFrozen: kind === "frozen" });
    if (block !== undefined) {
      // The block first: a node that dies between the two must not keep a freeze that it cannot check.
      this.#frozenAt.put(new Map([[keyOf(finding), { number: block.number, hash: block.hash }]]));
      this.#answered.put(new Map([[keyOf(finding), episode.lastAt]]));
    }
    if (kind === "signed" || episode.told.has(kind)) return;
    episode.told.add(kind);
    this.#deps.metrics.count("breakwater_tripwire_orders_total", { step: kind });
    const lift = kind === "frozen" ? liftOf(alert) : "It is not frozen.";
    this.#tell(`tripwire.${kind}`, alert, `${alert.sentence} ${outcome} ${lift}`);
  }

  #begin(finding: Finding, now: number, marketId: Hex | undefined): Episode {
    const { watcher, asset, name, rule, mode, trip } = finding;
    const { metrics } = this.#deps;
    const byHand =
      marketId === undefined
        ? ""
        : ` To freeze it: npx breakwater sign-pause --config node.json --market ${marketId} --rung freeze --reason TEXT.`;
    const acting = this.isAnswered(finding, now)
      ? "It was frozen for this already."
      : "The members are asked to freeze it.";
    const alert: AlertState = {
      pool: watcher.plan.pool,
      asset,
      name,
      rule,
      mode,
      block: trip.evidence.at(-1)?.block ?? 0,
      time: now,
      isActive: true,
      sentence: sentenceOf(rule, name, trip),
      outcome: mode === "act" ? acting : `The rule only alerts.${byHand}`,
      isFrozen: false,
      lift: watcher.survey.liftOf(asset),
    };
    metrics.count("breakwater_tripwire_alerts_total", { rule, mode });
    metrics.set("breakwater_tripwire_tripped", 1, labelsOf(alert));
    this.#tell("tripwire.tripped", alert, `${alert.sentence} ${alert.outcome} ${liftOf(alert)}`);
    return { alert, lastAt: now, told: new Set() };
  }

  /** Says that a pool cannot be watched: silence must not pass for calm. */
  blind(pool: Hex, reason: string): void {
    this.#tell("tripwire.blind", { pool, reason }, `The tripwires cannot watch ${pool}. ${reason}`);
  }

  #tell(event: string, about: object, text: string): void {
    this.#deps.log.warn({ event, ...about }, text);
    this.#outbox.add(event, about, text);
  }
}

const liftOf = ({ lift }: AlertState): string => `The DAO lifts a freeze with: ${lift.join("; ")}.`;
