import type { Collateral, Prices } from "../../simulation/price-path.ts";
import { usd } from "../screen.ts";
import type { Repayment } from "./keeper.ts";

/** The keeper's repayments of one round that sold the same collateral. */
export interface Sale {
  readonly market: Collateral;
  readonly repayments: number;
  readonly loans: number;
  readonly repaidUsd: number;
  /** What the borrowers paid for them. */
  readonly feesUsd: number;
  /** The same in a sentence. */
  readonly words: string;
}

export function sumSales(repayments: readonly Repayment[], prices: Prices): Sale[] {
  return [...Map.groupBy(repayments, ({ collateral }) => collateral)].map(([market, same]) => {
    const repaidUsd = same.reduce((sum, { repaid, debt }) => sum + repaid * prices[debt], 0);
    const takenUsd = same.reduce((sum, { taken }) => sum + taken * prices[market], 0);

    const sale = {
      market,
      repayments: same.length,
      loans: new Set(same.map(({ account }) => account)).size,
      repaidUsd: Math.round(repaidUsd),
      feesUsd: Math.round(takenUsd - repaidUsd),
    };
    return { ...sale, words: describeSale(sale) };
  });
}

function describeSale({ market, loans, repaidUsd, feesUsd }: Omit<Sale, "words">): string {
  const whose = loans === 1 ? "one loan" : `${loans} loans`;

  return `Repaid ${usd(repaidUsd)} of ${whose} by selling ${market}, for ${usd(feesUsd)} in fees.`;
}
