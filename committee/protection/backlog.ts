import type { Clock } from "../lib/clock.ts";
import type { Hex } from "../lib/hex.ts";
import { usd } from "../lib/words.ts";
import type { Holdup } from "./offers.ts";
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

/** The holdups that no fee overcomes, and what they mean. */
const BLOCKS: Partial<Record<Holdup["reason"], (names: string) => string>> = {
  AssetStopped: () => "one of its assets is frozen, paused or disabled",
  LtvZero: (names) =>
    `Aave lets no collateral leave before ${names}, whose LTV is 0, and the terms do not let a keeper take that`,
  GracePeriod: () => "the pool is in a grace period",
  Alert: (names) => `a tripwire has tripped on ${names || "one of its assets"}`,
  NoRoute: (names) =>
    `no route sells ${names}, and the keeper has no capital that may buy it: see "deleverager.router" and "deleverager.capital"`,
  NoLiquidity: (names) =>
    `the pool has too little ${names} to pay out: the keeper's own tokens can replace a flash loan, but not a withdrawal`,
  Failed: (names) => `its repayment fails in the simulation (${names})`,
  Unread: () => "the deleverager cannot quote it",
};

const WAITS: Partial<Record<Holdup["reason"], (names: string) => string>> = {
  Price: (names) => `the exchange pays too little for ${names}`,
  TooSmall: () => "its fee does not pay for the gas",
};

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

  get lacksRoute(): boolean {
    return [...this.#entries.values()].some(({ holdup }) => holdup?.reason === "NoRoute");
  }

  findHoldup(borrower: Hex): Holdup | null {
    return this.#entries.get(borrower)?.holdup ?? null;
  }

  /** Whether a recent look found that no fee would help the loan. */
  isResting(borrower: Hex): boolean {
    const { holdup = null, judgedAt = 0 } = this.#entries.get(borrower) ?? {};
    const isHopeless = holdup !== null && (holdup.reason in BLOCKS || holdup.reason === "NotDue");
    return isHopeless && this.#clock.now() - judgedAt < REST_MS;
  }

  /** Every loan is quoted again. */
  endRests(): void {
    for (const [borrower, entry] of this.#entries)
      this.#entries.set(borrower, { ...entry, judgedAt: -Infinity });
  }

  /** A loan that this look has not judged keeps the holdup that it had. */
  update(due: readonly DueLoan[], judged: ReadonlyMap<Hex, Holdup | null>): void {
    const now = this.#clock.now();
    const entries = due.map((loan): [Hex, Entry] => {
      const before = this.#entries.get(loan.borrower);
      const holdup = judged.get(loan.borrower);
      const goesOn = before !== undefined && before.holdup?.reason !== "NotDue";

      const entry = {
        loan,
        holdup: holdup === undefined ? (before?.holdup ?? null) : holdup,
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
    const isSerious = ({ debtUsd, health, terms }: DueLoan): boolean =>
      debtUsd >= LEAST_SERIOUS_USD &&
      health < MOST_HEALTH &&
      (debtUsd * (terms.maxFeeBps - LEAST_COST_BPS)) / 10_000 >= this.leastFeeUsd;

    return [...this.#entries.values()]
      .filter(({ loan, holdup }) => holdup?.reason !== "NotDue" && isSerious(loan))
      .sort((a, b) => b.loan.debtUsd - a.loan.debtUsd);
  }

  #findBlocked(): Entry[] {
    return this.#findSerious().filter(({ holdup }) => holdup !== null && holdup.reason in BLOCKS);
  }

  #findOverdue(): Entry[] {
    return this.#findSerious().filter(({ loan, holdup, dueSince, looks }) => {
      const isLong = this.#clock.now() - dueSince >= OVERDUE_MS && looks >= OVERDUE_LOOKS;
      return isLong && (holdup === null || (holdup.reason in WAITS && measureFall(loan) >= PATIENT_FALL));
    });
  }
}

function describeEntry({ loan, holdup }: Entry): string {
  const explain = holdup === null ? undefined : (BLOCKS[holdup.reason] ?? WAITS[holdup.reason]);
  const reason =
    explain?.(holdup?.names.join(" and ") ?? "") ??
    'the keeper has got no repayment of it into a block: check its gas money and "chain.rpcUrls"';

  return `The largest is that of ${loan.borrower}, ${usd(Math.round(loan.debtUsd))} at a health of ${loan.health.toFixed(3)}: ${reason}.`;
}
