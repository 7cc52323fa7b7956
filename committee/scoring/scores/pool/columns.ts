import type { Selling } from "../../../pool/liquidators.ts";
import { badDebtOf, usdIn } from "../../../pool/loan.ts";
import type { Loan } from "../../../pool/loan.ts";

/** How an asset sells, and where a path has its prices. An asset's number is the column of what it is worth. */
export interface Trading extends Selling {
  /** The column that the pool's oracle follows, if that is another: an oracle that follows a rate sees no discount. */
  readonly oracleColumn?: number;
  /** Set where nobody forecasts the asset. In each loan it then moves with the other side, and so causes no loss. */
  readonly isUnknown?: boolean;
}

/** A loan, or the sum of `count` loans that are alike. */
export type Bundle = Loan & { readonly count?: number };

/**
 * Liquidators have finished with a loan whose bad debt is this many times its collateral. So a dollar of collateral answers
 * for no more bad debt than that: a small gift to such a loan cannot make the loss look new, or the gift's fault.
 */
export const MOST_PER_COLLATERAL = 20;

/** The part of a loan's bad debt that is more than a day old. Where nobody knows, only what liquidators left behind is. */
export const oldBadDebtOf = (loan: Loan): number =>
  loan.oldBadDebtUsd ?? Math.max(0, badDebtOf(loan) - MOST_PER_COLLATERAL * usdIn(loan.collateral));

/**
 * What all loans hold, or what they owe, in columns of numbers: as objects they take three times as long, and in a crash a
 * node tries thousands of loans on hundreds of paths each round. Loan i has the entries from `starts[i]` to `starts[i + 1]`.
 */
export interface Entries {
  readonly starts: Uint32Array;
  readonly asset: Uint16Array;
  /** The columns of a path that say what an entry is worth, and what the pool's oracle takes it for. */
  readonly worthAt: Uint16Array;
  readonly oracleAt: Uint16Array;
  /** USD at the prices of now. */
  readonly usd: Float64Array;
}

/** Loans whose prices move alike. One ratio of prices says for all of them whether they can be in danger. */
export interface Group {
  readonly heldAt: readonly number[];
  readonly owedAt: readonly number[];
  /** Where each loan has one collateral and one debt: its first loan's entries. The ratio is exact then, else a lower bound. */
  readonly plain: { readonly held: number; readonly owed: number } | null;
  /** The highest `dueAt` of its loans. */
  dueAt: number;
}

export type Columns = ReturnType<typeof toColumns>;

export function toColumns(loans: readonly Bundle[], trading: readonly Trading[]) {
  const held = entriesOf(loans, "collateral", trading);
  const owed = entriesOf(loans, "debt", trading);
  const terms = loans.flatMap(({ collateral }) => collateral);
  const dueAt = columnOf(new Float64Array(loans.length), loans, dueRatioOf);
  const groups = groupsOf(held, owed, dueAt);
  return {
    held,
    owed,
    /** By entry of `held`. */
    threshold: columnOf(new Float64Array(terms.length), terms, ({ threshold }) => threshold),
    bonus: columnOf(new Float64Array(terms.length), terms, ({ bonus }) => bonus),
    gain: columnOf(new Float64Array(terms.length), terms, ({ gain }) => gain),
    /** By loan. */
    dueAt,
    count: columnOf(new Uint32Array(loans.length), loans, ({ count = 1 }) => count),
    share: columnOf(new Float64Array(loans.length), loans, ({ share = 1 }) => share),
    oldUsd: columnOf(new Float64Array(loans.length), loans, oldBadDebtOf),
    /** How much bad debt a dollar of the loan's collateral answers for: less where a gift may have met old bad debt. */
    answersFor: columnOf(new Uint8Array(loans.length), loans, (loan) =>
      loan.oldBadDebtUsd === undefined ? 1 : MOST_PER_COLLATERAL,
    ),
    ...groups,
    isPlain: Uint8Array.from(groups.group, (g) => Number(groups.groups[g]?.plain !== null)),
    /** Whether a call on the loan can pay for its gas. A large pool has many loans that are too small. */
    isWorthTaking: columnOf(new Uint8Array(loans.length), loans, ({ collateral, debt, count = 1 }) =>
      Number(
        collateral.some(
          ({ asset, gain }) => (usdIn(debt) / count) * (gain - 1) >= (trading[asset]?.gasUsd ?? 0),
        ),
      ),
    ),
  };
}

/** The price of collateral over that of debt, both relative to now, below which a loan is due or has bad debt. */
const dueRatioOf = ({ collateral, debt }: Loan): number =>
  usdIn(debt) / collateral.reduce((sum, one) => sum + one.usd * Math.min(one.threshold, 1 / one.bonus), 0);

function entriesOf(
  loans: readonly Loan[],
  side: "collateral" | "debt",
  trading: readonly Trading[],
): Entries {
  const starts = new Uint32Array(loans.length + 1);
  loans.forEach((loan, i) => (starts[i + 1] = (starts[i] ?? 0) + loan[side].length));
  const count = starts[loans.length] ?? 0;
  const [asset, worthAt, usd] = [new Uint16Array(count), new Uint16Array(count), new Float64Array(count)];
  let entry = 0;
  for (const loan of loans) {
    for (const one of loan[side]) {
      const others =
        trading[one.asset]?.isUnknown === true ? loan[side === "debt" ? "collateral" : "debt"] : undefined;
      asset[entry] = one.asset;
      worthAt[entry] = others?.toSorted((a, b) => b.usd - a.usd)[0]?.asset ?? one.asset;
      usd[entry++] = one.usd;
    }
  }
  return {
    starts,
    asset,
    worthAt,
    usd,
    oracleAt: worthAt.map((column) => trading[column]?.oracleColumn ?? column),
  };
}

function groupsOf(held: Entries, owed: Entries, dueAt: Float64Array) {
  const columnsOf = ({ worthAt, oracleAt }: Entries, from: number, to: number): number[] =>
    [...new Set([...worthAt.subarray(from, to), ...oracleAt.subarray(from, to)])].sort((a, b) => a - b);
  const groups: Group[] = [];
  const places = new Map<string, number>();
  const group = Uint32Array.from(dueAt, (due, loan) => {
    const [h, hEnd] = [held.starts[loan] ?? 0, held.starts[loan + 1] ?? 0];
    const [o, oEnd] = [owed.starts[loan] ?? 0, owed.starts[loan + 1] ?? 0];
    const isPlain = hEnd - h === 1 && oEnd - o === 1;
    const key = isPlain
      ? `${held.asset[h] ?? ""} ${held.worthAt[h] ?? ""} ${owed.worthAt[o] ?? ""}`
      : `${columnsOf(held, h, hEnd).join()}/${columnsOf(owed, o, oEnd).join()}`;
    const place = places.get(key) ?? groups.length;
    places.set(key, place);
    const own = (groups[place] ??= {
      heldAt: columnsOf(held, h, hEnd),
      owedAt: columnsOf(owed, o, oEnd),
      plain: isPlain ? { held: h, owed: o } : null,
      dueAt: 0,
    });
    if (due > own.dueAt) own.dueAt = due;
    return place;
  });
  return { groups, group };
}

/** The lowest price of a group's collaterals over the highest of its debts; `at` is where an hour begins in the prices. */
export function ratioOf(
  { heldAt, owedAt }: Group,
  low: Float64Array,
  high: Float64Array,
  at: number,
): number {
  let [held, owed] = [heldAt.length === 0 ? 0 : Infinity, 0];
  for (const column of heldAt) held = Math.min(held, low[at + column] ?? 1);
  for (const column of owedAt) owed = Math.max(owed, high[at + column] ?? 1);
  return held / owed;
}

/** An entry's price in the hour that begins at `at`, by one of its two columns. */
export const priceOf = (path: Float64Array, at: number, columns: Uint16Array, entry: number): number =>
  path[at + (columns[entry] ?? 0)] ?? 1;

/** As `from` of a typed array, which is several times slower. */
function columnOf<Column extends Float64Array | Uint32Array | Uint8Array, Item>(
  column: Column,
  items: readonly Item[],
  of: (item: Item) => number,
): Column {
  items.forEach((item, i) => (column[i] = of(item)));
  return column;
}
