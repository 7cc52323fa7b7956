import type { Side } from "../../../scripts/simulation/market.ts";
import { recordOf } from "../../../scripts/simulation/price-path.ts";

const MEASURES = [
  /** Keepers' fees and liquidators' penalties, and the part of them from before the crisis. */
  "paidUsd",
  "paidBeforeUsd",
  "ownUsd",
  "badDebtUsd",
  "worstBadDebtUsd",
  "usersLiquidated",
  "newLoansUsd",
  /** Collateral that keepers and liquidators took. */
  "soldUsd",
  /** In which any of the guardian's rungs stood. */
  "heldHours",
] as const;

export type Measure = (typeof MEASURES)[number];

/** What became of a market by the end of a crisis. */
export type Outcome = Readonly<Record<Measure, number>>;

export function outcomeOf(sides: readonly Side[], crisisHour: number, heldHours = 0): Outcome {
  const end = sides.at(-1);
  if (end === undefined) throw new RangeError("A crisis has at least one hour.");
  return {
    paidUsd: end.borrowersPaidUsd,
    paidBeforeUsd: sides[crisisHour - 1]?.borrowersPaidUsd ?? 0,
    ownUsd: end.borrowersOwnUsd,
    badDebtUsd: end.badDebtUsd,
    worstBadDebtUsd: Math.max(...sides.map(({ badDebtUsd }) => badDebtUsd)),
    usersLiquidated: end.usersLiquidated,
    newLoansUsd: end.newLoansUsd,
    soldUsd: end.liquidatedUsd + end.deleveragedUsd,
    heldHours,
  };
}

export const sumOf = (outcomes: readonly Outcome[], weightOf: (i: number) => number = () => 1): Outcome =>
  recordOf(MEASURES, (key) => outcomes.reduce((sum, one, i) => sum + weightOf(i) * one[key], 0));

export const meanOf = (outcomes: readonly Outcome[]): Outcome => sumOf(outcomes, () => 1 / outcomes.length);
