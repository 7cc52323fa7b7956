import { deleveragerAbi } from "../../lib/abi.ts";
import type { Hex } from "../../lib/hex.ts";
import { silentLogger } from "../../lib/logger.ts";
import type { Logger } from "../../lib/logger.ts";
import type { Block } from "../../chain/chain-reader.ts";
import { readView } from "../../chain/views.ts";
import type { Changes } from "./changes.ts";
import { LogDoubts } from "./doubts.ts";
import { LOANS_AT_ONCE, canCarryForward, carryForward, isPlain, readLoans } from "./readings.ts";
import type { DueLoan, Moment, Reading, UnreadableLoan } from "./readings.ts";

interface Entry {
  /** Null for an idle address, and for an unreadable loan. */
  readonly reading: Reading | null;
  readonly unreadable: UnreadableLoan | null;
  /** An idle address that has a tiny debt, which a price could make large without any event. */
  readonly isDust: boolean;
  /** Unix seconds. */
  readonly readAt: number;
}

/** Of one request, which an endpoint gives some 30M gas. */
const BORROWERS_AT_ONCE = 2_000;
/** A look reads again at most so many loans that may be due, so many that an event names, and as many whose turn it is. */
const DUE_IN_A_LOOK = 200;
const OTHERS_IN_A_LOOK = 300;
/** Of these, so many may be idle addresses while loans wait. */
const IDLE_IN_A_LOOK = 30;
/** A loan that events and prices do not account for is read again after this time, unless more wait than the looks can read. */
const REREAD_SECONDS = 60;
const REREAD_IDLE_SECONDS = 600;
/** For so long, the interest on a due loan's collateral is too little to matter. */
const REREAD_PLAIN_SECONDS = 600;
/** An endpoint may leave an event out. So each minute, this share of all other loans is checked: all of them within an hour. */
const CHECKED_SHARE = 1 / 60;
const RELIST_SECONDS = 3_600;
/** A health that is this much below the one that was carried forward cannot come from rounding. */
const SURPRISE = 0.999;

/**
 * Who has opted in, and whose loan is due. Reading thousands of loans at every block would take too many requests. So a
 * loan's health is carried forward with prices and interest, and the loan is read again when that finds it due, or when an
 * event names it (K13). Anybody can opt in for the price of a transaction: addresses without a debt are idle.
 */
export class Watchlist {
  /** A loan is not worth a request while its fee is below this. */
  leastFeeUsd = 0;
  /** Addresses whose turn has come, and for which the last look had no room. */
  behind = 0;
  #entries = new Map<Hex, Entry | null>();
  #listedAt = -Infinity;
  #checkedAt = -Infinity;
  /** Those that may have changed since they were read. */
  #changed = new Set<Hex>();
  /** Those of them whom an event has named. */
  #named = new Set<Hex>();
  #hasNewTerms = false;
  /** Whether all events up to the look's block are known. */
  #isFollowing = false;
  /** Those that the next look reads although no event names them. */
  #toCheck = new Set<Hex>();
  readonly #doubts: LogDoubts;

  constructor(log: Logger = silentLogger) {
    this.#doubts = new LogDoubts(log);
  }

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

  /** Somebody relies on this loan being watched, so the next look checks it. */
  check(borrower: Hex): void {
    if (this.#entries.has(borrower) && this.#toCheck.size < LOANS_AT_ONCE) this.#toCheck.add(borrower);
  }

  /** Takes what the events up to the next refresh's block say. Without that, loans are read in turn. */
  noteChanges(changes: Changes, head: Block): void {
    const { accounts, isGeneral, hasNewTerms, isComplete } = changes;
    this.#isFollowing = isComplete;
    this.#hasNewTerms ||= hasNewTerms || isGeneral;
    this.#doubts.noteChanges(changes, head);

    this.#named = this.#named.union(accounts.intersection(this.#entries));
    this.#changed = isGeneral ? new Set(this.#entries.keys()) : this.#changed.union(this.#named);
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
    const { readings, dust, unreadable } = await readLoans(asked, moment);
    const unreadableLoans = new Map(unreadable.map((loan) => [loan.borrower, this.#recallDebt(loan)]));

    for (const borrower of asked) {
      if (this.#isSurprising(borrower, readings.get(borrower), moment)) this.#doubts.noteSurprise(borrower);

      this.#named.delete(borrower);
      this.#changed.delete(borrower);
      this.#toCheck.delete(borrower);
      this.#entries.set(borrower, {
        reading: readings.get(borrower) ?? null,
        unreadable: unreadableLoans.get(borrower) ?? null,
        isDust: dust.has(borrower),
        readAt: moment.now,
      });
    }
    this.#isFollowing = false;
  }

  /** Whether, by the events, nothing but prices and interest can have moved the loan since it was read. */
  #seemsUnchanged(borrower: Hex, { reserves }: Moment): boolean {
    const entry = this.#entries.get(borrower) ?? null;
    if (!this.#isFollowing || entry === null || this.#changed.has(borrower)) return false;
    if (entry.reading === null) return entry.unreadable === null && !entry.isDust;

    return canCarryForward(entry.reading, reserves);
  }

  #isAccountedFor(borrower: Hex, moment: Moment): boolean {
    return !this.#doubts.exist && this.#seemsUnchanged(borrower, moment);
  }

  #isKnownExactly(borrower: Hex, moment: Moment): boolean {
    const reading = this.#entries.get(borrower)?.reading ?? null;
    const isRecent = moment.now - this.#findReadAt(borrower) < REREAD_PLAIN_SECONDS;

    return reading !== null && isRecent && isPlain(reading) && this.#isAccountedFor(borrower, moment);
  }

  /** Whether a loan is worse than events, prices and interest explain. Then others may be too. */
  #isSurprising(borrower: Hex, reading: Reading | undefined, moment: Moment): boolean {
    if (reading === undefined || !this.#seemsUnchanged(borrower, moment)) return false;

    const before = this.#entries.get(borrower)?.reading ?? null;
    return (
      before === null || reading.health < SURPRISE * carryForward(borrower, before, moment.reserves).health
    );
  }

  #findDebtUsd(borrower: Hex): number | null {
    const entry = this.#entries.get(borrower);
    return (entry?.reading ?? entry?.unreadable)?.debtUsd ?? null;
  }

  /** A debt whose own price is missing is taken to be what it was at the last reading. */
  #recallDebt({ borrower, debtUsd }: UnreadableLoan): UnreadableLoan {
    return { borrower, debtUsd: debtUsd ?? this.#findDebtUsd(borrower) };
  }

  /** A revocation and an opt-in together leave the count as it was, so the list is also read after such events. */
  async #list({ served, borrowers, now, at }: Moment): Promise<void> {
    const isListKnown = this.#isFollowing && !this.#hasNewTerms && !this.#doubts.exist;
    const keptSeconds = isListKnown ? RELIST_SECONDS : REREAD_SECONDS;
    if (borrowers === this.#entries.size && Math.abs(now - this.#listedAt) < keptSeconds) return;

    const entries = new Map<Hex, Entry | null>();
    for (let start = 0; start < borrowers; start += BORROWERS_AT_ONCE) {
      const page = deleveragerAbi.at(served.deleverager).borrowers(start, start + BORROWERS_AT_ONCE);
      for (const borrower of await readView(page, at))
        entries.set(borrower, this.#entries.get(borrower) ?? null);
    }

    this.#entries = entries;
    this.#listedAt = now;
    this.#hasNewTerms = false;
    this.#changed = this.#changed.intersection(entries);
    this.#named = this.#named.intersection(entries);
    this.#toCheck = this.#toCheck.intersection(entries);
  }

  #choose(moment: Moment): Hex[] {
    const all = [...this.#entries.keys()];
    this.behind = 0;
    // A book that fits into one request is read whole at every look.
    if (all.length <= LOANS_AT_ONCE) return all;

    const due = this.estimateDue(moment).filter(({ borrower }) => !this.#isKnownExactly(borrower, moment));
    const payable = due.filter(
      ({ borrower, feeUsd }) => feeUsd >= this.leastFeeUsd && this.#findReadAt(borrower) !== moment.now,
    );
    const chosen = new Set([
      ...all.filter((borrower) => this.#entries.get(borrower) === null),
      ...this.#toCheck,
      ...this.#takeInTurn([...this.#named]),
      ...this.#sortByAge(payable.map(({ borrower }) => borrower)).slice(0, DUE_IN_A_LOOK),
    ]);

    const dueBorrowers = new Set(due.map(({ borrower }) => borrower));
    const { settled = [], open = [] } = Object.groupBy(
      all.filter((borrower) => !chosen.has(borrower)),
      (borrower) =>
        this.#isAccountedFor(borrower, moment) && !dueBorrowers.has(borrower) ? "settled" : "open",
    );
    const late = open.filter(
      (borrower) => this.#changed.has(borrower) || this.#findTurn(borrower) <= moment.now,
    );

    this.behind = Math.max(0, late.length - OTHERS_IN_A_LOOK);
    return [...chosen, ...this.#takeInTurn(late), ...this.#takeSample(settled, moment)];
  }

  /** As many as a look has room for. Idle addresses are free to make, so they cannot crowd out the loans. */
  #takeInTurn(borrowers: Hex[]): Hex[] {
    const { idle = [], loans = [] } = Object.groupBy(this.#sortByAge(borrowers), (borrower) =>
      this.#isIdle(borrower) ? "idle" : "loans",
    );

    const reserved = idle.splice(0, IDLE_IN_A_LOOK);
    return [...reserved, ...loans, ...idle].slice(0, OTHERS_IN_A_LOOK);
  }

  /** Those of the loans that need no reading which are checked now. */
  #takeSample(borrowers: Hex[], { now }: Moment): Hex[] {
    if (Math.abs(now - this.#checkedAt) < REREAD_SECONDS) return [];

    this.#checkedAt = now;
    return this.#sortByAge(borrowers).slice(
      0,
      Math.min(OTHERS_IN_A_LOOK, Math.ceil(CHECKED_SHARE * this.count)),
    );
  }

  #isIdle(borrower: Hex): boolean {
    return this.#findDebtUsd(borrower) === null && !this.#entries.get(borrower)?.unreadable;
  }

  /** Unix seconds. */
  #findTurn(borrower: Hex): number {
    return this.#findReadAt(borrower) + (this.#isIdle(borrower) ? REREAD_IDLE_SECONDS : REREAD_SECONDS);
  }

  #findReadAt(borrower: Hex): number {
    return this.#entries.get(borrower)?.readAt ?? 0;
  }

  #sortByAge(borrowers: Hex[]): Hex[] {
    return borrowers.sort((a, b) => this.#findReadAt(a) - this.#findReadAt(b));
  }
}
