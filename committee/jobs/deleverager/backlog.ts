import type { Clock } from "../../lib/clock.ts";
import type { Hex } from "../../lib/hex.ts";
import { usd } from "../../lib/words.ts";
import { explainHoldup, isBlocking, isDueToFeeCap, isLasting, isUnpaid } from "./holdup.ts";
import type { Holdup } from "./holdup.ts";
import type { DueLoan, UnreadableLoan } from "./readings.ts";

/** Anybody can open a smaller loan, or a healthier one with a high trigger, only to make the check fail (K7). */
export const LEAST_SERIOUS_USD = 1_000;
const MOST_HEALTH = 1.3;
/** Or one whose fee could never pay for a flash loan and a sale. */
const LEAST_COST_BPS = 20;
/** A loan is overdue once it has been due for this long, and for so many looks. */
const OVERDUE_MS = 60_000;
const OVERDUE_LOOKS = 3;
/** Until a loan has fallen so far towards liquidation, waiting for its fee to rise is as intended. */
const PATIENT_FALL = 0.5;
/** A blocked loan is quoted again after this time. */
const REST_MS = 30_000;

const ROUTELESS = new Set<Holdup["reason"] | undefined>(["NoRoute", "CapitalLimit", "UnknownCost"]);
const UNQUOTED: Holdup = { reason: "Unquoted", names: [] };

export const isSerious = ({ debtUsd, health }: Pick<DueLoan, "debtUsd" | "health">): boolean =>
  debtUsd >= LEAST_SERIOUS_USD && health < MOST_HEALTH;

/** How far a loan has fallen from its trigger towards liquidation, from 0 to 1. Its fee rises with that. */
export const measureFall = ({ health, trigger }: DueLoan): number => (trigger - health) / (trigger - 1);

interface Entry {
  readonly loan: DueLoan;
  readonly holdup: Holdup | null;
  readonly dueSince: number;
  readonly looks: number;
  readonly judgedAt: number;
}

/** How many loans are in each state. Overdue and blocked ones are among the due ones; unreadable ones may be due. */
export interface Tally {
  readonly due: number;
  readonly overdue: number;
  readonly blocked: number;
  readonly unreadable: number;
}

/** The loans that are due and not repaid, and those that may be. */
export class Backlog {
  /** A loan is too small to count while its largest possible fee is below this. */
  leastFeeUsd = 0;
  readonly #clock: Pick<Clock, "now">;
  #entries = new Map<Hex, Entry>();
  /** The largest first. */
  #unreadable: readonly UnreadableLoan[] = [];

  constructor(clock: Pick<Clock, "now">) {
    this.#clock = clock;
  }

  get tally(): Tally {
    const due = [...this.#entries.values()].filter(({ holdup }) => holdup?.reason !== "NotDue");
    return {
      due: due.length,
      overdue: this.#findOverdue().length,
      blocked: this.#findBlocked().length,
      unreadable: this.#unreadable.length,
    };
  }

  /** How many due loans do not fit the endpoint's cap on fees, alone or in a batch that would pay. */
  get overCap(): number {
    return [...this.#entries.values()].filter(({ holdup }) => holdup !== null && isDueToFeeCap(holdup))
      .length;
  }

  get lacksRoute(): boolean {
    return [...this.#entries.values()].some(({ holdup }) => ROUTELESS.has(holdup?.reason));
  }

  /** Whether a loan of any size is blocked or overdue, and why; null where it is neither. */
  findDelay(borrower: Hex): { readonly isBlocked: boolean; readonly holdup: Holdup | null } | null {
    const entry = this.#entries.get(borrower);
    if (entry === undefined || !(isBlocked(entry) || this.#isOverdue(entry))) return null;
    return { isBlocked: isBlocked(entry), holdup: entry.holdup };
  }

  /** Whether a recent look found that no fee would help the loan. */
  isResting(borrower: Hex): boolean {
    const { holdup = null, judgedAt = 0 } = this.#entries.get(borrower) ?? {};
    return holdup !== null && isLasting(holdup) && this.#clock.now() - judgedAt < REST_MS;
  }

  /** Every loan is quoted again. */
  endRests(): void {
    for (const [borrower, entry] of this.#entries)
      this.#entries.set(borrower, { ...entry, judgedAt: -Infinity });
  }

  /** A loan that this look has not judged keeps a lasting holdup. Any other may be gone, so it is not repeated. */
  update(due: readonly DueLoan[], judged: ReadonlyMap<Hex, Holdup | null>): void {
    const now = this.#clock.now();
    const entries = due.map((loan): [Hex, Entry] => {
      const before = this.#entries.get(loan.borrower);
      const holdup = judged.get(loan.borrower);
      const kept = before?.holdup != null && isLasting(before.holdup) ? before.holdup : UNQUOTED;
      const goesOn = before !== undefined && before.holdup?.reason !== "NotDue";

      const entry = {
        loan,
        holdup: holdup === undefined ? kept : holdup,
        judgedAt: holdup === undefined ? (before?.judgedAt ?? -Infinity) : now,
        dueSince: goesOn ? before.dueSince : now,
        looks: goesOn ? before.looks + 1 : 1,
      };
      return [loan.borrower, entry];
    });
    this.#entries = new Map(entries);
  }

  /** A loan whose debt is unknown counts as a large one. */
  noteUnreadable(loans: readonly UnreadableLoan[]): void {
    const findSize = ({ debtUsd }: UnreadableLoan): number => debtUsd ?? LEAST_SERIOUS_USD;

    this.#unreadable = loans
      .filter((loan) => findSize(loan) >= LEAST_SERIOUS_USD)
      .sort((a, b) => findSize(b) - findSize(a));
  }

  /** The loan was repaid, so its time starts anew if it is still due. */
  remove(borrower: Hex): void {
    this.#entries.delete(borrower);
  }

  /** A sentence for each kind of trouble, with its largest loan as the example. */
  describe(): string[] {
    const [blocked] = this.#findBlocked();
    const [overdue] = this.#findOverdue();
    const [unreadable] = this.#unreadable;

    const sentences: string[] = [];
    if (blocked !== undefined)
      sentences.push(`Due loans that cannot be repaid: ${this.tally.blocked}. ${describeEntry(blocked)}`);
    if (overdue !== undefined)
      sentences.push(`Loans that stay due: ${this.tally.overdue}. ${describeEntry(overdue)}`);
    if (unreadable !== undefined)
      sentences.push(
        `Loans whose health the pool cannot tell: ${this.tally.unreadable}, such as that of ${unreadable.borrower}. They cannot be repaid until the pool's oracle prices all of their assets again.`,
      );
    return sentences;
  }

  /** The largest first. */
  #findSerious(): Entry[] {
    const couldPay = ({ debtUsd, terms }: DueLoan): boolean =>
      (debtUsd * (terms.maxFeeBps - LEAST_COST_BPS)) / 10_000 >= this.leastFeeUsd;

    return [...this.#entries.values()]
      .filter(({ loan }) => isSerious(loan) && couldPay(loan))
      .sort((a, b) => b.loan.debtUsd - a.loan.debtUsd);
  }

  #findBlocked(): Entry[] {
    return this.#findSerious().filter(isBlocked);
  }

  #findOverdue(): Entry[] {
    return this.#findSerious().filter((entry) => this.#isOverdue(entry));
  }

  #isOverdue({ loan, holdup, dueSince, looks }: Entry): boolean {
    if (holdup !== null && (isLasting(holdup) || isBlocking(holdup))) return false;

    const isLong = this.#clock.now() - dueSince >= OVERDUE_MS && looks >= OVERDUE_LOOKS;
    return isLong && (holdup === null || !isUnpaid(holdup) || measureFall(loan) >= PATIENT_FALL);
  }
}

const isBlocked = ({ holdup }: Entry): boolean => holdup !== null && isBlocking(holdup);

function describeEntry({ loan, holdup }: Entry): string {
  const reason = explainHoldup(holdup);
  return `The largest is that of ${loan.borrower}, ${usd(Math.round(loan.debtUsd))} at a health of ${loan.health.toFixed(3)}: ${reason}.`;
}
