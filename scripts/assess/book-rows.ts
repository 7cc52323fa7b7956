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

/** One row of a book. Ratios are fractions, whatever unit the file has. */
export interface Entry {
  readonly row: Row;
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
  readonly health: number | undefined;
}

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

/** The rows of a book, and a sentence for each column that is not in the layout's unit. Throws with file, line and way out. */
export function readEntries(path: string, unnamed: string) {
  const table = openBook(path);
  // Files that were joined repeat their header.
  const rows = [...table.rows()].filter((row) => row.cell("side").toLowerCase() !== "side");
  const held = rows.filter((row) => sideOf(row) === "collateral");
  const ratio = (row: Row, column: string) => ratioIn(row, column, table);
  const unitOf = (column: string, units: readonly Unit[]): Unit | undefined => {
    const values = Float64Array.from(held.flatMap((row) => ratio(row, column) || [])).sort();
    const median = values[values.length >> 1] ?? 1;
    const hasSigns = held.some((row) => row.cell(column).endsWith("%"));
    return units.find(
      ({ upTo, words = "" }) => median <= upTo && (!hasSigns || words.startsWith("per cent")),
    );
  };
  const units = { threshold: unitOf("threshold", THRESHOLDS), bonus: unitOf("bonus", BONUSES) };
  const term = (row: Row, column: keyof typeof units, least: number, most: number, such: string) => {
    const typed = ratio(row, column);
    const value = typed === undefined ? undefined : (units[column]?.read(typed) ?? NaN);
    if (value === undefined || (value >= least && value <= most)) return value;
    throw wrong(
      row,
      column,
      `is no ${column} such as ${such}, or not in the unit of the other rows; correct it`,
    );
  };
  const entries = rows.map((row): Entry => {
    const side = sideOf(row);
    const threshold = side === "debt" ? 0 : term(row, "threshold", 0, 1, "0.83");
    if (threshold === undefined)
      throw row.fault("this collateral has no threshold; add it, or write 0 if it backs no debt");
    const health = table.numbers.read(row.cell("health"));
    return {
      row,
      side,
      threshold,
      pool: table.indexOf("pool") === undefined ? unnamed : nameIn(row, "pool"),
      borrower: nameIn(row, "borrower"),
      asset: nameIn(row, "asset"),
      ...worthOf(row),
      bonus: side === "debt" ? undefined : term(row, "bonus", 1, 2, "1.05"),
      // Sources write "inf" and the like for an account without debt.
      health: typeof health === "number" ? health : undefined,
    };
  });
  const notes = Object.entries(units).flatMap(([column, unit]) =>
    unit?.words === undefined ? [] : `The column "${column}" is read as ${unit.words}.`,
  );
  return { entries, notes };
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
