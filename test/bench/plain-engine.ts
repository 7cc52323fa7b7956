import { AAVE_CALLS, fullUsd, seizableUsd, takenUsd } from "../../committee/pool/liquidators.ts";
import type { CallRules, Selling } from "../../committee/pool/liquidators.ts";
import { healthOf } from "../../committee/pool/loan.ts";
import type { Loan } from "../../committee/pool/loan.ts";
import type { Path } from "../../committee/scoring/scores/pool/simulate.ts";

/** What a path did to a pool, USD. */
interface Losses {
  /** Collateral taken in liquidations, by asset, at the prices of the hour. */
  readonly liquidatedUsd: Float64Array;
  /** Debt that was written off since no collateral was left, by the asset that the borrower held most of at first. */
  readonly writtenOffUsd: Float64Array;
  /** The same for debt of loans that still stand and is worth more than their collateral. */
  readonly uncoveredUsd: Float64Array;
  /** The loans that were in danger, by their places in the list; collateral taken and debt lost of each. */
  readonly loans: Uint32Array;
  readonly takenOf: Float64Array;
  readonly lostOf: Float64Array;
}

/** The baseline of `npm run bench -- pool`: the engine of release 0.3.0, which looks at each loan in danger in each hour. */
export class PlainSimulation {
  readonly #selling: readonly Selling[];
  readonly #calls: CallRules;
  readonly #now: Float64Array;
  readonly #held: Balances;
  readonly #owed: Balances;
  /** By entry of `#held`. */
  readonly #threshold: Float64Array;
  readonly #bonus: Float64Array;
  readonly #gain: Float64Array;
  /** The asset that each loan's losses are counted under. */
  readonly #main: Uint16Array;
  /** By loan the asset of its only collateral, and SEVERAL for others; by asset when its hour's order book is full. */
  readonly #sole: Uint16Array;
  readonly #fullUsd: Float64Array;
  /** Health factors at the prices of now, at first and along a path. */
  readonly #health: Float64Array;
  readonly #standing: Float64Array;

  /** @param loans the largest debt first: liquidators take them in this order */
  constructor(loans: readonly Loan[], selling: readonly Selling[], calls = AAVE_CALLS) {
    const held = loans.flatMap(({ collateral }) => collateral);
    this.#selling = selling;
    this.#calls = calls;
    this.#now = new Float64Array(selling.length).fill(1);
    this.#held = new Balances(loans.map(({ collateral }) => collateral));
    this.#owed = new Balances(loans.map(({ debt }) => debt));
    this.#threshold = Float64Array.from(held, ({ threshold }) => threshold);
    this.#bonus = Float64Array.from(held, ({ bonus }) => bonus);
    this.#gain = Float64Array.from(held, ({ gain }) => gain);
    this.#main = Uint16Array.from(
      loans,
      (_, loan) => this.#held.assets[this.#held.largest(loan, this.#now)] ?? 0,
    );
    this.#sole = Uint16Array.from(loans, ({ collateral: [only, ...others] }) =>
      only === undefined || others.length > 0 ? SEVERAL : only.asset,
    );
    const mostGain = this.#now.slice();
    for (const { asset, gain } of held) mostGain[asset] = Math.max(mostGain[asset] ?? 1, gain);
    this.#fullUsd = mostGain.map((gain, asset) => fullUsd(gain, selling[asset] ?? NOBODY));
    this.#health = Float64Array.from(loans, healthOf);
    this.#standing = new Float64Array(loans.length);
  }

  run(path: Path): Losses {
    const assets = this.#selling.length;
    const loans = this.#endangered(path);
    const losses: Losses = {
      liquidatedUsd: new Float64Array(assets),
      writtenOffUsd: new Float64Array(assets),
      uncoveredUsd: new Float64Array(assets),
      loans,
      takenOf: new Float64Array(loans.length),
      lostOf: new Float64Array(loans.length),
    };
    if (loans.length === 0) return losses;
    const soldUsd = new Float64Array(assets);
    for (let at = 0; at < path.length; at += assets) {
      const prices = path.subarray(at, at + assets);
      soldUsd.fill(0);
      const lowest = Math.min(...this.#held.pricesIn(prices));
      const highest = Math.max(...this.#owed.pricesIn(prices));
      for (let i = 0; i < loans.length; i++) {
        const loan = loans[i] ?? 0;
        const sole = this.#sole[loan] ?? SEVERAL;
        const price = sole === SEVERAL ? lowest : (prices[sole] ?? 1);
        if ((this.#standing[loan] ?? 0) * price >= highest) continue;
        if ((soldUsd[sole] ?? 0) < (this.#fullUsd[sole] ?? Infinity)) this.#visit(i, prices, soldUsd, losses);
      }
    }
    const last = path.subarray(path.length - assets);
    loans.forEach((loan, place) => {
      const usd = this.#owed.worth(loan, last) - this.#held.worth(loan, last);
      if (usd <= 0) return;
      add(losses.uncoveredUsd, this.#main[loan] ?? 0, usd);
      add(losses.lostOf, place, usd);
    });
    return losses;
  }

  /**
   * Sets all loans back to now, and finds those that the path's lowest collateral prices and highest debt prices would bring
   * below a health factor of one: no other can be liquidated.
   */
  #endangered(path: Path): Uint32Array {
    this.#held.reset();
    this.#owed.reset();
    this.#standing.set(this.#health);
    const [low, high] = [this.#now.slice(), this.#now.slice()];
    path.forEach((price, i) => {
      const asset = i % low.length;
      low[asset] = Math.min(low[asset] ?? 1, price);
      high[asset] = Math.max(high[asset] ?? 1, price);
    });
    const worst = Math.min(...this.#held.pricesIn(low)) / Math.max(...this.#owed.pricesIn(high));
    const found: number[] = [];
    for (let loan = 0; loan < this.#health.length; loan++) {
      if ((this.#health[loan] ?? 0) * worst >= 1) continue;
      if (this.#held.worth(loan, low, this.#threshold) < this.#owed.worth(loan, high)) found.push(loan);
    }
    return Uint32Array.from(found);
  }

  #visit(place: number, prices: Float64Array, soldUsd: Float64Array, losses: Losses): void {
    const loan = losses.loans[place] ?? 0;
    const debtUsd = this.#owed.worth(loan, prices);
    const health = this.#held.worth(loan, prices, this.#threshold) / debtUsd;
    if (!(health < 1)) return;
    const [held, owed] = [this.#held.largest(loan, prices), this.#owed.largest(loan, prices)];
    const [heldUsd, owedUsd] = [this.#held.usdOf(held, prices), this.#owed.usdOf(owed, prices)];
    if (heldUsd === 0) return;
    const asset = this.#held.assets[held] ?? 0;
    const [bonus, gain] = [this.#bonus[held] ?? 1, this.#gain[held] ?? 1];
    const seizeUsd = seizableUsd(heldUsd, owedUsd, debtUsd, health, bonus, this.#calls);
    const selling = this.#selling[asset] ?? NOBODY;
    const taken = takenUsd(
      heldUsd,
      owedUsd,
      seizeUsd,
      bonus,
      gain,
      soldUsd[asset] ?? 0,
      selling,
      this.#calls,
    );
    if (taken <= 0) return;
    add(soldUsd, asset, (taken / bonus) * gain);
    add(losses.liquidatedUsd, asset, taken);
    add(losses.takenOf, place, taken);
    this.#held.take(held, taken, prices);
    this.#owed.take(owed, taken / bonus, prices);
    this.#standing[loan] =
      this.#held.worth(loan, this.#now, this.#threshold) / this.#owed.worth(loan, this.#now);
    if (this.#held.worth(loan, prices) > 0) return;
    // No collateral is left: the pool writes the rest off.
    const lost = Math.max(0, debtUsd - taken / bonus);
    this.#owed.clear(loan);
    add(losses.writtenOffUsd, this.#main[loan] ?? 0, lost);
    add(losses.lostOf, place, lost);
  }
}

/**
 * What all loans hold, or what they owe, in columns of numbers: as objects they take three times as long, and in a crash a
 * node tries thousands of loans on hundreds of paths each round.
 */
class Balances {
  /** By entry; loan i has those from starts[i] to starts[i + 1]. */
  readonly assets: Uint16Array;
  readonly #starts: Uint32Array;
  /** USD at the prices of now, at first and along a path. */
  readonly #usd: Float64Array;
  readonly #left: Float64Array;
  readonly #distinct: readonly number[];

  constructor(ofLoans: readonly (readonly { readonly asset: number; readonly usd: number }[])[]) {
    const all = ofLoans.flat();
    let entries = 0;
    this.#starts = Uint32Array.from([0, ...ofLoans.map(({ length }) => (entries += length))]);
    this.assets = Uint16Array.from(all, ({ asset }) => asset);
    this.#usd = Float64Array.from(all, ({ usd }) => usd);
    this.#left = this.#usd.slice();
    this.#distinct = [...new Set(this.assets)];
  }

  reset(): void {
    this.#left.set(this.#usd);
  }

  pricesIn(prices: Float64Array): readonly number[] {
    return this.#distinct.map((asset) => prices[asset] ?? 1);
  }

  usdOf(entry: number, prices: Float64Array): number {
    return (this.#left[entry] ?? 0) * (prices[this.assets[entry] ?? 0] ?? 1);
  }

  /** All that a loan has, each entry counted by its weight. */
  worth(loan: number, prices: Float64Array, weights?: Float64Array): number {
    let sum = 0;
    for (let i = this.#starts[loan] ?? 0; i < (this.#starts[loan + 1] ?? 0); i++)
      sum += this.usdOf(i, prices) * (weights?.[i] ?? 1);
    return sum;
  }

  largest(loan: number, prices: Float64Array): number {
    let largest = this.#starts[loan] ?? 0;
    for (let i = largest + 1; i < (this.#starts[loan + 1] ?? 0); i++)
      if (this.usdOf(i, prices) > this.usdOf(largest, prices)) largest = i;
    return largest;
  }

  take(entry: number, usd: number, prices: Float64Array): void {
    this.#left[entry] = (this.usdOf(entry, prices) - usd) / (prices[this.assets[entry] ?? 0] ?? 1);
  }

  clear(loan: number): void {
    this.#left.fill(0, this.#starts[loan], this.#starts[loan + 1]);
  }
}

const SEVERAL = 0xffff;

/** Who sells an asset that nobody buys. */
const NOBODY: Selling = { depthUsd: 0, gasUsd: 0 };

const add = (sums: Float64Array, at: number, usd: number): void => {
  sums[at] = (sums[at] ?? 0) + usd;
};
