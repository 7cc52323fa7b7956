import { LOOP_MODE } from "./book.ts";
import type { Collateral, Debt } from "./price-path.ts";

/**
 * How a borrower behaves. `holder` never looks again; `attentive` and `late` top up or repay once their health factor
 * has stood below their alarm for their reaction time, as far as their wallet goes; `leveraged` does the same and borrows
 * more after a good day; `dip-buyer` opens while the price is down and then holds.
 */
export type BorrowerType = keyof typeof REACTION_HOURS;

/** Least and most of the hours until a borrower reacts. */
export const REACTION_HOURS = {
  holder: null,
  attentive: [1, 5],
  late: [8, 30],
  leveraged: [1, 5],
  "dip-buyer": null,
} as const;

/** Whether a borrower of this type ever comes back to a loan. */
export const looksAfterLoan = (type: BorrowerType): boolean => REACTION_HOURS[type] !== null;

/** Somebody who comes to a market, and the same somebody on both sides. */
export interface Borrower {
  readonly id: number;
  readonly type: BorrowerType;
  /** What the borrower brings most of, and tops up with. */
  readonly collateral: Collateral;
  /** A further collateral, and its share of the value at the start. */
  readonly second?: { readonly asset: Collateral; readonly share: number } | undefined;
  readonly debt: Debt;
  readonly traits: {
    /** The health factor that the borrower wants at the start. */
    readonly health: number;
    readonly alarmHealth: number;
    readonly reactionHours: number;
    /** What may be added later, as a share of the collateral at the start. */
    readonly walletShare: number;
    readonly repays: boolean;
  };
}

/** Whether a borrower owes ether against staked ether, in the eMode. */
export const isLoop = ({ debt }: Borrower): boolean => debt === LOOP_MODE.debt;

/** What Aave asks of a collateral, or of a loan's collaterals together, as fractions. */
export interface CollateralTerms {
  readonly ltv: number;
  readonly liquidationThreshold: number;
}

/** A loan in USD. */
export interface Loan {
  readonly borrower: Borrower;
  readonly collateralUsd: number;
  readonly debtUsd: number;
}

/** A loan may not be opened right at the LTV: a later block's rounding would refuse it. */
const OPENING_MARGIN = 0.995;

/** The debt that a borrower takes for a dollar of collateral: what the wanted health factor gives, within the LTV. */
const wantedShare = ({ traits }: Borrower, { ltv, liquidationThreshold }: CollateralTerms): number =>
  Math.min(liquidationThreshold / traits.health, ltv * OPENING_MARGIN);

/** The loan that somebody with this collateral takes on these terms; undefined where nothing is lent. */
export function sizeLoan(
  { borrower, collateralUsd }: Omit<Loan, "debtUsd">,
  terms: CollateralTerms,
): Loan | undefined {
  const debtUsd = collateralUsd * wantedShare(borrower, terms);
  return debtUsd > 0 ? { borrower, collateralUsd, debtUsd } : undefined;
}

/** What a borrower sees of its loan and of its side's market, in USD and fractions. */
export interface LoanView extends Loan, CollateralTerms {
  /** What is left of the wallet, in USD. */
  readonly walletUsd: number;
  /** Hours for which the health factor has stood below the borrower's alarm; 0 while it does not. */
  readonly hoursBelowAlarm: number;
  /** Return of the collateral over the last 24 hours. */
  readonly dayReturn: number;
}

/** What a borrower does, in USD. */
export interface Decision {
  readonly supplyUsd: number;
  readonly borrowUsd: number;
  readonly repayUsd: number;
  /** How much of the wallet it takes. */
  readonly walletUsd: number;
}

/** Health factor that a rescue aims at, above the alarm. */
const RESCUE_MARGIN = 0.25;
/** A leveraged borrower goes back to the wanted health factor after such a day, and only if it is worth the gas. */
const RELEVER_RETURN = 0.02;
const RELEVER_ROOM = 0.04;
const SMALLEST_USD = 100;

export const healthOf = (collateralUsd: number, debtUsd: number, liquidationThreshold: number): number =>
  debtUsd <= 0 ? Infinity : (collateralUsd * liquidationThreshold) / debtUsd;

/** The borrower's next step under the stated rules, or undefined where it does nothing. */
export function decide(view: LoanView): Decision | undefined {
  const { type } = view.borrower;
  if (!looksAfterLoan(type) || view.debtUsd <= 0) return undefined;
  return rescueOf(view) ?? (type === "leveraged" ? releverOf(view) : undefined);
}

function rescueOf(view: LoanView): Decision | undefined {
  const { borrower, collateralUsd, debtUsd, liquidationThreshold, walletUsd } = view;
  const { alarmHealth, reactionHours, repays } = borrower.traits;
  const health = healthOf(collateralUsd, debtUsd, liquidationThreshold);
  if (health >= alarmHealth || view.hoursBelowAlarm < reactionHours) return undefined;
  const target = alarmHealth + RESCUE_MARGIN;
  const missing = repays
    ? debtUsd - (collateralUsd * liquidationThreshold) / target
    : (target * debtUsd) / liquidationThreshold - collateralUsd;
  const spend = Math.min(missing, walletUsd);
  if (spend < SMALLEST_USD) return undefined;
  const spent = { supplyUsd: 0, repayUsd: 0, borrowUsd: 0, walletUsd: spend };
  return repays ? { ...spent, repayUsd: spend } : { ...spent, supplyUsd: spend };
}

function releverOf(view: LoanView): Decision | undefined {
  const { borrower, collateralUsd, debtUsd, dayReturn } = view;
  const share = wantedShare(borrower, view);
  if (dayReturn < RELEVER_RETURN || debtUsd / collateralUsd > share - RELEVER_ROOM) return undefined;
  const borrowUsd = (share * collateralUsd - debtUsd) / (1 - share);
  if (borrowUsd < SMALLEST_USD) return undefined;
  return { supplyUsd: borrowUsd, borrowUsd, repayUsd: 0, walletUsd: 0 };
}
