import type { Outlook } from "./paths.ts";

/**
 * How often a linked asset falls against its base within a day. No model forecasts this, so every linked asset gets the
 * history of staked ether from May 2021 to February 2023, when it could not be redeemed. `npm run discounts` prints the figures.
 */
export const DISCOUNT_GRID_BPS: readonly number[] = [25, 50, 100, 200, 300, 500, 1_000];
const IN_CALM = [0.43, 0.18, 0.036, 0.0051, 0.0015, 0.00027, 0.000039];
const UNDER_STRESS = [0.67, 0.5, 0.3, 0.13, 0.05, 0.027, 0.00057];
/** Its hourly moves were not correlated with those of ether. Paths still draw large moves of both on the same days. */
const LOADING = 0;

const WEEK_HOURS = 168;
const STRESS = 0.2;

/** Whether ether stands a fifth or more under the week's high, at an hour of its closes. Discounts widen then. */
export function isStressed(ether: readonly (number | null)[], hour = ether.length - 1): boolean {
  const week = ether.slice(Math.max(0, hour - WEEK_HOURS), hour + 1).filter((close) => close !== null);
  return (week.at(-1) ?? 0) <= (1 - STRESS) * Math.max(0, ...week);
}

/** A linked asset's own fall within the next day. */
export const discountOutlook = (ether: readonly (number | null)[]): Outlook => ({
  gridBps: DISCOUNT_GRID_BPS,
  probabilities: isStressed(ether) ? UNDER_STRESS : IN_CALM,
  loading: LOADING,
  onlyFalls: true,
});
