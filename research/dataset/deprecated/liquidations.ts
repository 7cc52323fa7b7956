import type { Row } from "../../../scripts/market-data/table.ts";
import { HOUR_S } from "../../../scripts/market-data/hours.ts";
import { plainSeries } from "../../monitors/sources/series.ts";
import type { Observation, Series } from "../../monitors/sources/series.ts";
import { contextSource } from "./source.ts";
import type { FaultCounter } from "./source.ts";

/** Sources of wrapped bitcoin, in their order in time; others hold the same events where they overlap, so are not added. */
const WBTC_SOURCES = new Set(["vlad3d_btc_collateral", "rpc"]);
const AAVE = new Set(["aave_v2", "aave_v3"]);
/** Where collateral over debt leaves these bounds, a price in the row is wrong. */
const [MIN_RATIO, MAX_RATIO] = [0.9, 1.5];
/**
 * A source without an event for longer than this may have ended: 99 % of the pauses between two WBTC liquidations are
 * under nine days. A later event may not tell a reader of the hour that it was quiet.
 */
const ALIVE_S = 14 * 24 * HOUR_S;

/**
 * US dollars of wrapped bitcoin liquidated on Aave v2 and v3 (Ethereum) in each hour: `liquidations:WBTC`. An hour
 * without an event is a zero while the source's latest event is at most two weeks old.
 */
export const liquidationsSource = contextSource({
  file: "lending_liquidations.csv.gz",
  delay: "the end of the block's hour",
  columns: ["ts", "protocol", "chain", "collateral", "collateral_usd", "debt_usd", "source"],
  keys: [],
  build(rows, faults) {
    const aave = rows.filter((row) => AAVE.has(row.cell("protocol")) && row.cell("chain") === "ethereum");
    faults.add("rows of other protocols or chains, not read", rows.length - aave.length);
    const isWbtc = (row: Row): boolean => row.cell("collateral") === "WBTC";
    const wbtc = aave.filter((row) => isWbtc(row) && WBTC_SOURCES.has(row.cell("source")));
    faults.add("rows of other collaterals or sources, not read", aave.length - wbtc.length);
    const series = new Map<string, Series>();
    if (wbtc.length > 0) series.set("liquidations:WBTC", hourly(wbtc, faults));
    return series;
  },
});

function hourly(rows: readonly Row[], faults: FaultCounter): Series {
  const sums = new Map<number, number>();
  for (const row of rows) {
    const hour = Math.floor(row.moment() / HOUR_S + 1) * HOUR_S;
    sums.set(hour, (sums.get(hour) ?? 0) + dollars(row, faults));
  }
  const hours = [...sums.keys()].sort((a, b) => a - b);
  const [first, last] = [hours[0] ?? 0, hours.at(-1) ?? 0];
  const observations: Observation[] = [];
  let latest = first;
  for (let knownAt = first; knownAt <= last + ALIVE_S; knownAt += HOUR_S) {
    if (sums.has(knownAt)) latest = knownAt;
    if (knownAt - latest <= ALIVE_S) observations.push({ knownAt, value: sums.get(knownAt) ?? 0 });
  }
  return plainSeries(observations, 0);
}

/** The collateral's dollars; the debt's where the two do not fit together, because a collateral's price is then wrong. */
function dollars(row: Row, faults: FaultCounter): number {
  const [collateral, debt] = [row.number("collateral_usd"), row.number("debt_usd")];
  if (collateral === undefined || collateral < 0) {
    faults.add("rows without the collateral's dollars, the debt's taken");
    return debt ?? 0;
  }
  if (debt === undefined || debt <= 0) return collateral;
  const ratio = collateral / debt;
  if (ratio >= MIN_RATIO && ratio <= MAX_RATIO) return collateral;
  faults.add("rows whose collateral is not 0.9 to 1.5 times the debt, the smaller taken");
  return Math.min(collateral, debt);
}
