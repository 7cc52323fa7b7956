import { badDebtOf } from "../../../committee/pool/loan.ts";
import type { Loan } from "../../../committee/pool/loan.ts";
import { DAY_HOURS } from "../../../scripts/market-data/hours.ts";
import { isLoop } from "../../../scripts/simulation/borrowers.ts";
import type { Borrower } from "../../../scripts/simulation/borrowers.ts";
import { Market } from "../../../scripts/simulation/market.ts";
import type { Protection } from "../../../scripts/simulation/market.ts";
import type { GuardedRound, Opening } from "../../../scripts/simulation/paper-market.ts";
import { PaperPool } from "../../../scripts/simulation/paper-pool.ts";
import { collateralsOf, partOf, termsFor } from "../../../scripts/simulation/pool.ts";
import type { Balance, Terms } from "../../../scripts/simulation/pool.ts";
import { COLLATERALS } from "../../../scripts/simulation/price-path.ts";
import type { Prices } from "../../../scripts/simulation/price-path.ts";
import type { Stage, StageHour } from "../../../scripts/simulation/stage.ts";

/** The column of the stablecoins, after those of the collaterals. */
const DOLLAR = COLLATERALS.length;

/** A market in memory, lived through hour by hour as `livePaper` does, whose loans can be read as a node reads them. */
export class WatchedMarket {
  readonly #market: Market<PaperPool>;
  readonly #anchor: Terms;
  #borrowers: Borrower[] = [];
  /** By hour the bad debt of each borrower that has any. */
  readonly #badDebts: ReadonlyMap<string, number>[] = [];

  constructor({ anchor, prices }: Opening, protection: Protection) {
    this.#market = new Market(new PaperPool(anchor), anchor, prices, protection);
    this.#anchor = anchor;
  }

  async open({ residents }: Stage): Promise<void> {
    this.#borrowers = (await this.#market.borrow(residents)).map(({ borrower }) => borrower);
  }

  /** Resolves to the loans that stand after the hour. */
  async live(hour: StageHour, round: GuardedRound): Promise<Loan[]> {
    this.#market.pool.offer = round;
    await this.#market.live(hour, round.scores);
    const known = [...this.#borrowers, ...hour.arrivals.map(({ borrower }) => borrower)];
    const balances = await this.#market.pool.balances(known);
    this.#borrowers = known.filter((_, i) => (balances[i]?.debt ?? 0) > 0);
    const loans = known.flatMap((borrower, i) => {
      const balance = balances[i];
      return balance?.debt ? this.#loanOf(borrower, balance, hour.conditions.prices) : [];
    });
    const bad = loans.filter((loan) => badDebtOf(loan) > 0);
    this.#badDebts.push(new Map(bad.map((loan) => [loan.borrower, badDebtOf(loan)])));
    return loans;
  }

  #loanOf(borrower: Borrower, balance: Balance, prices: Prices): Loan {
    const collateral = collateralsOf(borrower).map((asset) => {
      const { liquidationThreshold: threshold, bonus } = termsFor(borrower, asset, this.#anchor);
      const usd = balance[partOf(borrower, asset) ?? "collateral"] * prices[asset];
      return { asset: COLLATERALS.indexOf(asset), usd, threshold, bonus, gain: bonus };
    });
    const owed = isLoop(borrower) ? COLLATERALS.indexOf("WETH") : DOLLAR;
    return {
      borrower: String(borrower.id),
      collateral: collateral.filter(({ usd }) => usd > 0),
      debt: [{ asset: owed, usd: balance.debt * prices[borrower.debt] }],
      oldBadDebtUsd: this.#badDebts.at(-DAY_HOURS)?.get(String(borrower.id)) ?? 0,
    };
  }
}
