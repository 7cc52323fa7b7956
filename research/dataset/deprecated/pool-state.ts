import { HOUR_S } from "../../../scripts/market-data/hours.ts";
import { plainSeries } from "../../monitors/sources/series.ts";
import type { Observation, Series } from "../../monitors/sources/series.ts";
import { contextSource } from "./source.ts";

const STALE_S = HOUR_S - 1;
/** A stable pool more than 10 % off parity was swept, its tick says nothing. */
const MAX_TICK = 1000;

/**
 * State of the Uniswap v3 USDC/USDT pool: `pool:USDC_USDT:liquidity` (in-range liquidity, the pool's own unit) and
 * `:tick` (1 tick is 1 bp of USDT per USDC).
 */
export const poolStateSource = contextSource({
  file: "uniswap_v3_usdc_usdt_state_hourly.csv.gz",
  delay: "ts, the block's hour",
  columns: ["ts", "poolTick", "poolLiquidity"],
  keys: ["ts"],
  build(rows, faults) {
    const [liquidity, ticks]: [Observation[], Observation[]] = [[], []];
    for (const row of rows) {
      const knownAt = row.moment();
      const [depth, tick] = [row.number("poolLiquidity"), row.number("poolTick")];
      if (depth === undefined || depth <= 0) faults.add("hours without liquidity in range, missing");
      else liquidity.push({ knownAt, value: depth });
      if (tick === undefined || Math.abs(tick) > MAX_TICK) faults.add("ticks over 10 % off parity, missing");
      else ticks.push({ knownAt, value: tick });
    }
    return new Map<string, Series>([
      ["pool:USDC_USDT:liquidity", plainSeries(liquidity, STALE_S)],
      ["pool:USDC_USDT:tick", plainSeries(ticks, STALE_S)],
    ]);
  },
});
