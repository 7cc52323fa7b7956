// What a loan lacks for a health. The advice, the form and its preview all go by this.
import type { LoanState } from "../../committee/page/borrower/types.ts";
import { roundAmount } from "./amounts.ts";
import { sumDebtUsd } from "./figures.ts";
import type { RemedyKind } from "./types.ts";

/** Interest must not take the health below its target before the transaction is mined. */
const TARGET_MARGIN = 1.0001;

export type Prices = "pool" | "reference";

/** The loan's two sides in USD. NaN where a price is unknown. */
export function valueSides(loan: LoanState, prices: Prices): Record<"backingUsd" | "debtUsd", number> {
  const atPool = { health: loan.health ?? NaN, debtUsd: sumDebtUsd(loan) };
  const { health = NaN, debtUsd = NaN } =
    (prices === "reference" && loan.alarm ? loan.alarm.atReference : atPool) ?? {};

  return { backingUsd: health * debtUsd, debtUsd };
}

/**
 * The round amount that reaches a health at the pool's prices and at the reference prices.
 * @param unitUsd by how much one unit of the amount moves its side of the loan
 */
export function computeShortfall(
  loan: LoanState,
  kind: RemedyKind,
  health: number,
  unitUsd: (prices: Prices) => number,
): bigint {
  const target = health * TARGET_MARGIN;
  const needs = (["pool", "reference"] as const).map((prices) => {
    const { backingUsd, debtUsd } = valueSides(loan, prices);

    return (kind === "add" ? target * debtUsd - backingUsd : debtUsd - backingUsd / target) / unitUsd(prices);
  });

  return roundAmount(BigInt(Math.ceil(Math.max(1, ...needs.filter(Number.isFinite)))), 4, "up");
}
