import { suggestBounds } from "../../committee/jobs/deleverager/terms.ts";
import type { Bounds } from "../../committee/jobs/deleverager/terms.ts";
import { decide, isLoop, looksAfterLoan, sizeLoan } from "./borrowers.ts";
import type { Borrower } from "./borrowers.ts";
import { ALL, collateralsOf, termsFor, valueOf } from "./pool.ts";
import type { Balance, Change, Pool, Terms, Valued } from "./pool.ts";
import { ASSETS, byCollateral, recordOf } from "./price-path.ts";
import type { Collateral, Prices } from "./price-path.ts";
import { Sellers, actedOnBelow } from "./sellers.ts";
import type { ScoreRanges, Scores, SeenLoan } from "./sellers.ts";
import type { ArrivingBorrower, HourConditions, StageHour } from "./stage.ts";

/** What became of a market since its start. */
export interface Side {
  /** What no collateral covers any more: under water now, or written off. */
  readonly badDebtUsd: number;
  readonly liquidatedUsd: number;
  readonly usersLiquidated: number;
  /** Collateral that keepers took, and from how many. */
  readonly deleveragedUsd: number;
  readonly usersDeleveraged: number;
  /** Keepers' fees and liquidators' bonuses, each at its hour's prices. */
  readonly borrowersPaidUsd: number;
  /**
   * At today's prices: each loan's collateral less its debt, if that is above zero, plus what borrowers have taken out since
   * the start, less what they have put in. A loan that the pool refused or cut therefore makes nobody richer.
   */
  readonly borrowersOwnUsd: number;
  /** Borrow capacity that was missing against the anchor LTVs: in hours of all capacity, and in USD times hours. */
  readonly capacityHoursLost: number;
  readonly capacityUsdHoursLost: number;
  /** With the loans that stood at the start. */
  readonly borrowedUsd: number;
  /** Without them. */
  readonly newLoansUsd: number;
  /** By borrowers, not by liquidators or keepers. */
  readonly repaidUsd: number;
  /** What is owed now, of stablecoins and of ether. */
  readonly stableDebtUsd: number;
  readonly loopDebtUsd: number;
}

/** A pool's deleverager: who opts in, on the terms that the page suggests, and how scores move their triggers. */
export interface Protection {
  /** Of every four borrowers, in the order of their numbers. */
  readonly quarters: 0 | 1 | 2 | 3 | 4;
  readonly ranges: ScoreRanges;
}

export const UNPROTECTED: Protection = { quarters: 0, ranges: {} };
export const NO_SCORES: Scores = byCollateral(() => null);

/** One loan, with its balance as last read; interest makes that a little better than the pool's own. */
interface Position extends SeenLoan {
  readonly leavesAt: number;
  balance: Balance;
  value: Valued;
  /** What the borrower may still add. */
  walletUsd: number;
  hoursBelowAlarm: number;
}

/** A change that a borrower wants, and what it takes from the wallet. */
interface Wish extends Change {
  readonly walletUsd: number;
}

const SUMS = [
  "liquidatedUsd",
  "deleveragedUsd",
  "borrowersPaidUsd",
  "capacityHoursLost",
  "capacityUsdHoursLost",
  "borrowedUsd",
  "newLoansUsd",
  "repaidUsd",
] as const;

/** Positions whose health factor by the last reading is so close to where anybody may act are read again first. */
const REREAD_WITHIN = 1.002;
/** All positions are read again after so many hours, so that interest does not go unseen. */
const REREAD_ALL_HOURS = 24;

/** The borrowers, liquidators and keepers of one pool, and what became of them. All but keepers act alike on a chain and in memory. */
export class Market<P extends Pool = Pool> {
  readonly pool: P;
  readonly #anchor: Terms;
  readonly #protection: Protection;
  readonly #positions = new Map<number, Position>();
  readonly #liquidated = new Set<number>();
  readonly #deleveraged = new Set<number>();
  readonly #sums = recordOf(SUMS, () => 0);
  /** What borrowers have taken out of the pool since the start, less what they have put in: in tokens, and in cash. */
  readonly #takenOut = recordOf([...ASSETS, "usd"], () => 0);
  #prices: Prices;
  #terms: Terms;
  #deficitUsd = 0;
  #hoursSinceReread = 0;

  /** @param anchor the DAO's own ratios */
  constructor(pool: P, anchor: Terms, prices: Prices, protection = UNPROTECTED) {
    this.pool = pool;
    this.#anchor = anchor;
    this.#terms = anchor;
    this.#prices = prices;
    this.#protection = protection;
  }

  get side(): Side {
    const outUsd = ASSETS.reduce(
      (sum, asset) => sum + this.#takenOut[asset] * this.#prices[asset],
      this.#takenOut.usd,
    );
    const now = { badDebtUsd: this.#deficitUsd, borrowersOwnUsd: outUsd, stableDebtUsd: 0, loopDebtUsd: 0 };
    for (const { borrower, value } of this.#positions.values()) {
      now.badDebtUsd += Math.max(0, value.debtUsd - value.collateralUsd);
      now.borrowersOwnUsd += Math.max(0, value.collateralUsd - value.debtUsd);
      now[isLoop(borrower) ? "loopDebtUsd" : "stableDebtUsd"] += value.debtUsd;
    }
    const users = { usersLiquidated: this.#liquidated.size, usersDeleveraged: this.#deleveraged.size };
    return { ...this.#sums, ...now, ...users };
  }

  /** Opens loans, and resolves to them; one that the pool refuses is left out. */
  async borrow(arrivals: readonly ArrivingBorrower[]): Promise<readonly SeenLoan[]> {
    const opened = await this.#change(arrivals.flatMap((arrival) => this.#openingOf(arrival) ?? []));
    const loans = opened.map(({ borrower, collateralUsd, leavesAt, collateral, second, debt }) => {
      const balance = { collateral, second, debt };
      const value = valueOf(borrower, balance, this.#prices, this.#terms);
      const walletUsd = collateralUsd * borrower.traits.walletShare;
      const bounds = this.#boundsOf(borrower, value);
      return { borrower, leavesAt, balance, value, bounds, walletUsd, hoursBelowAlarm: 0 };
    });
    for (const loan of loans) this.#positions.set(loan.borrower.id, loan);
    await this.pool.protect(loans.flatMap(({ borrower, bounds }) => (bounds ? { borrower, bounds } : [])));
    return loans;
  }

  /** One round: borrowers by their rules, those who come, then liquidators and keepers within the round's depth. */
  async live({ hour, conditions, arrivals }: StageHour, scores = NO_SCORES): Promise<void> {
    const { borrowedUsd } = this.#sums;
    this.#prices = conditions.prices;
    this.#terms = await this.pool.terms();
    await this.#revalue(conditions.step, scores);
    this.#countCapacity(conditions.step);
    await this.#borrowersAct(hour, conditions);
    for (const { borrower, balance } of await this.borrow(arrivals)) this.#takeOut(borrower, balance, -1);
    await this.#sellersAct(conditions, scores);
    this.#sums.newLoansUsd += this.#sums.borrowedUsd - borrowedUsd;
    this.#deficitUsd = await this.pool.deficitUsd(this.#prices);
  }

  /** Nobody comes with a collateral against which nothing is lent. */
  #openingOf(arrival: ArrivingBorrower): (ArrivingBorrower & Change) | undefined {
    const { borrower, collateralUsd } = arrival;
    const { asset, share } = borrower.second ?? { asset: borrower.collateral, share: 0 };
    const isShut = (one: Collateral): boolean => termsFor(borrower, one, this.#terms).ltv === 0;
    if (isShut(borrower.collateral) || isShut(asset)) return undefined;
    const collateral = (collateralUsd * (1 - share)) / this.#prices[borrower.collateral];
    const brought = { collateral, second: (collateralUsd * share) / this.#prices[asset], debt: 0 };
    const loan = sizeLoan(arrival, valueOf(borrower, brought, this.#prices, this.#terms));
    return loan && { ...arrival, ...brought, debt: loan.debtUsd / this.#prices[borrower.debt] };
  }

  #boundsOf(borrower: Borrower, { health }: Valued): Bounds | null {
    if (borrower.id % 4 >= this.#protection.quarters) return null;
    const bonus = Math.min(
      ...collateralsOf(borrower).map((one) => termsFor(borrower, one, this.#terms).bonus),
    );
    return suggestBounds({ health, bonus, followsScore: !isLoop(borrower) });
  }

  /** Values all loans at the new prices. Reads again those on which somebody may act, and at times everything. */
  async #revalue(step: number, scores: Scores): Promise<void> {
    this.#hoursSinceReread += step;
    const within = this.#hoursSinceReread >= REREAD_ALL_HOURS ? Infinity : REREAD_WITHIN;
    if (within === Infinity) this.#hoursSinceReread = 0;
    const positions = [...this.#positions.values()];
    for (const one of positions) one.value = valueOf(one.borrower, one.balance, this.#prices, this.#terms);
    const { ranges } = this.#protection;
    await this.#read(
      positions.filter((one) => one.value.health < within * actedOnBelow(one, ranges, scores)),
    );
  }

  #countCapacity(step: number): void {
    let [full, lost] = [0, 0];
    for (const { borrower, balance, value } of this.#positions.values()) {
      const anchor = valueOf(borrower, balance, this.#prices, this.#anchor).ltv;
      const ltv = isLoop(borrower) || this.#terms.lendsStables ? value.ltv : 0;
      full += anchor * value.collateralUsd;
      lost += Math.max(0, anchor - ltv) * value.collateralUsd;
    }
    this.#sums.capacityHoursLost += full === 0 ? 0 : (lost / full) * step;
    this.#sums.capacityUsdHoursLost += lost * step;
  }

  async #borrowersAct(hour: number, conditions: HourConditions): Promise<void> {
    const wishes = [...this.#positions.values()].map((one) => this.#wishOf(one, hour, conditions));
    const made = await this.#change(wishes.filter((wish) => wish !== undefined));
    for (const { borrower, debt, walletUsd } of made) {
      const position = this.#positions.get(borrower.id);
      if (position === undefined) continue;
      position.walletUsd -= walletUsd;
      this.#takenOut.usd -= walletUsd;
      if (debt === ALL) this.#takeOut(borrower, position.balance);
    }
    await this.#read(made);
  }

  /** Who has stayed long enough goes, but nobody repays a debt that is worth more than the collateral behind it. */
  #wishOf(position: Position, hour: number, { prices, dayReturn, step }: HourConditions): Wish | undefined {
    const { borrower, value, walletUsd } = position;
    if (position.leavesAt <= hour && value.collateralUsd > value.debtUsd)
      return { borrower, collateral: 0, second: 0, debt: ALL, walletUsd: 0 };
    if (!looksAfterLoan(borrower.type)) return undefined;
    const hoursBelowAlarm = value.health < borrower.traits.alarmHealth ? position.hoursBelowAlarm + step : 0;
    position.hoursBelowAlarm = hoursBelowAlarm;
    const decision = decide({
      borrower,
      walletUsd,
      hoursBelowAlarm,
      dayReturn: dayReturn[borrower.collateral],
      ...value,
    });
    if (decision === undefined) return undefined;
    const collateral = decision.supplyUsd / prices[borrower.collateral];
    const debt = (decision.borrowUsd - decision.repayUsd) / prices[borrower.debt];
    return { borrower, collateral, second: 0, debt, walletUsd: decision.walletUsd };
  }

  /** Resolves to the changes that the pool made, and counts what they borrowed and repaid. */
  async #change<C extends Change>(changes: readonly C[]): Promise<C[]> {
    const ids = new Set(await this.pool.change(changes, this.#prices));
    const made = changes.filter(({ borrower }) => ids.has(borrower.id));
    for (const { borrower, debt } of made) {
      const owed = this.#positions.get(borrower.id)?.balance.debt ?? 0;
      const usd = Math.max(debt, -owed) * this.#prices[borrower.debt];
      this.#sums[usd > 0 ? "borrowedUsd" : "repaidUsd"] += Math.abs(usd);
    }
    return made;
  }

  /** Should the pool's own rounding differ in the last digit, it refuses a call and the loan waits. */
  async #sellersAct(conditions: HourConditions, scores: Scores): Promise<void> {
    const [loans, sellers] = [[...this.#positions.values()], new Sellers(conditions, this.#terms)];
    const liquidations = sellers.liquidations(loans);
    const liquidated = await this.pool.liquidate(liquidations, this.#prices);

    const soldUsd = byCollateral(() => 0);
    for (const { asset, seized } of liquidated) soldUsd[asset] += seized * this.#prices[asset];
    const { prices, depthUsd, gasGwei } = conditions;
    const repayments = await this.pool.deleverage({ prices, depthUsd, gasGwei, soldUsd }, () =>
      sellers.repayments(loans, this.#protection.ranges, scores),
    );

    for (const [sales, sum, users] of [
      [liquidated, "liquidatedUsd", this.#liquidated],
      [repayments, "deleveragedUsd", this.#deleveraged],
    ] as const) {
      for (const { borrower, asset, seized, repaid } of sales) {
        const seizedUsd = seized * this.#prices[asset];
        this.#sums[sum] += seizedUsd;
        this.#sums.borrowersPaidUsd += seizedUsd - repaid * this.#prices[borrower.debt];
        users.add(borrower.id);
      }
    }
    await this.#read([...liquidations, ...repayments]);
  }

  /** Reads some loans again; one without debt is over, and what is left of its collateral is the borrower's. */
  async #read(loans: readonly { readonly borrower: Borrower }[]): Promise<void> {
    const balances = await this.pool.balances(loans.map(({ borrower }) => borrower));
    loans.forEach(({ borrower }, i) => {
      const [position, balance] = [this.#positions.get(borrower.id), balances[i]];
      if (position === undefined || balance === undefined) return;
      position.balance = balance;
      position.value = valueOf(borrower, balance, this.#prices, this.#terms);
      if (balance.debt > 0) return;
      this.#positions.delete(borrower.id);
      this.#takeOut(borrower, balance);
    });
  }

  /** Books a loan that ends, or with a `sign` of -1 one that begins. */
  #takeOut(borrower: Borrower, { collateral, second, debt }: Balance, sign = 1): void {
    this.#takenOut[borrower.collateral] += sign * collateral;
    this.#takenOut[borrower.second?.asset ?? borrower.collateral] += sign * second;
    this.#takenOut[borrower.debt] -= sign * debt;
  }
}
