import { seizableUsd, takenUsd } from "../../committee/pool/liquidators.ts";
import type { Selling } from "../../committee/pool/liquidators.ts";

/** A position that the pool lets be liquidated, in USD. */
interface Candidate {
  readonly id: number;
  readonly collateralUsd: number;
  readonly debtUsd: number;
  readonly health: number;
  /** 1.05 gives five per cent more collateral than debt. */
  readonly bonus: number;
}

/**
 * Which positions of one collateral are liquidated within an hour, the most profitable first: each sale slips further
 * down one order book (slippage grows with what was sold before), and a sale that pays less than debt and gas waits.
 * Where `whole`, the pool's close factor decides the amount; otherwise `repayUsd` does.
 */
export function planLiquidations<C extends Candidate>(candidates: readonly C[], selling: Selling) {
  const wanted = candidates.map((candidate) => {
    const { collateralUsd, debtUsd, health, bonus } = candidate;
    return { candidate, most: seizableUsd(collateralUsd, debtUsd, debtUsd, health, bonus) };
  });
  wanted.sort((a, b) => b.most - a.most || a.candidate.id - b.candidate.id);
  let soldUsd = 0;
  return wanted.flatMap(({ candidate, most }) => {
    const { collateralUsd, debtUsd, bonus } = candidate;
    const seizeUsd = takenUsd(collateralUsd, debtUsd, most, bonus, bonus, soldUsd, selling);
    soldUsd += seizeUsd;
    if (seizeUsd === 0) return [];
    return { ...candidate, seizeUsd, repayUsd: seizeUsd / bonus, whole: seizeUsd === most };
  });
}
