import type { Hex } from "../lib/hex.ts";
import { valueInUsd } from "./reserves.ts";
import type { Stock } from "./reserves.ts";
import type { KeeperSettings } from "./settings.ts";

/** The page suggests no higher trigger at the usual bonus. A stranger who sets one only wants to sell. */
const MAX_HEALTH_BPS = 130_00;
/** Without a list, the keeper buys wrapped ether only, until that is this share of all that it holds. */
const USUAL_COLLATERAL = "WETH";
const USUAL_SHARE = 0.5;

/**
 * What the keeper may spend on collateral that it cannot sell at once (K6). Anybody can open a loan in order to sell to the
 * keeper at the pool's prices, so each purchase is bounded.
 */
export class CapitalLimits {
  readonly #settings: NonNullable<KeeperSettings["capital"]>;
  readonly #holdsUsd: number;
  readonly #boughtUsd = new Map<Hex, number>();
  readonly #spentUsd = new Map<Hex, number>();

  constructor({ capital = {} }: KeeperSettings, stocks: readonly Stock[]) {
    this.#settings = capital;
    this.#holdsUsd = stocks.reduce((sum, stock) => sum + valueInUsd(stock.balance, stock), 0);
  }

  /** What the orders so far leave of the keeper's tokens. */
  findBalanceUsd(debt: Stock): number {
    return valueInUsd(debt.balance, debt) - (this.#spentUsd.get(debt.asset) ?? 0);
  }

  /** The most that may be repaid of one loan for a collateral that the keeper then holds. */
  findRoomUsd(collateral: Stock, health: number): number {
    const { collaterals, maxLoanUsd = Infinity, maxHealthBps = MAX_HEALTH_BPS } = this.#settings;
    if (health * 10_000 >= maxHealthBps) return 0;

    const usualUsd = collateral.name === USUAL_COLLATERAL ? USUAL_SHARE * this.#holdsUsd : 0;
    const limitUsd = collaterals === undefined ? usualUsd : (collaterals[collateral.asset] ?? 0);
    const heldUsd = valueInUsd(collateral.balance, collateral) + (this.#boughtUsd.get(collateral.asset) ?? 0);
    return Math.max(0, Math.min(maxLoanUsd, limitUsd - heldUsd));
  }

  notePurchase(collateral: Stock, boughtUsd: number, debt: Stock, spentUsd: number): void {
    this.#boughtUsd.set(collateral.asset, (this.#boughtUsd.get(collateral.asset) ?? 0) + boughtUsd);
    this.#spentUsd.set(debt.asset, (this.#spentUsd.get(debt.asset) ?? 0) + spentUsd);
  }
}
