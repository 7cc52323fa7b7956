// These settings were fixed before the replay first ran on prices from 2024-07 on. Tuning them there would flatter the result.
import { HOUR_S } from "../../scripts/market-data/hours.ts";

export const ASSETS: readonly string[] = ["BTC", "ETH", "LINK", "SOL", "UNI"];
export const PRICINGS = ["committee", "constant", "EWMA"] as const;
export type Pricing = (typeof PRICINGS)[number];

export const FALL_BPS = 12_00;
export const WAITING_HOURS = 1;
export const TERM_HOURS = 24;
/** From a purchase to the feed's first round after the term, which settles it. */
export const SETTLEMENT_HOURS = WAITING_HOURS + TERM_HOURS + 1;
/** One replay offers cover at this step, which visits all hours of the day in turn. So many replays cover every hour. */
export const EVERY_HOURS = 13;

export const COVER_USD = 10_000;
export const CAPITAL_USD = 1_000_000;
export const UNITS_PER_USD = 1e6;

export const TERMS = {
  floor: 1,
  cap: 100_00,
  load: 20_00,
  kink: 80_00,
  slope: 20_00,
  steepSlope: 200_00,
  maxFall: 1_00,
  maxScoreAge: 2 * HOUR_S,
  waiting: WAITING_HOURS * HOUR_S,
  maxDuration: TERM_HOURS * HOUR_S,
  maxExposure: CAPITAL_USD * UNITS_PER_USD,
} as const;
