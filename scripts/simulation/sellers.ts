import { FREE_CALLS, takenUsd } from "../../committee/pool/liquidators.ts";
import { repaymentOf, triggerBpsOf } from "../../committee/jobs/deleverager/terms.ts";
import type { Bounds, ScoreRange } from "../../committee/jobs/deleverager/terms.ts";
import type { Borrower } from "./borrowers.ts";
import { planLiquidations } from "./liquidation-plan.ts";
import { partOf, termsFor } from "./pool.ts";
import type { Balance, KeeperCall, LiquidationCall, Terms, Valued } from "./pool.ts";
import { COLLATERALS, byCollateral } from "./price-path.ts";
import type { Collateral } from "./price-path.ts";
import type { HourConditions } from "./stage.ts";

/** A loan as liquidators and keepers see it. */
export interface SeenLoan {
  readonly borrower: Borrower;
  readonly balance: Balance;
  readonly value: Valued;
  /** Null where the borrower has not opted in. */
  readonly bounds: Bounds | null;
}

/** Each collateral's score in bps; null where it is unknown or stale. */
export type Scores = Readonly<Record<Collateral, number | null>>;

/** What the deleverager makes of the scores; a collateral without a range keeps the lower trigger. */
export type ScoreRanges = Readonly<Partial<Record<Collateral, ScoreRange>>>;

/**
 * A keeper's gas as a multiple of a liquidator's. The scenarios give a liquidation and its sale 400,000 gas, and
 * `flashDeleverage` takes 240,000 more than Aave's `liquidationCall` (`npm run bench -- hooks`).
 */
const KEEPER_GAS = 1.6;

/**
 * Liquidators of one round, and the modelled keepers of a pool in memory. Both pay the round's gas price and sell into the same
 * order books. Liquidators come first, since their bonus outbids any fee. A loan gets at most one call.
 */
export class Sellers {
  readonly #conditions: HourConditions;
  readonly #terms: Terms;
  readonly #soldUsd = byCollateral(() => 0);
  readonly #called = new Set<number>();

  constructor(conditions: HourConditions, terms: Terms) {
    this.#conditions = conditions;
    this.#terms = terms;
  }

  /** What the order books bear of the loans below a health factor of one. */
  liquidations(loans: readonly SeenLoan[]): LiquidationCall[] {
    const { prices, depthUsd, gasUsd } = this.#conditions;
    const due = loans.filter(({ value }) => value.health < 1);
    return COLLATERALS.flatMap((asset) =>
      planLiquidations(this.#holding(asset, due), { depthUsd: depthUsd[asset], gasUsd }).map(
        ({ id, borrower, whole, repayUsd, seizeUsd }) => {
          this.#sell(id, asset, seizeUsd);
          return { borrower, asset, repay: whole ? Infinity : repayUsd / prices[borrower.debt] };
        },
      ),
    );
  }

  /** What they still bear of the loans below their triggers, the largest fees first. A fee that does not pay waits. */
  repayments(loans: readonly SeenLoan[], ranges: ScoreRanges, scores: Scores): KeeperCall[] {
    const { prices, depthUsd, gasUsd } = this.#conditions;
    const near = loans.filter(
      (loan) => loan.value.health >= 1 && loan.value.health < actedOnBelow(loan, ranges, scores),
    );
    return COLLATERALS.flatMap((asset) => {
      const selling = { depthUsd: depthUsd[asset], gasUsd: gasUsd * KEEPER_GAS };
      const offers = this.#holding(asset, near).flatMap((loan) => {
        if (loan.bounds === null) return [];
        const triggerBps = triggerFor(loan.bounds, ranges[asset], scores[asset]);
        if (loan.health * 10_000 >= triggerBps) return [];
        const { feeBps, repaidUsd } = repaymentOf(loan, triggerBps, loan.bounds.maxFeeBps);
        const gain = 1 + feeBps / 10_000;
        return { ...loan, gain, mostUsd: Math.min(repaidUsd * gain, loan.collateralUsd) };
      });
      offers.sort((a, b) => b.mostUsd * (b.gain - 1) - a.mostUsd * (a.gain - 1) || a.id - b.id);
      return offers.flatMap(({ id, borrower, collateralUsd, debtUsd, gain, mostUsd }) => {
        const usd = takenUsd(
          collateralUsd,
          debtUsd,
          mostUsd,
          gain,
          gain,
          this.#soldUsd[asset],
          selling,
          FREE_CALLS,
        );
        if (usd === 0) return [];
        this.#sell(id, asset, usd);
        return { borrower, asset, gain, repay: usd / gain / prices[borrower.debt] };
      });
    });
  }

  /** The loans without a call that hold an asset, with its ratios. */
  #holding(asset: Collateral, loans: readonly SeenLoan[]) {
    return loans.flatMap(({ borrower, balance, bounds, value: { debtUsd, health } }) => {
      const part = partOf(borrower, asset);
      if (part === undefined || this.#called.has(borrower.id)) return [];
      const { bonus, liquidationThreshold } = termsFor(borrower, asset, this.#terms);
      const collateralUsd = balance[part] * this.#conditions.prices[asset];
      return {
        id: borrower.id,
        borrower,
        bounds,
        collateralUsd,
        debtUsd,
        health,
        bonus,
        liquidationThreshold,
      };
    });
  }

  #sell(id: number, asset: Collateral, usd: number): void {
    this.#called.add(id);
    this.#soldUsd[asset] += usd;
  }
}

const triggerFor = (bounds: Bounds, range: ScoreRange | undefined, scoreBps: number | null): number =>
  range === undefined ? bounds.lowTriggerBps : triggerBpsOf(bounds, range, scoreBps);

/** The health factor below which somebody may act on a loan: its highest trigger now, or 1 without terms. */
export function actedOnBelow({ borrower, bounds }: SeenLoan, ranges: ScoreRanges, scores: Scores): number {
  if (bounds === null) return 1;
  const { collateral, second } = borrower;
  const triggerOf = (asset: Collateral): number => triggerFor(bounds, ranges[asset], scores[asset]);
  return Math.max(triggerOf(collateral), triggerOf(second?.asset ?? collateral)) / 10_000;
}
