import { DAY_HOURS, HOUR_S } from "./hours.ts";
import { MarketDataError } from "./errors.ts";
import type { Row, Table } from "./table.ts";

/** A row and the moment, unix seconds, at which its hour opens. */
export interface HourlyRow {
  readonly opened: number;
  readonly row: Row;
}

const named = (moment: number): string =>
  `ts ${moment} (${new Date(moment * 1000).toISOString().slice(0, 19)}Z)`;

/** So many rows show whether a file holds minutes. It is asked again each time their number has doubled. */
const FIRST_LOOK = 64;

/**
 * The rows of a file of hours. Two kinds are left out and named: the newest, if its hour was not over, and runs of candles
 * that an exchange opened off the hour after an outage. Throws MarketDataError for any other row that is not on the hour,
 * for one in the future, and for days or minutes.
 */
export function hourlyRows(table: Table, now: number, notices: string[]): HourlyRow[] {
  const found = candlesOf(table, now);
  const newest = found.reduce((latest, { opened }) => Math.max(latest, opened), 0);
  const whole = found.filter((one) => !isOffHour(one) && one.opened + HOUR_S <= now);
  const off = found.filter(isOffHour);
  const moments = new Set(off.length < whole.length ? off.map(({ opened }) => opened) : []);
  const isInRun = ({ opened }: HourlyRow) => moments.has(opened - HOUR_S) || moments.has(opened + HOUR_S);
  const wrong = off.find((one) => !isInRun(one) && one.opened !== newest);
  checkStep(table, whole.length > off.length ? whole : found);
  if (wrong !== undefined) throw offHour(wrong, found);
  const shifted = off.filter(isInRun);
  const unfinished = found.find(
    (one) => one.opened === newest && !isInRun(one) && (isOffHour(one) || newest + HOUR_S > now),
  );
  const tell = (one: HourlyRow | undefined, what: (which: string) => string): void => {
    if (one !== undefined) notices.push(`${table.path}, line ${one.row.line}: ${what(named(one.opened))}.`);
  };
  tell(
    shifted[0],
    (which) => `${shifted.length} candles such as ${which} open off the hour, and are left out`,
  );
  tell(unfinished, (which) => `the newest row, ${which}, is of an hour that was not over, and is left out`);
  return whole;
}

/**
 * The same for a file of prices seen at any moment, as data sites give them: an hour closes with the last one that was
 * seen in it.
 */
export function observedRows(table: Table, now: number): HourlyRow[] {
  const latest = new Map<number, { moment: number; rows: Row[] }>();
  for (const row of table.rows()) {
    const moment = momentOf(row, now);
    const opened = (Math.ceil(moment / HOUR_S) - 1) * HOUR_S;
    const known = latest.get(opened);
    if (known === undefined || moment > known.moment) latest.set(opened, { moment, rows: [row] });
    else if (moment === known.moment) known.rows.push(row);
  }
  const last = [...latest].flatMap(([opened, { rows }]) =>
    opened + HOUR_S <= now ? rows.map((row) => ({ opened, row })) : [],
  );
  checkStep(table, last);
  return last;
}

/** All rows; a file of minutes is refused as soon as it shows. */
function candlesOf(table: Table, now: number): HourlyRow[] {
  const found: HourlyRow[] = [];
  let look = FIRST_LOOK;
  for (const row of table.rows()) {
    if (found.push({ opened: momentOf(row, now), row }) < look) continue;
    look *= 2;
    const wrong = found.find(isOffHour);
    if (wrong !== undefined && medianOf(gapsOf(found)) < HOUR_S) throw offHour(wrong, found);
  }
  return found;
}

function momentOf(row: Row, now: number): number {
  const moment = row.moment();
  if (moment <= now) return moment;
  throw row.fault(`${named(moment)} is still to come; correct the time, or this machine's clock`);
}

const isOffHour = ({ opened }: HourlyRow): boolean => opened % HOUR_S !== 0;

function offHour({ opened, row }: HourlyRow, rows: readonly HourlyRow[]): MarketDataError {
  const step = medianOf(gapsOf(rows));
  const kind = step < HOUR_S ? `, and rows are ${step} s apart` : "";
  return row.fault(
    `${named(opened)} is not on the hour${kind}; the file must hold hourly closes, each with the start of its hour`,
  );
}

/** A thin market leaves many hours out; in a file of days hardly a row follows within the hour. */
const LEAST_HOURLY_SHARE = 0.1;

function checkStep({ path }: Table, rows: readonly HourlyRow[]): void {
  const gaps = gapsOf(rows);
  const hours = Math.round(medianOf(gaps) / HOUR_S);
  if (hours <= 1 || gaps.filter((gap) => gap <= HOUR_S).length >= LEAST_HOURLY_SHARE * gaps.length) return;
  // Sites take a day's price some minutes before or after midnight.
  const kind = Math.abs(hours - DAY_HOURS) <= 1 ? "holds daily prices" : `has a row every ${hours} hours`;
  const message = `${path} ${kind}, and hourly closes are needed: download the file of one hour (1h, 60).`;
  throw new MarketDataError("DATA_BROKEN", message, { path, step: hours * HOUR_S });
}

/** The seconds between rows that follow each other in time, the least first. */
function gapsOf(rows: readonly HourlyRow[]): Float64Array {
  const moments = Float64Array.from(rows, ({ opened }) => opened).sort();
  return moments
    .map((moment, i) => moment - (moments[i - 1] ?? moment))
    .filter((gap) => gap > 0)
    .sort();
}

const medianOf = (sorted: Float64Array): number => sorted[(sorted.length - 1) >> 1] ?? Infinity;
