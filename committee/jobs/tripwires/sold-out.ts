// A run can leave an exchange without any liquidity near its price. So can its providers, by leaving.
import { AGREEING } from "./sources.ts";
import type { Counted } from "./sources.ts";
import type { Finding } from "./watcher.ts";

type Subject = Pick<Finding, "watcher" | "asset">;

export const isWellBelow = (lower: number, higher: number): boolean => lower < higher * (1 - AGREEING);

/** The pool's highest price of an asset within the last day. */
export const findHighest = ({ watcher, asset }: Subject): number =>
  Math.max(...watcher.seriesOf(asset, "price-gap").map(({ price = 0 }) => price));

/** The empty exchanges that still offer the asset at a price of the last day. Sellers have taken their bids (W2). */
export function listSoldOut(subject: Subject): Counted[] {
  const farAsks = [...(subject.watcher.judgementOf(subject.asset)?.farAsks ?? [])];

  return farAsks
    .filter(([, ask]) => !isWellBelow(findHighest(subject), ask))
    .map(([source, ask]) => ({ source, price: ask, depthUsd: null, range: [0, ask] }));
}
