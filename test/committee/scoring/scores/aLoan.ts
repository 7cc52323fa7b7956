import { uniformFrom } from "../../../../committee/lib/random.ts";
import type { Loan } from "../../../../committee/pool/loan.ts";

export const [THRESHOLD, BONUS] = [0.83, 1.05];

/** Collateral in asset 0 and a dollar debt in asset 1. */
export const aLoan = (usd: number, debtUsd: number, borrower = "one"): Loan => ({
  borrower,
  collateral: [{ asset: 0, usd, threshold: THRESHOLD, bonus: BONUS, gain: BONUS }],
  debt: [{ asset: 1, usd: debtUsd }],
});

/** Loans of all sizes with health factors from just above one to three. */
export function someLoans(count: number, seed = 1): Loan[] {
  const uniform = uniformFrom(seed);
  return Array.from({ length: count }, (_, i) => {
    const usd = 5_000 * Math.exp(5 * uniform());
    return aLoan(usd, (usd * THRESHOLD) / (1.01 + 2 * uniform() ** 2), `borrower ${i}`);
  });
}

/** Everybody buys: what liquidators take is bounded by the pool's rules alone. */
export const DEEP = [
  { depthUsd: 1e15, gasUsd: 0 },
  { depthUsd: 1e15, gasUsd: 0 },
];

/** The asset falls at once and stays there for a day. */
export const fallen = (fall: number): Float64Array =>
  Float64Array.from({ length: 48 }, (_, i) => (i % 2 === 0 ? 1 - fall : 1));
