import { MarketDataError } from "./errors.ts";
import { formatHour, HOUR_S } from "./hours.ts";
import type { Row } from "./table.ts";

/** Nothing here is older than bitcoin. */
const FIRST = Date.UTC(2009, 0) / 1000;

/** Hourly closes on an unbroken grid of hours; null where the source has no price. */
export interface HourlyCloses {
  /** Hour of the first close in unix seconds: the hour's open in the source plus 3,600. */
  readonly firstHour: number;
  readonly hours: number;
  readonly closes: ReadonlyMap<string, (number | null)[]>;
  /** Hours of the grid that the source has no row for. */
  readonly absentRows: number;
}

interface Column {
  /** Zero where there is none. */
  readonly closes: Float64Array;
  /** The row that each close comes from. */
  readonly origins: Pick<Row, "path" | "line">[];
}

/** Takes closes in any order and from any number of files, and finds two that contradict each other. */
export class HourGrid {
  readonly #columns = new Map<string, Column>();
  readonly #present: Uint8Array;

  /** `until`: the last moment, unix seconds, at which an hour may open. */
  constructor(until: number) {
    this.#present = new Uint8Array(Math.floor((until - FIRST) / HOUR_S) + 1);
  }

  /**
   * Takes the closes of a row for the hour that opens at `opened`; `columns` names them by asset. Throws MarketDataError
   * where another row has another close of the hour.
   */
  add(opened: number, row: Row, columns: ReadonlyMap<string, string>, decimals = 0): void {
    const at = (opened - FIRST) / HOUR_S;
    this.#present[at] = 1;
    const origin = { path: row.path, line: row.line };
    for (const [asset, name] of columns) {
      const { closes, origins } = this.#columnOf(asset);
      const known = closes[at] ?? 0;
      const close = (row.price(name) ?? 0) / 10 ** decimals;
      if (close === 0 || close === known) continue;
      const before = origins[at];
      if (before !== undefined) {
        const other = `line ${before.line}${before.path === row.path ? "" : ` of ${before.path}`}`;
        const hour = `${formatHour(opened)} (ts ${opened})`;
        throw row.fault(
          `${asset} is ${close} in the hour of ${hour}, and ${known} in ${other}; delete the row that is wrong`,
        );
      }
      closes[at] = close;
      origins[at] = origin;
    }
  }

  #columnOf(asset: string): Column {
    const column = this.#columns.get(asset) ?? {
      closes: new Float64Array(this.#present.length),
      origins: [],
    };
    this.#columns.set(asset, column);
    return column;
  }

  /** The hours from the first row to the last. Throws MarketDataError where `source`, a path, gave none. */
  cut(source: string): HourlyCloses {
    const [first, last] = [this.#present.indexOf(1), this.#present.lastIndexOf(1)];
    if (first < 0) {
      const message = `${source} has no row of a whole hour: name a file with prices.`;
      throw new MarketDataError("DATA_BROKEN", message, { source });
    }
    const closes = [...this.#columns].map(([symbol, column]): [string, (number | null)[]] => [
      symbol,
      Array.from(column.closes.subarray(first, last + 1), (close) => (close === 0 ? null : close)),
    ]);
    const hours = last + 1 - first;
    const rows = this.#present.reduce((sum, one) => sum + one, 0);
    return {
      firstHour: FIRST + (first + 1) * HOUR_S,
      hours,
      closes: new Map(closes),
      absentRows: hours - rows,
    };
  }
}
