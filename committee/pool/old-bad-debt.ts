import { toBeHex } from "ethers";
import type { Hex } from "../lib/hex.ts";
import { badDebtOf, usdIn } from "./loan.ts";
import type { Loan } from "./loan.ts";
import type { Priced } from "./reader.ts";
import type { Notes } from "./store.ts";

/** Loans with the assets that they name. */
export interface Loans {
  readonly assets: readonly Priced[];
  readonly loans: readonly Loan[];
}

/** A loan's bad debt in tokens of its largest debt; null where a price of the loan is missing. */
type Uncovered = { readonly asset: Hex; readonly tokens: number } | null;

/** What one reading saw of bad debt. */
export interface Sighting {
  /** Unix seconds. */
  readonly time: number;
  readonly loans: readonly (readonly [borrower: string, Uncovered])[];
  /** A loan that is not listed had no more bad debt than this. */
  readonly unlistedUsd: number;
}

export const DAY = 86_400;
const HOUR = 3_600;
/** Loans that are read at the block of a day before, and that a sighting lists. */
const MOST_LOANS = 500;
/** A loan is close to bad debt if a fall of its collateral by so much would give it some. */
const CLOSE = 0.05;
/** A sighting may be so much older than a day and still stand for the day before. */
const LATE = 3 * HOUR;
/** Sightings of so many hours are kept. */
const HOURS = 32;
/** An unlisted loan counts as solvent where its bad debt can have been no more than this part of today's, or than a dollar. */
const NEGLIGIBLE = 0.01;

const isPriced = ({ collateral, debt }: Loan, assets: readonly Priced[]): boolean =>
  [collateral, debt].every((side) => side.every(({ asset }) => (assets[asset]?.price ?? 0n) > 0n));

const coverOf = ({ collateral }: Loan): number =>
  collateral.reduce((sum, { usd, bonus }) => sum + usd / bonus, 0);

/** By bad debt, the largest first. All nodes take the same ones, in whatever order they found them. */
const worstFirst = (loans: readonly Loan[]): readonly Loan[] =>
  loans
    .map((loan) => ({ loan, bad: badDebtOf(loan), owed: usdIn(loan.debt) }))
    .sort((a, b) => b.bad - a.bad || b.owed - a.owed || (a.loan.borrower < b.loan.borrower ? -1 : 1))
    .map(({ loan }) => loan);

/** @param missingUsd debt of the pool that none of the loans has */
export function sightingOf({ assets, loans }: Loans, time: number, missingUsd: number): Sighting {
  const bad = worstFirst(loans.filter((loan) => badDebtOf(loan) > 0 || !isPriced(loan, assets)));
  const uncovered = (loan: Loan): Uncovered => {
    if (!isPriced(loan, assets)) return null;
    const largest = loan.debt.reduce((most, one) => (one.usd > most.usd ? one : most));
    const { asset, price } = assets[largest.asset] as Priced;
    return { asset, tokens: (badDebtOf(loan) / Number(price)) * 1e8 };
  };
  const next = bad[MOST_LOANS];
  return {
    time,
    loans: bad.slice(0, MOST_LOANS).map((loan) => [loan.borrower, uncovered(loan)]),
    unlistedUsd: Math.max(missingUsd, next === undefined ? 0 : badDebtOf(next)),
  };
}

/** Keeps the first and the last sighting of each hour, in places that later hours take over. */
export function keepSighting(notes: Notes<Sighting>, sighting: Sighting): void {
  const hour = Math.floor(sighting.time / HOUR);
  const placeOf = (second: number) => toBeHex(2 * (hour % HOURS) + second, 1) as Hex;
  const first = notes.all.get(placeOf(0));
  const place = placeOf(first !== undefined && Math.floor(first.time / HOUR) === hour ? 1 : 0);
  if ((notes.all.get(place)?.time ?? 0) <= sighting.time) notes.put(new Map([[place, sighting]]));
}

/** The loans that some borrowers had a day before, or all loans of then; null where the endpoints do not know. */
export type DayBefore = (Loans & { readonly isWhole?: true }) | null;

/**
 * Gives the loans that have bad debt, or nearly, their `oldBadDebtUsd`. The chain's own state of a day before comes first,
 * since all nodes find the same there; then this node's sightings.
 */
export async function withOldBadDebt(
  { assets, loans }: Loans,
  time: number,
  sightings: readonly Sighting[],
  readDayBefore: (borrowers: readonly Hex[]) => Promise<DayBefore>,
): Promise<readonly Loan[]> {
  const isClose = (loan: Loan) => usdIn(loan.debt) > (1 - CLOSE) * coverOf(loan) && isPriced(loan, assets);
  const close = worstFirst(loans.filter(isClose));
  if (close.length === 0) return loans;
  const then = await readDayBefore(close.slice(0, MOST_LOANS).map(({ borrower }) => borrower as Hex));
  const onChain = then === null ? undefined : lookUpIn(sightingOf(then, time - DAY, 0), assets);
  const remembered = recall(sightings, time, assets);
  const old = new Map(
    close.map((loan, place) => [
      loan,
      (place < MOST_LOANS || then?.isWhole === true ? onChain?.(loan) : undefined) ?? remembered(loan),
    ]),
  );
  return loans.map((loan) => {
    const oldBadDebtUsd = old.get(loan);
    return oldBadDebtUsd === undefined ? loan : { ...loan, oldBadDebtUsd };
  });
}

/** A loan's old bad debt at today's price; undefined where it is not known. */
type LookUp = (loan: Loan) => number | undefined;

function lookUpIn({ loans, unlistedUsd }: Sighting, assets: readonly Priced[]): LookUp {
  const listed = new Map(loans);
  return (loan) => {
    const found = listed.get(loan.borrower);
    if (found === undefined) return unlistedUsd <= Math.max(1, NEGLIGIBLE * badDebtOf(loan)) ? 0 : undefined;
    const price = assets.find(({ asset }) => asset === found?.asset)?.price ?? 0n;
    return found === null || price === 0n ? undefined : (found.tokens * Number(price)) / 1e8;
  };
}

/** What was seen a day ago. Without that, a loan that was seen solvent since has no old bad debt. */
function recall(sightings: readonly Sighting[], now: number, assets: readonly Priced[]): LookUp {
  const within = (after: number, until: number) =>
    sightings
      .filter(({ time }) => time > after && time <= until)
      .sort((a, b) => a.time - b.time)
      .map((one) => lookUpIn(one, assets));
  const [dayAgo, since] = [within(now - DAY - LATE, now - DAY).at(-1), within(now - DAY, now)];
  return (loan) => dayAgo?.(loan) ?? (since.some((seen) => seen(loan) === 0) ? 0 : undefined);
}
