import { id } from "ethers";
import type { Hex } from "../../lib/hex.ts";
import { openNotes } from "../../pool/store.ts";
import type { NoteStore, Notes } from "../../pool/store.ts";
import { endFreezeIn } from "./incidents.ts";
import { gapOf, highOf, isGapRule, lowOf, marketOf } from "./rules.ts";
import { agree } from "./sources.ts";
import type { Counted } from "./sources.ts";
import type { AlertPrices, AlertState } from "./types.ts";
import type { Watcher } from "./watcher.ts";

/** How well a source can judge the pool's price. The stand-in may be the very feed that the pool reads. */
const RANK = { standIn: 0, dependent: 1, independent: 2 } as const;

/** The last gap of an asset that has tripped a rule. */
interface Gap {
  readonly alert: AlertState;
  readonly isOpen: boolean;
  /** Of the best source that has seen the gap. A lesser one cannot say that it has closed. */
  readonly rank: number;
  /** The sources that have seen the gap. They never count as dissenters. */
  readonly witnesses: readonly Hex[];
  /** The other sources that were heard while the rule tripped. They missed the gap, so they close it only where all agree. */
  readonly dissenters: readonly Hex[];
  /** Set while only the bounds of the coin that the asset follows have shown the gap. A price within them ends it. */
  readonly isOfLeader?: true;
  /** The paying asset from which the gap was carried over. */
  readonly carriedFrom?: Hex;
}

type Subject = Pick<AlertState, "pool" | "asset">;

const keyOf = ({ pool, asset }: Subject): Hex => id(`${pool} ${asset}`) as Hex;

const isOfGap = ({ rule }: AlertState): boolean => isGapRule(rule);

/** Whether the sources that are named for an asset work, if it has any. The modes of its rules do not matter for that. */
function isChecked(watcher: Watcher, asset: Hex): boolean {
  const { feeds, exchanges } = watcher.plan.sourcesOf(asset);
  const judgement = watcher.judgementOf(asset);

  return feeds.length + exchanges.length === 0 || (judgement?.isLost === false && judgement.flaws.size > 0);
}

/** The newest reading of an asset, and the questions about its sources. Null where the pool gives no price. */
function examine(watcher: Watcher, asset: Hex) {
  const { price, at = 0, others = [] } = watcher.seriesOf(asset, "price-gap").at(-1) ?? {};
  const judgement = watcher.judgementOf(asset);
  if (price === undefined || judgement === undefined) return null;

  const { feeds, exchanges } = watcher.plan.sourcesOf(asset);
  const named = [...feeds, ...exchanges];
  const limits = watcher.plan.limitsOf(asset);
  const least = watcher.leastGapOf(asset);
  const working = [...others, ...judgement.outvoted];

  /** A wide bound rules no gap out. Nor does an exchange whose paying asset has lost the sources that check its price. */
  const rulesGapOut = (one: Counted): boolean => {
    const paidIn = judgement.paidIn.get(one.source);
    const isClose = lowOf(one) > price * (1 - least) && highOf(one) * (1 - least) < price;

    return isClose && (paidIn === undefined || isChecked(watcher, paidIn));
  };

  return {
    voters: others,
    working,
    rulesGapOut,
    doAllAgree: named.every((source) => working.some((one) => one.source === source && rulesGapOut(one))),
    showGap: (some: readonly Counted[]): boolean => Math.abs(gapOf({ price, others: some }, limits)) >= least,
    quote: (some: readonly Counted[]): AlertPrices => ({
      poolUsd: price,
      referenceUsd: marketOf({ price, others: some }, limits),
      at,
    }),
    rank: ({ source }: Counted): number => {
      if (!named.includes(source)) return RANK.standIn;
      return watcher.sharesFeed(asset, source) ? RANK.dependent : RANK.independent;
    },
  };
}

/** Notes which sources show a gap that trips now, and which do not. */
function recordTrip(watcher: Watcher, alert: AlertState, known: Gap | undefined): Gap {
  const { rank = 0, witnesses = [], dissenters = [] } = known?.isOpen === true ? known : {};
  const now = examine(watcher, alert.asset);
  const showing = now?.working.filter((one) => now.showGap([one])) ?? [];
  if (now === null || showing.length === 0)
    return { ...(known?.isOpen === true && known), alert, isOpen: true, rank, witnesses, dissenters };

  const seen = new Set([...witnesses, ...showing.map(({ source }) => source)]);
  const isOfLeader =
    watcher.judgementOf(alert.asset)?.isJudgedByLeader === true &&
    (known?.isOpen !== true || known.isOfLeader === true);
  const carriedFrom =
    watcher.judgementOf(alert.asset)?.carriedFrom ?? (known?.isOpen === true ? known.carriedFrom : undefined);
  const heard = new Set([...dissenters, ...now.working.map(({ source }) => source)]);

  return {
    alert,
    isOpen: true,
    rank: Math.max(rank, ...showing.map(now.rank)),
    witnesses: [...seen],
    dissenters: [...heard].filter((source) => !seen.has(source)),
    ...(isOfLeader && { isOfLeader }),
    ...(carriedFrom && { carriedFrom }),
  };
}

/** Any source can show a gap, but only an eligible one can close it. Null where no source can tell the market's price. */
function measure(watcher: Watcher, gap: Gap): { prices: AlertPrices; isClosed: boolean } | null {
  const now = examine(watcher, gap.alert.asset);
  if (now === null) return null;

  const barred = now.doAllAgree ? [] : gap.dissenters;
  const eligible = gap.isOpen ? now.working.filter(({ source }) => !barred.includes(source)) : now.voters;
  const showing = [now.voters, eligible].find(now.showGap);
  if (showing !== undefined) return { prices: now.quote(showing), isClosed: false };

  const isConfirmed = eligible.some((one) => now.rulesGapOut(one) && now.rank(one) >= gap.rank);

  return isConfirmed ? { prices: now.quote(eligible), isClosed: true } : null;
}

/** While the gap from which it was carried over is open, only a price that is converted at that asset's market closes it. */
function isClosed(watcher: Watcher, gap: Gap, origin: Gap | undefined): boolean {
  const now = measure(watcher, gap);
  if (now?.isClosed !== true) return false;
  if (origin?.isOpen !== true || origin.carriedFrom !== undefined) return true;

  const isConverted = watcher.judgementOf(gap.alert.asset)?.carriedFrom !== undefined;

  return isConverted && agree(now.prices.poolUsd, now.prices.referenceUsd);
}

/**
 * The gaps that have tripped and were not seen to close. A rule also stops tripping when its sources fail or are removed, so
 * only sources as good as those that saw the gap can end the doubt. The gaps are stored, because a restart proves nothing.
 */
export class OpenGaps {
  readonly #notes: Notes<Gap>;
  readonly #watchers = new Map<Hex, Watcher>();

  constructor(store: NoteStore) {
    this.#notes = openNotes(store, "0x", "gaps");
  }

  /** The pool's price of an asset that has tripped, and the market's. Null where no source can tell the market's. */
  readPrices(subject: Subject): AlertPrices | null {
    const watcher = this.#watchers.get(subject.pool);
    const gap = this.#notes.all.get(keyOf(subject));

    return (watcher && gap && measure(watcher, gap))?.prices ?? null;
  }

  isOpen(subject: Subject): boolean {
    return this.#notes.all.get(keyOf(subject))?.isOpen === true;
  }

  endFreeze(subject: Subject, outcome: string): void {
    const gap = this.#notes.all.get(keyOf(subject));
    if (gap?.alert.isFrozen !== true) return;

    this.#notes.put(new Map([[keyOf(subject), { ...gap, alert: endFreezeIn(gap.alert, subject, outcome) }]]));
  }

  /** Of the assets that have no active alert of a gap. */
  listUnresolved(active: readonly AlertState[]): AlertState[] {
    const alerted = new Set(active.filter(isOfGap).map(keyOf));

    return [...this.#notes.all].flatMap(([key, { alert, isOpen }]) => {
      if (!isOpen || alerted.has(key)) return [];

      const prices = this.readPrices(alert);

      return { ...alert, isActive: false, isUnresolved: true as const, ...(prices && { prices }) };
    });
  }

  /** After each look at a pool. `tripping` are the alerts whose rules trip in it, without their prices. */
  follow(watcher: Watcher, tripping: readonly AlertState[]): void {
    const { pool } = watcher.plan;
    const { all } = this.#notes;
    this.#watchers.set(pool, watcher);

    const gaps = new Map(
      tripping
        .filter(isOfGap)
        .map((alert) => [keyOf(alert), recordTrip(watcher, alert, all.get(keyOf(alert)))]),
    );

    for (const [key, gap] of all) {
      if (gap.alert.pool !== pool || !gap.isOpen || gaps.has(key)) continue;

      // An operator can also end a doubt by switching the asset's rules on gaps off.
      const isOff = watcher.leastGapOf(gap.alert.asset) === Infinity;
      const isBack = gap.isOfLeader === true && watcher.judgementOf(gap.alert.asset)?.isNearLeader === true;
      const origin = gap.carriedFrom && all.get(keyOf({ pool, asset: gap.carriedFrom }));
      if (isOff || isBack || isClosed(watcher, gap, origin)) gaps.set(key, { ...gap, isOpen: false });
    }

    const changes = [...gaps].filter(([key, gap]) => JSON.stringify(gap) !== JSON.stringify(all.get(key)));
    if (changes.length > 0) this.#notes.put(new Map(changes));
  }
}
