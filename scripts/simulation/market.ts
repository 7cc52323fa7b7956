import { decide, isLoop, looksAfterLoan, sizeLoan } from "./borrowers.ts";
import type { Borrower } from "./borrowers.ts";
import { planLiquidations } from "./liquidation-plan.ts";
import { ALL, partOf, termsFor, valueOf } from "./pool.ts";
import type { Balance, Change, LiquidationCall, Pool, Terms, Valued } from "./pool.ts";
import { COLLATERALS } from "./price-path.ts";
import type { Collateral, Prices } from "./price-path.ts";
import type { Comer, HourConditions, StageHour } from "./stage.ts";

/** What became of a market since its start. */
export interface Side {
  /** What no collateral covers any more: under water now, or written off. */
  readonly badDebtUsd: number;
  readonly liquidatedUsd: number;
  readonly usersLiquidated: number;
  /** Borrow capacity that was missing against the anchor LTVs: in hours of all capacity, and in USD times hours. */
  readonly capacityHoursLost: number;
  readonly capacityUsdHoursLost: number;
  /** With the loans that stood at the start. */
  readonly borrowedUsd: number;
  /** Without them. */
  readonly newLoansUsd: number;
  /** By borrowers, not by liquidators. */
  readonly repaidUsd: number;
  /** What is owed now, of stablecoins and of ether. */
  readonly stableDebtUsd: number;
  readonly loopDebtUsd: number;
}

/** One loan, with its balance as last read; interest makes that a little better than the pool's own. */
interface Position {
  readonly borrower: Borrower;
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

/** Positions whose health factor by the last reading is below this are read again before anybody acts. */
const REREAD_BELOW = 1.02;
/** All positions are read again after so many hours, so that interest does not go unseen. */
const REREAD_ALL_HOURS = 24;

/** The borrowers and liquidators of one pool, and what became of them. They act alike on a chain and in memory. */
export class Market<P extends Pool = Pool> {
  readonly pool: P;
  readonly #anchor: Terms;
  readonly #positions = new Map<number, Position>();
  readonly #liquidated = new Set<number>();
  readonly #sums = {
    liquidatedUsd: 0,
    capacityHoursLost: 0,
    capacityUsdHoursLost: 0,
    borrowedUsd: 0,
    newLoansUsd: 0,
    repaidUsd: 0,
  };
  #prices: Prices;
  #terms: Terms;
  #deficitUsd = 0;
  #hoursSinceReread = 0;

  /** @param anchor the DAO's own ratios */
  constructor(pool: P, anchor: Terms, prices: Prices) {
    this.pool = pool;
    this.#anchor = anchor;
    this.#terms = anchor;
    this.#prices = prices;
  }

  get side(): Side {
    const now = { badDebtUsd: this.#deficitUsd, stableDebtUsd: 0, loopDebtUsd: 0 };
    for (const { borrower, value } of this.#positions.values()) {
      now.badDebtUsd += Math.max(0, value.debtUsd - value.collateralUsd);
      now[isLoop(borrower) ? "loopDebtUsd" : "stableDebtUsd"] += value.debtUsd;
    }
    return { ...this.#sums, ...now, usersLiquidated: this.#liquidated.size };
  }

  /** Opens loans; one that the pool refuses is left out. */
  async borrow(comers: readonly Comer[]): Promise<void> {
    const openings = comers.flatMap((comer) => this.#openingOf(comer) ?? []);
    const opened = await this.#change(openings);
    for (const { borrower, collateralUsd, leavesAt, ...balance } of opened) {
      const walletUsd = collateralUsd * borrower.traits.walletShare;
      const value = valueOf(borrower, balance, this.#prices, this.#terms);
      this.#positions.set(borrower.id, { borrower, leavesAt, balance, value, walletUsd, hoursBelowAlarm: 0 });
    }
  }

  /** One round: borrowers by their rules, those who come, then liquidators within the round's depth. */
  async live({ hour, conditions, comers }: StageHour): Promise<void> {
    const { borrowedUsd } = this.#sums;
    this.#prices = conditions.prices;
    this.#terms = await this.pool.terms();
    await this.#revalue(conditions.step);
    this.#countCapacity(conditions.step);
    await this.#borrowersAct(hour, conditions);
    await this.borrow(comers);
    await this.#liquidatorsAct(conditions);
    this.#sums.newLoansUsd += this.#sums.borrowedUsd - borrowedUsd;
    this.#deficitUsd = await this.pool.deficitUsd(this.#prices);
  }

  /** Nobody comes with a collateral against which nothing is lent. */
  #openingOf(comer: Comer): (Comer & Change) | undefined {
    const { borrower, collateralUsd } = comer;
    const { asset, share } = borrower.second ?? { asset: borrower.collateral, share: 0 };
    const isShut = (one: Collateral): boolean => termsFor(borrower, one, this.#terms).ltv === 0;
    if (isShut(borrower.collateral) || isShut(asset)) return undefined;
    const collateral = (collateralUsd * (1 - share)) / this.#prices[borrower.collateral];
    const brought = { collateral, second: (collateralUsd * share) / this.#prices[asset], debt: 0 };
    const loan = sizeLoan(comer, valueOf(borrower, brought, this.#prices, this.#terms));
    return loan && { ...comer, ...brought, debt: loan.debtUsd / this.#prices[borrower.debt] };
  }

  /** Values all loans at the new prices. Reads again what they brought near liquidation, and at times everything. */
  async #revalue(step: number): Promise<void> {
    this.#hoursSinceReread += step;
    const below = this.#hoursSinceReread >= REREAD_ALL_HOURS ? Infinity : REREAD_BELOW;
    if (below === Infinity) this.#hoursSinceReread = 0;
    const positions = [...this.#positions.values()];
    for (const one of positions) one.value = valueOf(one.borrower, one.balance, this.#prices, this.#terms);
    await this.#read(positions.filter(({ value }) => value.health < below));
  }

  #countCapacity(step: number): void {
    let [full, lost] = [0, 0];
    for (const { borrower, balance, value } of this.#positions.values()) {
      const anchor = valueOf(borrower, balance, this.#prices, this.#anchor).ltv;
      full += anchor * value.collateralUsd;
      lost += Math.max(0, anchor - value.ltv) * value.collateralUsd;
    }
    this.#sums.capacityHoursLost += full === 0 ? 0 : (lost / full) * step;
    this.#sums.capacityUsdHoursLost += lost * step;
  }

  async #borrowersAct(hour: number, conditions: HourConditions): Promise<void> {
    const wishes = [...this.#positions.values()].map((one) => this.#wishOf(one, hour, conditions));
    const made = await this.#change(wishes.filter((wish) => wish !== undefined));
    for (const { borrower, walletUsd } of made) {
      const position = this.#positions.get(borrower.id);
      if (position !== undefined) position.walletUsd -= walletUsd;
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

  /**
   * Loans below a health factor of one are due; each gets at most one call a round. Should the pool's own rounding differ in
   * the last digit, it refuses and the loan waits.
   */
  async #liquidatorsAct(conditions: HourConditions): Promise<void> {
    const due = [...this.#positions.values()].filter(({ value }) => value.health < 1);
    const calls = new Map<number, LiquidationCall>();
    for (const asset of COLLATERALS) {
      const left = due.filter(({ borrower }) => !calls.has(borrower.id));
      for (const call of this.#callsFor(asset, left, conditions)) calls.set(call.borrower.id, call);
    }
    for (const { id, seized } of await this.pool.liquidate([...calls.values()], this.#prices)) {
      const asset = calls.get(id)?.asset;
      if (asset !== undefined) this.#sums.liquidatedUsd += seized * this.#prices[asset];
      this.#liquidated.add(id);
    }
    await this.#read([...calls.values()]);
  }

  /** What one collateral's order book bears of the loans that are due. */
  #callsFor(asset: Collateral, due: readonly Position[], conditions: HourConditions): LiquidationCall[] {
    const { prices, depthUsd, gasUsd } = conditions;
    const candidates = due.flatMap(({ borrower, balance, value: { debtUsd, health } }) => {
      const part = partOf(borrower, asset);
      if (part === undefined) return [];
      const { bonus } = termsFor(borrower, asset, this.#terms);
      return {
        id: borrower.id,
        borrower,
        collateralUsd: balance[part] * prices[asset],
        debtUsd,
        health,
        bonus,
      };
    });
    return planLiquidations(candidates, { depthUsd: depthUsd[asset], gasUsd }).map(
      ({ borrower, whole, repayUsd }) => ({
        borrower,
        asset,
        repay: whole ? Infinity : repayUsd / prices[borrower.debt],
      }),
    );
  }

  /** Reads some loans again; one without debt is over. */
  async #read(loans: readonly { readonly borrower: Borrower }[]): Promise<void> {
    const balances = await this.pool.balances(loans.map(({ borrower }) => borrower));
    loans.forEach(({ borrower }, i) => {
      const [position, balance] = [this.#positions.get(borrower.id), balances[i]];
      if (position === undefined || balance === undefined) return;
      if (balance.debt === 0) this.#positions.delete(borrower.id);
      position.balance = balance;
      position.value = valueOf(borrower, balance, this.#prices, this.#terms);
    });
  }
}
