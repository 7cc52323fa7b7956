import type { Hex } from "../../lib/hex.ts";
import { priceOrder } from "./cost.ts";
import type { Desk } from "./desk.ts";
import type { Holdup } from "./holdup.ts";
import { findNamed } from "./offers.ts";
import type { Offer } from "./offers.ts";
import { MOST_PAIRS } from "./pairs.ts";
import { STEP_GAS } from "./planner.ts";
import type { DueLoan } from "./readings.ts";

/** A look quotes so many loans for having waited longest, whatever they promise (K8). */
export const LONGEST_WAITING = 30;
/** And it spends so many quotes on the loans that are likely to pay best. */
const QUOTES_BY_MERIT = 120;
/** A loan that would have paid, and found no room in so many looks, gets one of a batch's reserved places. */
const PATIENT_LOOKS = 2;
/** Every fourth of a batch's 32 places is reserved. */
const RESERVED_PLACES = 8;

/** What the keeper knows of a due loan from earlier looks. */
interface Turn {
  /** The look in which it was last quoted, or else fell due. */
  readonly since: number;
  /** The share of its promised fee that the last quote paid; null before the first quote. */
  readonly paidShare: number | null;
  /** Of the last quote. Null where the loan got into the batch. */
  readonly holdup: Holdup | null;
  /** Quotes that came to nothing. Each leads to another choice of the loan's assets. */
  readonly attempts: number;
  /** Looks in which it would have paid, but other loans had the room. */
  readonly passedOver: number;
  /** Its last simulation failed, or did not pay for its gas. */
  readonly hasFailed: boolean;
}

const FIRST_TURN = { paidShare: null, holdup: null, attempts: 0, passedOver: 0, hasFailed: false };

/** What one look has found out about the loans that it quoted. */
export interface Findings {
  readonly offers: ReadonlyMap<Hex, readonly Offer[]>;
  readonly holdups: ReadonlyMap<Hex, Holdup>;
  /** Whether the simulation of a loan succeeded and paid for its gas. */
  readonly trials: ReadonlyMap<Hex, boolean>;
}

export const findFeeUsd = ({ main }: Offer): number => main.repaidUsd * main.fee;

/** Decides which due loans a look quotes, and which of them have waited too long for a place in a batch (K8). */
export class Turns {
  #look = 0;
  #turns = new Map<Hex, Turn>();

  /** Begins a look. A loan that has just fallen due joins the end of the queue. */
  advance(due: readonly DueLoan[]): void {
    this.#look += 1;
    this.#turns = new Map(due.map(({ borrower }) => [borrower, this.find(borrower)]));
  }

  find(borrower: Hex): Turn {
    return this.#turns.get(borrower) ?? { ...FIRST_TURN, since: this.#look };
  }

  /** The loan's order was in a block, so it has had its turn, whatever came of it. */
  end(borrower: Hex): void {
    this.#turns.delete(borrower);
  }

  choose(loans: readonly DueLoan[], desk: Desk): DueLoan[] {
    // Of loans that have waited equally long the larger goes first, because a debt takes capital and a promise does not.
    const bySize = loans.toSorted((a, b) => b.debtUsd - a.debtUsd);
    const chosen = new Set([...this.listPassedOver(bySize), ...this.#chooseByMerit(bySize, desk)]);

    const others = bySize.filter((loan) => !chosen.has(loan));
    others.sort((a, b) => this.find(a.borrower).since - this.find(b.borrower).since);
    return [...chosen, ...others.slice(0, LONGEST_WAITING)];
  }

  /** The loans that get a batch's reserved places, the most often passed over first. */
  listPassedOver(loans: readonly DueLoan[]): DueLoan[] {
    const countLooks = ({ borrower }: DueLoan): number => {
      const { holdup, passedOver } = this.find(borrower);
      return holdup === null || holdup.reason === "Crowded" ? passedOver : 0;
    };

    return loans
      .filter((loan) => countLooks(loan) >= PATIENT_LOOKS)
      .sort((a, b) => countLooks(b) - countLooks(a) || b.debtUsd - a.debtUsd)
      .slice(0, RESERVED_PLACES);
  }

  note(quoted: readonly DueLoan[], { offers, holdups, trials }: Findings): void {
    for (const { borrower, feeUsd } of quoted) {
      const before = this.find(borrower);
      const holdup = holdups.get(borrower) ?? null;
      const isCrowded = holdup?.reason === "Crowded";
      const paidUsd = Math.max(0, ...(offers.get(borrower) ?? []).map(findFeeUsd));

      this.#turns.set(borrower, {
        since: this.#look,
        paidShare: feeUsd > 0 ? paidUsd / feeUsd : 0,
        holdup,
        attempts: before.attempts + (holdup === null || isCrowded ? 0 : 1),
        passedOver: trials.get(borrower) === false ? 0 : before.passedOver + (isCrowded ? 1 : 0),
        hasFailed: !(trials.get(borrower) ?? !before.hasFailed),
      });
    }
  }

  /** Groups take turns: new loans, and those that last had the same holdup. So many loans of one kind hide no others. */
  #chooseByMerit(bySize: readonly DueLoan[], { cost, stocks }: Desk): DueLoan[] {
    const findMerit = ({ borrower, feeUsd, repaidUsd }: DueLoan): number => {
      const { paidShare } = this.find(borrower);
      return paidShare === null ? 0 : (paidShare * feeUsd - priceOrder(STEP_GAS, cost)) / repaidUsd;
    };
    const groups = Map.groupBy(bySize, ({ borrower }) => {
      const { paidShare, holdup } = this.find(borrower);
      return paidShare === null ? "new" : [holdup?.reason, holdup?.names[0]].join();
    });
    const inTurns = [...groups.values()]
      .flatMap((group) =>
        group.sort((a, b) => findMerit(b) - findMerit(a)).map((loan, place) => ({ loan, place })),
      )
      .sort((a, b) => a.place - b.place);

    const chosen: DueLoan[] = [];
    let quotes = 0;
    for (const { loan } of inTurns) {
      if (quotes >= QUOTES_BY_MERIT) break;

      const { collaterals, debts } = findNamed(loan, stocks);
      quotes += Math.min(MOST_PAIRS, Math.max(1, collaterals.length * debts.length));
      chosen.push(loan);
    }
    return chosen;
  }
}
