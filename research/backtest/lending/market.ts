import type { Borrower, Decision, Loan } from "../../../scripts/simulation/borrowers.ts";
import { byCollateral } from "../../../scripts/simulation/price-path.ts";

/** One loan: collateral in whole tokens, debt in dollars. */
export interface Position {
  readonly borrower: Borrower;
  /** Hour at which the borrower repays and goes, if the collateral is still worth more than the debt. */
  readonly leavesAt: number;
  walletUsd: number;
  hoursBelowAlarm: number;
  tokens: number;
  debtUsd: number;
}

/** What a liquidation takes, USD. */
interface Seizure {
  readonly collateralUsd: number;
  readonly seizeUsd: number;
  readonly repayUsd: number;
}

/** Less debt than that is none: a stablecoin's smallest unit. */
const UNIT_USD = 1e-6;

/** The loans of one pool. Every change goes through here and is booked, so that no value appears or disappears. */
export class LendingMarket {
  readonly loans = byCollateral(() => new Set<Position>());
  /**
   * All that ever moved in one collateral's loans: what is held is supplied - withdrawn - seized, in tokens; what is owed is
   * borrowed - repaid - deficit, in USD. The deficit is written off.
   */
  readonly accounts = byCollateral(() => ({
    supplied: 0,
    withdrawn: 0,
    seized: 0,
    borrowed: 0,
    repaid: 0,
    deficit: 0,
  }));

  /** Opens a loan; refused, as the pool would, where the LTV does not bear it. */
  open({ borrower, collateralUsd, debtUsd }: Loan, leavesAt: number, priceUsd: number, ltv: number): void {
    if (debtUsd < UNIT_USD || debtUsd > collateralUsd * ltv) return;
    const walletUsd = collateralUsd * borrower.traits.walletShare;
    const position = { borrower, leavesAt, walletUsd, hoursBelowAlarm: 0, tokens: 0, debtUsd: 0 };
    this.loans[borrower.collateral].add(position);
    this.#book(position, collateralUsd / priceUsd, debtUsd);
  }

  /** Does what a borrower decided; a borrowing that the LTV does not bear is refused as a whole. */
  change(position: Position, decision: Decision, priceUsd: number, ltv: number): void {
    const { supplyUsd, borrowUsd, repayUsd, walletUsd } = decision;
    const collateralUsd = position.tokens * priceUsd + supplyUsd;
    if (borrowUsd > 0 && position.debtUsd + borrowUsd > collateralUsd * ltv) return;
    position.walletUsd -= walletUsd;
    this.#book(position, supplyUsd / priceUsd, borrowUsd);
    this.#repay(position, repayUsd);
  }

  /** Repays everything and takes the collateral out. */
  leave(position: Position): void {
    this.#repay(position, position.debtUsd);
  }

  /** Where no collateral is left, the pool writes off the debt that is. */
  liquidate(position: Position, { collateralUsd, seizeUsd, repayUsd }: Seizure): void {
    const account = this.accounts[position.borrower.collateral];
    const isAll = seizeUsd === collateralUsd;
    const seized = isAll ? position.tokens : (seizeUsd / collateralUsd) * position.tokens;
    account.seized += seized;
    position.tokens -= seized;
    const deficit = isAll ? Math.max(0, position.debtUsd - repayUsd) : 0;
    account.deficit += deficit;
    position.debtUsd -= deficit;
    this.#repay(position, repayUsd);
  }

  #book(position: Position, tokens: number, debtUsd: number): void {
    const account = this.accounts[position.borrower.collateral];
    account.supplied += tokens;
    account.borrowed += debtUsd;
    position.tokens += tokens;
    position.debtUsd += debtUsd;
  }

  /** A loan without debt is over: what is left of the collateral goes back to the borrower. */
  #repay(position: Position, usd: number): void {
    const asset = position.borrower.collateral;
    const repaid = position.debtUsd - usd < UNIT_USD ? position.debtUsd : usd;
    this.accounts[asset].repaid += repaid;
    position.debtUsd -= repaid;
    if (position.debtUsd > 0) return;
    this.accounts[asset].withdrawn += position.tokens;
    this.loans[asset].delete(position);
  }
}
