import { keccakOf } from "../../lib/abi-words.ts";
import type { Hex } from "../../lib/hex.ts";
import { priceOrder } from "./cost.ts";
import type { Desk } from "./desk.ts";
import type { Failures } from "./failures.ts";
import type { Holdup } from "./holdup.ts";
import { readOffers } from "./offers.ts";
import type { Offer } from "./offers.ts";
import type { OutletReader, Outlets } from "./outlets.ts";
import { STEP_GAS } from "./planner.ts";
import type { DueLoan } from "./readings.ts";
import { findFeeUsd } from "./turns.ts";
import type { Findings, Turns } from "./turns.ts";

/** Each keeper raises each loan's rank by a share of its own up to this, so that rivals begin with different loans. */
const MOST_SHIFT = 0.25;
/** One failure in a block is usual in a crash. After so many, a loan goes behind the others. */
const SUSPECT_FAILURES = 2;

/** What can be repaid of the quoted loans, and what stands in the way of the others. Building a batch adds to it. */
export interface Survey extends Findings {
  readonly quoted: readonly DueLoan[];
  /** The loans with offers, the most urgent first. */
  readonly ranked: readonly Hex[];
  /** Those of them that get a batch's reserved places. */
  readonly passedOver: readonly Hex[];
  readonly outlets: Outlets;
  readonly holdups: Map<Hex, Holdup>;
  readonly trials: Map<Hex, boolean>;
}

/** The keeper that surveys, and what it remembers. */
export interface Surveyor {
  readonly account: Hex;
  readonly turns: Turns;
  readonly failures: Failures;
  readonly readOutlets: OutletReader;
}

/** Quotes the due loans whose turn it is, and reads where their collateral can go. */
export async function surveyLoans(
  loans: readonly DueLoan[],
  surveyor: Surveyor & { readonly block: bigint },
  desk: Desk,
): Promise<Survey> {
  const { turns, readOutlets, block } = surveyor;
  const quoted = turns.choose(loans, desk);
  const found = await readOffers(quoted, (borrower) => turns.find(borrower).attempts, desk);

  const holdups = new Map<Hex, Holdup>();
  const offers = new Map<Hex, readonly Offer[]>();
  for (const [borrower, answer] of found) {
    if ("reason" in answer) holdups.set(borrower, answer);
    else offers.set(borrower, answer);
  }

  const passedOver = turns.listPassedOver(quoted.filter(({ borrower }) => offers.has(borrower)));
  return {
    quoted,
    offers,
    ranked: rankLoans(offers, surveyor, desk),
    passedOver: passedOver.map(({ borrower }) => borrower),
    outlets: await readOutlets([...offers.values()].flat(), desk, block),
    holdups,
    trials: new Map(),
  };
}

/**
 * By the quoted fee for each dollar, after gas. The fee rises as a loan nears its liquidation, so the exchange's depth goes to
 * the most urgent loans, and a stranger gets to the front only by paying for it. Loans that have failed before come last.
 */
function rankLoans(offers: Survey["offers"], { account, turns, failures }: Surveyor, { cost }: Desk): Hex[] {
  const findRate = (offer: Offer): number =>
    (findFeeUsd(offer) - priceOrder(STEP_GAS, cost)) / offer.main.repaidUsd;

  const loans = [...offers].map(([borrower, own]) => {
    const shift = Number(keccakOf(account + borrower.slice(2)).slice(0, 6)) / 2 ** 16;
    const isSuspect = turns.find(borrower).hasFailed || failures.countOfLoan(borrower) >= SUSPECT_FAILURES;
    return { borrower, isSuspect, rank: Math.max(...own.map(findRate)) * (1 + MOST_SHIFT * shift) };
  });

  return loans
    .sort((a, b) => Number(a.isSuspect) - Number(b.isSuspect) || b.rank - a.rank)
    .map(({ borrower }) => borrower);
}
