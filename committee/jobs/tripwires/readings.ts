import type { Hex } from "../../lib/hex.ts";
import type { Figures, Look } from "./look.ts";
import type { WatchPlan } from "./plans.ts";
import { gapOf, marketOf } from "./rules.ts";
import type { Reading, Thresholds } from "./rules.ts";
import { judgeSources, leastGapOf, rounded } from "./sources.ts";
import type { Counted, Judgement } from "./sources.ts";
import type { Watched } from "./survey.ts";
import type { Trust } from "./trust.ts";
import type { AlertPrices } from "./types.ts";

/** A reading of a block. It holds only the second prices that count. */
export interface Seen extends Reading {
  readonly block: number;
  readonly hash: Hex;
  readonly others?: readonly Counted[];
  /** Set where the named sources did not work. Such a reading neither shows nor closes a gap that the DAO accepts. */
  readonly isLost?: true;
  /** Set where the price of these paying assets or feeds would explain the gap as well. */
  readonly rivals?: readonly Hex[];
}

/** What the rules may go by at one block, and why, by asset. */
export function readingsOf(
  { block, figures }: Look,
  assets: readonly Watched[],
  plan: WatchPlan,
  trust: Trust,
) {
  const when = { block: Number(block.number), hash: block.hash, at: Number(block.timestamp) };
  const withTrust = (asset: Hex, { price, sources }: Figures) => ({
    price: rounded(price),
    restsOn: trust.feedsOf(asset),
    limits: plan.limitsOf(asset),
    sources: sources.map((said) => ({ ...said, ...trust.knownOf(asset, said, when.at) })),
  });
  const judgements = judgeSources(
    new Map([...figures].map(([asset, own]) => [asset, withTrust(asset, own)])),
  );
  const readingOf = ({ asset, floor = NaN, backing: gauge }: Watched): Seen => {
    const { price, supply, escrow, backing } = figures.get(asset) as Figures;
    const isFresh = !(gauge && "source" in gauge) || backing.age <= trust.staleAfter(gauge.source, true);
    const amounts = Object.entries({ price, floor, supply, escrow, backing: isFresh ? backing.value : NaN });
    const known = amounts.filter(([, value]) => Number.isFinite(value));
    const { counted, isLost, rivals } = judgements.get(asset) as Judgement;

    return {
      ...when,
      others: counted,
      ...(isLost && { isLost }),
      ...(rivals.length > 0 && { rivals }),
      ...Object.fromEntries(known.map(([name, value]) => [name, rounded(value)])),
    };
  };
  return { judgements, readings: new Map(assets.map((one) => [one.asset, readingOf(one)])) };
}

/**
 * The rules wait for a gap to last, and what a starting node could read of the past may have holes. So until it has watched
 * for as long as the rules look back, a gap that is wide enough is not yet known to be harmless.
 */
export function findEarlyGap(reading: Reading, openedAt: number, limits: Thresholds): AlertPrices | null {
  const { at, price } = reading;
  const isEarly = at - openedAt < Math.max(limits.lagSeconds, limits.stuckSeconds);
  const isWide = Math.abs(gapOf(reading, limits)) >= leastGapOf(limits);

  return isEarly && isWide && price !== undefined
    ? { poolUsd: price, referenceUsd: marketOf(reading, limits), at }
    : null;
}
