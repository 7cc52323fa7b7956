// What a pool's bad debt adds to its verdict. A liquidation that turns bad debt into a write-off makes nothing better.
import { percent, span, usd } from "../format.ts";
import type { Level, Moment } from "./levels.ts";
import { NOTABLE_DEBT } from "./pools.ts";
import type { PoolView } from "./pools.ts";

export type Finding = readonly [Level, string];

/** A share of the pool's debt. It is also the loss that the example guardian acts on. */
const NOTABLE_LOSS = 0.001;
/** A pool is read once a minute, but only while somebody looks. */
const DATED_FROM_S = 300;

export const addAge = (
  findings: readonly Finding[],
  reading: { readonly time: number } | null | undefined,
  { now }: Moment,
): Finding[] =>
  findings.map(([level, text]) => {
    const age = now - (reading?.time ?? now);
    return [level, age < DATED_FROM_S ? text : `As of ${span(age)} ago: ${text}`];
  });

/** What the pool wrote off in the last day, whoever bore it. Null if some of it cannot be valued. */
function findRecentUsd({ losses, overview }: PoolView): number | null {
  if (losses === undefined || losses.writeOffsOfDay.count === 0) return 0;

  const { amount, unvalued } = losses.writeOffsOfDay;
  const price = losses.unit === null ? 1 : (overview?.totals.last?.reserves[0]?.priceUsd ?? null);
  return unvalued > 0 || price === null ? null : amount * price;
}

export function findLosses(pool: PoolView, moment: Moment): Finding[] {
  const totals = pool.overview?.totals.last;
  const loans = pool.overview?.loans.last;
  const { badDebtUsd = 0, oldBadDebtUsd = 0, debtUsd = totals?.borrowedUsd ?? 0 } = loans ?? {};
  const unpaidUsd = totals?.writtenOffUsd ?? 0;
  const recentUsd = findRecentUsd(pool);

  const notableUsd = NOTABLE_LOSS * debtUsd;
  const isNotable = badDebtUsd + unpaidUsd > notableUsd;
  const isGrave =
    badDebtUsd - oldBadDebtUsd + (recentUsd ?? 0) > notableUsd ||
    badDebtUsd + unpaidUsd > NOTABLE_DEBT * debtUsd;
  const level = isGrave ? "danger" : "caution";

  const ofTotals: Finding[] = [];
  if (totals?.writtenOffUsd === null || recentUsd === null)
    ofTotals.push(["unknown", "The pool may have written off debt, of which the amount is unknown."]);
  if (isNotable && unpaidUsd > 0)
    ofTotals.push([level, `${usd(unpaidUsd)} of debt was written off, and nobody has covered it.`]);

  const ofDay: Finding[] =
    recentUsd !== null && recentUsd > notableUsd && ofTotals.length === 0
      ? [[level, `${usd(recentUsd)} of debt was written off in the last day.`]]
      : [];
  const ofLoans: Finding[] =
    isNotable && badDebtUsd > 0 ? [[level, `${usd(badDebtUsd)} of debt is not covered by collateral.`]] : [];

  return [
    ...addAge(ofTotals, totals, moment),
    ...ofDay,
    ...addAge([...ofLoans, ...findThreats(pool)], loans, moment),
  ];
}

function findThreats({ overview }: PoolView): Finding[] {
  const { debtUsd = 0, dueUsd = 0, falls: [least] = [] } = overview?.loans.last ?? {};
  const findings: Finding[] = [];

  if (dueUsd > NOTABLE_DEBT * debtUsd)
    findings.push(["danger", `${usd(dueUsd)} of debt can be liquidated now.`]);
  if (least !== undefined && least.badDebtUsd > NOTABLE_DEBT * debtUsd)
    findings.push([
      "caution",
      `A fall of ${percent(least.fallBps)} could leave up to ${usd(least.badDebtUsd)} of bad debt.`,
    ]);

  return findings;
}
