import { HOUR_S } from "../../market-data/hours.ts";
import { createFeatureEngine } from "../../../committee/scoring/features/engine.ts";
import { labelSeries } from "./labels.ts";
import { MARKET_ASSETS } from "../../market-data/panel.ts";
import type { HourlyCloses } from "../../market-data/hour-grid.ts";

/** One asset on the hours of a price table. */
export type AssetSeries = ReturnType<typeof assetSeries>;

/** Repairs and labels one column of a price table, which is not changed. */
export function assetSeries(prices: HourlyCloses, symbol: string) {
  const closes = [...(prices.closes.get(symbol) ?? [])];
  const faults = repairSeries(closes, prices.firstHour);
  return {
    symbol,
    /** Without the faults. */
    closes,
    faults,
    labels: labelSeries(closes),
    /** First and last hour with a close, as indices; -1 where there is none. */
    first: closes.findIndex((close) => close !== null),
    last: closes.findLastIndex((close) => close !== null),
  };
}

/**
 * Runs the node's own feature engine over the hours of a price table and hands `take` each series' row of each hour
 * (an index), in order. "The market" is those of its assets that are among the series; there must be one.
 */
export function replayEngine<S extends Pick<AssetSeries, "symbol" | "closes">>(
  series: readonly S[],
  { firstHour, hours }: Pick<HourlyCloses, "firstHour" | "hours">,
  take: (series: S, hour: number, row: Float32Array) => void,
): void {
  const assets = series.map(({ symbol }) => symbol);
  const marketAssets = MARKET_ASSETS.filter((asset) => assets.includes(asset));
  const engine = createFeatureEngine({ assets, marketAssets });
  for (let i = 0; i < hours; i++) {
    const closes = Object.fromEntries(series.map(({ symbol, closes }) => [symbol, closes[i] ?? null]));
    engine.push({ hour: firstHour + i * HOUR_S, closes });
    for (const one of series) take(one, i, engine.window(one.symbol, { steps: 1, strideHours: 1 }).values);
  }
}

/** What is wrong with one series; every fault becomes a missing hour, none is filled. */
export type SeriesFaults = ReturnType<typeof repairSeries>;

/** A tick is bad when it jumps by a third and the next hour is back within 5 % of the hour before. */
const JUMP = Math.log(4 / 3);
const BACK = 0.05;

/** Takes lone spikes out of a series (in place) and reports its gaps. */
export function repairSeries(closes: (number | null)[], firstHour: number) {
  const badTicks: { hour: number; close: number }[] = [];
  for (let i = 1; i + 1 < closes.length; i++) {
    const [before, close, after] = [closes[i - 1], closes[i], closes[i + 1]];
    if (!before || !close || !after) continue;
    if (Math.abs(Math.log(close / before)) > JUMP && Math.abs(Math.log(after / before)) < BACK) {
      badTicks.push({ hour: firstHour + i * 3600, close });
      closes[i] = null;
    }
  }
  return { ...gaps(closes), /** Hour and price of ticks taken out. */ badTicks };
}

/** Hours without a price between the series' first and last. */
function gaps(closes: readonly (number | null)[]) {
  const first = closes.findIndex((close) => close !== null);
  const last = closes.findLastIndex((close) => close !== null);
  let [missingHours, longestGapHours, run] = [0, 0, 0];
  for (let i = first; i <= last; i++) {
    run = closes[i] === null ? run + 1 : 0;
    missingHours += run > 0 ? 1 : 0;
    longestGapHours = Math.max(longestGapHours, run);
  }
  return { missingHours, longestGapHours };
}
