/** An amount of one asset, at the pool's price of now: 0 USD where the pool has no price. */
export interface Balance {
  /** The asset's place in the pool's list. */
  readonly asset: number;
  readonly usd: number;
}

/** Collateral in one asset. */
export interface Held extends Balance {
  /** 0.83 and 1.05 for a liquidation threshold of 83 % and a bonus of 5 %. */
  readonly threshold: number;
  readonly bonus: number;
  /** What the liquidator receives for a dollar of debt: the bonus less the pool's fee. */
  readonly gain: number;
}

/** A borrower of a pool, whatever its protocol: what readers give, and all that a score knows of a loan. */
export interface Loan {
  readonly borrower: string;
  readonly collateral: readonly Held[];
  readonly debt: readonly Balance[];
  /** The part of the loan that is the pool's own money, 0 to 1: a vault shares a market with other lenders. All, if absent. */
  readonly share?: number;
  /** The bad debt that the loan had a day ago, at today's price of its debt. Absent where nobody knows. */
  readonly oldBadDebtUsd?: number;
}

export const usdIn = (balances: readonly Balance[]): number =>
  balances.reduce((sum, { usd }) => sum + usd, 0);

/** Health factor at the prices of now; infinite without debt. */
export const healthOf = ({ collateral, debt }: Loan): number =>
  collateral.reduce((sum, { usd, threshold }) => sum + usd * threshold, 0) / usdIn(debt);

/** The debt that is left when liquidators have taken all collateral, with their bonus, at the prices of now. */
export const badDebtOf = ({ collateral, debt }: Loan): number =>
  Math.max(0, usdIn(debt) - collateral.reduce((sum, { usd, bonus }) => sum + usd / bonus, 0));

/** The places of the assets that loans hold, or that they hold or owe. */
export function usedBy(
  loans: readonly Loan[],
  sides: readonly ("collateral" | "debt")[],
): ReadonlySet<number> {
  const used = new Set<number>();
  for (const loan of loans) for (const side of sides) for (const { asset } of loan[side]) used.add(asset);
  return used;
}
