import { AAVE_CALLS } from "../../../pool/liquidators.ts";
import { Balances } from "./balances.ts";
import { priceOf, ratioOf, toColumns } from "./columns.ts";
import type { Bundle, Columns, Group, Trading } from "./columns.ts";

/** What a path did to a pool, USD. Losses are the pool's share of them. The next run writes over the figures by loan. */
export interface Losses {
  /** By asset: collateral taken in liquidations, at the prices of the hour. */
  readonly liquidatedUsd: Float64Array;
  /** By the asset that was taken last: debt that was written off since no collateral was left. */
  readonly writtenOffUsd: Float64Array;
  /** Each loan's bad debt at its worst hour, less the old, at today's price of the debt. Liquidated or not, it counts. */
  readonly newBadDebtUsd: number;
  /** By asset: what each collateral answers for of that. */
  readonly causedUsd: Float64Array;
  /** By the loans' places in the list: collateral taken, and new bad debt. */
  readonly takenOf: Float64Array;
  readonly lostOf: Float64Array;
}

/** Prices relative to now, hours x assets, row-major. */
export type Path = Float64Array;

/**
 * Lets liquidators loose on a pool's loans along price paths. Borrowers do nothing. In each hour liquidators go from the
 * largest loan to the smallest, make one call on each that stands below a health factor of one, for its largest collateral
 * and its largest debt, and sell what they get into the hour's order book. Oracle prices follow the path: what the sales
 * do to them is part of the forecast, which is made from prices that had liquidations in them.
 */
export class Simulation {
  readonly #assets: number;
  readonly #book: Columns;
  readonly #balances: Balances;
  /** By group: the lowest ratio of prices on the whole path, the ratio in this hour, and the least worth of its collateral so far. */
  readonly #worst: Float64Array;
  readonly #ratio: Float64Array;
  readonly #lowest: Float64Array;
  /** The loans that may still need a look on this path, in their order. */
  readonly #waiting: Uint32Array;
  #count = 0;
  /** By loan. `#worstAt` is where its worst hour begins in the path, -1 for now. */
  readonly #dueAt: Float64Array;
  readonly #takenOf: Float64Array;
  readonly #lostOf: Float64Array;
  readonly #worstAt: Int32Array;

  /** @param loans the largest debt first: liquidators take them in this order */
  constructor(loans: readonly Bundle[], trading: readonly Trading[], calls = AAVE_CALLS) {
    this.#assets = trading.length;
    this.#book = toColumns(loans, trading);
    this.#balances = new Balances(this.#book, trading, calls);
    this.#worst = new Float64Array(this.#book.groups.length);
    this.#ratio = this.#worst.slice();
    this.#lowest = this.#worst.slice();
    this.#waiting = new Uint32Array(loans.length);
    this.#dueAt = new Float64Array(loans.length);
    this.#takenOf = this.#dueAt.slice();
    this.#lostOf = this.#dueAt.slice();
    this.#worstAt = new Int32Array(loans.length);
  }

  run(path: Path): Losses {
    this.#balances.beginPath();
    this.#dueAt.set(this.#book.dueAt);
    this.#lowest.fill(1);
    this.#takenOf.fill(0);
    this.#lostOf.fill(0);
    const groups = this.#endangeredGroups(path);
    const causedUsd = new Float64Array(this.#assets);
    let newBadDebtUsd = 0;
    if (groups.length > 0) {
      this.#findWaiting();
      for (let at = 0; at < path.length; at += this.#assets) this.#hour(groups, path, at);
      newBadDebtUsd = this.#settle(path, causedUsd);
    }
    const { liquidatedUsd, writtenOffUsd } = this.#balances;
    return {
      liquidatedUsd,
      writtenOffUsd,
      newBadDebtUsd,
      causedUsd,
      takenOf: this.#takenOf,
      lostOf: this.#lostOf,
    };
  }

  /** The groups with a loan that the path can bring into danger: most loans are safe on most paths. */
  #endangeredGroups(path: Path): readonly number[] {
    const assets = this.#assets;
    const [low, high] = [new Float64Array(assets).fill(1), new Float64Array(assets).fill(1)];
    for (let i = 0; i < path.length; i++) {
      low[i % assets] = Math.min(low[i % assets] ?? 1, path[i] ?? 1);
      high[i % assets] = Math.max(high[i % assets] ?? 1, path[i] ?? 1);
    }
    const found: number[] = [];
    this.#book.groups.forEach((group, g) => {
      let worst = Infinity;
      if (ratioOf(group, low, high, 0) < group.dueAt) {
        worst = ratioOf(group, NOW, NOW, 0);
        for (let at = 0; at < path.length; at += assets)
          worst = Math.min(worst, ratioOf(group, path, path, at));
      }
      this.#worst[g] = worst;
      if (worst < group.dueAt) found.push(g);
    });
    return found;
  }

  #findWaiting(): void {
    const { group, dueAt, isPlain, isWorthTaking } = this.#book;
    const [worst, waiting] = [this.#worst, this.#waiting];
    let count = 0;
    for (let loan = 0; loan < group.length; loan++) {
      if (!((worst[group[loan] ?? 0] ?? 0) < (dueAt[loan] ?? 0))) continue;
      if (isPlain[loan] === 0) this.#noteMixed(loan, NOW, -1);
      if (isPlain[loan] === 0 || isWorthTaking[loan] === 1) waiting[count++] = loan;
    }
    this.#count = count;
  }

  #hour(groups: readonly number[], path: Path, at: number): void {
    const { group, isPlain, isWorthTaking, held } = this.#book;
    const [balances, ratio, dueAt, waiting, count] = [
      this.#balances,
      this.#ratio,
      this.#dueAt,
      this.#waiting,
      this.#count,
    ];
    balances.beginHour();
    for (const g of groups) this.#moveGroup(g, path, at);
    let isDue = this.#isAnyDue(groups);
    let next = 0;
    let kept = 0;
    while (isDue && next < count) {
      const loan = waiting[next++] ?? 0;
      waiting[kept++] = loan;
      if (!((ratio[group[loan] ?? 0] ?? 0) < (dueAt[loan] ?? 0))) continue;
      if (isPlain[loan] === 1) this.#notePlain(loan);
      else this.#noteMixed(loan, path, at);
      const taken = isWorthTaking[loan] === 1 ? balances.liquidate(loan, path, at) : 0;
      if (taken === 0) continue;
      this.#takenOf[loan] = (this.#takenOf[loan] ?? 0) + taken;
      dueAt[loan] = balances.dueAt;
      if (balances.dueAt === 0) kept--;
      if (balances.isFull(held.asset[held.starts[loan] ?? 0] ?? 0)) isDue = this.#isAnyDue(groups);
    }
    if (kept < next) waiting.copyWithin(kept, next, count);
    this.#count -= next - kept;
  }

  #moveGroup(g: number, path: Path, at: number): void {
    const { held, owed, groups } = this.#book;
    const group = groups[g] as Group;
    const { plain } = group;
    if (plain === null) {
      this.#ratio[g] = ratioOf(group, path, path, at);
      return;
    }
    const worth = priceOf(path, at, held.worthAt, plain.held) / priceOf(path, at, owed.worthAt, plain.owed);
    this.#lowest[g] = Math.min(this.#lowest[g] ?? 1, worth);
    this.#ratio[g] =
      priceOf(path, at, held.oracleAt, plain.held) / priceOf(path, at, owed.oracleAt, plain.owed);
  }

  /** Whether a loan may still need a look in this hour. Plain loans need none once their collateral finds no more buyers. */
  #isAnyDue(groups: readonly number[]): boolean {
    let isDue = false;
    for (const g of groups) {
      const { plain, dueAt } = this.#book.groups[g] as Group;
      if (plain !== null && this.#balances.isFull(this.#book.held.asset[plain.held] ?? 0))
        this.#ratio[g] = Infinity;
      isDue ||= (this.#ratio[g] ?? 0) < dueAt;
    }
    return isDue;
  }

  /** A plain loan's worst hour so far was that of its group. So it needs a look only before it changes, and at the end. */
  #notePlain(loan: number): void {
    const { held, owed, bonus, group } = this.#book;
    const entry = held.starts[loan] ?? 0;
    const covered =
      ((this.#balances.held[entry] ?? 0) * (this.#lowest[group[loan] ?? 0] ?? 1)) / (bonus[entry] ?? 1);
    const badDebt = (this.#balances.owed[owed.starts[loan] ?? 0] ?? 0) - covered;
    if (badDebt > (this.#lostOf[loan] ?? 0)) this.#lostOf[loan] = badDebt;
  }

  /** Any other loan needs a look in each hour. */
  #noteMixed(loan: number, path: Path, at: number): void {
    const badDebt = this.#balances.badDebtOf(loan, path, Math.max(0, at));
    if (!(badDebt > (this.#lostOf[loan] ?? 0))) return;
    this.#lostOf[loan] = badDebt;
    this.#worstAt[loan] = at;
  }

  /** Takes the old bad debt off each loan's worst, and says which collateral answers for the rest. Returns its sum. */
  #settle(path: Path, causedUsd: Float64Array): number {
    const { held, group, dueAt, isPlain, oldUsd, share, answersFor } = this.#book;
    const [worst, lostOf] = [this.#worst, this.#lostOf];
    let sum = 0;
    for (let loan = 0; loan < group.length; loan++) {
      if (!((worst[group[loan] ?? 0] ?? 0) < (dueAt[loan] ?? 0))) continue;
      if (isPlain[loan] === 1) this.#notePlain(loan);
      const lost = Math.max(0, (lostOf[loan] ?? 0) - (oldUsd[loan] ?? 0));
      const own = share[loan] ?? 1;
      lostOf[loan] = lost * own;
      sum += lost * own;
      if (lost === 0) continue;
      const entry = held.starts[loan] ?? 0;
      if (isPlain[loan] === 0) this.#divide(loan, lost, path, causedUsd);
      else
        add(
          causedUsd,
          held.asset[entry] ?? 0,
          own * Math.min(lost, (held.usd[entry] ?? 0) * (answersFor[loan] ?? 1)),
        );
    }
    return sum;
  }

  /** Divides a loss among a loan's collaterals, by what each had lost at the loan's worst hour to its fall and the bonus. */
  #divide(loan: number, lost: number, path: Path, causedUsd: Float64Array): void {
    const { held, share, answersFor } = this.#book;
    const first = held.starts[loan] ?? 0;
    const end = held.starts[loan + 1] ?? 0;
    const at = Math.max(0, this.#worstAt[loan] ?? 0);
    const prices = this.#worstAt[loan] === -1 ? NOW : path;
    let all = 0;
    for (let i = first; i < end; i++) all += this.#faultOf(i, prices, at);
    for (let i = first; i < end && all > 0; i++) {
      const part = (lost * this.#faultOf(i, prices, at)) / all;
      const most = (held.usd[i] ?? 0) * (answersFor[loan] ?? 1);
      add(causedUsd, held.asset[i] ?? 0, (share[loan] ?? 1) * Math.min(part, most));
    }
  }

  /** A little even if the collateral rose: the debt may have risen more. */
  #faultOf(entry: number, path: Path, at: number): number {
    const { held, bonus } = this.#book;
    return (
      (held.usd[entry] ?? 0) *
      Math.max(0.001, 1 - priceOf(path, at, held.worthAt, entry) / (bonus[entry] ?? 1))
    );
  }
}

/** The prices of now, for as many columns as a path can have. */
const NOW: Path = new Float64Array(2 ** 16).fill(1);

const add = (sums: Float64Array, at: number, usd: number): void => {
  sums[at] = (sums[at] ?? 0) + usd;
};
