import { deleveragerAbi } from "../lib/abi.ts";
import type { Hex } from "../lib/hex.ts";
import { readView } from "../market/views.ts";
import { LOANS_AT_ONCE, carryForward, readLoans } from "./readings.ts";
import type { DueLoan, Moment, Reading, UnreadableLoan } from "./readings.ts";

interface Entry {
  /** Null for an idle address, and for an unreadable loan. */
  readonly reading: Reading | null;
  readonly unreadable: UnreadableLoan | null;
  /** Unix seconds. */
  readonly readAt: number;
}

/** Of one request, which an endpoint gives some 30M gas. */
const BORROWERS_AT_ONCE = 2_000;
/** A look reads again at most so many loans that may be due, and so many others whose turn it is. */
const DUE_IN_A_LOOK = 200;
const OTHERS_IN_A_LOOK = 300;
/** A borrower's own change is noticed within this time, unless more are waiting than the looks can read. */
const REREAD_SECONDS = 60;
const REREAD_IDLE_SECONDS = 600;

/**
 * Who has opted in, and whose loan is due. Reading thousands of loans at every block would take too many requests. So a
 * loan's health is carried forward with the prices, and the loan is read again when that finds it due, or in its turn.
 * Anybody can opt in for the price of a transaction: addresses without a debt are idle.
 */
export class Watchlist {
  /** A loan is not worth a request while its fee is below this. */
  leastFeeUsd = 0;
  /** Addresses whose turn has come, and for which the last look had no room. */
  behind = 0;
  #entries = new Map<Hex, Entry | null>();
  #listedAt = -Infinity;

  /** Addresses with terms. */
  get count(): number {
    return this.#entries.size;
  }

  get hasLoans(): boolean {
    return [...this.#entries.values()].some((entry) => (entry?.reading ?? null) !== null);
  }

  get unreadable(): UnreadableLoan[] {
    return [...this.#entries.values()].flatMap((entry) => entry?.unreadable ?? []);
  }

  /** The debt of each loan under terms, at its last reading. */
  get debtsUsd(): [Hex, number][] {
    return [...this.#entries.keys()].flatMap((borrower): [Hex, number][] => {
      const debtUsd = this.#findDebtUsd(borrower);
      return debtUsd === null ? [] : [[borrower, debtUsd]];
    });
  }

  /** The loan has changed, so the next look reads it. */
  forget(borrower: Hex): void {
    if (this.#entries.has(borrower)) this.#entries.set(borrower, null);
  }

  /** The loans that the last readings and these prices find due, without a request. Those below a health of 1 too. */
  estimateDue({ reserves, now }: Pick<Moment, "reserves" | "now">): DueLoan[] {
    return [...this.#entries].flatMap(([borrower, entry]) => {
      const reading = entry?.reading ?? null;
      if (reading === null || reading.terms.expiry < now) return [];

      const loan = carryForward(borrower, reading, reserves);
      return loan.health < loan.trigger ? [loan] : [];
    });
  }

  /** Reads what is new, what may be due, and whose turn it is. */
  async refresh(moment: Moment): Promise<void> {
    await this.#list(moment);

    const asked = this.#choose(moment);
    const { readings, unreadable } = await readLoans(asked, moment);
    const unreadableLoans = new Map(unreadable.map((loan) => [loan.borrower, this.#recallDebt(loan)]));

    for (const borrower of asked)
      this.#entries.set(borrower, {
        reading: readings.get(borrower) ?? null,
        unreadable: unreadableLoans.get(borrower) ?? null,
        readAt: moment.now,
      });
  }

  #findDebtUsd(borrower: Hex): number | null {
    const entry = this.#entries.get(borrower);
    return (entry?.reading ?? entry?.unreadable)?.debtUsd ?? null;
  }

  /** A debt whose own price is missing is taken to be what it was at the last reading. */
  #recallDebt({ borrower, debtUsd }: UnreadableLoan): UnreadableLoan {
    return { borrower, debtUsd: debtUsd ?? this.#findDebtUsd(borrower) };
  }

  /** A revocation and an opt-in together leave the count as it was, so the list is also read in its turn. */
  async #list({ served, borrowers, now, at }: Moment): Promise<void> {
    if (borrowers === this.#entries.size && Math.abs(now - this.#listedAt) < REREAD_SECONDS) return;

    const entries = new Map<Hex, Entry | null>();
    for (let start = 0; start < borrowers; start += BORROWERS_AT_ONCE) {
      const page = deleveragerAbi.at(served.deleverager).borrowers(start, start + BORROWERS_AT_ONCE);
      for (const borrower of await readView(page, at))
        entries.set(borrower, this.#entries.get(borrower) ?? null);
    }

    this.#entries = entries;
    this.#listedAt = now;
  }

  #choose(moment: Moment): Hex[] {
    const findTurn = (borrower: Hex): number => {
      const { reading = null, unreadable = null, readAt = 0 } = this.#entries.get(borrower) ?? {};
      return readAt + (reading === null && unreadable === null ? REREAD_IDLE_SECONDS : REREAD_SECONDS);
    };
    const sortByTurn = (borrowers: Hex[]): Hex[] => borrowers.sort((a, b) => findTurn(a) - findTurn(b));

    const all = [...this.#entries.keys()];
    const unread = all.filter((borrower) => this.#entries.get(borrower) === null);
    const due = this.estimateDue(moment).filter(
      ({ borrower, feeUsd }) =>
        feeUsd >= this.leastFeeUsd && this.#entries.get(borrower)?.readAt !== moment.now,
    );
    const chosen = new Set([
      ...unread,
      ...sortByTurn(due.map(({ borrower }) => borrower)).slice(0, DUE_IN_A_LOOK),
    ]);

    const late = sortByTurn(
      all.filter((borrower) => !chosen.has(borrower) && findTurn(borrower) <= moment.now),
    );

    this.behind = Math.max(0, late.length - OTHERS_IN_A_LOOK);
    // A book that fits into one request is read whole at every look.
    return all.length <= LOANS_AT_ONCE ? all : [...chosen, ...late.slice(0, OTHERS_IN_A_LOOK)];
  }
}
