// Checks when the rows of a price file lie, and how far apart.
import { MarketDataError } from "./errors.ts";
import { DAY_HOURS, HOUR_S } from "./hours.ts";
import type { Row } from "./table.ts";

/** A row and the moment, unix seconds, at which its hour opens. */
export interface HourlyRow {
  readonly opened: number;
  readonly row: Row;
}

export const named = (moment: number): string =>
  `ts ${moment} (${new Date(moment * 1000).toISOString().slice(0, 19)}Z)`;

export function checkPast(row: Row, moment: number, now: number): number {
  if (moment <= now) return moment;
  throw row.fault(`${named(moment)} is still to come; correct the time, or this machine's clock`);
}

/** A thin market leaves many hours out; in a file of days hardly a row follows within the hour. */
const LEAST_HOURLY_SHARE = 0.1;

export function checkStep(path: string, rows: readonly HourlyRow[]): void {
  const gaps = gapsOf(rows);
  const hours = Math.round(medianOf(gaps) / HOUR_S);
  if (hours <= 1 || gaps.filter((gap) => gap <= HOUR_S).length >= LEAST_HOURLY_SHARE * gaps.length) return;
  // Sites take a day's price some minutes before or after midnight.
  const kind = Math.abs(hours - DAY_HOURS) <= 1 ? "holds daily prices" : `has a row every ${hours} hours`;
  const message = `${path} ${kind}, and hourly closes are needed: download the file of one hour (1h, 60).`;
  throw new MarketDataError("DATA_BROKEN", message, { path, step: hours * HOUR_S });
}

/** The seconds between rows that follow each other in time, the least first. */
export function gapsOf(rows: readonly HourlyRow[]): Float64Array {
  const moments = Float64Array.from(rows, ({ opened }) => opened).sort();
  return moments
    .map((moment, i) => moment - (moments[i - 1] ?? moment))
    .filter((gap) => gap > 0)
    .sort();
}

export const medianOf = (sorted: Float64Array): number => sorted[(sorted.length - 1) >> 1] ?? Infinity;
