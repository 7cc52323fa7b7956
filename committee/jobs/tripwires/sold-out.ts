// A run can leave an exchange without any liquidity near its price. So can its providers, by leaving.
import type { Reading } from "./rules.ts";
import { AGREEING } from "./sources.ts";
import type { Counted, Judgement } from "./sources.ts";

/** The empty exchanges that still offer the asset at a price of the last day. Sellers have taken their bids (W2). */
export function listSoldOut(judgement: Judgement | undefined, readings: readonly Reading[]): Counted[] {
  const highest = Math.max(...readings.map(({ price = 0 }) => price));

  return [...(judgement?.farAsks ?? [])]
    .filter(([, ask]) => ask * (1 - AGREEING) <= highest)
    .map(([source, ask]) => ({ source, price: ask, depthUsd: null, range: [0, ask] }));
}
