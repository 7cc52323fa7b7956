import { percent } from "../../lib/words.ts";
import { forecastKind } from "./forecast.ts";
import type { ForecasterInput } from "./forecast.ts";

/** Falls in bps. Smaller ones are a feed's rounding, and of larger ones the data has a handful. */
export const PEG_GRID_BPS = [50, 1_00, 2_00, 5_00, 10_00] as const;

/** In the order of the forecaster's inputs. Each is ln(1 + bps / 10). */
export const PEG_INPUTS = [
  "depth under the peg",
  "height above it",
  "range of a day",
  "range of a week",
] as const;

/** The peg is the median of so many hours: that serves a dollar, and a staked token in its own ether. */
export const PEG_HOURS = 720;
const WEEK = 168;
/** A price that is further than this from its median in most hours has no peg. */
const LOOSE_BPS = 1_50;

const medianOf = (values: readonly number[]): number =>
  Float64Array.from(values).sort()[values.length >> 1] ?? NaN;
const known = (closes: readonly (number | null)[]): number[] => closes.filter((close) => close !== null);
const inWords = (bps: number): string => `${(bps / 100).toFixed(2)} %`;

/** What the forecaster of pegs reads of hourly closes, oldest first; or why it has nothing to say. */
export function seePeg(closes: readonly (number | null)[]): ForecasterInput | string {
  const [month = [], week = [], day = []] = [PEG_HOURS, WEEK, 24].map((hours) => known(closes.slice(-hours)));
  const price = closes.at(-1) ?? null;
  if (price === null) return "the feed has no price for this hour";
  if (week.length < 0.75 * WEEK) return "the price history has too many missing hours";
  const peg = medianOf(month);
  const bpsOf = (amount: number): number => (10_000 * amount) / peg;
  if (month.filter((close) => bpsOf(Math.abs(close - peg)) > LOOSE_BPS).length > month.length / 2)
    return `the price has kept no peg for 30 days: list it as Collateral, or name a feed against what it is pegged to`;
  const [ofDay = NaN, ofWeek = NaN] = [day, week].map((some) => bpsOf(Math.max(...some) - Math.min(...some)));
  const depth = bpsOf(peg - price);
  return {
    inputs: [depth, -depth, ofDay, ofWeek].map((bps) => Math.log1p(Math.max(bps, 0) / 10)),
    degraded: week.length < WEEK,
    facts: [
      `the price is ${inWords(Math.abs(depth))} ${depth < 0 ? "above" : "under"} its median of 30 days`,
      `it moved within ${inWords(ofDay)} in a day and ${inWords(ofWeek)} in a week`,
    ],
  };
}

/**
 * The chance that a pegged price falls by its market's threshold. As on chain, where the ledger and cover settle it, the
 * fall counts from the price now: a coin that has lost its peg gets the chance of a further fall.
 */
export const pegScore = forecastKind({
  name: "peg",
  forecaster: "peg",
  gridBps: PEG_GRID_BPS,
  mostInThreeDaysBps: 2_00,
  describe: ({ thresholdBps }) => `the pegged price falls by ${percent(thresholdBps)} or more`,
  reads: (market, { feedOf }) => ({ feeds: [], optionalFeeds: [feedOf(market)], pools: [] }),
  see: (market, round) => seePeg(round.closesOf(round.feedOf(market))),
  seeAgain: ({ feed }, prices) => seePeg(prices.closesOf(feed)),
});
