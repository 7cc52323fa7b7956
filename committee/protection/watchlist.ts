import { deleveragerAbi } from "../lib/abi.ts";
import type { AnswerOf, View } from "../lib/calls.ts";
import type { Hex } from "../lib/hex.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import { readView } from "../market/views.ts";
import { poolAbi } from "../pool/aave/abi.ts";
import { readApart, termsIn } from "./contract.ts";
import { isOwed, isPledged } from "./holdings.ts";
import { toUsd } from "./reserves.ts";
import type { PricedReserve, Served } from "./reserves.ts";
import { repaymentOf } from "./terms.ts";
import type { Terms } from "./terms.ts";

/** A loan under terms, as it was last read. */
interface Reading {
  readonly terms: Terms;
  /** Aave's two bits for each reserve id: the lower one if it is owed, the higher one if it is collateral. */
  readonly flags: bigint;
  readonly debtUsd: number;
  readonly health: number;
  readonly liquidationThreshold: number;
  /** The prices of that block. */
  readonly reserves: readonly PricedReserve[];
}

/** A loan below its trigger. Unless it was read at this block, its health is a lower bound. */
export interface DueLoan extends Omit<Reading, "reserves"> {
  readonly borrower: Hex;
  readonly trigger: number;
  /** About what a repayment would come to, and what it would earn before all costs. */
  readonly repaidUsd: number;
  readonly feeUsd: number;
}

export interface Moment {
  readonly served: Served;
  readonly reserves: readonly PricedReserve[];
  /** How many addresses have terms. */
  readonly borrowers: number;
  /** Unix seconds. */
  readonly now: number;
  readonly at: PinnedReader;
}

interface Entry {
  /** Null for an idle address. */
  readonly reading: Reading | null;
  /** Unix seconds. */
  readonly readAt: number;
}

/** Of one request, which an endpoint gives some 30M gas. */
const BORROWERS_AT_ONCE = 2_000;
const LOANS_AT_ONCE = 100;
/** A look reads again at most so many loans that may be due, and so many others whose turn it is. */
const DUE_IN_A_LOOK = 200;
const OTHERS_IN_A_LOOK = 300;
/** A borrower's own change is noticed within this time, unless more are waiting than the looks can read. */
const REREAD_SECONDS = 60;
const REREAD_IDLE_SECONDS = 600;
/** The fee on less pays for no transaction. */
const LEAST_DEBT_USD = 10;
const ONE_BPS = 10_000;

/**
 * Who has opted in, and whose loan is due. Reading thousands of loans at every block would take too many requests. So a
 * loan's health is carried forward with the prices, and the loan is read again when that finds it due, or in its turn.
 * Anybody can opt in for the price of a transaction: addresses without a debt, or that the pool cannot value, are idle.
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

  /** The debt at the last reading; null for an address without a loan under terms. */
  findDebtUsd(borrower: Hex): number | null {
    return this.#entries.get(borrower)?.reading?.debtUsd ?? null;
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
    const readings = await readLoans(asked, moment);
    asked.forEach((borrower, index) => {
      this.#entries.set(borrower, { reading: readings[index] ?? null, readAt: moment.now });
    });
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
      const { reading = null, readAt = 0 } = this.#entries.get(borrower) ?? {};
      return readAt + (reading === null ? REREAD_IDLE_SECONDS : REREAD_SECONDS);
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

/** The health falls no further than the weakest collateral has fallen against the strongest debt. */
function carryForward(borrower: Hex, reading: Reading, reserves: readonly PricedReserve[]): DueLoan {
  const { terms, flags } = reading;
  let collateralChange = Infinity;
  let debtChange = 0;
  let triggerShare = 0;

  for (const before of reading.reserves) {
    const now = reserves.find(({ id }) => id === before.id) ?? before;
    const change = now.priceUsd === null || before.priceUsd === null ? 1 : now.priceUsd / before.priceUsd;
    if (isOwed(flags, before.id)) debtChange = Math.max(debtChange, change);
    if (!isPledged(flags, before.id)) continue;

    collateralChange = Math.min(collateralChange, change);
    triggerShare = Math.max(triggerShare, now.triggerShare);
  }

  // A loan may be in a reserve that is newer than the listing.
  const debtUsd = reading.debtUsd * (debtChange || 1);
  const health =
    (reading.health * (collateralChange === Infinity ? 1 : collateralChange)) / (debtChange || 1);
  const triggerBps =
    terms.lowTriggerBps + Math.ceil((terms.highTriggerBps - terms.lowTriggerBps) * triggerShare);
  const repayment = repaymentOf(
    { ...reading, debtUsd, health: Math.max(1, health), bonus: Infinity },
    triggerBps,
    terms.maxFeeBps,
  );

  const repaidUsd = Math.min(Math.abs(repayment.repaidUsd), debtUsd);
  const feeUsd = (repaidUsd * repayment.feeBps) / ONE_BPS;
  return { ...reading, borrower, debtUsd, health, trigger: triggerBps / ONE_BPS, repaidUsd, feeUsd };
}

async function readLoans(borrowers: readonly Hex[], moment: Moment): Promise<(Reading | null)[]> {
  const { served, reserves, at } = moment;
  const { getUserAccountData, getUserConfiguration } = poolAbi.at(served.pool);
  const { termsOf } = deleveragerAbi.at(served.deleverager);
  const views = borrowers.flatMap((borrower): View[] => [
    termsOf(borrower),
    getUserConfiguration(borrower),
    getUserAccountData(borrower),
  ]);
  const answers = await readApart(views, 3 * LOANS_AT_ONCE, at);

  return borrowers.map((_, index) => {
    const [said, flags, account] = answers.slice(3 * index, 3 * index + 3) as [
      AnswerOf<ReturnType<typeof termsOf>> | null,
      bigint | null,
      AnswerOf<ReturnType<typeof getUserAccountData>> | null,
    ];
    const terms = termsIn(said);
    if (terms === null || flags === null || account === null || toUsd(account.debt) < LEAST_DEBT_USD)
      return null;

    return {
      terms,
      flags,
      debtUsd: toUsd(account.debt),
      health: Number(account.health) / 1e18,
      liquidationThreshold: Number(account[3]) / ONE_BPS,
      reserves: reserves.filter(({ id }) => isOwed(flags, id) || isPledged(flags, id)),
    };
  });
}
