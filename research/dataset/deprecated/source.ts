import { findFile } from "../../../scripts/market-data/file.ts";
import { readRows } from "../../../scripts/market-data/table.ts";
import type { Row } from "../../../scripts/market-data/table.ts";
import type { Series, SourceFile } from "../../monitors/sources/series.ts";

/** Counts faults by name while a file is read. */
export class FaultCounter {
  readonly #counts = new Map<string, number>();

  add(fault: string, count = 1): void {
    this.#counts.set(fault, (this.#counts.get(fault) ?? 0) + count);
  }

  list(): { fault: string; count: number }[] {
    return [...this.#counts].filter(([, count]) => count > 0).map(([fault, count]) => ({ fault, count }));
  }
}

/** A file and how its rows become series. Its first column is the moment of a row. */
interface ContextFile extends Omit<SourceFile, "build"> {
  /** When a row can be known, in words. */
  readonly delay: string;
  readonly build: (rows: readonly Row[], faults: FaultCounter) => ReadonlyMap<string, Series>;
}

/** The loader of an optional file: its series, and a report for dataset.json. Throws MarketDataError for a broken file. */
export const contextSource =
  ({ file, delay, columns, keys, build }: ContextFile) =>
  (folder: string) => {
    const path = findFile(folder, file);
    const rows = path === undefined ? [] : readRows(path, columns, keys);
    const moments = Float64Array.from(rows, (row) => row.moment(columns[0])).sort();
    const faults = new FaultCounter();
    const series = path === undefined ? new Map<string, Series>() : build(rows, faults);
    const span = { from: moments[0] ?? null, to: moments.at(-1) ?? null };
    const absent = path === undefined;
    return {
      path,
      series,
      report: { file, absent, rows: rows.length, ...span, delay, faults: faults.list() },
    };
  };

/** How many observations were taken out of a series. */
export const holesIn = ({ settled }: Series): number => settled.filter(({ value }) => value === null).length;

/** The loader of a file that the monitors read too. Its faults are the holes in its series. */
export const sharedSource = (source: SourceFile, delay: string): ReturnType<typeof contextSource> =>
  contextSource({
    ...source,
    delay,
    build(rows, faults) {
      const series = source.build(rows);
      for (const [name, one] of series) faults.add(`${name}: observations taken out`, holesIn(one));
      return series;
    },
  });
