import { setImmediate as nextTurn } from "node:timers/promises";
import { HOURS } from "./paths.ts";
import type { CallRules, Selling } from "../../pool/liquidators.ts";
import { Simulation } from "./simulate.ts";
import type { Loan } from "../../pool/loan.ts";
import type { Losses, Path } from "./simulate.ts";

/** A lending pool's loans at a block, and who buys what is seized. */
export interface LoanBook {
  readonly loans: readonly Loan[];
  /** By asset number. */
  readonly selling: readonly Selling[];
  /** Aave's unless told. */
  readonly calls?: CallRules;
}

/** What a day may bring, USD: the mean over all paths, and what only one path in so many exceeds. */
export interface Range {
  readonly expected: number;
  readonly worst: number;
}

export interface Prospect {
  /** Debt that the pool writes off, by path. */
  readonly writtenOffUsd: Float64Array;
  /** Worst: one day in twenty. */
  readonly liquidatedUsd: Range;
  /** Written off, or owed by loans worth less than their debt. Worst: one day in a hundred. */
  readonly badDebtUsd: Range;
}

export interface PoolForecast {
  readonly debtUsd: number;
  readonly pool: Prospect;
  /** By asset number: the losses on loans that hold most of that asset. */
  readonly byCollateral: readonly Prospect[];
  /** Who makes up most of the expected bad debt, the largest first, with the share of it. */
  readonly largest: readonly { readonly borrower: string; readonly share: number }[];
}

/** Largest borrowers that a forecast names. */
const NAMED = 5;
/** Paths after which whatever else the process does gets its turn. */
const PATHS_AT_ONCE = 20;

/** What a pool stands to lose within a day. */
export async function forecastLosses(book: LoanBook, paths: readonly Path[]): Promise<PoolForecast> {
  const loans = worthTaking(book);
  const simulation = new Simulation(loans, book.selling, book.calls);
  const lostOf = new Float64Array(loans.length);
  const days: Day[] = [];
  for (const [i, path] of paths.entries()) {
    if (i % PATHS_AT_ONCE === 0) await nextTurn();
    const { liquidatedUsd, writtenOffUsd, uncoveredUsd, ...day } = simulation.run(path);
    day.loans.forEach((loan, place) => {
      lostOf[loan] = (lostOf[loan] ?? 0) + (day.lostOf[place] ?? 0);
    });
    days.push({ liquidatedUsd, writtenOffUsd, uncoveredUsd });
  }
  return {
    debtUsd: book.loans.reduce((sum, loan) => sum + debtOf(loan), 0),
    pool: prospectOf(days, total),
    byCollateral: book.selling.map((_, asset) => prospectOf(days, (usd) => usd[asset] ?? 0)),
    largest: largestOf(loans, lostOf),
  };
}

/** The share of paths on which more than so much is written off. */
export const chanceOfLoss = ({ writtenOffUsd }: Prospect, usd: number): number =>
  writtenOffUsd.filter((lost) => lost > usd).length / writtenOffUsd.length;

/** What is kept of a path: the losses of single loans would fill the memory. */
type Day = Pick<Losses, "liquidatedUsd" | "writtenOffUsd" | "uncoveredUsd">;

function prospectOf(days: readonly Day[], of: (byAsset: Float64Array) => number): Prospect {
  const sumsOf = (what: keyof Day) => Float64Array.from(days, (day) => of(day[what]));
  const [writtenOffUsd, uncoveredUsd] = [sumsOf("writtenOffUsd"), sumsOf("uncoveredUsd")];
  return {
    writtenOffUsd,
    liquidatedUsd: rangeOf(sumsOf("liquidatedUsd"), 0.95),
    badDebtUsd: rangeOf(
      writtenOffUsd.map((usd, i) => usd + (uncoveredUsd[i] ?? 0)),
      0.99,
    ),
  };
}

function rangeOf(values: Float64Array, level: number): Range {
  const sorted = values.toSorted();
  return {
    expected: total(sorted) / sorted.length,
    worst: sorted[Math.ceil(level * sorted.length) - 1] ?? 0,
  };
}

function largestOf(loans: readonly Loan[], lostOf: Float64Array): PoolForecast["largest"] {
  const all = total(lostOf);
  return [...lostOf.keys()]
    .filter((loan) => (lostOf[loan] ?? 0) > 0)
    .sort((a, b) => (lostOf[b] ?? 0) - (lostOf[a] ?? 0))
    .slice(0, NAMED)
    .map((loan) => ({ borrower: loans[loan]?.borrower ?? "", share: (lostOf[loan] ?? 0) / all }));
}

export interface Fall {
  readonly fallBps: number;
  readonly liquidatedUsd: number;
  readonly badDebtUsd: number;
  /** The fewest loans that make up half of the bad debt; of what is liquidated where there is none. */
  readonly halfIn: number;
}

export const FALLS_BPS: readonly number[] = [1_000, 2_000, 3_000, 4_000];
/**
 * What each fall does if it comes within the hour and lasts for a day.
 * @param falling whether each asset falls; the others keep their prices
 */
export function fallTable(book: LoanBook, falling: readonly boolean[]): Fall[] {
  const simulation = new Simulation(worthTaking(book), book.selling, book.calls);
  return FALLS_BPS.map((fallBps) => {
    const prices = falling.map((falls) => (falls ? 1 - fallBps / 10_000 : 1));
    const day = simulation.run(Float64Array.from(new Array(HOURS).fill(prices).flat() as number[]));
    const badDebtUsd = total(day.writtenOffUsd) + total(day.uncoveredUsd);
    return {
      fallBps,
      liquidatedUsd: total(day.liquidatedUsd),
      badDebtUsd,
      halfIn: fewestForHalf(badDebtUsd > 0 ? day.lostOf : day.takenOf),
    };
  });
}

function fewestForHalf(usd: Float64Array): number {
  let missing = total(usd) / 2;
  if (missing === 0) return 0;
  const sorted = usd.toSorted().reverse();
  return sorted.findIndex((one) => (missing -= one) <= 0) + 1;
}

/**
 * The loans whose liquidation can pay for its gas, the largest debt first. Nobody touches the others, so the pool never writes
 * them off, and a large pool has ten times as many of them.
 */
const worthTaking = ({ loans, selling }: LoanBook): Loan[] =>
  loans
    .filter((loan) =>
      loan.collateral.some(
        ({ asset, gain }) => debtOf(loan) * (gain - 1) >= (selling[asset]?.gasUsd ?? Infinity),
      ),
    )
    .sort((a, b) => debtOf(b) - debtOf(a));

const debtOf = ({ debt }: Loan): number => debt.reduce((sum, { usd }) => sum + usd, 0);

const total = (values: Float64Array): number => values.reduce((sum, value) => sum + value, 0);
