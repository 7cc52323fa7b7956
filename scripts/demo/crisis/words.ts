import { DAY_HOURS, HOUR_S } from "../../market-data/hours.ts";
import type { Side } from "../../simulation/market.ts";
import { usd } from "../screen.ts";
import type { Played, Range, Worth } from "./worth.ts";

const GROWTH_DAYS = 6;

const whole = (share: number): string => `${Math.round(share * 100)} %`;
const exact = (share: number): string => `${Number((share * 100).toFixed(1))} %`;

/** The five lines with which a run ends; none is longer than the screen's 100 columns. */
export function linesOf(
  { guarded, control }: Readonly<Record<"guarded" | "control", Side>>,
  fixed: Worth["fixedTrigger"],
): readonly string[] {
  const both = (key: keyof Side, what = ""): string =>
    `${usd(guarded[key])}${what} with Breakwater, ${usd(control[key])} without.`;
  const gain =
    fixed.shareOfSaving === null
      ? `costs borrowers ${usd(fixed.borrowersPaidUsd)}`
      : `gives ${whole(fixed.shareOfSaving)} of the saving`;
  return [
    `Borrowers paid ${both("borrowersPaidUsd", " in fees and penalties")}`,
    `At the end they own ${both("borrowersOwnUsd")}`,
    `Bad debt is ${both("badDebtUsd")}`,
    `The cost: ${withheldInWords(guarded, control)}, ${soldInWords(guarded, control)}.`,
    `Without any score, a fixed trigger ${gain} and leaves ${usd(fixed.badDebtUsd)} of bad debt.`,
  ];
}

function withheldInWords(guarded: Side, control: Side): string {
  const withheldUsd = control.newLoansUsd - guarded.newLoansUsd;
  return Math.round(withheldUsd) > 0
    ? `${usd(withheldUsd)} of new loans withheld (${exact(withheldUsd / control.newLoansUsd)})`
    : "no new loans withheld on balance";
}

/** By keepers and liquidators together. */
function soldInWords(guarded: Side, control: Side): string {
  const moreUsd = Math.round(guarded.liquidatedUsd + guarded.deleveragedUsd - control.liquidatedUsd);
  return moreUsd === 0
    ? "no more collateral sold"
    : `${usd(Math.abs(moreUsd))} ${moreUsd > 0 ? "more" : "less"} collateral sold`;
}

/**
 * What the five lines leave out.
 * @param draws the number of other sets of borrowers, where sentences about them follow
 */
export function summaryOf(
  { hours, economy }: Played,
  byOptIn: Worth["byOptIn"],
  draws: number | null,
): string {
  const [first] = hours;
  const later = first && hours.find(({ hour }) => hour >= first.hour + GROWTH_DAYS * DAY_HOURS * HOUR_S);
  const growth = first && later && later.control.stableDebtUsd / first.control.stableDebtUsd - 1;
  return [
    ...byOptIn.map(
      ({ share, borrowersPaidUsd, badDebtUsd }) =>
        `If ${whole(share)} of the borrowers opt in, all of them pay ${usd(borrowersPaidUsd)}, and bad debt is ${usd(badDebtUsd)}.`,
    ),
    `Borrowers repay ${exact(economy.book.turnoverPerDay)} of the loans a day, and others take as many anew.`,
    growth !== undefined &&
      `The unguarded pool's stablecoin debt ${growth < 0 ? "falls" : "grows"} by ${whole(Math.abs(growth))} in the first six days.`,
    draws !== null &&
      `With ${draws} other sets of borrowers under the same scores, as shares of the unguarded pool's figures (brackets hold nine sets of ten):`,
  ]
    .filter((sentence) => sentence !== false)
    .join(" ");
}

export function rangeInWords(range: Range): string[] {
  const parts = [
    shareInWords("fees and penalties", range.paidShare, range.paidShares),
    shareInWords("bad debt", range.keptShare, range.keptShares),
  ].flat();
  if (parts.length === 0) return [];
  const lent = `new loans ${whole(1 - range.withheldShare)}`;
  return [`If ${exact(range.turnoverPerDay)} of the loans turn over a day: ${[...parts, lent].join(", ")}.`];
}

const shareInWords = (what: string, share: number | null, bracket: Range["keptShares"]): string[] =>
  share === null || bracket === null
    ? []
    : [`${what} ${whole(share)} (${Math.round(bracket[0] * 100)} to ${whole(bracket[1])})`];
