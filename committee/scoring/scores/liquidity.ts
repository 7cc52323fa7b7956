import { percent, trueOf } from "../../lib/words.ts";
import { forecastKind } from "./forecast.ts";
import type { ForecasterInput } from "./forecast.ts";

/** Shares of a reserve that are not lent out, in bps. */
export const RESERVE_GRID_BPS = [1_00, 2_00, 5_00, 10_00] as const;

/** In the order of the forecaster's inputs: ln(1 + bps / 100) of a share not lent out, ln(1 + bps / 10) of a change. */
export const RESERVE_INPUTS = [
  "the day's peak utilisation",
  "its mean change in an hour",
  "the present utilisation",
  "the week's peak utilisation",
  "the week's mean change in an hour",
] as const;

/** The forecaster of version 1 takes only the first inputs, which are those of the day. */
export const INPUTS_OF_THE_DAY = 2;

const DAY_HOURS = 24;
export const WEEK_HOURS = 7 * DAY_HOURS;

/** How many hours of a reserve a forecaster with so many inputs reads, the present one included. */
export const reserveHoursFor = (width: number): number =>
  width > INPUTS_OF_THE_DAY ? WEEK_HOURS : DAY_HOURS;

/** The least free share in the known hours, and its mean change from one of them to the next. Both are in bps. */
function summarise(hours: readonly (number | null)[]): { readonly least: number; readonly step: number } {
  const known = hours.filter((free) => free !== null);
  const steps = known.slice(1).map((free, i) => Math.abs(free - (known[i] ?? free)));

  return {
    least: Math.min(...known),
    step: steps.reduce((sum, bps) => sum + bps, 0) / Math.max(1, steps.length),
  };
}

const scaleShare = (bps: number): number => Math.log1p(bps / 100);
const scaleChange = (bps: number): number => Math.log1p(bps / 10);
const inPoints = (bps: number): string => `${(bps / 100).toFixed(2)} points an hour`;

/**
 * What the forecaster of reserves reads, or why it has nothing to say.
 * @param hours the free share in bps in each hour of the last day or week, oldest first
 */
export function seeReserve(hours: readonly (number | null)[]): ForecasterInput | string {
  const now = hours.at(-1) ?? null;
  if (now === null) return "the reserve's present state is unknown";

  const day = summarise(hours.slice(-DAY_HOURS));
  const week = summarise(hours);
  const missing = hours.filter((free) => free === null).length;

  return {
    inputs: [
      scaleShare(day.least),
      scaleChange(day.step),
      scaleShare(now),
      scaleShare(week.least),
      scaleChange(week.step),
    ],
    degraded: missing > 0,
    hours,
    facts: [
      `${percent(10_000 - now)} of the reserve is lent out, and at the day's peak ${percent(10_000 - day.least)}`,
      `that changed by ${inPoints(day.step)}`,
      ...trueOf([
        hours.length > DAY_HOURS &&
          `over the week the peak was ${percent(10_000 - week.least)}, and the change ${inPoints(week.step)}`,
        missing > 0 && `${missing} of the last ${hours.length} hours are unknown`,
      ]),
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
