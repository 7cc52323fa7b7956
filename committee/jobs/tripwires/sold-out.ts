// A run can leave an exchange without any liquidity near its price. So can its providers, by leaving.
import type { Reading } from "./rules.ts";
import { AGREEING } from "./sources.ts";
import type { Counted, Judgement } from "./sources.ts";

export const isWellBelow = (lower: number, higher: number): boolean => lower < higher * (1 - AGREEING);

/** The pool's highest price in an asset's readings, which reach back a day. */
export const findHighest = (readings: readonly Reading[]): number =>
  Math.max(...readings.map(({ price = 0 }) => price));

/** The empty exchanges that still offer the asset at a price of the last day. Sellers have taken their bids (W2). */
export function listSoldOut(judgement: Judgement | undefined, readings: readonly Reading[]): Counted[] {
  return [...(judgement?.farAsks ?? [])]
    .filter(([, ask]) => !isWellBelow(findHighest(readings), ask))
    .map(([source, ask]) => ({ source, price: ask, depthUsd: null, range: [0, ask] }));
}
