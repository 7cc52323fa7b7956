import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { HOUR_S } from "./hours.ts";
import { MarketDataError } from "./errors.ts";
import { checkFolder, findFile } from "./file.ts";
import { HourGrid } from "./hour-grid.ts";
import type { HourlyCloses } from "./hour-grid.ts";
import { hourlyRows, observedRows } from "./hourly-rows.ts";
import { LAST_CLOSES } from "./panel.ts";
import { Table } from "./table.ts";

export const PRICE_FILE = "prices_hourly_close.csv.gz";

/** Hourly closes of a data folder, and what a reader of the result must know of the files. */
export interface MarketCloses extends HourlyCloses {
  /** Paths of the files that were read. */
  readonly files: readonly string[];
  readonly notices: readonly string[];
}

/** Whether a folder has a file that may hold closes of some of the wanted assets. */
export const hasCloses = (folder: string, wanted: readonly string[]): boolean =>
  findFile(folder, PRICE_FILE) !== undefined || findExports(folder, wanted, []).length > 0;

/** Reads the closes of every wanted asset. Throws MarketDataError with a sentence, also where one is missing. */
export function readAllCloses(folder: string, wanted: readonly string[]): MarketCloses {
  const found = readCloses(folder, wanted);
  const absent = wanted.filter((symbol) => !found.closes.has(symbol));
  if (absent.length === 0) return found;
  const names = absent.map((symbol) => `"${symbol}"`).join(", ");
  const message = `${folder} has no column ${names} of hourly closes: add it, empty where there was no trade, or the file of its market.`;
  throw new MarketDataError("DATA_COLUMN_MISSING", message, { folder, absent });
}

/**
 * Reads those of the wanted assets that a folder has: the columns of its price file, or else the exports of exchanges in
 * it. `now` is the moment of reading, unix seconds. Throws MarketDataError with file, line, cause and way out.
 */
export function readCloses(
  folder: string,
  wanted: readonly string[],
  now = Math.floor(Date.now() / 1000),
): MarketCloses {
  checkFolder(folder, PRICE_FILE);
  const notices: string[] = [];
  const grid = new HourGrid(now);
  const path = findFile(folder, PRICE_FILE);
  const exports = path === undefined ? findExports(folder, wanted, notices) : [];
  if (path !== undefined) readPriceFile(path, wanted, grid, now, notices);
  else if (exports.length === 0) {
    const message = `${folder} has neither ${PRICE_FILE} nor hourly candles of ${wanted.join(", ")}, named by their market, such as BTCUSDT-1h.csv: add one.`;
    throw new MarketDataError("DATA_FILE_MISSING", message, { folder });
  }
  for (const one of exports) readExport(one, grid, now, notices);
  const found = grid.cut(path ?? folder);
  for (const [symbol, last] of Object.entries(LAST_CLOSES))
    found.closes.get(symbol)?.fill(null, Math.max(0, (last - found.firstHour) / HOUR_S + 1));
  return { ...found, files: path === undefined ? exports.map((one) => one.path) : [path], notices };
}

/**
 * Reads one asset from a file of any name: as an exchange's export, or else from the column with its symbol. Throws
 * MarketDataError with file, line, cause and way out.
 */
export function readFileCloses(
  path: string,
  asset: string,
  now = Math.floor(Date.now() / 1000),
): MarketCloses {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) {
    const message = `There is no file at ${path}: name a CSV file with the hourly prices of ${asset}.`;
    throw new MarketDataError("DATA_FILE_MISSING", message, { path });
  }

  const table = Table.open(path, ["ts"], HEADLESS);
  const notices: string[] = [];
  const grid = new HourGrid(now);

  // A token may be called OPEN or HIGH, like a column of a candle.
  const isExport = [...CLOSES, ...PRICES].some((name) => table.indexOf(name) !== undefined);
  if (isExport || table.indexOf(asset) === undefined) {
    checkOneMarket(table);
    readExport({ path, asset }, grid, now, notices);
  } else {
    readPriceFile(path, [asset], grid, now, notices);
  }

  return { ...grid.cut(path), files: [path], notices };
}

/** Columns that name the market of a row. */
const MARKETS = ["symbol", "asset", "token", "coin", "ticker", "pair", "feed"];

/** The prices of several assets, one below the other, would be read as one series that jumps between them. */
function checkOneMarket(table: Table): void {
  const column = MARKETS.find((name) => table.indexOf(name) !== undefined);
  if (column === undefined) return;

  let first: string | undefined;
  for (const row of table.rows()) {
    const market = row.cell(column);
    first ??= market;
    if (market !== first)
      throw row.fault(
        `the column "${column}" has both "${first}" and "${market}"; keep the rows of one asset`,
      );
  }
}

function readPriceFile(
  path: string,
  wanted: readonly string[],
  grid: HourGrid,
  now: number,
  notices: string[],
): void {
  const table = Table.open(path, ["ts"]);
  const columns = wanted.filter((symbol) => table.indexOf(symbol) !== undefined);
  const symbols = new Map(columns.map((symbol) => [symbol, symbol]));
  for (const { opened, row } of hourlyRows(table, now, notices)) grid.add(opened, row, symbols);
  const units = [...table.momentsOf("ts").units].join(" and ");
  if (units !== "" && units !== "seconds") notices.push(`${path}: ts is in ${units}, and read so.`);
}

/** Dollars in which a market may be priced; of an asset with several, the first here is read. */
const DOLLARS = ["USDT", "USD", "USDC", "BUSD", "FDUSD", "TUSD"];
/** Other names of an asset: Kraken keeps to XBT. */
const ALIASES: Readonly<Record<string, string>> = { BTC: "XBT" };

const CSV = /\.(csv|csv\.gz|zip)$/i;
/** Files of the data folder's own layout that name a market too. */
const LAYOUT = /^uniswap_/;
/** Minutes, days and the like in a name: `-1m-`, `_d.`, Kraken's `_1440.`. */
const OTHER_STEP =
  /[-_ ](\d+(s|m|min|d|w|mo)|([2-9]|1\d)h|d|day|daily|minute)(?=[-_.])|^[a-z0-9]+_(1|5|15|30|240|720|1440)\./i;

/** Columns of a file without a header: Binance's and Kraken's candles, and Coinbase's, agree on time and close. */
const HEADLESS = ["ts", "open", "high", "low", "close"];

/** Names of columns, whatever their case, blanks and underscores. */
const CLOSES = ["close", "close price", "price close", "closing price"];
const PRICES = ["price", "price usd", "usd price", "last"];
const OPENS = ["open", "open price", "price open", "opening price", "high", "low"];

/** A file that an exchange or a data site gave for one market. */
interface Export {
  readonly path: string;
  readonly asset: string;
}

/**
 * The exports of the wanted assets in a folder, by the market in their names: `ETHUSDT-1h-2024-01.zip`. Of an asset's
 * markets those in one dollar are read; notices name the others.
 */
function findExports(folder: string, wanted: readonly string[], notices: string[]): Export[] {
  const names = readdirSync(folder)
    .filter((name) => CSV.test(name) && !LAYOUT.test(name) && !OTHER_STEP.test(name))
    .sort();
  return wanted.flatMap((asset) => {
    const symbols = [asset, ALIASES[asset] ?? asset].join("|");
    const market = new RegExp(`(?:^|[^A-Z0-9])(?:${symbols})[-_ ]?(${DOLLARS.join("|")})(?![A-Z0-9])`, "i");
    const dollarOf = (name: string): string | undefined => market.exec(name)?.[1]?.toUpperCase();
    const chosen = DOLLARS.find((dollar) => names.some((name) => dollarOf(name) === dollar)) ?? "";
    return names.flatMap((name) => {
      const [path, dollar] = [join(folder, name), dollarOf(name)];
      if (dollar === chosen) return { path, asset };
      if (dollar !== undefined) notices.push(`${path} is left out: ${asset} is read in ${chosen}.`);
      return [];
    });
  });
}

/** Puts the closes of an export into the grid. */
function readExport({ path, asset }: Export, grid: HourGrid, now: number, notices: string[]): void {
  const table = Table.open(path, ["ts"], HEADLESS);
  const has = (name: string): boolean => table.indexOf(name) !== undefined;
  const column = [...CLOSES, ...PRICES].find(has);
  if (column === undefined) {
    const message = `${path} has no column "close" or "price", only ${table.columns.join(", ")}: download the market's candles.`;
    throw new MarketDataError("DATA_COLUMN_MISSING", message, { path });
  }
  const name = table.columns[table.indexOf(column) ?? -1];
  if (table.columns.filter((one) => one === name).length > 1) {
    const message = `${path} has several columns "${name ?? ""}": download one market a file.`;
    throw new MarketDataError("DATA_BROKEN", message, { path });
  }
  // Beside an open, a high or a low, a price is a candle's close, and the row's time is the start of its hour.
  const isCandles = CLOSES.includes(column) || OPENS.some(has);
  const rows = isCandles ? hourlyRows(table, now, notices) : observedRows(table, now);
  for (const { opened, row } of rows) grid.add(opened, row, new Map([[asset, column]]));
}
