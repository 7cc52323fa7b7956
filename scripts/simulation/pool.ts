import type { Bounds } from "../../committee/jobs/deleverager/terms.ts";
import { LOOP_MODE } from "./book.ts";
import { healthOf, isLoop } from "./borrowers.ts";
import type { Borrower, CollateralTerms } from "./borrowers.ts";
import type { Collateral, Prices } from "./price-path.ts";
import type { HourConditions } from "./stage.ts";

/** What a market asks of its lending pool: of Aave on a chain, or of its model in memory. Amounts are whole tokens. */
export interface Pool {
  terms(): Promise<Terms>;
  /** Makes each change as a whole or not at all; resolves to the borrowers whose change was made. */
  change(changes: readonly Change[], prices: Prices): Promise<readonly number[]>;
  /** Sets these borrowers' terms in the pool's deleverager. */
  protect(optIns: readonly OptIn[]): Promise<void>;
  /** Resolves to the calls that were taken. */
  liquidate(calls: readonly LiquidationCall[], prices: Prices): Promise<readonly Seizure[]>;
  /**
   * Lets keepers repay what pays in these books, and resolves to what they took. On a chain the shipped keeper decides that;
   * in memory `modelKeepers` does.
   */
  deleverage(books: Books, modelKeepers: () => readonly KeeperCall[]): Promise<readonly Seizure[]>;
  balances(borrowers: readonly Borrower[]): Promise<readonly Balance[]>;
  /** The debt that the pool has written off. */
  deficitUsd(prices: Prices): Promise<number>;
}

/** A round's prices, order books and gas, as keepers find them. */
export interface Books extends Pick<HourConditions, "prices" | "depthUsd" | "gasGwei"> {
  /** What liquidators have sold into each book. */
  readonly soldUsd: Readonly<Record<Collateral, number>>;
}

/** The ratios of each collateral, and those of the loops' eMode. */
export type Terms = Readonly<Record<Collateral | "loop", CollateralTerms & { readonly bonus: number }>> & {
  /** False once the guardian has switched the borrowing of stablecoins off. */
  readonly lendsStables: boolean;
};

/** The eMode's ratios while it is open. */
export const LOOP_TERMS: Terms["loop"] = {
  ltv: LOOP_MODE.ltvBps / 10_000,
  liquidationThreshold: LOOP_MODE.liquidationThresholdBps / 10_000,
  bonus: LOOP_MODE.bonusBps / 10_000,
};

/** What a borrower holds and owes, or adds to that. */
export interface Balance {
  readonly collateral: number;
  readonly second: number;
  readonly debt: number;
}

/** A negative `debt` is repaid; with `ALL` the borrower repays everything and takes the collateral out. */
export interface Change extends Balance {
  readonly borrower: Borrower;
}

export const ALL = -Infinity;

export interface LiquidationCall {
  readonly borrower: Borrower;
  readonly asset: Collateral;
  /** Infinity repays as much as the pool allows. */
  readonly repay: number;
}

export interface KeeperCall extends LiquidationCall {
  /** The collateral that the keeper expects for a dollar of debt: 1.01 at a fee of one per cent. */
  readonly gain: number;
}

export interface OptIn {
  readonly borrower: Borrower;
  readonly bounds: Bounds;
}

/** Collateral that was taken, and the debt that was repaid for it. */
export interface Seizure extends Pick<LiquidationCall, "borrower" | "asset"> {
  readonly seized: number;
  readonly repaid: number;
}

export const collateralsOf = ({ collateral, second }: Borrower): readonly Collateral[] =>
  second === undefined ? [collateral] : [collateral, second.asset];

/** The ratios that hold for one of a borrower's collaterals. */
export const termsFor = (borrower: Borrower, asset: Collateral, terms: Terms): Terms[Collateral] =>
  terms[isLoop(borrower) ? "loop" : asset];

/** A loan in USD, with its collaterals' ratios weighted by value as Aave does. */
export interface Valued extends CollateralTerms {
  readonly collateralUsd: number;
  readonly debtUsd: number;
  readonly health: number;
}

export function valueOf(borrower: Borrower, balance: Balance, prices: Prices, terms: Terms): Valued {
  const other = borrower.second?.asset ?? borrower.collateral;
  const [first, second] = [termsFor(borrower, borrower.collateral, terms), termsFor(borrower, other, terms)];
  const secondUsd = balance.second * prices[other];
  const collateralUsd = balance.collateral * prices[borrower.collateral] + secondUsd;
  const share = secondUsd === 0 ? 0 : secondUsd / collateralUsd;
  const ltv = first.ltv * (1 - share) + second.ltv * share;
  const liquidationThreshold = first.liquidationThreshold * (1 - share) + second.liquidationThreshold * share;
  const debtUsd = balance.debt * prices[borrower.debt];
  const health = healthOf(collateralUsd, debtUsd, liquidationThreshold);
  return { collateralUsd, debtUsd, ltv, liquidationThreshold, health };
}

/** Which part of a balance holds an asset; undefined where the borrower has none of it. */
export function partOf(
  { collateral, second }: Borrower,
  asset: Collateral,
): "collateral" | "second" | undefined {
  if (asset === collateral) return "collateral";
  return asset === second?.asset ? "second" : undefined;
}
