// Turns prices that were observed at any moment into hourly closes.
import { ANSWERS, findColumn, holdsRounds, ROUNDS } from "./columns.ts";
import { MarketDataError } from "./errors.ts";
import { HOUR_S } from "./hours.ts";
import { checkPast, checkStep, medianOf } from "./spacing.ts";
import type { HourlyRow } from "./spacing.ts";
import type { Row, Table } from "./table.ts";
import type { Times } from "./times-option.ts";

/** The rows of one second. */
interface Observation {
  readonly moment: number;
  readonly rows: Row[];
}

interface Hour {
  first: Observation;
  last: Observation;
  /** How many prices it has, and how many of them lie near a full hour. */
  count: number;
  near: number;
}

/** By their ends, oldest first. */
type Hours = ReadonlyMap<number, Hour>;

export interface ObservedCloses {
  readonly rows: HourlyRow[];
  /** How the times were understood. */
  readonly understood: string;
  /** Of a feed's answers, where they are whole numbers. */
  readonly decimals?: number;
}

export interface ObservedPrices {
  /** Names the prices in a message. */
  readonly source: string;
  readonly table: Table;
  readonly column: string;
  readonly rows: Iterable<Row>;
}

/** A price further than this from a full hour is not its close. */
const FURTHEST_S = HOUR_S / 2;
const NEAR_S = HOUR_S / 4;
/** With more prices an hour, a file is no series of hourly samples, and none of its prices counts early. */
const MOST_HOURLY = 1.05;
/** Of such a file's hours, so many must have a price in their second half. */
const LEAST_FRESH_SHARE = 0.9;
/** Half of all random times lie near a full hour, and four in five of CoinGecko's. */
const LEAST_NEAR_SHARE = 0.6;

const UNDERSTOOD = {
  start: "each time is the start of an hour, and its price counts as that hour's close",
  exact: "each price counts as observed at its time, on the hour",
  doubt:
    "; if it is the average or the close of the hour that starts then, as is usual on Dune, add --times start",
  last: "each hour closes with the last price of its second half",
  nearest:
    "each price counts for the nearest full hour, so up to 30 minutes before it was observed; --times held counts none early",
};

/** The rows that close the hours up to `now`. Throws MarketDataError for daily prices, and where times are unclear. */
export function observedCloses(prices: ObservedPrices, now: number, times?: Times): ObservedCloses {
  const isHeld = holdsRounds(prices.table) || times === "held";
  const hours = collectHours(prices, now, isHeld);
  const closes = isHeld ? holdAnswers(prices, hours) : placeSamples(prices.source, hours, times);
  if (!isHeld) checkOnePrice(closes.rows, prices.column);

  return { ...closes, rows: closes.rows.filter(({ opened }) => opened + HOUR_S <= now) };
}

/** Only a feed has two valid prices in one second. */
function checkOnePrice(rows: readonly HourlyRow[], column: string): void {
  const priced = rows.filter(({ row }) => row.price(column) !== undefined);

  for (const [i, { opened, row }] of priced.entries()) {
    const before = priced[i - 1];
    if (before?.opened !== opened || before.row.price(column) === row.price(column)) continue;

    throw row.fault(
      `line ${before.row.line} of ${before.row.path} has another price for the same second; keep the rows of one source, or add --times held if these are an oracle's rounds`,
    );
  }
}

function collectHours({ rows, column }: ObservedPrices, now: number, isHeld: boolean): Hours {
  const hours = new Map<number, Hour>();

  for (const row of rows) {
    // A feed answers with zeros for a round that it never had.
    if (isHeld && Number(row.cell("ts")) === 0 && Number(row.cell(column)) === 0) continue;

    const moment = checkPast(row, row.moment(), now);
    const end = Math.ceil(moment / HOUR_S) * HOUR_S;
    const seen: Observation = { moment, rows: [] };
    const hour = hours.get(end) ?? { first: seen, last: seen, count: 0, near: 0 };
    hours.set(end, hour);

    const isRepeated = hour.count > 0 && [hour.first.moment, hour.last.moment].includes(moment);
    if (moment > hour.last.moment) hour.last = seen;
    if (moment < hour.first.moment) hour.first = seen;
    [hour.first, hour.last].find((one) => one.moment === moment)?.rows.push(row);

    if (isRepeated) continue;
    hour.count += 1;
    if (Math.min(end - moment, moment % HOUR_S) <= NEAR_S) hour.near += 1;
  }

  return new Map([...hours].sort(([a], [b]) => a - b));
}

const closing = (end: number, rows: readonly Row[]): HourlyRow[] =>
  rows.map((row) => ({ opened: end - HOUR_S, row }));

/** Samples of a price that moves on between them, as data sites give them. */
function placeSamples(source: string, hours: Hours, times: Times | undefined): ObservedCloses {
  const lasts = [...hours].map(([end, { last }]) => ({ end, age: end - last.moment, rows: last.rows }));
  const all = lasts.flatMap(({ end, rows }) => closing(end, rows));
  checkStep(source, all);

  const sum = (field: "near" | "count"): number =>
    [...hours.values()].reduce((total, hour) => total + hour[field], 0);
  const exact = lasts.filter(({ end }) => hours.get(end)?.first.moment === end);
  const nearest = nearestRows(hours);

  if (exact.length > lasts.length / 2) {
    const others = lasts.length - exact.length;
    if (times === "start")
      return {
        rows: exact.flatMap(({ end, rows }) => closing(end + HOUR_S, rows)),
        understood: UNDERSTOOD.start + countHours(others, "with other times are left out"),
      };

    const doubt = times === undefined ? UNDERSTOOD.doubt : "";
    return {
      rows: nearest,
      understood: UNDERSTOOD.exact + countHours(others, "with other times take the nearest price") + doubt,
    };
  }

  if (times === "nearest") return { rows: nearest, understood: UNDERSTOOD.nearest };

  if (sum("count") <= MOST_HOURLY * new Set(nearest.map(({ opened }) => opened)).size + 1) {
    requireShare(
      source,
      sum("near") / sum("count"),
      LEAST_NEAR_SHARE,
      "of them are over 15 minutes from a full hour",
    );
    return { rows: nearest, understood: UNDERSTOOD.nearest };
  }

  const fresh = lasts.filter(({ age }) => age <= FURTHEST_S);
  requireShare(
    source,
    fresh.length / lasts.length,
    LEAST_FRESH_SHARE,
    "of the hours have no price in their second half",
  );

  const dropped = countHours(
    lasts.length - fresh.length,
    "with only an earlier one get no close, unless you add --times held",
  );
  return {
    rows: fresh.flatMap(({ end, rows }) => closing(end, rows)),
    understood: UNDERSTOOD.last + dropped,
  };
}

const countHours = (count: number, fate: string): string =>
  count === 0 ? "" : `; the hours ${fate} (${count})`;

function requireShare(source: string, share: number, least: number, cause: string): void {
  // A file without rows is refused later.
  if (share >= least || Number.isNaN(share)) return;

  const message = `The times of ${source} are unclear, because ${Math.round(100 - share * 100)} % ${cause}: add --times held if each price holds until the next, as an oracle's does, or --times nearest to count each for the nearest hour.`;
  throw new MarketDataError("DATA_BROKEN", message, { source });
}

function nearestRows(hours: Hours): HourlyRow[] {
  const nearest = new Map<number, Observation>();

  for (const seen of [...hours.values()].flatMap(({ first, last }) => [first, last])) {
    const end = Math.round(seen.moment / HOUR_S) * HOUR_S;
    const known = nearest.get(end)?.moment ?? Infinity;
    if (Math.abs(seen.moment - end) < Math.abs(known - end)) nearest.set(end, seen);
  }

  return [...nearest].flatMap(([end, { rows }]) => closing(end, rows));
}

/** An answer holds until the next round, but at most an hour beyond the feed's heartbeat of an hour or a day. */
function holdAnswers({ table, column }: ObservedPrices, hours: Hours): ObservedCloses {
  const ends = [...hours.keys()];
  const pauses = ends.filter((end, i) => end - (ends[i - 1] ?? end) > 2 * HOUR_S).length;
  const longestHours = pauses <= ends.length / 100 ? 2 : 25;

  const lasts = [...hours.values()].map(({ last }) => last);
  const falls = lasts.filter((one, i) => lineOf(one) < lineOf(lasts[i - 1] ?? one)).length;
  const isNewestFirst = falls >= lasts.length / 2;

  const rows = [...hours].flatMap(([end, { last }], i) => {
    const latest = latestRound(last.rows, findColumn(table, ROUNDS), isNewestFirst);
    const count = Math.min(longestHours, ((ends[i + 1] ?? end + HOUR_S) - end) / HOUR_S);
    return Array.from({ length: count }, (_, later) => closing(end + later * HOUR_S, latest)).flat();
  });

  const decimals = decimalsOf(rows, column);
  const scaled = decimals === 0 ? "" : `, and is read with ${decimals} decimals`;
  const understood = `each price holds from its time until the next, for at most ${longestHours} hours${scaled}`;
  return { rows, understood, decimals };
}

const lineOf = ({ rows }: Observation): number => rows[0]?.line ?? 0;

/** The later of the rounds of one second: by its number, or else by the order of the file. */
function latestRound(rows: readonly Row[], column: string | undefined, isNewestFirst: boolean): Row[] {
  if (column === undefined || !rows.every((row) => /^\d+$/.test(row.cell(column))))
    return isNewestFirst ? rows.slice(0, 1) : rows.slice(-1);

  const ids = rows.map((row) => BigInt(row.cell(column)));
  const latest = ids.reduce((a, b) => (a > b ? a : b));
  return rows.filter((_, i) => ids[i] === latest);
}

/** No asset costs this many dollars. */
const IMPOSSIBLE_PRICE = 1e7;

/** Chainlink's feeds in dollars have 8 decimals, and a few have 18. */
function decimalsOf(rows: readonly HourlyRow[], column: string): number {
  const answers = rows.flatMap(({ row }) => row.price(column) ?? []);
  if (answers.length === 0 || !answers.every(Number.isInteger)) return 0;

  const usual = medianOf(Float64Array.from(answers).sort());
  if (usual >= IMPOSSIBLE_PRICE * 1e8) return 18;
  return usual >= IMPOSSIBLE_PRICE || ANSWERS.includes(column) ? 8 : 0;
}
