import { percent } from "../lib/words.ts";
import { forecastKind } from "./forecast.ts";
import type { ForecasterInput } from "./forecast.ts";

/** Shares of a reserve that are not lent out, in bps. */
export const RESERVE_GRID_BPS = [1_00, 2_00, 5_00, 10_00] as const;

/** In the order of the forecaster's inputs: ln(1 + bps / 100) of the share not lent out, ln(1 + bps / 10) of its change. */
export const RESERVE_INPUTS = ["the day's peak utilisation", "its mean change in an hour"] as const;

/**
 * What the forecaster of reserves reads, or why it has nothing to say.
 * @param hours the free share in bps in each of the last 24 hours, oldest first
 */
export function seeReserve(hours: readonly (number | null)[]): ForecasterInput | string {
  const now = hours.at(-1) ?? null;
  if (now === null) return "the reserve's present state is unknown";
  const known = hours.filter((free) => free !== null);
  const least = Math.min(...known);
  const steps = known.slice(1).map((free, i) => Math.abs(free - (known[i] ?? free)));
  const step = steps.reduce((sum, bps) => sum + bps, 0) / Math.max(1, steps.length);
  const missing = hours.length - known.length;
  return {
    inputs: [Math.log1p(least / 100), Math.log1p(step / 10)],
    degraded: missing > 0,
    hours,
    facts: [
      `${percent(10_000 - now)} of the reserve is lent out, and at the day's peak ${percent(10_000 - least)}`,
      `that changed by ${(step / 100).toFixed(2)} points an hour`,
      ...(missing === 0 ? [] : [`${missing} of the last ${hours.length} hours are unknown`]),
    ],
  };
}

/**
 * The chance that a lending reserve runs dry: now or at one of the coming hourly readings less than the market's threshold of it is
 * left to withdraw. The target is an Aave v3 pool, the subject its asset. For an exchange pool no forecaster has skill.
 */
export const liquidityScore = forecastKind({
  name: "liquidity",
  forecaster: "reserve",
  gridBps: RESERVE_GRID_BPS,
  describe: ({ thresholdBps }) => `less than ${percent(thresholdBps)} of the reserve is left to withdraw`,
  reads: (market) => ({ feeds: [], optionalFeeds: [], pools: [], reserves: [market] }),
  // The data has no reserve that stays dry and still, so the forecaster would call one calm.
  stands: ({ hours }, thresholdBps) => (hours?.at(-1) ?? Infinity) < thresholdBps,
  see(market, { reserves }) {
    const hours = reserves?.get(market.id) ?? "the reserve was not read";
    return typeof hours === "string" ? hours : seeReserve(hours);
  },
  seeAgain: ({ hours = [] }) => seeReserve(hours),
});
