import { usdIn } from "../../../pool/loan.ts";
import type { Loan } from "../../../pool/loan.ts";
import { oldBadDebtOf } from "./columns.ts";
import type { Bundle } from "./columns.ts";

/** A book of fewer loans is simulated loan by loan. A bundle owes no more than the mean loan of such a book. */
const FEW = 2_000;
/** Loans of a bundle differ by less than this in their health factors, and by less than this factor in size. */
const HEALTH_STEP = 0.005;
const SIZE_STEP = 4;

/**
 * Joins small loans that have the same two assets and terms, and nearly the same health and size. They meet the same fate on
 * every path, so the work of a forecast hardly grows with their number. Loans that can matter alone stay alone.
 * @param loans the largest debt first; a bundle takes the place of its mean loan
 */
export function bundled(loans: readonly Loan[]): readonly Bundle[] {
  if (loans.length <= FEW) return loans;
  const mostUsd = loans.reduce((sum, { debt }) => sum + usdIn(debt), 0) / FEW;
  const bundles: { first: Loan; count: number; heldUsd: number; owedUsd: number }[] = [];
  const open = new Map<string, (typeof bundles)[number]>();
  for (const loan of loans) {
    const [heldUsd, owedUsd, key] = [usdIn(loan.collateral), usdIn(loan.debt), keyOf(loan)];
    const bundle = key === null ? undefined : open.get(key);
    if (bundle !== undefined && bundle.owedUsd + owedUsd <= mostUsd) {
      bundle.count += 1;
      bundle.heldUsd += heldUsd;
      bundle.owedUsd += owedUsd;
      continue;
    }
    const begun = { first: loan, count: 1, heldUsd, owedUsd };
    bundles.push(begun);
    if (key !== null) open.set(key, begun);
  }
  bundles.sort((a, b) => b.owedUsd / b.count - a.owedUsd / a.count);
  return bundles.map(({ first, count, heldUsd, owedUsd }) =>
    count === 1
      ? first
      : {
          ...first,
          count,
          collateral: first.collateral.map((held) => ({ ...held, usd: heldUsd })),
          debt: first.debt.map((owed) => ({ ...owed, usd: owedUsd })),
        },
  );
}

/** The same for loans that may be joined; null for one that stays alone. */
function keyOf(loan: Loan): string | null {
  const { collateral, debt, share, oldBadDebtUsd } = loan;
  const [held, owed] = [collateral[0], debt[0]];
  if (held === undefined || owed === undefined || collateral.length + debt.length > 2) return null;
  if (held.usd === 0 || oldBadDebtOf(loan) > 0) return null;
  const health = Math.floor(Math.log((held.usd * held.threshold) / owed.usd) / HEALTH_STEP);
  const size = Math.floor(Math.log(owed.usd) / Math.log(SIZE_STEP));
  return [
    health,
    size,
    held.asset,
    owed.asset,
    held.threshold,
    held.bonus,
    held.gain,
    share,
    oldBadDebtUsd,
  ].join();
}
