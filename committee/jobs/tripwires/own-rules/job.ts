import type { Outbox } from "../../../alerts/outbox.ts";
import type { Block } from "../../../chain/chain-reader.ts";
import type { Hex } from "../../../lib/hex.ts";
import type { ChainDeps } from "../../../node/chain-parts.ts";
import type { Outcome } from "../freezer.ts";
import type { Incidents } from "../incidents.ts";
import type { AlertState, OwnRuleState } from "../types.ts";
import type { Watcher } from "../watcher.ts";
import type { JudgedTrip } from "./accepted.ts";
import { isAnswered, OwnAlerts } from "./alerts.ts";
import { describeReading } from "./evidence.ts";
import type { OwnTrip } from "./evidence.ts";
import type { OwnRule } from "./rule.ts";
import { OwnWatch } from "./watch.ts";

interface Deps extends Pick<ChainDeps, "config" | "rpc" | "clock" | "log" | "metrics" | "store"> {
  readonly signal: AbortSignal;
  readonly outbox: Outbox;
  readonly incidents: Incidents;
  /** Undefined on a node that can order no freeze. */
  readonly guardian: Hex | undefined;
  readonly listWatchers: () => readonly Watcher[];
  /** Is called when a freeze has become due between two blocks. */
  readonly onUrgent: () => void;
}

/** Why a trip needs no order; null where it needs one. */
type Answer = (trip: OwnTrip) => Promise<Outcome | null>;

/** The DAO's own rules on one node. Their trips cause no hold, and put no price in doubt. */
export class OwnRules {
  readonly #watch: OwnWatch;
  readonly #alerts: OwnAlerts;
  #head: Block | null = null;

  constructor(deps: Deps, rules: readonly OwnRule[]) {
    this.#alerts = new OwnAlerts(deps, rules);
    this.#watch = new OwnWatch(deps, rules, (isUrgent) => {
      this.#alerts.follow(this.#watch.all, this.#head as Block);
      if (isUrgent) deps.onUrgent();
    });
  }

  get alerts(): readonly AlertState[] {
    return this.#alerts.all;
  }

  get state(): readonly OwnRuleState[] {
    return this.#watch.all.map(({ rule, verdict, fault }) => {
      const episode = this.#alerts.episodes.find(({ own }) => own === rule);
      const trip = episode === undefined ? null : describeReading(rule, episode.reading);

      return {
        name: rule.name,
        assets: rule.assets,
        trip,
        fault: fault ?? (verdict === null ? "It has no recent reading." : null),
      };
    });
  }

  /** A sentence for each rule that should act, and is blind. */
  get faults(): readonly string[] {
    return this.#watch.all
      .filter(({ rule, isBlind }) => isBlind && rule.mode === "act")
      .map(({ rule, fault }) => `The source of the rule "${rule.name}" cannot be read. ${fault ?? ""}`);
  }

  /** Returns at once. */
  onHead(head: Block): void {
    this.#head = head;
    this.#watch.onHead(head);
    this.#alerts.follow(this.#watch.all, head);
  }

  /** The trips for which an asset of this pool is to be frozen now. */
  async listDue(watcher: Watcher, head: Block, answerTo: Answer): Promise<readonly OwnTrip[]> {
    const listed = new Set(watcher.survey.assets.map(({ asset }) => asset));
    const acting = this.#alerts.episodes.filter(({ own }) => this.#alerts.acts(own));

    const due = acting.flatMap((episode) => {
      const { own, reading, isCurrent } = episode;
      const times = { at: Number(head.timestamp), calmAt: this.#watch.calmAtOf(own) };
      const shared = { own, reading, watcher, ...times, source: this.#watch.sourceOf(own) };

      return [...listed.intersection(new Set(own.assets))].map(async (asset) => {
        const trip: OwnTrip = { ...shared, rule: "own", asset };
        const answer = await answerTo(trip);

        this.#alerts.conclude(episode, watcher.plan.pool, asset, answer);
        return answer === null && isCurrent ? [trip] : [];
      });
    });
    return (await Promise.all(due)).flat();
  }

  /** The last trip of each rule that acts on an asset and is not read as calm now. Null stands for one of which none is known. */
  listUncalm(asset: Hex): readonly (JudgedTrip | null)[] {
    return this.#watch.all
      .filter(({ rule, verdict }) => verdict !== "calm" && rule.mode === "act" && rule.assets.includes(asset))
      .map(({ rule }) => {
        const reading = this.#alerts.episodes.find(({ own }) => own === rule)?.reading;

        return reading === undefined
          ? null
          : { own: rule, reading, asset, calmAt: this.#watch.calmAtOf(rule) };
      });
  }

  /** Notes what has come of an order to freeze an asset. */
  conclude(pool: Hex, asset: Hex, outcome: Outcome): void {
    for (const episode of this.#alerts.episodes) {
      const isAsking = this.#alerts.acts(episode.own) && episode.own.assets.includes(asset);
      if (isAsking && !isAnswered(episode.outcomes.get(`${pool} ${asset}`)))
        this.#alerts.conclude(episode, pool, asset, outcome);
    }
  }

  close(): Promise<void> {
    return this.#watch.close();
  }
}
