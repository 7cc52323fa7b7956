import { basename } from "node:path";
import { findColumn, holdsCandles, isTime, MARKETS, namedEnd, openPrices, PRICES } from "./columns.ts";
import { MarketDataError } from "./errors.ts";
import { HourGrid } from "./hour-grid.ts";
import type { HourlyCloses } from "./hour-grid.ts";
import { endsBeforeTheHour, hourlyRows } from "./hourly-rows.ts";
import { HOUR_S } from "./hours.ts";
import { assetOfFile, dropSpelling, matchSymbols } from "./market-names.ts";
import { observedCloses } from "./observed-prices.ts";
import type { Row, Table } from "./table.ts";
import type { Times } from "./times-option.ts";

/** The rows of one asset in one file. */
interface Part {
  readonly table: Table;
  readonly asset: string;
  readonly column: string;
  readonly rows: () => Iterable<Row>;
}

/** Gathers hourly closes from files of any form. Its methods throw MarketDataError with file, cause and way out. */
export class PriceReader {
  readonly notices: string[] = [];
  readonly #now: number;
  readonly #times: Times | undefined;
  readonly #grid: HourGrid;
  /** Like files of an asset are placed together, because an hour may begin in one and end in the next. */
  readonly #observed = new Map<string, [Part, ...Part[]]>();
  /** Paths, by how their times were understood. */
  readonly #understood = new Map<string, Set<string>>();

  constructor(now: number, times: Times | undefined) {
    this.#now = now;
    this.#times = times;
    this.#grid = new HourGrid(now);
  }

  /** Reads the wanted assets that a file has, or else all of them. */
  readAssets(path: string, wanted?: readonly string[]): void {
    const table = openPrices(path);
    const column = findPriceColumn(table);

    if (column === undefined || findColumn(table, wanted ?? []) !== undefined) {
      this.#readColumns(table, this.#match(path, listAssetColumns(table), wanted));
      return;
    }

    const symbols = listSymbols(table);
    const asset = symbols.length > 1 ? undefined : assetOfFile(basename(path));

    if (asset !== undefined) this.#readPart({ table, asset, column, rows: () => table.rows() });
    else if (symbols.length > 0) this.#readSymbols(table, column, this.#match(path, symbols, wanted));
    else {
      const message = `${path} does not say which asset its prices are of: name it after its market, such as ETH-USD.csv, or add a column "symbol".`;
      throw new MarketDataError("DATA_COLUMN_MISSING", message, { path });
    }
  }

  /** Reads a file that must have an asset. If the file has one market, that is taken for it. */
  readAsset(path: string, asset: string): void {
    const table = openPrices(path);
    const column = findPriceColumn(table);
    const symbols = column === undefined ? table.columns.filter((name) => name !== "") : listSymbols(table);

    if (column !== undefined && symbols.length <= 1) {
      this.#readPart({ table, asset, column, rows: () => table.rows() });
      return;
    }

    const found = this.#match(path, symbols, [asset]);
    if (found.size === 0) {
      const message =
        column === undefined
          ? `${path} has no column "close" or "price", only ${symbols.join(", ")}: give the prices of ${asset} one of these two names.`
          : `${path} has both "${symbols.slice(0, 2).join('" and "')}" among its symbols, but not ${asset}: keep the rows of one asset.`;
      throw new MarketDataError(column === undefined ? "DATA_COLUMN_MISSING" : "DATA_BROKEN", message, {
        path,
      });
    }

    if (column === undefined) this.#readColumns(table, found);
    else this.#readSymbols(table, column, found);
  }

  /** The closes of all files, and one line for each way in which their times were understood. */
  finish(source: string): HourlyCloses & { readonly times: string[] } {
    for (const parts of this.#observed.values()) this.#placeObserved(parts);

    const times = [...this.#understood].map(([how, [first = "", ...others]]) => {
      const more = others.length === 0 ? "" : ` and ${others.length} more`;
      return `Times in ${first}${more}: ${how}.`;
    });
    return { ...this.#grid.cut(source), times };
  }

  #match(path: string, symbols: readonly string[], wanted?: readonly string[]): Map<string, string> {
    return matchSymbols(symbols, wanted, (notice) => this.notices.push(`${path}: ${notice}.`));
  }

  /** `columns` names the column of each asset. */
  #readColumns(table: Table, columns: ReadonlyMap<string, string>): void {
    this.#readCandles(table, () => table.rows(), columns);

    const units = [...table.momentsOf("ts").units].join(" and ");
    if (units !== "" && units !== "seconds")
      this.notices.push(`${table.path}: ts is in ${units}, and read so.`);
  }

  /** `symbols` names the symbol in the rows of each asset. */
  #readSymbols(table: Table, column: string, symbols: ReadonlyMap<string, string>): void {
    const market = findColumn(table, MARKETS) ?? "";
    const groups = new Map(
      [...symbols.values()].map((symbol): [string, Row[]] => [dropSpelling(symbol), []]),
    );
    for (const row of table.rows()) groups.get(dropSpelling(row.cell(market)))?.push(row);

    for (const [asset, symbol] of symbols)
      this.#readPart({ table, asset, column, rows: () => groups.get(dropSpelling(symbol)) ?? [] });

    // A file with none of the wanted assets gives no columns, and is not broken.
    const [first] = symbols.size === 0 ? table.rows() : [];
    if (first !== undefined) this.#grid.add(first.moment() - (first.moment() % HOUR_S), first, symbols);
  }

  #readPart(part: Part): void {
    const { table, asset, column, rows } = part;
    if (holdsCandles(table, column)) {
      this.#readCandles(table, rows, new Map([[asset, column]]));
      return;
    }

    const key = [asset, ...table.columns].join();
    const known = this.#observed.get(key);
    if (known === undefined) this.#observed.set(key, [part]);
    else known.push(part);
  }

  #readCandles(table: Table, rows: Part["rows"], columns: ReadonlyMap<string, string>): void {
    const { path } = table;
    // The data folder's own layout fixes what its times mean.
    const isLayout = basename(path).startsWith("prices_hourly_close.") && table.columns.includes("ts");
    const stated = namedEnd(table) ?? (isLayout ? "start" : this.#times);
    const isStampedAtClose = stated === "close" || endsBeforeTheHour(rows());

    for (const { opened, row } of hourlyRows({ path, rows }, this.#now, this.notices, isStampedAtClose))
      this.#grid.add(opened, row, columns);

    const doubt = stated === undefined ? "; if it is the end, add --times close" : "";
    const how = isStampedAtClose
      ? "end of the hour that its price closes"
      : `start of the hour that its price closes${doubt}`;
    this.#note(path, `each time is the ${how}`);
  }

  #placeObserved(parts: readonly [Part, ...Part[]]): void {
    const [{ table, asset, column }] = parts;
    const prices = { source: `${asset} in ${table.path}`, table, column, rows: rowsOf(parts) };
    const { rows, understood, decimals } = observedCloses(prices, this.#now, this.#times);

    const columns = new Map([[asset, column]]);
    for (const { opened, row } of rows) this.#grid.add(opened, row, columns, decimals);
    for (const part of parts) this.#note(part.table.path, understood);
  }

  #note(path: string, how: string): void {
    this.#understood.set(how, (this.#understood.get(how) ?? new Set<string>()).add(path));
  }
}

function* rowsOf(parts: readonly Part[]): Generator<Row> {
  for (const part of parts) yield* part.rows();
}

function findPriceColumn(table: Table): string | undefined {
  const { path, columns } = table;
  const column = findColumn(table, PRICES);
  if (column === undefined) return undefined;

  const name = columns[table.indexOf(column) ?? -1] ?? "";
  if (columns.indexOf(name) === columns.lastIndexOf(name)) return column;

  const message = `${path} has several columns "${name}": download one market a file.`;
  throw new MarketDataError("DATA_BROKEN", message, { path });
}

/** The columns of a file that has one for each asset, beside one or more of times. */
function listAssetColumns(table: Table): string[] {
  const [first] = table.rows();
  return table.columns.filter(
    (name, i) => name !== "" && i !== table.indexOf("ts") && !isTime(first?.cellAt(i)),
  );
}

/** The symbols of a file that has a row for each asset and time. */
function listSymbols(table: Table): string[] {
  const column = findColumn(table, MARKETS);
  if (column === undefined) return [];

  const symbols = new Set<string>();
  for (const row of table.rows()) symbols.add(row.cell(column));

  // Of one market's spellings, the longest has the separator that tells its asset.
  const byLength = [...symbols].sort((a, b) => b.length - a.length);
  const markets = Map.groupBy(byLength, dropSpelling);
  return [...symbols].filter((symbol) => markets.get(dropSpelling(symbol))?.[0] === symbol);
}
