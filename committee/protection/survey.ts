import { keccakOf } from "../lib/abi-words.ts";
import type { Hex } from "../lib/hex.ts";
import { priceOrder } from "./cost.ts";
import type { Desk } from "./desk.ts";
import { findNamed, readOffers } from "./offers.ts";
import type { Holdup, Offer } from "./offers.ts";
import { readCurves } from "./order-books.ts";
import type { Curves } from "./order-books.ts";
import { STEP_GAS, listRoutes } from "./planner.ts";
import type { DueLoan } from "./readings.ts";

/** A look asks the contract for about so many quotes at most, which is three requests. */
const MOST_QUOTES = 120;
/** Each keeper raises each loan's rank by a share of its own up to this, so that rivals begin with different loans. */
const MOST_SHIFT = 0.25;

/** What can be repaid of the due loans, and what stands in the way of the others. */
export interface Survey {
  /** Those of each loan, in the order in which the loans are served. */
  readonly offers: readonly (readonly Offer[])[];
  readonly curves: Curves;
  readonly holdups: Map<Hex, Holdup>;
}

/** The keeper that surveys, and why it last left a loan unrepaid. */
interface Surveyor {
  readonly account: Hex;
  readonly findHoldup: (borrower: Hex) => Holdup | null;
}

/** Quotes the due loans, as many as a look has room for, and reads the exchange's pools for them. */
export async function surveyLoans(
  loans: readonly DueLoan[],
  surveyor: Surveyor,
  desk: Desk,
): Promise<Survey> {
  const ranked = rankLoans(loans, surveyor.account, desk);
  const chosen = chooseLoans(ranked, surveyor, desk);
  const found = await readOffers(
    ranked.filter((loan) => chosen.has(loan)),
    desk,
  );

  const holdups = new Map<Hex, Holdup>();
  const offers: (readonly Offer[])[] = [];
  for (const [borrower, answer] of found) {
    if ("reason" in answer) holdups.set(borrower, answer);
    else offers.push(answer);
  }

  return { offers, holdups, curves: await readCurves(listRoutes(offers.flat(), desk), desk.at) };
}

/**
 * By the fee for each dollar, after gas. The fee rises as a loan nears its liquidation, so the exchange's depth goes to the
 * most urgent loans, and a stranger gets to the front only by paying for it.
 */
function rankLoans(loans: readonly DueLoan[], account: Hex, { cost }: Desk): DueLoan[] {
  const findRank = ({ borrower, feeUsd, repaidUsd }: DueLoan): number => {
    const shift = Number(keccakOf(account + borrower.slice(2)).slice(0, 6)) / 2 ** 16;
    return ((feeUsd - priceOrder(STEP_GAS, cost)) / repaidUsd) * (1 + MOST_SHIFT * shift);
  };

  return loans
    .map((loan) => ({ loan, rank: findRank(loan) }))
    .sort((a, b) => b.rank - a.rank)
    .map(({ loan }) => loan);
}

/**
 * Groups of loans take turns: those with the same assets, and those that last had the same holdup. So any number of loans that
 * cannot be sold or are blocked hides no others (K4).
 */
function chooseLoans(ranked: readonly DueLoan[], { findHoldup }: Surveyor, { stocks }: Desk): Set<DueLoan> {
  const groups = Map.groupBy(ranked, ({ borrower, flags }) => {
    const holdup = findHoldup(borrower);
    return holdup === null ? flags : [holdup.reason, holdup.names[0]].join();
  });
  const inTurns = [...groups.values()]
    .flatMap((group) => group.map((loan, turn) => ({ loan, turn })))
    .sort((a, b) => a.turn - b.turn);

  const chosen = new Set<DueLoan>();
  let quotes = 0;
  for (const { loan } of inTurns) {
    if (quotes >= MOST_QUOTES) break;

    const { collaterals, debts } = findNamed(loan, stocks);
    quotes += collaterals.length * debts.length;
    chosen.add(loan);
  }
  return chosen;
}
