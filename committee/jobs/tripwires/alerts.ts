import { describeAcceptance } from "../../lib/accepted-gaps.ts";
import { id } from "ethers";
import type { Block } from "../../chain/chain-reader.ts";
import type { ChainDeps } from "../../node/chain-parts.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Outcome } from "./freezer.ts";
import { Outbox } from "../../alerts/outbox.ts";
import type { Fields } from "../../alerts/receivers.ts";
import { Incidents, endFreezeIn, isSameIncident, toEnded } from "./incidents.ts";
import type { Incident } from "./incidents.ts";
import { OpenGaps } from "./open-gaps.ts";
import { isGapRule } from "./rules.ts";
import type { Watched } from "./survey.ts";
import { isOfOwnRule } from "./types.ts";
import type { AlertPrices, AlertState } from "./types.ts";
import { toUndoneAlert } from "./undone.ts";
import type { Undone } from "./undone.ts";
import type { Finding, Watcher } from "./watcher.ts";
import { sentenceOf } from "./words.ts";

interface AlertDeps extends Pick<ChainDeps, "config" | "log" | "metrics" | "clock" | "store"> {
  readonly signal: AbortSignal;
}

/** One rule on one asset, from its first trip until it has been quiet for a while. */
interface Episode {
  alert: AlertState;
  /** Its last trip. */
  finding: Finding;
  /** Unix seconds of its last trip. */
  lastAt: number;
  readonly told: Set<Outcome["kind"]>;
}

/** `answer` says why the trip needs no order. */
export type Answered = Finding & { readonly answer?: Outcome | null };

const QUIET_SECONDS = 600;
const STILL_IN_DOUBT =
  "But no source has seen the gap close, so this node's keeper goes on leaving it alone.";

/** A pool, or one of its assets. */
type Subject = Pick<AlertState, "pool"> & Partial<Pick<AlertState, "asset" | "name">>;

const subjectKeyOf = ({ pool, asset }: Partial<Subject>): string => `${pool ?? ""} ${asset ?? ""}`;
const nameOf = ({ pool, name }: Subject): string => (name === undefined ? pool : `the price of ${name}`);
const keyOfAlert = ({ pool, asset, rule }: Pick<AlertState, "pool" | "asset" | "rule">) =>
  id(`${pool} ${asset} ${rule}`) as Hex;
const keyOf = ({ watcher, asset, rule }: Finding): Hex =>
  keyOfAlert({ pool: watcher.plan.pool, asset, rule });
const toIncident = ({ alert, lastAt, told }: Episode): Incident => ({ alert, lastAt, told: [...told] });
const labelsOf = ({ pool, asset, rule }: AlertState) => ({ pool, asset, rule });

/** Tells log, metrics, page and webhook of each trip once, and of what came of it. */
export class Alerts {
  readonly outbox: Outbox;
  readonly incidents: Incidents;
  readonly #deps: AlertDeps;
  readonly #active = new Map<Hex, Episode>();
  /** Trips that an earlier run told and never saw the end of. */
  readonly #inherited: Set<Fields>;
  /** What has been told to be blind. */
  readonly #blind: Set<string>;
  /** By pool, the time of this run's first look. */
  readonly #firstLooks = new Map<Hex, number>();
  readonly #gaps: OpenGaps;
  /** By pool and asset, the undone freezes that have been told. */
  readonly #undone = new Map<string, Pick<Episode, "alert" | "told">>();
  /** By pool, the time of the newest look. */
  readonly #lookedAt = new Map<Hex, number>();

  constructor(deps: AlertDeps) {
    this.#deps = deps;
    this.outbox = new Outbox(deps);
    this.#gaps = new OpenGaps(deps.store);
    this.incidents = new Incidents(deps.store, deps.log);
    const open = this.outbox.open
      .map(({ fields }) => fields)
      .filter(({ event }) => event.startsWith("tripwire."));
    this.#inherited = new Set(open.filter(({ rule, asset }) => rule !== undefined && asset !== undefined));
    this.#blind = new Set(open.filter(({ rule }) => rule === undefined).map(subjectKeyOf));
  }

  get all(): readonly AlertState[] {
    const active = [...this.#active.values()].map(({ alert, finding }) => {
      if (alert.isOfRawPrice) return alert;

      const prices = isGapRule(alert.rule) ? this.#gaps.readPrices(alert) : readJumpPrices(finding);
      return { ...addBlindAssets(alert, finding), ...(prices && { prices }) };
    });
    const unresolved = this.#gaps.listUnresolved(active.filter(({ isOfRawPrice }) => !isOfRawPrice));
    const undone = [...this.#undone.values()].map(({ alert }) => alert);
    const open = [...unresolved, ...active, ...undone];
    const others = [...this.incidents.ended, ...this.incidents.listEarlier(this.#lookedAt)];

    return [...others.filter((alert) => !open.some((one) => isSameIncident(one, alert))), ...open];
  }

  /** How many ended alerts are no longer kept. */
  get dropped(): number {
    return this.incidents.dropped;
  }

  /** Whether a gap has tripped, and no source as good has seen it close. */
  isGapOpen(pool: Hex, asset: Hex): boolean {
    return this.#gaps.isOpen({ pool, asset });
  }

  /** After `see`, with the same findings: keeps a price in doubt until a working source agrees with the pool again. */
  followGaps(watcher: Watcher, findings: readonly Finding[]): void {
    const tripping = findings.flatMap((finding) => {
      const episode = this.#active.get(keyOf(finding));
      return episode === undefined || finding.trip.isOfRawPrice ? [] : addBlindAssets(episode.alert, finding);
    });

    this.#gaps.follow(watcher, tripping);
  }

  /** Notes all that trips in a pool at a block. `marketOf` names the market that people would stop. */
  see(
    pool: Hex,
    findings: readonly Answered[],
    now: number,
    marketOf: (asset: Hex) => Hex | undefined,
  ): void {
    this.#lookedAt.set(pool, now);

    for (const finding of findings) {
      const key = keyOf(finding);
      const running = this.#active.get(key) ?? this.#resume(finding, now, marketOf(finding.asset));
      // A trip that was in doubt, and is no longer, is news.
      const isConfirmed = running?.alert.mode === "alert" && finding.mode === "act";
      const isOfOtherPrice = running?.alert.isOfRawPrice !== finding.trip.isOfRawPrice;

      // An alert on the pool's price gives way to one on the raw feed only once it has been quiet.
      const isRecent = running !== undefined && now - running.lastAt <= QUIET_SECONDS;
      if (isRecent && isOfOtherPrice && finding.trip.isOfRawPrice && !isConfirmed) continue;

      const isNews = running === undefined || isConfirmed || isOfOtherPrice;
      const episode = isNews ? this.#begin(finding, now, marketOf(finding.asset)) : running;
      if (episode.alert.mode === "alert" && !episode.alert.isFrozen && finding.answer?.kind === "frozen")
        episode.alert = { ...episode.alert, isFrozen: true, outcome: finding.answer.sentence };
      episode.finding = finding;
      episode.lastAt = now;
      this.#active.set(key, episode);
    }
    this.#endInherited(pool, findings, now);
    for (const [key, episode] of this.#active) {
      const { alert, lastAt } = episode;
      if (alert.pool !== pool || now - lastAt <= QUIET_SECONDS) continue;
      const isUnseen = isGapRule(alert.rule) && this.#gaps.isOpen(alert);
      this.#active.delete(key);
      this.incidents.keep(toEnded(toIncident(episode)));
      this.#deps.metrics.set("breakwater_tripwire_tripped", 0, labelsOf(alert));
      this.#tell(
        "tripwire.cleared",
        { ...alert, isActive: false },
        `The rule ${alert.rule} no longer trips on ${alert.name}.${isUnseen ? ` ${STILL_IN_DOUBT}` : ""}`,
      );
    }
    this.#save();
  }

  /** No look will end an earlier run's incidents in other pools than these. The roster gets some minutes to name its pools. */
  endUnwatched(pools: readonly Hex[], now: number): void {
    if (now - Math.min(...this.#firstLooks.values()) > QUIET_SECONDS)
      this.incidents.endEarlier((alert) => !pools.includes(alert.pool) && !isOfOwnRule(alert));
  }

  /** The webhook has been told of its beginning already. */
  #resume(finding: Finding, now: number, marketId: Hex | undefined): Episode | undefined {
    const { watcher, asset, rule } = finding;
    const { alert: stored, told } =
      this.incidents.resume({ pool: watcher.plan.pool, asset, rule }, now) ?? {};
    if (stored === undefined) return undefined;

    // This run may order nothing where the last one did.
    const outcome = stored.isFrozen ? stored.outcome : describeAlerting(finding, marketId);
    const isStillActing = finding.mode === "act" || (stored.isFrozen && finding.caution !== undefined);
    const alert = isStillActing ? stored : { ...stored, mode: finding.mode, outcome };

    this.#deps.metrics.set("breakwater_tripwire_tripped", 1, labelsOf(alert));
    this.#deps.log.warn(
      { event: "tripwire.resumed", ...alert },
      `The rule ${rule} still trips on ${alert.name}.`,
    );

    const episode = { alert, finding, lastAt: now, told: new Set(told) };
    this.#active.set(keyOf(finding), episode);

    return episode;
  }

  #save(): void {
    this.incidents.save("pools", [
      ...[...this.#active.values()].map(toIncident),
      ...[...this.#undone.values()].map(({ alert, told }) => ({
        alert,
        lastAt: this.#lookedAt.get(alert.pool) ?? alert.time,
        told: [...told],
      })),
    ]);
  }

  /** A trip that goes on has its own episode now. One that stays quiet is told to be over, so that pagers resolve it. */
  #endInherited(pool: Hex, findings: readonly Finding[], now: number): void {
    const since = this.#firstLooks.get(pool) ?? now;
    this.#firstLooks.set(pool, since);
    if (now - since > QUIET_SECONDS)
      this.incidents.endEarlier((alert) => alert.pool === pool && !isOfOwnRule(alert));

    for (const fields of this.#inherited) {
      const { asset, rule = "" } = fields;
      const goesOn =
        rule === "undone"
          ? this.#undone.has(subjectKeyOf(fields))
          : findings.some((one) => one.asset === asset && one.rule === rule);
      if (fields.pool !== pool || !(goesOn || now - since > QUIET_SECONDS)) continue;
      this.#inherited.delete(fields);
      const about = { pool, asset, rule, isActive: false };
      if (!goesOn)
        this.#tell("tripwire.cleared", about, `The rule ${rule} no longer trips on ${asset ?? ""}.`);
    }
  }

  /** Notes what has come of the trips of an asset, and tells it once. */
  conclude(pool: Hex, asset: Hex, { kind, sentence: outcome }: Outcome): void {
    const episodes = [...this.#active.values(), ...this.#undone.values()].filter(
      ({ alert }) => alert.pool === pool && alert.asset === asset && alert.mode === "act",
    );
    for (const episode of episodes) {
      const alert = (episode.alert = { ...episode.alert, outcome, isFrozen: kind === "frozen" });
      if (kind === "signed" || episode.told.has(kind)) continue;
      // A freeze that begins or ends makes the rest news again.
      if (kind !== "refused") episode.told.clear();
      episode.told.add(kind);
      if (kind === "frozen" || kind === "refused")
        this.#deps.metrics.count("breakwater_tripwire_orders_total", { step: kind });
      const lift = kind === "frozen" ? liftOf(alert) : "It is not frozen.";
      this.#tell(`tripwire.${kind}`, alert, `${alert.sentence} ${outcome} ${lift}`);
    }

    if (kind === "lifted" || kind === "reorganised") {
      for (const episode of this.#active.values())
        episode.alert = endFreezeIn(episode.alert, { pool, asset }, outcome);
      this.incidents.endFreeze({ pool, asset }, outcome);
      this.#gaps.endFreeze({ pool, asset }, outcome);
    }
    this.#save();
  }

  /** Tells once that a freeze is undone, and once that this is over. */
  followUndone(pool: Hex, undone: readonly Undone[], head: Block, mayAct: (one: Undone) => boolean): void {
    const { metrics } = this.#deps;

    for (const one of undone) {
      const key = subjectKeyOf({ pool, asset: one.asset });
      if (this.#undone.has(key)) continue;

      const fresh = toUndoneAlert(one, head, mayAct(one));
      const { block, time } = this.incidents.resume(fresh, fresh.time)?.alert ?? fresh;
      const alert = { ...fresh, block, time };
      this.#undone.set(key, { alert, told: new Set() });
      metrics.count("breakwater_tripwire_alerts_total", { rule: alert.rule, mode: alert.mode });
      metrics.set("breakwater_tripwire_tripped", 1, labelsOf(alert));
      this.#tell("tripwire.tripped", alert, `${alert.sentence} ${alert.outcome}`);
    }

    this.incidents.endEarlier((alert) => alert.pool === pool && alert.rule === "undone", describeRedone);
    for (const [key, { alert }] of this.#undone) {
      if (alert.pool !== pool || undone.some(({ asset }) => asset === alert.asset)) continue;

      const outcome = describeRedone(alert);
      const ended = { ...alert, isActive: false, endedAt: Number(head.timestamp), outcome };
      this.#undone.delete(key);
      this.incidents.keep(ended);
      metrics.set("breakwater_tripwire_tripped", 0, labelsOf(alert));
      this.#tell("tripwire.cleared", ended, outcome);
    }
  }

  #begin(finding: Answered, now: number, marketId: Hex | undefined): Episode {
    const { watcher, asset, name, rule, mode, trip } = finding;
    const { metrics } = this.#deps;
    const acting = finding.answer?.sentence ?? "The members are asked to freeze it.";
    // A gap that nobody has seen close is still the same incident.
    const unresolved = this.#gaps
      .listUnresolved([])
      .find((one) => keyOf(finding) === keyOfAlert(one) && one.mode === mode && !trip.isOfRawPrice);
    const alert: AlertState = {
      pool: watcher.plan.pool,
      asset,
      name,
      rule,
      mode,
      block: unresolved?.block ?? trip.evidence.at(-1)?.block ?? 0,
      time: unresolved?.time ?? now,
      isActive: true,
      sentence: unresolved?.sentence ?? sentenceOf(rule, name, trip) + describeBlindNeighbours(finding),
      outcome: mode === "act" ? acting : describeAlerting(finding, marketId),
      isFrozen: finding.answer?.kind === "frozen",
      lift: watcher.survey.liftOf(asset),
      ...(trip.isOfRawPrice && { isOfRawPrice: true }),
    };
    metrics.count("breakwater_tripwire_alerts_total", { rule, mode });
    metrics.set("breakwater_tripwire_tripped", 1, labelsOf(alert));
    this.#tell("tripwire.tripped", alert, `${alert.sentence} ${alert.outcome} ${liftOf(alert)}`);
    return { alert, finding, lastAt: now, told: new Set(finding.answer ? [finding.answer.kind] : []) };
  }

  /** Says that a pool or one of its assets cannot be judged, once: silence must not pass for calm. */
  blind(about: Subject, reasonOf: () => string): void {
    if (this.#blind.has(subjectKeyOf(about))) return;
    this.#blind.add(subjectKeyOf(about));
    const reason = reasonOf();
    this.#tell(
      "tripwire.blind",
      { ...about, reason },
      `The tripwires cannot watch ${nameOf(about)}. ${reason}`,
    );
  }

  sighted(about: Subject): void {
    if (!this.#blind.delete(subjectKeyOf(about))) return;
    this.#tell("tripwire.sighted", about, `The tripwires watch ${nameOf(about)} again.`);
  }

  #tell(event: string, about: object, text: string): void {
    this.#deps.log.warn({ event, ...about }, text);
    this.outbox.add(event, about, text);
  }
}

const describeRedone = (alert: AlertState): string =>
  `The freeze of ${alert.name} is no longer undone: it stands again, the DAO has lifted it, or nodes have stopped trying to restore it. Check the asset's restriction.`;

const describeDoubt = ({ name, rivals, caution }: Finding): string =>
  rivals.length === 0
    ? `${caution ?? ""} `.trimStart()
    : `The sources cannot tell whether the price of ${name} is wrong, or that of ${rivals.join(" and ")}. `;

function describeAlerting(finding: Finding, marketId: Hex | undefined): string {
  const byHand =
    marketId === undefined
      ? ""
      : ` To freeze it: npx breakwater propose-pause --config node.json --market ${marketId} --rung freeze --reason TEXT.`;

  return `${describeDoubt(finding)}The rule only alerts.${byHand}`;
}

/** If the gap comes from a feed, the blind assets on that feed are mispriced too, and no rule will say so. */
function listBlindNeighbours({ watcher, asset, rule, rivals }: Finding): readonly Watched[] {
  if (!isGapRule(rule) || rivals.length > 0) return [];

  const feeds = watcher.feedsOf(asset);

  return watcher.survey.assets
    .filter((one) => one.asset !== asset && watcher.isBlind(one.asset))
    .filter((one) => feeds.size > 0 && watcher.feedsOf(one.asset).isSupersetOf(feeds));
}

function describeBlindNeighbours(finding: Finding): string {
  const names = listBlindNeighbours(finding).map(({ name }) => name);

  return names.length === 0 ? "" : ` Check the blind assets that the same feed prices: ${names.join(", ")}.`;
}

function addBlindAssets(alert: AlertState, finding: Finding): AlertState {
  const blindAssets = listBlindNeighbours(finding).map(({ asset }) => asset);

  return blindAssets.length === 0 ? alert : { ...alert, blindAssets };
}

/** An alert's sentence keeps the prices of its first trip. Borrowers need those of now. */
function readJumpPrices({ watcher, asset, rule, trip }: Finding): AlertPrices | null {
  const { price, at } = watcher.seriesOf(asset, rule).at(-1) ?? {};
  if (rule !== "price-jump" || price === undefined || at === undefined) return null;

  // A gift is real money, but its giver may take it back, and no price of the token tells what the shares are worth then.
  return trip.market === undefined ? { poolUsd: price, referenceUsd: trip.expected, at } : null;
}

const liftOf = ({ lift, pool, asset }: AlertState): string =>
  `The DAO lifts a freeze with: ${lift.join("; ")}. While the cause lasts, nodes freeze again unless the DAO first calls ${describeAcceptance(pool, asset)}.`;
