import { id } from "ethers";
import type { Hex } from "../../lib/hex.ts";
import { openNotes } from "../../pool/store.ts";
import type { BorrowerStore, Notes } from "../../pool/store.ts";
import { GAP_RULES, gapOf, marketOf } from "./rules.ts";
import { leastGapOf } from "./sources.ts";
import type { Counted } from "./sources.ts";
import type { AlertPrices, AlertState } from "./types.ts";
import type { Watcher } from "./watcher.ts";

/** How well the sources of an asset can judge the pool's price. The stand-in may be the very feed that the pool reads. */
const WITNESS = { standIn: 0, named: 1, independent: 2 } as const;

interface OpenGap {
  readonly alert: AlertState;
  /** The best sources that have seen the gap. Lesser ones cannot say that it has closed. */
  readonly witness: number;
  /** The sources that agreed with the pool when the gap was last seen. They cannot close it either. */
  readonly dissenters: readonly Hex[];
}

const keyOf = ({ pool, asset }: Pick<AlertState, "pool" | "asset">): Hex => id(`${pool} ${asset}`) as Hex;

const isOfGap = ({ rule }: AlertState): boolean => GAP_RULES.includes(rule);

/** Null where the newest reading shows no gap. */
function listDissenters(watcher: Watcher, asset: Hex): Hex[] | null {
  const reading = watcher.seriesOf(asset, "price-gap").at(-1);
  const limits = watcher.plan.limitsOf(asset);
  const showsGap = (others: readonly Counted[]): boolean =>
    Math.abs(gapOf({ ...reading, others }, limits)) >= leastGapOf(limits);
  if (reading?.others === undefined || !showsGap(reading.others)) return null;

  return reading.others.filter((one) => !showsGap([one])).map(({ source }) => source);
}

function rateWitness(watcher: Watcher, asset: Hex): number {
  if (!watcher.isBlind(asset)) return WITNESS.independent;

  const { feeds, exchanges } = watcher.plan.sourcesOf(asset);
  const { others = [], isLost } = watcher.seriesOf(asset, "price-gap").at(-1) ?? {};
  const isHeard = others.some(({ source }) => [...feeds, ...exchanges].includes(source));

  return isHeard && isLost !== true ? WITNESS.named : WITNESS.standIn;
}

/**
 * The gaps that have tripped and were not seen to close. A rule also stops tripping when its sources fail or are removed, so
 * only sources as good as those that saw the gap can end the doubt. The gaps are stored, because a restart proves nothing.
 */
export class OpenGaps {
  /** Null for a gap that has closed. */
  readonly #notes: Notes<OpenGap | null>;
  readonly #watchers = new Map<Hex, Watcher>();

  constructor(store: BorrowerStore) {
    this.#notes = openNotes(store, "0x", "open gaps");
  }

  /** The pool's price of an asset and the market's, at the newest reading. Null where no source can tell the market's. */
  readPrices(subject: Pick<AlertState, "pool" | "asset">): AlertPrices | null {
    return this.#measure(subject)?.prices ?? null;
  }

  /** Of the assets that have no active alert of a gap. */
  listUnresolved(active: readonly AlertState[]): AlertState[] {
    const tripping = new Set(active.filter(isOfGap).map(keyOf));

    return [...this.#notes.all].flatMap(([key, gap]) => {
      if (gap === null || tripping.has(key)) return [];

      const prices = this.readPrices(gap.alert);

      return { ...gap.alert, isActive: false, isUnresolved: true as const, ...(prices && { prices }) };
    });
  }

  /** After each look at a pool. `active` are its alerts, without their prices. */
  follow(watcher: Watcher, active: readonly AlertState[]): void {
    const { pool } = watcher.plan;
    const tripping = new Map(active.filter(isOfGap).map((alert) => [keyOf(alert), alert]));
    const changes = new Map<Hex, OpenGap | null>();
    this.#watchers.set(pool, watcher);

    for (const [key, alert] of tripping) {
      const known = this.#notes.all.get(key);
      const gap = {
        alert,
        witness: Math.max(known?.witness ?? 0, rateWitness(watcher, alert.asset)),
        dissenters: listDissenters(watcher, alert.asset) ?? known?.dissenters ?? [],
      };
      if (JSON.stringify(gap) !== JSON.stringify(known)) changes.set(key, gap);
    }

    for (const [key, gap] of this.#notes.all)
      if (gap?.alert.pool === pool && !tripping.has(key) && this.#isOver(watcher, gap.alert))
        changes.set(key, null);

    if (changes.size > 0) this.#notes.put(changes);
  }

  /** An operator can also end a doubt by switching the asset's rules on gaps off. */
  #isOver(watcher: Watcher, alert: AlertState): boolean {
    const isOff = GAP_RULES.every((rule) => watcher.plan.modeOf(alert.asset, rule) === "off");

    return isOff || this.#measure(alert)?.isClosed === true;
  }

  /** Any source can show a gap. One on which no rule would trip counts as closed, lest it stop the keeper for good. */
  #measure({
    pool,
    asset,
  }: Pick<AlertState, "pool" | "asset">): { prices: AlertPrices; isClosed: boolean } | null {
    const watcher = this.#watchers.get(pool);
    const seen = watcher?.seriesOf(asset, "price-gap").at(-1);
    if (watcher === undefined || seen?.price === undefined) return null;

    const { witness = 0, dissenters = [] } = this.#notes.all.get(keyOf({ pool, asset })) ?? {};
    const reading = {
      ...seen,
      others: (seen.others ?? []).filter(({ source }) => !dissenters.includes(source)),
    };
    const limits = watcher.plan.limitsOf(asset);

    const prices = { poolUsd: seen.price, referenceUsd: marketOf(reading, limits), at: seen.at };
    const isClosed = Math.abs(gapOf(reading, limits)) < leastGapOf(limits);
    const isTrusted = rateWitness(watcher, asset) >= witness;

    return Number.isNaN(prices.referenceUsd) || (isClosed && !isTrusted) ? null : { prices, isClosed };
  }
}
