import { HOUR_S } from "../../scripts/market-data/hours.ts";
import { RESERVE_FEATURES, RESERVE_SCHEMA_HASH } from "./features/schemas.ts";
import { ReserveSeries } from "./features/reserve.ts";
import type { ReserveSample } from "./features/reserve.ts";
import type { Series } from "./sources/series.ts";
import { columnsOf, gridOf, highestAhead, rowsOf } from "./history.ts";
import type { MonitorHistory, SeriesHistory, MarketInputs } from "./history.ts";

/** A reserve counts from its first hour with so much supplied: before, one deposit moves everything. */
const MIN_SUPPLIED_USD = 1e6;

/** The data set's series of one reserve. */
export type ReserveInputs = Readonly<Record<"supplied" | "borrowed" | "liquidated" | "rate", Series>>;

/** Runs the node's engine over every reserve among the data set's series. */
export function reserveHistory(series: ReadonlyMap<string, Series>, market: MarketInputs): MonitorHistory {
  const histories = [...series.keys()]
    .filter((name) => name.startsWith("reserve:") && name.endsWith(":supplied"))
    .flatMap((name) => {
      const reserve = name.slice("reserve:".length, -":supplied".length);
      const input = (what: string): Series | undefined => series.get(`reserve:${reserve}:${what}`);
      const [supplied, borrowed] = [input("supplied"), input("borrowed")];
      const [liquidated, rate] = [input("liquidated"), input("rate")];
      if (!supplied || !borrowed || !liquidated || !rate) return [];
      return runReserve(reserve, { supplied, borrowed, liquidated, rate }, market);
    });
  return { kind: "reserve", features: RESERVE_FEATURES, schemaHash: RESERVE_SCHEMA_HASH, series: histories };
}

/** Runs the engine over one reserve's hours; none where it never was large enough. */
export function runReserve(name: string, inputs: ReserveInputs, market: MarketInputs): SeriesHistory[] {
  const large = inputs.supplied.live.find(({ value }) => value >= MIN_SUPPLIED_USD);
  if (large === undefined) return [];
  const whole = gridOf([inputs.supplied]);
  const firstHour = Math.ceil(large.knownAt / HOUR_S) * HOUR_S;
  const grid = { firstHour, hours: whole.hours - (firstHour - whole.firstHour) / HOUR_S };
  const [supplied, borrowed] = [columnsOf(inputs.supplied, grid), columnsOf(inputs.borrowed, grid)];
  const [liquidated, rate] = [columnsOf(inputs.liquidated, grid), columnsOf(inputs.rate, grid)];
  const sampleAt = (hour: number): ReserveSample | null => {
    const sample = {
      suppliedUsd: supplied.live[hour] ?? NaN,
      borrowedUsd: borrowed.live[hour] ?? NaN,
      liquidatedUsd: liquidated.live[hour] ?? NaN,
      borrowRatePct: rate.live[hour] ?? NaN,
    };
    return Object.values(sample).some(Number.isNaN) ? null : sample;
  };
  const rows = rowsOf(new ReserveSeries(), grid, sampleAt, market);
  const state = supplied.settled.map((value, i) => Math.min((borrowed.settled[i] ?? NaN) / value, 1));
  const outcomes = {
    liquidated24: highestAhead(liquidated.settled, 24),
    utilisation24: highestAhead(state, 24),
  };
  const severity = { liquidated24: liquidated.settled, utilisation24: state };
  return [{ name, ...grid, rows, state, severity, outcomes }];
}
