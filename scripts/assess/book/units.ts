/** A way to write a ratio: a column is in it if its median is at most `upTo`. */
export interface Unit {
  readonly upTo: number;
  readonly words?: string;
  readonly read: (value: number) => number;
}

export const WAD = 1e18;

const THRESHOLDS: readonly Unit[] = [
  { upTo: 1, read: (value) => value },
  { upTo: 100, words: "per cent", read: (value) => value / 100 },
  { upTo: 1e9, words: "basis points", read: (value) => value / 10_000 },
  { upTo: Infinity, words: "units of 1e18", read: (value) => value / WAD },
];

const BONUSES: readonly Unit[] = [
  { upTo: 0.5, words: "what is paid on top: 0.05 is 5 %", read: (value) => (100 + value * 100) / 100 },
  // Aave gives 0 for an asset that is no collateral.
  { upTo: 1.5, read: (value) => value || 1 },
  { upTo: 50, words: "per cent on top: 5 is 5 %", read: (value) => (100 + value) / 100 },
  { upTo: 150, words: "per cent: 105 is 5 % on top", read: (value) => value / 100 || 1 },
  { upTo: 5_000, words: "basis points on top: 500 is 5 %", read: (value) => (10_000 + value) / 10_000 },
  { upTo: 1e15, words: "basis points: 10500 is 5 % on top", read: (value) => value / 10_000 || 1 },
  { upTo: WAD / 2, words: "units of 1e18 on top: 5e16 is 5 %", read: (value) => (WAD + value) / WAD },
  { upTo: Infinity, words: "units of 1e18: 1.05e18 is 5 % on top", read: (value) => value / WAD || 1 },
];

const UNITS = { threshold: THRESHOLDS, bonus: BONUSES };

export type Ratio = keyof typeof UNITS;

/** Of more different cells than this, the first tell the unit. */
const MOST_CELLS = 10_000;

export const withoutPercent = (text: string): string =>
  text.endsWith("%") ? text.slice(0, -1).trim() : text;

/** A cell is a slice that keeps the file's text in memory; this does not. */
export const copyOf = (cell: string): string => Buffer.from(cell).toString();

/** Finds the unit of a column of ratios from its cells. */
export class UnitFinder {
  readonly #counts = new Map<string, number>();
  #hasSigns = false;

  show(text: string): void {
    this.#hasSigns ||= text.endsWith("%");
    const count = this.#counts.get(text);
    if (count !== undefined) this.#counts.set(text, count + 1);
    else if (this.#counts.size < MOST_CELLS && text.length < 100) this.#counts.set(copyOf(text), 1);
  }

  /** Undefined where no unit fits. */
  unitOf(ratio: Ratio, read: (text: string) => number | string): Unit | undefined {
    const cells = Array.from(this.#counts, ([text, count]) => ({ value: read(withoutPercent(text)), count }))
      .flatMap(({ value, count }) => (typeof value === "number" && value !== 0 ? { value, count } : []))
      .sort((a, b) => a.value - b.value);
    let below = cells.reduce((sum, { count }) => sum + count, 0) >> 1;
    const median = cells.find(({ count }) => (below -= count) < 0)?.value ?? 1;
    return UNITS[ratio].find(
      ({ upTo, words = "" }) => median <= upTo && (!this.#hasSigns || words.startsWith("per cent")),
    );
  }
}
