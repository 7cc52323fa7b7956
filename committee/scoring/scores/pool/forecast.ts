import type { CallRules } from "../../../pool/liquidators.ts";
import { usdIn } from "../../../pool/loan.ts";
import type { Loan } from "../../../pool/loan.ts";
import { bundled } from "./bundles.ts";
import type { Bundle, Trading } from "./columns.ts";
import { HOURS } from "./paths.ts";
import { Simulation } from "./simulate.ts";
import type { Losses, Path } from "./simulate.ts";
import type { Fall, PoolForecast, Prospect, Range } from "./types.ts";

/** A lending pool's loans at a block, and who buys what is seized. */
export interface LoanBook {
  readonly loans: readonly Loan[];
  /** By asset number. */
  readonly selling: readonly Trading[];
  /** Aave's unless told. */
  readonly calls?: CallRules;
}

/** Largest borrowers that a forecast names. */
const NAMED = 5;
/** Paths after which whatever else the process does gets its turn. */
const PATHS_AT_ONCE = 50;

/** What a pool stands to lose within a day. */
export async function forecastLosses(book: LoanBook, paths: readonly Path[]): Promise<PoolForecast> {
  const loans = bundled(largestFirst(book.loans));
  const simulation = new Simulation(loans, book.selling, book.calls);
  const lostOf = new Float64Array(loans.length);
  const days: Day[] = [];
  for (const [i, path] of paths.entries()) {
    if (i % PATHS_AT_ONCE === 0) await new Promise((resume) => setTimeout(resume));
    const day = simulation.run(path);
    addLosses(lostOf, day);
    days.push(day);
  }
  const ofAsset = (_: unknown, asset: number): Prospect =>
    prospectOf(
      days,
      (usd) => usd[asset] ?? 0,
      ({ causedUsd }) => causedUsd[asset] ?? 0,
    );
  return {
    debtUsd: loans.reduce((sum, loan) => sum + ownDebtOf(loan), 0),
    pool: prospectOf(days, total, ({ newBadDebtUsd }) => newBadDebtUsd),
    byCollateral: book.selling.map(ofAsset),
    largest: largestOf(loans, lostOf),
  };
}

/** The share of paths with more new bad debt than so much. A guardian follows this. */
export const chanceOfLoss = ({ newBadDebtUsd }: Prospect, usd: number): number =>
  shareAbove(newBadDebtUsd, usd);

/** The share of paths on which the pool writes off more than so much. The ledger settles this. */
export const chanceOfWriteOff = ({ writtenOffUsd }: Prospect, usd: number): number =>
  shareAbove(writtenOffUsd, usd);

const shareAbove = (losses: Float64Array, usd: number): number =>
  losses.filter((lost) => lost > usd).length / losses.length;

/** What lasts of a path. */
type Day = Omit<Losses, "takenOf" | "lostOf">;

function addLosses(sums: Float64Array, { newBadDebtUsd, lostOf }: Losses): void {
  for (let loan = 0; loan < sums.length && newBadDebtUsd > 0; loan++)
    sums[loan] = (sums[loan] ?? 0) + (lostOf[loan] ?? 0);
}

function prospectOf(
  days: readonly Day[],
  of: (byAsset: Float64Array) => number,
  badDebtIn: (day: Day) => number,
): Prospect {
  const newBadDebtUsd = Float64Array.from(days, badDebtIn);
  const liquidatedUsd = Float64Array.from(days, (day) => of(day.liquidatedUsd));
  return {
    newBadDebtUsd,
    writtenOffUsd: Float64Array.from(days, (day) => of(day.writtenOffUsd)),
    liquidatedUsd: rangeOf(liquidatedUsd, 0.95),
    badDebtUsd: rangeOf(newBadDebtUsd, 0.99),
  };
}

function rangeOf(values: Float64Array, level: number): Range {
  const sorted = values.toSorted();
  return {
    expected: total(sorted) / sorted.length,
    worst: sorted[Math.ceil(level * sorted.length) - 1] ?? 0,
  };
}

function largestOf(loans: readonly Bundle[], lostOf: Float64Array): PoolForecast["largest"] {
  const all = total(lostOf);
  return [...lostOf.keys()]
    .filter((loan) => (lostOf[loan] ?? 0) > 0 && loans[loan]?.count === undefined)
    .sort((a, b) => (lostOf[b] ?? 0) - (lostOf[a] ?? 0))
    .slice(0, NAMED)
    .map((loan) => ({ borrower: loans[loan]?.borrower ?? "", share: (lostOf[loan] ?? 0) / all }));
}

/**
 * What each fall does if it comes within the hour and lasts for a day.
 * @param falls each with whether an asset falls; the others keep their prices
 */
export function fallTable(
  book: LoanBook,
  falls: readonly (Pick<Fall, "asset" | "fallBps"> & { readonly falling: readonly boolean[] })[],
): Fall[] {
  const simulation = new Simulation(largestFirst(book.loans), book.selling, book.calls);
  return falls.map(({ falling, ...fall }) => {
    const priceAt = (_: unknown, i: number) => (falling[i % falling.length] ? 1 - fall.fallBps / 10_000 : 1);
    const day = simulation.run(Float64Array.from({ length: HOURS * falling.length }, priceAt));
    return {
      ...fall,
      liquidatedUsd: total(day.liquidatedUsd),
      badDebtUsd: day.newBadDebtUsd,
      halfIn: fewestForHalf(day.newBadDebtUsd > 0 ? day.lostOf : day.takenOf),
    };
  });
}

function fewestForHalf(usd: Float64Array): number {
  let missing = total(usd) / 2;
  if (missing === 0) return 0;
  const sorted = usd.toSorted().reverse();
  return sorted.findIndex((one) => (missing -= one) <= 0) + 1;
}

/** Of those that owe something. Equal debts go by the borrower, so that the order of reading changes nothing. */
const largestFirst = (loans: readonly Loan[]): Loan[] =>
  loans
    .map((loan) => ({ loan, usd: usdIn(loan.debt) }))
    .filter(({ usd }) => usd > 0)
    .sort((a, b) => b.usd - a.usd || (a.loan.borrower < b.loan.borrower ? -1 : 1))
    .map(({ loan }) => loan);

/** What a borrower owes of the pool's own money. */
export const ownDebtOf = ({ debt, share = 1 }: Loan): number => usdIn(debt) * share;

const total = (values: Float64Array): number => values.reduce((sum, value) => sum + value, 0);
