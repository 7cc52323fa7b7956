import { DAY_HOURS } from "../../../scripts/market-data/hours.ts";
import { byCollateral } from "../../../scripts/simulation/price-path.ts";
import type { Collateral } from "../../../scripts/simulation/price-path.ts";

/** What the DAO set for a collateral, in bps. */
export interface Anchor {
  readonly ltvBps: number;
  readonly liquidationThresholdBps: number;
  readonly bonusBps: number;
}

export type Anchors = Readonly<Record<Collateral, Anchor>>;

/** One collateral's ratios in every hour of a window, bps. */
export interface RatioPath {
  readonly ltvBps: ArrayLike<number>;
  readonly liquidationThresholdBps: ArrayLike<number>;
  /** 1 in hours in which the pool takes no collateral in; left away where it always does. */
  readonly frozen?: ArrayLike<number>;
}

/** What a side offers, hour by hour: what a steward, or nobody, makes of the anchors. */
export type RatioPaths = Readonly<Record<Collateral, RatioPath>>;

/** Paths from each collateral's LTVs; the liquidation threshold stays the DAO's: the steward's rule for it is not played. */
export function ratioPaths(
  anchors: Anchors,
  ltvOf: (asset: Collateral, anchor: Anchor) => ArrayLike<number>,
): RatioPaths {
  return byCollateral((asset) => {
    const ltvBps = ltvOf(asset, anchors[asset]);
    const { liquidationThresholdBps } = anchors[asset];
    return { ltvBps, liquidationThresholdBps: new Float64Array(ltvBps.length).fill(liquidationThresholdBps) };
  });
}

/** The same LTV in every hour, `belowBps` under the anchor and never below 1. */
export const staticPaths = (anchors: Anchors, hours: number, belowBps = 0): RatioPaths =>
  ratioPaths(anchors, (_, { ltvBps }) => new Float64Array(hours).fill(Math.max(1, ltvBps - belowBps)));

/** How often an LTV was raised and cut again within a day. */
export function reversalsOf(paths: RatioPaths): number {
  let reversals = 0;
  for (const { ltvBps } of Object.values(paths)) {
    let raisedAt = -Infinity;
    for (let hour = 1; hour < ltvBps.length; hour++) {
      const move = (ltvBps[hour] ?? NaN) - (ltvBps[hour - 1] ?? NaN);
      if (move < 0 && hour - raisedAt <= DAY_HOURS) reversals += 1;
      if (move !== 0) raisedAt = move > 0 ? hour : -Infinity;
    }
  }
  return reversals;
}
