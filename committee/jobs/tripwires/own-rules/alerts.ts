import type { Outbox } from "../../../alerts/outbox.ts";
import type { Block } from "../../../chain/chain-reader.ts";
import type { Hex } from "../../../lib/hex.ts";
import type { ChainDeps } from "../../../node/chain-parts.ts";
import type { Outcome } from "../freezer.ts";
import type { Incidents } from "../incidents.ts";
import { isOfOwnRule } from "../types.ts";
import type { AlertState } from "../types.ts";
import type { Watcher } from "../watcher.ts";
import { describeOwnAcceptance } from "./accepted.ts";
import { describeReading } from "./evidence.ts";
import { addTolerance, excessOf } from "./rule.ts";
import type { OwnRule } from "./rule.ts";
import type { OwnReading } from "./source.ts";
import { isTrip } from "./watch.ts";
import type { RuleStatus } from "./watch.ts";

interface Deps extends Pick<ChainDeps, "log" | "metrics"> {
  readonly outbox: Outbox;
  readonly incidents: Incidents;
  /** Undefined on a node that can order no freeze. */
  readonly guardian: Hex | undefined;
  readonly listWatchers: () => readonly Watcher[];
}

/** One rule, from its first trip until its source has been seen calm. Times are those of the pool's chain. */
export interface Episode {
  readonly own: OwnRule;
  /** The block at which it was last told, and the reading of then. */
  told: Pick<AlertState, "block" | "time"> & { readonly reading: OwnReading };
  reading: OwnReading;
  lastAt: number;
  isCurrent: boolean;
  /** By pool and asset. */
  readonly outcomes: Map<string, Outcome>;
  readonly toldOutcomes: Set<string>;
}

/** An alert ends after so long without a trip, and is repeated for a new value or event no more often. */
const QUIET_SECONDS = 600;

const ASKED = "The members are asked to freeze it.";
const NOT_ASKED = "No freeze is ordered, because no current reading trips.";
const ONLY_ALERTS = "The rule only alerts. To freeze an asset, sign an emergency order.";
const RESTATE = "If this is intended, state the new value in the parameters' ownRules, and update the nodes.";
const ENDED = "The rule no longer trips. A freeze stays until the DAO lifts it.";

const tripLabelOf = ({ name }: OwnRule) => `own:${name}` as const;
const blindLabelOf = ({ name }: OwnRule) => `unread:${name}` as const;

/** Tells log, metrics, page and webhook of the DAO's own rules. A source that cannot be read ends no alert. */
export class OwnAlerts {
  readonly #deps: Deps;
  readonly #episodes = new Map<string, Episode>();
  /** The labels of what has been told and has not ended, by earlier runs too. */
  readonly #open: Set<string>;

  constructor(deps: Deps, rules: readonly OwnRule[]) {
    this.#deps = deps;
    this.#open = new Set(
      deps.outbox.open.flatMap(({ fields: { rule = "" } }) => (/^(own|unread):/.test(rule) ? rule : [])),
    );

    const known = new Set<string>(rules.flatMap((rule) => [tripLabelOf(rule), blindLabelOf(rule)]));
    deps.incidents.endEarlier((alert) => isOfOwnRule(alert) && !known.has(alert.rule));
    for (const label of this.#open.difference(known))
      this.#end(
        "tripwire.cleared",
        label,
        `The alert ${label} is over, because node.json no longer has its rule.`,
      );
  }

  get episodes(): readonly Episode[] {
    return [...this.#episodes.values()];
  }

  /** Those that are open. `Incidents` keeps the others. */
  get all(): readonly AlertState[] {
    return this.episodes.flatMap((episode) => this.#show(episode));
  }

  acts({ mode }: OwnRule): boolean {
    return mode === "act" && this.#deps.guardian !== undefined;
  }

  follow(all: readonly RuleStatus[], head: Block): void {
    for (const status of all) {
      this.#followSight(status);
      this.#followTrip(status, head);
    }

    const open = this.episodes.flatMap((one) =>
      this.#show(one).map((alert) => ({ alert, lastAt: one.lastAt, told: [] })),
    );
    this.#deps.incidents.save("own rules", open);
  }

  /** Notes what has come of a trip for one asset, and tells it once. Null means that a freeze is due again. */
  conclude(episode: Episode, pool: Hex, asset: Hex, outcome: Outcome | null): void {
    const { own, reading, outcomes, toldOutcomes } = episode;
    const key = `${pool} ${asset}`;

    if (outcome === null) {
      if (!isAnswered(outcomes.get(key))) return;

      outcomes.delete(key);
      for (const told of toldOutcomes) if (told.startsWith(key)) toldOutcomes.delete(told);
      return;
    }

    const { kind, sentence } = outcome;
    outcomes.set(key, outcome);
    if (kind === "signed" || toldOutcomes.has(`${key} ${kind}`)) return;

    toldOutcomes.add(`${key} ${kind}`);
    if (kind === "frozen" || kind === "refused")
      this.#deps.metrics.count("breakwater_tripwire_orders_total", { step: kind });

    const alert = this.#show(episode).find((one) => one.pool === pool && one.asset === asset);
    const lift =
      kind === "frozen"
        ? `The DAO lifts the freeze with: ${alert?.lift.join("; ") ?? ""}.`
        : "It is not frozen.";
    const text = `${describeReading(own, reading)} ${alert?.name ?? asset}: ${sentence} ${lift}`;
    this.#tell(`tripwire.${kind}`, tripLabelOf(own), text, { assets: [asset] });
  }

  #followSight({ rule, verdict, fault, isBlind }: RuleStatus): void {
    const label = blindLabelOf(rule);
    this.#deps.metrics.set("breakwater_tripwire_unread", Number(isBlind), { rule: tripLabelOf(rule) });

    if (isBlind && !this.#open.has(label))
      this.#tell(
        "tripwire.blind",
        label,
        `The source of the rule "${rule.name}" cannot be read. ${fault ?? ""}`,
      );
    if (!isBlind && verdict !== null)
      this.#end("tripwire.sighted", label, `The source of the rule "${rule.name}" is read again.`);
  }

  #followTrip({ rule, verdict }: RuleStatus, head: Block): void {
    const now = Number(head.timestamp);
    const running = this.#episodes.get(rule.name);
    if (running !== undefined) running.isCurrent = isTrip(verdict);

    if (isTrip(verdict)) this.#noteTrip(rule, verdict, head);
    else if (verdict === "calm" && now - (running?.lastAt ?? -Infinity) > QUIET_SECONDS) {
      const { incidents } = this.#deps;
      for (const alert of running ? this.#show(running) : [])
        incidents.keep({ ...alert, isActive: false, endedAt: running?.lastAt ?? now, outcome: ENDED });
      incidents.endEarlier((alert) => alert.rule === tripLabelOf(rule));

      this.#episodes.delete(rule.name);
      this.#end("tripwire.cleared", tripLabelOf(rule), `The rule "${rule.name}" no longer trips.`);
    } else return;

    const labels = { pool: "", asset: rule.assets.join(" "), rule: tripLabelOf(rule) };
    this.#deps.metrics.set("breakwater_tripwire_tripped", Number(isTrip(verdict)), labels);
  }

  #noteTrip(own: OwnRule, reading: OwnReading, head: Block): void {
    const now = Number(head.timestamp);
    const { block = Number(head.number), time = now } =
      this.#deps.incidents.resumeRule(tripLabelOf(own)) ?? {};
    const told = { block, time, reading };
    const running = this.#episodes.get(own.name);
    const episode = running ?? {
      own,
      told,
      reading,
      lastAt: 0,
      isCurrent: true,
      outcomes: new Map(),
      toldOutcomes: new Set(),
    };

    episode.reading = reading;
    episode.lastAt = now;
    this.#episodes.set(own.name, episode);

    const isRecent = now - episode.told.time <= QUIET_SECONDS;
    if (running !== undefined && (isRecent || !isNews(own, running.told.reading, reading))) return;

    episode.told = told;
    const mode = this.acts(own) ? "act" : "alert";
    this.#deps.metrics.count("breakwater_tripwire_alerts_total", { rule: tripLabelOf(own), mode });
    this.#tell("tripwire.tripped", tripLabelOf(own), this.#describe(episode), { mode, assets: own.assets });
  }

  #describe(episode: Episode): string {
    const { own, reading } = episode;
    const shown = this.#show(episode);
    const unwatched = own.assets.filter((asset) => shown.every((one) => one.asset !== asset));
    const names = [...new Set(shown.map(({ name }) => name)), ...unwatched];

    return [
      describeReading(own, reading),
      ...(names.length > 0 ? [`It concerns ${names.join(", ")}.`] : []),
      this.acts(own) ? "The members are asked to freeze what it concerns." : ONLY_ALERTS,
      ...(this.acts(own) && unwatched.length > 0
        ? [`This node cannot order that for ${unwatched.join(", ")} until it watches a pool that lists it.`]
        : []),
      ...(own.event === undefined ? [RESTATE] : []),
    ].join(" ");
  }

  /** One for each of its assets in each pool that lists it. */
  #show({ own, reading, told, isCurrent, outcomes }: Episode): readonly AlertState[] {
    const { guardian, listWatchers } = this.#deps;
    const acts = this.acts(own);

    return listWatchers().flatMap(({ plan: { pool }, survey }) =>
      survey.assets
        .filter(({ asset }) => own.assets.includes(asset))
        .map(({ asset, name }): AlertState => {
          const known = outcomes.get(`${pool} ${asset}`);
          const outcome = isCurrent || isAnswered(known) ? (known?.sentence ?? ASKED) : NOT_ASKED;
          const acceptance =
            acts && guardian ? [describeOwnAcceptance({ own, reading, asset }, guardian)] : [];

          return {
            pool,
            asset,
            name,
            rule: tripLabelOf(own),
            mode: acts ? "act" : "alert",
            block: told.block,
            time: told.time,
            isActive: true,
            sentence: describeReading(own, reading),
            outcome: acts ? outcome : ONLY_ALERTS,
            isFrozen: known?.kind === "frozen",
            lift: [...acceptance, ...survey.liftOf(asset)],
          };
        }),
    );
  }

  #tell(event: string, rule: string, text: string, more: object = {}): void {
    this.#open.add(rule);
    this.#deps.log.warn({ event, rule, ...more }, text);
    this.#deps.outbox.add(event, { rule, ...more }, text);
  }

  #end(event: string, rule: string, text: string): void {
    if (!this.#open.has(rule)) return;

    this.#tell(event, rule, text);
    this.#open.delete(rule);
  }
}

/** Whether the asset is frozen, or the DAO has accepted the trip. */
export const isAnswered = (outcome: Outcome | undefined): boolean =>
  outcome?.kind === "frozen" || outcome?.kind === "lifted";

/** A further event or change is news, and so is a value that is clearly further beyond its limit. */
function isNews(own: OwnRule, told: OwnReading, now: OwnReading): boolean {
  if (own.event !== undefined) return told.hash !== now.hash;

  const before = excessOf(own, told.value);
  if (before === null) return told.value !== now.value;

  return (excessOf(own, now.value) ?? 0n) > addTolerance(before);
}
