import { MarketDataError } from "../market-data/errors.ts";
import { Table } from "../market-data/table.ts";
import type { Row } from "../market-data/table.ts";
import { AssessError } from "./subject.ts";
import { printable } from "./words.ts";

const NEEDED = ["borrower", "side", "asset", "usd", "threshold"];

const SIDES: readonly (readonly [RegExp, Entry["side"]])[] = [
  [/^(?:collateral|suppl(?:y|ied)|deposit)$/i, "collateral"],
  [/^(?:debt|borrow(?:ed)?)$/i, "debt"],
];

/** Columns that say something of a whole pool or asset. The first row that fills one counts. */
const SHARED = ["buffer_bps", "follows"];

/** One row of a book. Ratios are fractions, whatever unit the file has. */
export interface Entry {
  readonly line: number;
  /** Kept only where it is the first of its asset in its pool, or the first to fill a shared column: books are large. */
  readonly row: Row | undefined;
  readonly pool: string;
  readonly borrower: string;
  readonly side: "collateral" | "debt";
  readonly asset: string;
  /** Undefined where the pool has no price for the asset. */
  readonly usd: number | undefined;
  readonly price: number | undefined;
  /** 0 for debt. */
  readonly threshold: number;
  /** Undefined for debt, and where the book does not say. */
  readonly bonus: number | undefined;
  readonly gain: number | undefined;
  readonly health: number | undefined;
  readonly share: number | undefined;
  readonly oldBadDebtUsd: number | undefined;
}

/** Taken where a book gives none. */
export const USUAL_BONUS = 1.05;

/** A way to write a ratio: a column is in it if its median is at most `upTo`. */
interface Unit {
  readonly upTo: number;
  readonly words?: string;
  readonly read: (value: number) => number;
}

const THRESHOLDS: readonly Unit[] = [
  { upTo: 1, read: (value) => value },
  { upTo: 100, words: "per cent", read: (value) => value / 100 },
  { upTo: Infinity, words: "basis points", read: (value) => value / 10_000 },
];

const BONUSES: readonly Unit[] = [
  { upTo: 0.5, words: "what is paid on top: 0.05 is 5 %", read: (value) => (100 + value * 100) / 100 },
  // Aave gives 0 for an asset that is no collateral.
  { upTo: 1.5, read: (value) => value || 1 },
  { upTo: 50, words: "per cent on top: 5 is 5 %", read: (value) => (100 + value) / 100 },
  { upTo: 150, words: "per cent: 105 is 5 % on top", read: (value) => value / 100 || 1 },
  { upTo: 5_000, words: "basis points on top: 500 is 5 %", read: (value) => (10_000 + value) / 10_000 },
  { upTo: Infinity, words: "basis points: 10500 is 5 % on top", read: (value) => value / 10_000 || 1 },
];

/** More than all money: a balance in a token's smallest units, most likely. */
const MOST_USD = 1e13;
const LONGEST_NAME = 100;

type Units = Readonly<Record<"threshold" | "bonus", Unit | undefined>>;

/** The rows of a book, and a sentence for each column that is not in the layout's unit. Throws with file, line and way out. */
export function readEntries(path: string, unnamed: string) {
  const table = openBook(path);
  const units = unitsOf(table);
  const entries = Array.from(rowsOf(table), entryReader(table, units, unnamed));
  const notes = Object.entries(units).flatMap(([column, unit]) =>
    unit?.words === undefined ? [] : `The column "${column}" is read as ${unit.words}.`,
  );
  return { entries, notes };
}

/** Files that were joined repeat their header. */
function* rowsOf(table: Table): Generator<Row> {
  for (const row of table.rows()) if (row.cell("side").toLowerCase() !== "side") yield row;
}

/** Reads the book once for the units of its ratios. */
function unitsOf(table: Table): Units {
  const columns = Object.entries({ threshold: THRESHOLDS, bonus: BONUSES });
  const seen = columns.map(([column, units]) => ({ column, units, values: [] as number[], hasSigns: false }));
  for (const row of rowsOf(table)) {
    if (sideOf(row) === "debt") continue;
    for (const one of seen) {
      const value = ratioIn(row, one.column, table) ?? 0;
      if (value !== 0) one.values.push(value);
      one.hasSigns ||= row.cell(one.column).endsWith("%");
    }
  }
  const [threshold, bonus] = seen.map(({ units, values, hasSigns }) => {
    const median = Float64Array.from(values).sort()[values.length >> 1] ?? 1;
    return units.find(
      ({ upTo, words = "" }) => median <= upTo && (!hasSigns || words.startsWith("per cent")),
    );
  });
  return { threshold, bonus };
}

function entryReader(table: Table, units: Units, unnamed: string): (row: Row) => Entry {
  const term = (row: Row, column: keyof Units, least: number, most: number, such: string) => {
    const typed = ratioIn(row, column, table);
    const value = typed === undefined ? undefined : (units[column]?.read(typed) ?? NaN);
    if (value === undefined || (value >= least && value <= most)) return value;
    throw wrong(
      row,
      column,
      `is no ${column} such as ${such}, or not in the unit of the other rows; correct it`,
    );
  };
  const [nameOf, seen] = [nameReader(), new Set<string>()];
  return (row) => {
    const side = sideOf(row);
    const threshold = side === "debt" ? 0 : term(row, "threshold", 0, 1, "0.83");
    if (threshold === undefined)
      throw row.fault("this collateral has no threshold; add it, or write 0 if it backs no debt");
    const pool = table.indexOf("pool") === undefined ? unnamed : nameOf(row, "pool");
    const [borrower, asset] = [nameOf(row, "borrower"), nameOf(row, "asset")];
    const [{ usd, price }, health] = [worthOf(row), table.numbers.read(row.cell("health"))];
    const bonus = side === "debt" ? undefined : term(row, "bonus", 1, 2, "1.05");
    const kind = [pool, asset, ...SHARED.map((column) => row.cell(column) === "")].join("\n");
    return {
      line: row.line,
      row: seen.size < seen.add(kind).size ? row : undefined,
      pool,
      borrower,
      side,
      asset,
      usd,
      price,
      threshold,
      bonus,
      gain: side === "debt" ? undefined : amountIn(row, "liquidator_gain", bonus ?? USUAL_BONUS),
      // Sources write "inf" and the like for an account without debt.
      health: typeof health === "number" ? health : undefined,
      share: amountIn(row, "lender_share", 1),
      oldBadDebtUsd: amountIn(row, "old_bad_debt_usd"),
    };
  };
}

/** Reads names and keeps each once, as a copy: a cell is a slice that keeps the file's text in memory. */
function nameReader(): (row: Row, column: string) => string {
  const names = new Map<string, string>();
  return (row, column) => {
    const name = nameIn(row, column);
    const copy = names.get(name) ?? Buffer.from(name).toString();
    names.set(copy, copy);
    return copy;
  };
}

function openBook(path: string): Table {
  try {
    return Table.open(path, NEEDED);
  } catch (error) {
    if (!(error instanceof MarketDataError) || error.code !== "DATA_COLUMN_MISSING") throw error;
    const lacks = error.message.slice(path.length).replace(/ docs\/data\.md says .*$/, "");
    const message = `${path} is no book of loans. It${lacks} docs/assess.md describes the columns.`;
    throw new AssessError(printable(message), error);
  }
}

const wrong = (row: Row, column: string, why: string): MarketDataError =>
  row.fault(`"${row.cell(column).slice(0, LONGEST_NAME)}" in column "${column}" ${why}`);

function sideOf(row: Row): Entry["side"] {
  const side = SIDES.find(([pattern]) => pattern.test(row.cell("side")))?.[1];
  if (side !== undefined) return side;
  throw wrong(row, "side", 'is neither "collateral" nor "debt"; correct it');
}

function nameIn(row: Row, column: string): string {
  const name = row.cell(column);
  if (name === "") throw row.fault(`the column "${column}" is empty; complete or delete the row`);
  if (name.length > LONGEST_NAME)
    throw wrong(row, column, `has more than ${LONGEST_NAME} characters; shorten it`);
  // An address is the same in capitals.
  return /^0x[\da-f]{40}$/i.test(name) ? name.toLowerCase() : printable(name);
}

/** A number that may end in a per cent sign. */
function ratioIn(row: Row, column: string, table: Table): number | undefined {
  const text = row.cell(column).replace(/\s*%$/, "");
  const value = text === "" ? undefined : table.numbers.read(text);
  if (typeof value !== "string") return value;
  throw wrong(row, column, `${value}; correct it`);
}

/** A number from 0 to `most`; undefined where the cell is empty. */
export function amountIn(row: Row, column: string, most = MOST_USD): number | undefined {
  // R, pandas and databases write these for an empty cell.
  const value = /^(?:NA|NaN|NULL)$/i.test(row.cell(column)) ? undefined : row.number(column);
  if (value === undefined || (value >= 0 && value <= most)) return value;
  throw wrong(row, column, `is not between 0 and ${most.toLocaleString("en-US")}; correct it`);
}

function worthOf(row: Row): Pick<Entry, "usd" | "price"> {
  const [usd, price] = [amountIn(row, "usd"), amountIn(row, "price")];
  if (usd === undefined && price !== undefined && price > 0)
    throw row.fault('the column "usd" is empty; complete or delete the row');
  return { usd: price === 0 && usd === 0 ? undefined : usd, price: price === 0 ? undefined : price };
}
