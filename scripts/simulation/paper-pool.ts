import { seizableUsd } from "../../committee/pool/liquidators.ts";
import { isLoop } from "./borrowers.ts";
import type { Borrower } from "./borrowers.ts";
import { ALL, collateralsOf, partOf, termsFor, valueOf } from "./pool.ts";
import type { Balance, Books, Change, KeeperCall, LiquidationCall, Pool, Seizure, Terms } from "./pool.ts";
import { DEBTS, recordOf } from "./price-path.ts";
import type { Asset, Collateral, Prices } from "./price-path.ts";

/** What a pool offers in one round. */
export interface Offer {
  readonly terms: Terms;
  /** Reserves that take no supply and lend nothing. */
  readonly frozen: readonly Asset[];
}

/** Aave refuses a liquidation that leaves less than this of the debt or of the collateral, but more than nothing. */
const LEAST_LEFT_USD = 1_000;
const ROUNDING = 1e-9;
const NOTHING: Balance = { collateral: 0, second: 0, debt: 0 };

/**
 * What Aave v3.6 and the deleverager do with the demo's loans, in memory; a test holds it against the real contracts. Left
 * out: interest, caps, and that a reserve can run out.
 */
export class PaperPool implements Pool {
  offer: Offer;
  readonly #balances = new Map<number, Balance>();
  readonly #deficits = recordOf(DEBTS, () => 0);

  constructor(terms: Terms) {
    this.offer = { terms, frozen: [] };
  }

  terms(): Promise<Terms> {
    return Promise.resolve(this.offer.terms);
  }

  change(changes: readonly Change[], prices: Prices): Promise<readonly number[]> {
    const made = changes.filter((change) => this.#change(change, prices));
    return Promise.resolve(made.map(({ borrower }) => borrower.id));
  }

  liquidate(calls: readonly LiquidationCall[], prices: Prices): Promise<readonly Seizure[]> {
    return Promise.resolve(calls.flatMap((call) => this.#liquidate(call, prices) ?? []));
  }

  /** The market plans no call that a borrower's terms do not allow. */
  protect(): Promise<void> {
    return Promise.resolve();
  }

  deleverage({ prices }: Books, modelKeepers: () => readonly KeeperCall[]): Promise<readonly Seizure[]> {
    return Promise.resolve(modelKeepers().flatMap((call) => this.#deleverage(call, prices) ?? []));
  }

  balances(borrowers: readonly Borrower[]): Promise<readonly Balance[]> {
    return Promise.resolve(borrowers.map((borrower) => this.#balanceOf(borrower)));
  }

  deficitUsd(prices: Prices): Promise<number> {
    return Promise.resolve(DEBTS.reduce((sum, asset) => sum + this.#deficits[asset] * prices[asset], 0));
  }

  #balanceOf({ id }: Borrower): Balance {
    return this.#balances.get(id) ?? NOTHING;
  }

  #change(change: Change, prices: Prices): boolean {
    if (this.#isFrozenFor(change)) return false;
    const { borrower } = change;
    if (change.debt > 0 && !isLoop(borrower) && !this.offer.terms.lendsStables) return false;
    const { collateral, second, debt } = this.#balanceOf(borrower);
    const next = {
      collateral: collateral + change.collateral,
      second: second + change.second,
      debt: Math.max(0, debt + change.debt),
    };
    const { debtUsd, collateralUsd, ltv } = valueOf(borrower, next, prices, this.offer.terms);
    if (change.debt > 0 && debtUsd > collateralUsd * ltv) return false;
    this.#balances.set(borrower.id, change.debt === ALL ? NOTHING : next);
    return true;
  }

  #isFrozenFor({ borrower, collateral, second, debt }: Change): boolean {
    const used = [
      collateral > 0 && borrower.collateral,
      second > 0 && borrower.second?.asset,
      debt > 0 && borrower.debt,
    ];
    return this.offer.frozen.some((asset) => used.includes(asset));
  }

  /** Where no collateral is left, the pool writes off the debt that is. */
  #liquidate({ borrower, asset, repay }: LiquidationCall, prices: Prices): Seizure | undefined {
    const [balance, part] = [this.#balanceOf(borrower), partOf(borrower, asset)];
    const { debtUsd, health } = valueOf(borrower, balance, prices, this.offer.terms);
    if (part === undefined || health >= 1) return undefined;
    const { bonus } = termsFor(borrower, asset, this.offer.terms);
    const heldUsd = balance[part] * prices[asset];
    const mostUsd = seizableUsd(heldUsd, debtUsd, debtUsd, health, bonus);
    const seizeUsd = Math.min(mostUsd, repay * prices[borrower.debt] * bonus);
    const seized = balance[part] * (seizeUsd / heldUsd);
    const debt = balance.debt * (1 - seizeUsd / (debtUsd * bonus));
    const leftUsd = Math.min(heldUsd - seizeUsd, debt * prices[borrower.debt]);
    if (leftUsd > 0 && leftUsd < LEAST_LEFT_USD) return undefined;
    const next = { ...balance, [part]: balance[part] - seized, debt };
    const isEmpty = next.collateral + next.second === 0;
    if (isEmpty) this.#deficits[borrower.debt] += debt;
    this.#balances.set(borrower.id, isEmpty ? NOTHING : next);
    return { borrower, asset, seized, repaid: balance.debt - debt };
  }

  /** A frozen asset stops the deleverager, and a collateral with an LTV of 0 holds back the other one. */
  #deleverage({ borrower, asset, repay, gain }: KeeperCall, prices: Prices): Seizure | undefined {
    const { terms, frozen } = this.offer;
    const [balance, part] = [this.#balanceOf(borrower), partOf(borrower, asset)];
    const held = collateralsOf(borrower).filter((one) => balance[partOf(borrower, one) ?? "collateral"] > 0);
    const isZero = (one: Collateral): boolean => termsFor(borrower, one, terms).ltv === 0;
    if (part === undefined || [...held, borrower.debt].some((one) => frozen.includes(one))) return undefined;
    if (!isZero(asset) && held.some(isZero)) return undefined;
    const wanted = (repay * prices[borrower.debt] * gain) / prices[asset];
    const seized = wanted > balance[part] * (1 - ROUNDING) ? balance[part] : wanted;
    this.#balances.set(borrower.id, {
      ...balance,
      [part]: balance[part] - seized,
      debt: balance.debt - repay,
    });
    return { borrower, asset, seized, repaid: repay };
  }
}
