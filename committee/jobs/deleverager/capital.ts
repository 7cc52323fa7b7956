import type { Hex } from "../../lib/hex.ts";
import type { Holdup } from "./holdup.ts";
import { valueInUsd } from "./reserves.ts";
import type { Stock } from "./reserves.ts";
import type { KeeperSettings } from "./settings.ts";

/** The page suggests no higher trigger at the usual bonus. A stranger who sets one only wants to sell. */
const MAX_HEALTH_BPS = 130_00;
/** Without a list, the keeper buys wrapped ether only, until that is this share of all that it holds. */
const USUAL_COLLATERAL = "WETH";
const USUAL_SHARE = 0.5;

/** Of each collateral that the keeper might buy, what it holds at cost; null where that is unknown. */
export type HeldUsd = ReadonlyMap<Hex, number | null>;

export const isAccepted = ({ asset, name }: Stock, { capital }: KeeperSettings): boolean =>
  capital?.collaterals === undefined ? name === USUAL_COLLATERAL : (capital.collaterals[asset] ?? 0) > 0;

/**
 * What the keeper may spend on collateral that it cannot sell at once (K6). Anybody can open a loan in order to sell to the
 * keeper at the pool's prices, so each purchase is bounded. Holdings count at cost, or each fall would make room for more.
 */
export class CapitalLimits {
  readonly #settings: NonNullable<KeeperSettings["capital"]>;
  readonly #holdsUsd: number;
  readonly #heldUsd: HeldUsd;
  readonly #boughtUsd = new Map<Hex, number>();
  readonly #spentUsd = new Map<Hex, number>();

  constructor({ capital = {} }: KeeperSettings, stocks: readonly Stock[], heldUsd: HeldUsd) {
    const findUsd = (stock: Stock): number => heldUsd.get(stock.asset) ?? valueInUsd(stock.balance, stock);

    this.#settings = capital;
    this.#heldUsd = heldUsd;
    this.#holdsUsd = stocks.reduce((sum, stock) => sum + findUsd(stock), 0);
  }

  /** What the orders so far leave of the keeper's tokens. */
  findBalanceUsd(debt: Stock): number {
    return valueInUsd(debt.balance, debt) - (this.#spentUsd.get(debt.asset) ?? 0);
  }

  /** The most collateral that the keeper may take of one loan and hold, and the holdup where that is too little. */
  findRoom(collateral: Stock, health: number): { roomUsd: number; reason: Holdup["reason"] } {
    const { collaterals, maxLoanUsd = Infinity, maxHealthBps = MAX_HEALTH_BPS } = this.#settings;
    const heldUsd = this.#heldUsd.get(collateral.asset);
    if (heldUsd === undefined || health * 10_000 >= maxHealthBps) return { roomUsd: 0, reason: "NoRoute" };
    if (heldUsd === null) return { roomUsd: 0, reason: "UnknownCost" };

    const limitUsd = collaterals?.[collateral.asset] ?? USUAL_SHARE * this.#holdsUsd;
    const leftUsd = Math.max(0, limitUsd - heldUsd - (this.#boughtUsd.get(collateral.asset) ?? 0));
    const reason = heldUsd > 0 && leftUsd < maxLoanUsd ? "CapitalLimit" : "NoRoute";
    return { roomUsd: Math.min(maxLoanUsd, leftUsd), reason };
  }

  notePurchase(collateral: Stock, boughtUsd: number, debt: Stock, spentUsd: number): void {
    this.#boughtUsd.set(collateral.asset, (this.#boughtUsd.get(collateral.asset) ?? 0) + boughtUsd);
    this.#spentUsd.set(debt.asset, (this.#spentUsd.get(debt.asset) ?? 0) + spentUsd);
  }
}
