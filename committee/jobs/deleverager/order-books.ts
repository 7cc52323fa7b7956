import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readSaleCurve } from "../../pool/uniswap.ts";
import type { SaleCurve } from "../../pool/uniswap.ts";
import type { Hop, Route } from "./routes.ts";

/** No fee pays for a sale that moves a price further. */
export const DEEPEST_FALL = 0.05;
/** The sale of one such part of an amount moves no price. */
const PROBES = 1e6;

export const identifyHop = ({ pool, sold }: Hop): string => pool + sold;

/** What each hop's pool would pay at one block. */
export type Curves = ReadonlyMap<string, SaleCurve>;

export async function readCurves(routes: readonly Route[], at: PinnedReader): Promise<Curves> {
  const hops = routes.flat();
  const curves = [...new Set(hops)].map(
    async (hop) => [identifyHop(hop), await readSaleCurve(hop.pool, hop.sold, DEEPEST_FALL, at)] as const,
  );
  return new Map(await Promise.all(curves));
}

/** Whether the route's pools were read, and have any liquidity near their prices. */
export const isOpen = (route: Route, curves: Curves): boolean =>
  route.every((hop) => curves.get(identifyHop(hop))?.stretches.some(({ liquidity }) => liquidity > 0));

/** The exchange as a batch finds it: each sale slips further down the pools that the sales before it have used. */
export class OrderBooks {
  readonly #curves: Curves;
  readonly #sold = new Map<string, number>();

  constructor(curves: Curves) {
    this.#curves = curves;
  }

  /** The base units that a sale would bring; 0 where the pools cannot take all of it. */
  preview(route: Route, amount: number): number {
    return route.reduce((sold, hop) => this.#swap(hop, sold), amount);
  }

  /** The base units that an amount is worth at the prices before its sale, without fees and slippage. */
  valueAtSpot(route: Route, amount: number): number {
    const probed = PROBES * this.preview(route, amount / PROBES);
    return route.reduce((value, { fee }) => value / (1 - fee / 1e6), probed);
  }

  sell(route: Route, amount: number): void {
    let sold = amount;
    for (const hop of route) {
      const bought = this.#swap(hop, sold);
      this.#sold.set(identifyHop(hop), (this.#sold.get(identifyHop(hop)) ?? 0) + sold);
      sold = bought;
    }
  }

  #swap(hop: Hop, amount: number): number {
    const curve = this.#curves.get(identifyHop(hop));
    if (curve === undefined) return 0;

    const before = this.#sold.get(identifyHop(hop)) ?? 0;
    const after = walkCurve(curve, before + amount);
    return after === null ? 0 : after - (walkCurve(curve, before) ?? 0);
  }
}

/** What the pool pays for an amount, by Uniswap's formulas; null where the curve ends before it is sold. */
function walkCurve({ kept, stretches }: SaleCurve, amount: number): number | null {
  let left = amount * kept;
  let paid = 0;

  for (const { top, bottom, liquidity } of stretches) {
    const room = liquidity * (1 / bottom - 1 / top);
    if (liquidity > 0 && room >= left) return paid + (left * top * top) / (1 + (left * top) / liquidity);

    left -= room;
    paid += liquidity * (top - bottom);
  }
  return null;
}
