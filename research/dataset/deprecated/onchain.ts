import type { Row } from "../../../scripts/market-data/table.ts";
import { confirmJumps } from "../../monitors/sources/series.ts";
import { HOUR_S } from "../../../scripts/market-data/hours.ts";
import type { Observation, Series } from "../../monitors/sources/series.ts";
import { contextSource, holesIn } from "./source.ts";

const DAY = 24 * HOUR_S;
/** The value of a date is final after the date is over; vendors need some hours to write it. */
const PUBLICATION_S = 6 * HOUR_S;
const STALE_S = 2 * DAY;

/** The stablecoins whose supplies are summed: the three that exist through the whole file. */
const SUPPLIES = ["USDT", "USDC", "DAI"].map((symbol) => `stablecoin_supply:${symbol}`);

/** A day's step larger than this (log ratio) needs a second day beside it. */
const JUMPS: Readonly<Record<string, number>> = {
  supply: Math.log(1.15),
  tvl: Math.log(1.5),
  gas: Math.log(50),
};

/** Daily chain totals: `onchain:supply` (coins of USDT, USDC and DAI), `onchain:tvl` (USD), `onchain:gas` (wei). */
export const onchainSource = contextSource({
  file: "onchain_daily.csv.gz",
  delay: "the day's end plus 6 hours",
  columns: ["date", "metric", "value"],
  keys: ["date", "metric"],
  build(rows, faults) {
    const series = new Map<string, Series>();
    for (const [name, metrics] of Object.entries({
      supply: SUPPLIES,
      tvl: ["chain_tvl_usd:ethereum"],
      gas: ["eth_avg_gas_price_wei"],
    })) {
      const { sums, incomplete } = dailySums(rows, metrics);
      if (sums.length === 0) continue;
      faults.add(`${name}: days without every part or with a zero, missing`, incomplete);
      const rule = { jump: JUMPS[name] ?? 1, forgetSeconds: 7 * DAY, staleSeconds: STALE_S };
      const confirmed = confirmJumps(sums, rule);
      faults.add(`${name}: lone jumps, taken out`, holesIn(confirmed));
      series.set(`onchain:${name}`, confirmed);
    }
    return series;
  },
});

function dailySums(
  rows: readonly Row[],
  metrics: readonly string[],
): { sums: Observation[]; incomplete: number } {
  const wanted = new Set(metrics);
  const days = Map.groupBy(
    rows.filter((row) => wanted.has(row.cell("metric"))),
    (row) => row.moment("date"),
  );
  const sums: Observation[] = [];
  let incomplete = 0;
  for (const [day, own] of days) {
    const parts = new Map(own.map((row) => [row.cell("metric"), row.number("value") ?? 0]));
    const values = metrics.map((metric) => parts.get(metric) ?? 0);
    if (values.every((value) => value > 0)) {
      sums.push({ knownAt: day + DAY + PUBLICATION_S, value: values.reduce((a, b) => a + b, 0) });
    } else incomplete++;
  }
  return { sums, incomplete };
}
