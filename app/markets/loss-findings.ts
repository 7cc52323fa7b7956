// What a pool's bad debt adds to its verdict. A liquidation that turns bad debt into a write-off makes nothing better.
import { percent, span, usd } from "../format.ts";
import { listDoubted } from "./doubts.ts";
import type { Level, Moment } from "./levels.ts";
import { NOTABLE_DEBT } from "./pools.ts";
import type { PoolView } from "./pools.ts";

export type Finding = readonly [Level, string];

/** A share of the pool's debt. It is also the loss that the example guardian acts on. */
const NOTABLE_LOSS = 0.001;
/** A write-off is valued at its block, and an unpaid one at the present price. */
const PRICE_DRIFT = 0.01;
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

/** What the pool wrote off in the last day, whoever bore it, as far as that can be valued. */
function findRecent({ losses, overview }: PoolView): {
  readonly recentUsd: number;
  readonly isPartial: boolean;
} {
  if (losses === undefined || losses.writeOffsOfDay.count === 0) return { recentUsd: 0, isPartial: false };

  const { amount, unvalued } = losses.writeOffsOfDay;
  const price = losses.unit === null ? 1 : (overview?.totals.last?.reserves[0]?.priceUsd ?? null);
  return { recentUsd: amount * (price ?? 0), isPartial: unvalued > 0 || price === null };
}

export function findLosses(pool: PoolView, moment: Moment): Finding[] {
  const totals = pool.overview?.totals.last;
  const loans = pool.overview?.loans.last;
  const { badDebtUsd = 0, oldBadDebtUsd = 0, debtUsd = totals?.borrowedUsd ?? 0 } = loans ?? {};
  const unpaidUsd = totals?.writtenOffUsd ?? 0;
  const { recentUsd, isPartial } = findRecent(pool);

  // What was written off today may be among the unpaid debt.
  const notableUsd = NOTABLE_LOSS * debtUsd;
  const isNotable = badDebtUsd + Math.max(unpaidUsd, recentUsd) > notableUsd;
  const isGrave =
    badDebtUsd - oldBadDebtUsd + recentUsd > notableUsd || badDebtUsd + unpaidUsd > NOTABLE_DEBT * debtUsd;
  const caveat = listDoubted(pool, moment).length === 0 ? "" : ", at prices that are in doubt";
  const describe = (amount: number, what: string): Finding[] =>
    isNotable && amount > 0
      ? [[isGrave ? "danger" : "caution", `${usd(amount)} of debt ${what}${caveat}.`]]
      : [];

  const isAllUnpaid = recentUsd <= unpaidUsd * (1 + PRICE_DRIFT);
  const gaps: Finding[] = [];
  if (totals?.writtenOffUsd === null || isPartial)
    gaps.push(["unknown", "Some written-off debt could not be valued."]);
  if ((pool.losses?.uncheckedOfDay ?? 0) > 0)
    gaps.push(["unknown", "This node could not check every event of the last day for a write-off."]);
  if (pool.awaitsLosses) gaps.push(["unknown", "This node has not read the last day's write-offs yet."]);

  return [
    ...addAge(describe(unpaidUsd, "was written off, and nobody has covered it"), totals, moment),
    ...describe(isAllUnpaid ? 0 : recentUsd, "was written off in the last day"),
    ...addAge(
      [...describe(badDebtUsd, "is not covered by collateral"), ...findThreats(pool, caveat)],
      loans,
      moment,
    ),
    ...findRecorded(pool),
    ...gaps,
  ];
}

/** A recording does not tell which share of the debt that is. */
function findRecorded({ recorded }: PoolView): Finding[] {
  const badDebtUsd = Math.round(recorded?.guarded?.badDebtUsd ?? 0);

  return badDebtUsd > 0 ? [["caution", `The pool has ${usd(badDebtUsd)} of bad debt.`]] : [];
}

function findThreats({ overview }: PoolView, caveat: string): Finding[] {
  const { debtUsd = 0, dueUsd = 0, falls: [least] = [] } = overview?.loans.last ?? {};
  const findings: Finding[] = [];

  if (dueUsd > NOTABLE_DEBT * debtUsd)
    findings.push(["danger", `${usd(dueUsd)} of debt can be liquidated now${caveat}.`]);
  if (least !== undefined && least.badDebtUsd > NOTABLE_DEBT * debtUsd)
    findings.push([
      "caution",
      `A fall of ${percent(least.fallBps)} could leave up to ${usd(least.badDebtUsd)} of bad debt${caveat}.`,
    ]);

  return findings;
}
