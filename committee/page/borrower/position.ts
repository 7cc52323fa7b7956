import { looksLikeDollar } from "../../pool/dollar.ts";
import { healthOf, usdIn } from "../../pool/loan.ts";
import type { Loan } from "../../pool/loan.ts";
import type { Priced } from "../../pool/reader.ts";
import type { LoanAsset, LoanState } from "./types.ts";

/** One asset of a loan. */
export interface Holding extends Omit<LoanAsset, "stopped"> {
  readonly isDollar: boolean;
}

/** How far a loan is from its liquidation, by the prices of now. */
export interface Position extends Pick<LoanState, "health" | "fallBps"> {
  readonly assets: readonly Holding[];
}

export function positionOf(loan: Loan, priced: readonly Priced[]): Position {
  const used = priced.flatMap((one, place) => {
    const own = <T extends { readonly asset: number }>(all: readonly T[]) =>
      all.filter(({ asset }) => asset === place);
    const [held, owed] = [own(loan.collateral), own(loan.debt)];
    if (held.length + owed.length === 0) return [];
    const debtUsd = usdIn(owed);
    const backingUsd = held.reduce((sum, { usd, threshold }) => sum + usd * threshold, 0);
    /** What it adds to the room between the debt and the most that may be owed. */
    const netUsd = backingUsd - debtUsd;
    return { one, collateralUsd: usdIn(held), backingUsd, debtUsd, netUsd, isDollar: looksLikeDollar(one) };
  });
  const isPriced = used.every(({ one }) => one.price > 0n);
  const roomUsd = used.reduce((sum, { netUsd }) => sum + netUsd, 0);
  const falling = used.filter(({ isDollar, collateralUsd }) => !isDollar && collateralUsd > 0);
  const exposedUsd = falling.reduce((sum, { netUsd }) => sum + netUsd, 0);
  return {
    health: isPriced ? Math.min(healthOf(loan), Number.MAX_VALUE) : null,
    fallBps:
      isPriced && roomUsd >= 0 && exposedUsd > roomUsd ? Math.floor((10_000 * roomUsd) / exposedUsd) : null,
    assets: used.map(({ one: { asset, symbol, price }, netUsd, ...amounts }) => {
      const priceUsd = Number(price) / 1e8;
      const due = priceUsd * (1 - roomUsd / netUsd);
      return {
        ...amounts,
        asset,
        name: symbol ?? asset,
        priceUsd: price > 0n ? priceUsd : null,
        liquidationPriceUsd: isPriced && due > 0 && Number.isFinite(due) ? due : null,
      };
    }),
  };
}
