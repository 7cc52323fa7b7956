import { brokenAt, MarketDataError } from "./errors.ts";
import { MomentReader, NumberReader } from "./cells.ts";
import { records } from "./records.ts";
import type { CsvRecord } from "./records.ts";

const DELIMITERS = [",", ";", "\t", "|"];
/** Lines that may stand above the header: a title, a source, a spreadsheet's "sep=;". */
const MAX_TITLE_LINES = 10;

/** Names that exchanges and data sites give to the time of a row, the surest first. */
const TIMES = [
  "ts",
  "unix",
  "unixtimestamp",
  "opentime",
  "timeopen",
  "timeperiodstart",
  "starttime",
  "timestamp",
  "time",
  "datetime",
  "date",
  "snappedat",
  "gmttime",
  "hour",
];

/** What Yahoo and Dune write into an empty cell. */
const NO_PRICE = ["null", "<nil>"];

/** One row of a table. Its readers throw MarketDataError with file, line, cause and way out. */
export class Row {
  readonly line: number;
  readonly #cells: readonly string[];
  readonly #table: Table;

  constructor(table: Table, { line, cells }: CsvRecord) {
    this.line = line;
    this.#cells = cells;
    this.#table = table;
  }

  get path(): string {
    return this.#table.path;
  }

  /** The cell as text; "" where it is empty or the table has no such column. */
  cell(column: string): string {
    return this.cellAt(this.#table.indexOf(column));
  }

  cellAt(place: number | undefined): string {
    return place === undefined ? "" : (this.#cells[place] ?? "");
  }

  /** The cell as a finite number; undefined where it is empty. */
  number(column: string): number | undefined {
    const text = this.cell(column);
    if (text === "") return undefined;
    const value = this.#table.numbers.read(text);
    if (typeof value === "number") return value;
    throw this.#wrong(column, `${value}; correct the cell, or leave it empty where nothing is known`);
  }

  /** The cell as a price, which is above zero; undefined where it is empty. */
  price(column: string): number | undefined {
    const value = NO_PRICE.includes(this.cell(column)) ? undefined : this.number(column);
    if (value === undefined || value > 0) return value;
    throw this.#wrong(column, "is no price; correct the cell, or leave it empty where there was no trade");
  }

  /** The text of a time. A time of day alone belongs to the row's date. */
  timeIn(column: string): string {
    const [text, date] = [this.cell(column), column === "ts" ? this.cell("date") : ""];
    const clock = date === "" ? undefined : [text, this.cell("hour")].find((one) => /^\d\d?:\d\d/.test(one));
    return clock === undefined || date.includes(":") ? text : `${date} ${clock}`;
  }

  /** The cell as unix seconds. */
  moment(column = "ts"): number {
    const value = this.#table.momentsOf(column).read(this.timeIn(column));
    if (typeof value === "number") return value;
    throw this.#wrong(column, value);
  }

  fault(why: string): MarketDataError {
    return brokenAt(this.#table.path, this.line, why);
  }

  #wrong(column: string, why: string): MarketDataError {
    return this.fault(`"${this.cell(column)}" in column "${column}" ${why}`);
  }
}

/** A CSV file of market data, packed or not, whatever its encoding, separator, quotation marks and decimal sign. */
export class Table {
  readonly path: string;
  readonly columns: readonly string[];
  readonly numbers: NumberReader;
  readonly delimiter: string;
  readonly #headerLine: number;
  readonly #indices = new Map<string, number | undefined>();
  readonly #moments = new Map<string, MomentReader>();

  private constructor(path: string, delimiter: string, header: CsvRecord) {
    this.path = path;
    this.columns = header.cells;
    this.numbers = new NumberReader(delimiter);
    this.delimiter = delimiter;
    this.#headerLine = header.line;
  }

  /**
   * Opens a file by the columns that it must have; "ts" stands for any usual name of a time. `headless` names the
   * columns of a file that begins with a time instead of a header.
   */
  static open(path: string, needed: readonly string[], headless?: readonly string[]): Table {
    const tried = Table.candidates(path);
    const whole = tried.flat().find((table) => needed.every((column) => table.indexOf(column) !== undefined));
    if (whole !== undefined) return whole;
    const bare = tried.map((tables) => tables.find(({ columns }) => columns.length > 1)).find(beginsWithTime);
    if (headless === undefined || bare === undefined)
      throw missing(path, needed, tried.flat(), tried[0]?.[0]?.columns.join(","));
    return bare.withoutHeader(headless);
  }

  /** The same file with its header as the first row, and with `names` for its first columns. */
  withoutHeader(names: readonly string[]): Table {
    const cells = this.columns.map((_, i) => names[i] ?? `column ${i + 1}`);
    return new Table(this.path, this.delimiter, { line: this.#headerLine - 1, cells });
  }

  /** The same rows under other names. */
  withColumns(names: readonly string[]): Table {
    return new Table(this.path, this.delimiter, { line: this.#headerLine, cells: [...names] });
  }

  /** The same rows, with "ts" standing for `column`. */
  timedBy(column: string): Table {
    const table = this.withColumns(this.columns);
    table.#indices.set("ts", this.indexOf(column));
    return table;
  }

  /** For each separator, the file under each of its first lines as the header. */
  static candidates(path: string): Table[][] {
    return DELIMITERS.map((delimiter) =>
      headersIn(path, delimiter).map((header) => new Table(path, delimiter, header)),
    );
  }

  /** Where a column stands: by its exact name, else whatever the case of its letters. */
  indexOf(column: string): number | undefined {
    if (!this.#indices.has(column)) this.#indices.set(column, placeOf(this.columns, column));
    return this.#indices.get(column);
  }

  momentsOf(column: string): MomentReader {
    const known = this.#moments.get(column) ?? new MomentReader(() => this.#times(column));
    this.#moments.set(column, known);
    return known;
  }

  *#times(column: string): Generator<string> {
    for (const row of this.rows()) yield row.timeIn(column);
  }

  /** The rows below the header. Each call reads the file again, and keeps none of them. */
  *rows(): Generator<Row> {
    const width = this.columns.length;
    for (const record of records(this.path, this.delimiter)) {
      if (record.line <= this.#headerLine) continue;
      const { line, cells } = record;
      if (cells.length < width || cells.slice(width).some((cell) => cell !== "")) {
        const hint = cells.length > width ? "; numbers with a decimal comma need quotation marks" : "";
        throw brokenAt(
          this.path,
          line,
          `the row has ${cells.length} cells and the header ${width}; complete or delete the row${hint}`,
        );
      }
      yield new Row(this, record);
    }
  }
}

/** The first records of a file, of which one is its header. */
function headersIn(path: string, delimiter: string): CsvRecord[] {
  const first: CsvRecord[] = [];
  for (const record of records(path, delimiter)) {
    if (first.push(record) > MAX_TITLE_LINES) break;
  }
  return [...stackedHeader(first), ...first];
}

/**
 * The one header of a table that pandas wrote with tickers below its fields, as yfinance does. Either the rows are
 * `Price,Close`, `Ticker,ETH-USD` and `Datetime,`, or they are `Datetime,Close` and `,ETH-USD`.
 */
function stackedHeader([first, second, third]: readonly CsvRecord[]): CsvRecord[] {
  if (first === undefined || second === undefined) return [];
  const fields = [first, second].find(({ cells }) => cells[0] === "Price");
  const [time = "", ...empty] = third?.cells ?? [];
  if (fields !== undefined && third !== undefined && empty.join("") === "")
    return [{ line: third.line, cells: [time, ...fields.cells.slice(1)] }];
  const isTickers = second.cells[0] === "" && second.cells.every((cell) => /^$|^[A-Z\d]+-[A-Z]+$/.test(cell));
  return isTickers ? [{ line: second.line, cells: first.cells }] : [];
}

const plain = (name: string): string => name.toLowerCase().replaceAll(/[\s_]|\(?utc\)?$/g, "");

function placeOf(columns: readonly string[], column: string): number | undefined {
  const exact = columns.indexOf(column);
  if (exact >= 0) return exact;
  const names = columns.map(plain);
  const aliases = column === "ts" ? TIMES : [plain(column)];
  const found = aliases.map((name) => names.indexOf(name)).find((place) => place >= 0);
  // pandas writes an index without a name.
  return found ?? (column === "ts" && columns[0] === "" && names.length > 1 ? 0 : undefined);
}

const beginsWithTime = (table: Table | undefined): boolean =>
  typeof new MomentReader().read(table?.columns[0] ?? "") === "number";

function missing(
  path: string,
  needed: readonly string[],
  opened: readonly Table[],
  firstLine: string | undefined,
): MarketDataError {
  if (firstLine === undefined)
    return new MarketDataError("DATA_BROKEN", `${path} is empty: name another file.`);
  const lacks = (table: Table): string[] => needed.filter((column) => table.indexOf(column) === undefined);
  const nearest = opened.toSorted((a, b) => lacks(a).length - lacks(b).length)[0];
  const absent = (nearest === undefined ? needed : lacks(nearest)).map((column) => `"${column}"`).join(", ");
  const first = firstLine.slice(0, 80);
  const message = `${path} has no column ${absent}: its first line is ${JSON.stringify(first)}. docs/data.md says what the file must hold.`;
  return new MarketDataError("DATA_COLUMN_MISSING", message, { path, needed });
}

/**
 * The rows of a file, each once. Two that have the same keys and differ in a column that is read contradict each other:
 * throws MarketDataError with both lines. Without keys every row counts.
 */
export function readRows(path: string, columns: readonly string[], keys: readonly string[]): Row[] {
  const rows = Table.open(path, columns).rows();
  if (keys.length === 0) return [...rows];
  const known = new Map<string, Row>();
  for (const row of rows) {
    const key = keys.map((column) => row.cell(column)).join("|");
    const before = known.get(key);
    if (before === undefined) {
      known.set(key, row);
      continue;
    }
    const differs = columns.find((column) => before.cell(column) !== row.cell(column));
    if (differs === undefined) continue;
    const names = keys.map((column) => `${column} ${row.cell(column)}`).join(", ");
    throw row.fault(
      `${differs} is "${row.cell(differs)}" for ${names}, and "${before.cell(differs)}" in line ${before.line}; delete the row that is wrong`,
    );
  }
  return [...known.values()];
}
