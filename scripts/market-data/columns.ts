// Finds the time, the price and the asset among the columns of an export.
import { MomentReader } from "./cells.ts";
import { MarketDataError } from "./errors.ts";
import { Table } from "./table.ts";

/** Names of columns, whatever their case, blanks and underscores. */
const CLOSES = ["close", "close price", "price close", "closing price"];
const OPENS = ["open", "open price", "price open", "opening price", "high", "low"];
const AVERAGES = ["avg price", "average price", "avg price usd"];
export const ANSWERS = ["answer", "current"];
export const PRICES = [
  ...CLOSES,
  "price",
  "price usd",
  "usd price",
  "last",
  "prices",
  ...AVERAGES,
  ...ANSWERS,
];
export const ROUNDS = ["global round id", "round id", "round", "aggregator round"];
export const MARKETS = ["symbol", "asset", "token", "coin", "ticker", "pair", "feed"];

const OPEN_TIMES = ["open time", "time open", "time period start", "start time"];
const CLOSE_TIMES = ["close time", "time close", "time period end", "end time"];
const UPDATE_TIMES = ["updated at", "update"];
/** Times that count where a file has none of the usual names. */
const OTHER_TIMES = [...UPDATE_TIMES, ...CLOSE_TIMES, "minute", "hr", "block time", "evt block time"];

/** The first of some names that a table has a column of. */
export const findColumn = (table: Table, names: readonly string[]): string | undefined =>
  names.find((name) => table.indexOf(name) !== undefined);

/** Beside an open, a high or a low, a price is a candle's close. An hour's average is known at its end too. */
export const holdsCandles = (table: Table, column: string): boolean =>
  [...CLOSES, ...AVERAGES].includes(column) || findColumn(table, [...OPENS, ...OPEN_TIMES]) !== undefined;

export const holdsRounds = (table: Table): boolean =>
  findColumn(table, [...ROUNDS, "answer", "feed"]) !== undefined;

/** Which end of a candle its time is, if the name of the column says so. */
export function namedEnd(table: Table): "start" | "close" | undefined {
  const isTheTime = (name: string): boolean => table.indexOf(name) === table.indexOf("ts");
  if (OPEN_TIMES.some(isTheTime)) return "start";
  return CLOSE_TIMES.some(isTheTime) ? "close" : undefined;
}

/** Opens a file of prices, with or without a header, so that "ts" finds its times. Throws MarketDataError. */
export function openPrices(path: string): Table {
  const bySeparator = Table.candidates(path).map((all) => all.filter(({ columns }) => columns.length > 1));
  const lines = bySeparator.flat();
  const table = lines.find((one) => findColumn(one, ["ts", ...OTHER_TIMES]) !== undefined);
  if (table !== undefined && !isNumbered(table)) return withTickers(withTime(table), lines);

  // pandas numbers the columns that have no names, and writes its index before them.
  const index = table === undefined ? [] : ["index"];
  const firstRows = bySeparator.flatMap((all) => all[table === undefined ? 0 : 1] ?? []);
  for (const line of firstRows) {
    const names = guessColumns(path, line.columns.slice(index.length));
    if (names !== undefined) return line.withoutHeader([...index, ...names]);
  }

  return Table.open(path, ["ts"]);
}

const isNumbered = ({ columns }: Table): boolean =>
  columns.every((name, i) => name === (i === 0 ? "" : String(i - 1)));

export const isTime = (text = ""): boolean => typeof new MomentReader().read(text) === "number";

/** The columns of a file without a header, by its first row. */
function guessColumns(path: string, cells: readonly string[]): string[] | undefined {
  if (!isTime(cells[0])) {
    const isRound =
      cells.length === 5 && /^\d+$/.test(cells[0] ?? "") && isTime(cells[2]) && isTime(cells[3]);
    return isRound ? ["roundId", "answer", "startedAt", "ts"] : undefined;
  }

  if (cells.length === 2) return ["ts", "price"];
  // The candles of Binance, Kraken and Coinbase agree on time and close. Binance's also have their closing time.
  if (cells.length >= 5) return [isTime(cells[6]) ? "open time" : "ts", "open", "high", "low", "close"];

  const message = `${path} has ${cells.length} columns and no header, so it is unclear which is the price: add a first line such as time,price,volume.`;
  throw new MarketDataError("DATA_COLUMN_MISSING", message, { path });
}

function withTime(table: Table): Table {
  const update = holdsRounds(table) ? findColumn(table, UPDATE_TIMES) : undefined;
  if (update !== undefined) return table.timedBy(update);

  const other = findColumn(table, OTHER_TIMES);
  const usual = table.columns[table.indexOf("ts") ?? -1] ?? "";
  if (other === undefined || usual !== "") return table;

  // A column without a name holds either the times or the numbers of the rows.
  const [first] = table.rows();
  return isTime(first?.cell("ts")) ? table : table.timedBy(other);
}

/** yfinance repeats "Close" for each ticker. Named by their tickers, these are one column an asset. */
function withTickers(table: Table, lines: readonly Table[]): Table {
  const tickers = lines.find(({ columns }) => columns[0] === "Ticker")?.columns;
  if (tickers === undefined || table.columns.filter((name) => name === "Close").length < 2) return table;

  const names = table.columns.map((name, i) => (name === "Close" ? (tickers[i] ?? "") : ""));
  return table.withColumns(["open time", ...names.slice(1)]);
}
