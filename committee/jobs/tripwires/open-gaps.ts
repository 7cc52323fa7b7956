import { id } from "ethers";
import type { Hex } from "../../lib/hex.ts";
import { openNotes } from "../../pool/store.ts";
import type { BorrowerStore, Notes } from "../../pool/store.ts";
import { GAP_RULES, gapOf, marketOf } from "./rules.ts";
import { agree, leastGapOf } from "./sources.ts";
import type { AlertPrices, AlertState } from "./types.ts";
import type { Watcher } from "./watcher.ts";

const keyOf = ({ pool, asset }: AlertState): Hex => id(`${pool} ${asset}`) as Hex;

/** The pool's price of an asset and the market's, at the newest reading. Null where no working source gives one. */
export function readGapPrices(watcher: Watcher, asset: Hex): AlertPrices | null {
  const reading = watcher.seriesOf(asset, "price-gap").at(-1);
  if (reading?.price === undefined) return null;

  const { price: poolUsd, at, isLost } = reading;
  const referenceUsd = marketOf(reading, watcher.plan.limitsOf(asset));
  // Where the named sources are lost, the feed that stands in may be the pool's own. It can show a gap, but not close one.
  const isUnknown = Number.isNaN(referenceUsd) || (isLost === true && agree(referenceUsd, poolUsd));

  return isUnknown ? null : { poolUsd, referenceUsd, at };
}

/**
 * The gaps that have tripped and were not seen to close. A rule also stops tripping when its sources fail, so only a working
 * source that agrees with the pool ends the doubt. The gaps are stored, because a restart proves nothing either.
 */
export class OpenGaps {
  /** Null for a gap that has closed. */
  readonly #notes: Notes<AlertState | null>;
  readonly #watchers = new Map<Hex, Watcher>();

  constructor(store: BorrowerStore) {
    this.#notes = openNotes(store, "0x", "open gaps");
  }

  /** Of the assets that have no active alert of a gap. */
  listUnresolved(active: readonly AlertState[]): AlertState[] {
    const tripping = new Set(active.filter(({ rule }) => GAP_RULES.includes(rule)).map(keyOf));

    return [...this.#notes.all].flatMap(([key, alert]) => {
      if (alert === null || tripping.has(key)) return [];

      const watcher = this.#watchers.get(alert.pool);
      const prices = watcher && readGapPrices(watcher, alert.asset);

      return { ...alert, isActive: false, isUnresolved: true as const, ...(prices && { prices }) };
    });
  }

  /** After each look at a pool. `active` are its alerts, without their prices. */
  follow(watcher: Watcher, active: readonly AlertState[]): void {
    const { pool } = watcher.plan;
    const tripping = new Map(
      active.filter(({ rule }) => GAP_RULES.includes(rule)).map((one) => [keyOf(one), one]),
    );
    const changes = new Map<Hex, AlertState | null>();
    this.#watchers.set(pool, watcher);

    for (const [key, alert] of tripping)
      if (JSON.stringify(alert) !== JSON.stringify(this.#notes.all.get(key))) changes.set(key, alert);

    for (const [key, alert] of this.#notes.all)
      if (alert?.pool === pool && !tripping.has(key) && isOver(watcher, alert.asset)) changes.set(key, null);

    if (changes.size > 0) this.#notes.put(changes);
  }
}

/** An operator ends a doubt by naming a source that works, or by switching the asset's rules on gaps off. */
function isOver(watcher: Watcher, asset: Hex): boolean {
  if (GAP_RULES.every((rule) => watcher.plan.modeOf(asset, rule) === "off")) return true;

  const reading = watcher.seriesOf(asset, "price-gap").at(-1);
  const limits = watcher.plan.limitsOf(asset);

  // A gap on which no rule would trip is none, so that a small lasting one does not stop the keeper for good.
  return (
    reading !== undefined && reading.isLost !== true && Math.abs(gapOf(reading, limits)) < leastGapOf(limits)
  );
}
