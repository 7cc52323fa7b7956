import { looksLikeDollar } from "../../pool/dollar.ts";
import { healthOf, usdIn } from "../../pool/loan.ts";
import type { Held, Loan } from "../../pool/loan.ts";
import type { Priced } from "../../pool/reader.ts";
import { repaymentOf, triggerBpsOf } from "../../jobs/deleverager/terms.ts";
import type { Bounds } from "../../jobs/deleverager/terms.ts";
import type { ByScore, Outlook, Step } from "./types.ts";

/** A collateral that a keeper may take, with the score that its trigger follows. */
export interface Takeable {
  readonly held: Held;
  readonly score: Outlook["score"];
}

/** Aave lets half of a loan be liquidated, and all of a small one (LiquidationLogic). */
const [CLOSE_FACTOR, SMALL_LOAN_USD] = [0.5, 2_000];

const ONE = 100_00;

/** When repaying begins under these bounds, and what it costs. Null where no collateral may be taken. */
export function outlookOf(
  loan: Loan,
  priced: readonly Priced[],
  takeable: readonly Takeable[],
  bounds: Bounds,
): Outlook | null {
  const low = bounds.lowTriggerBps;
  const ranked = takeable
    .map((one) => ({ ...one, now: one.score ? triggerBpsOf(bounds, one.score, one.score.scoreBps) : low }))
    .sort((a, b) => b.now - a.now || b.held.usd - a.held.usd);
  const [first] = ranked;
  if (first === undefined) return null;
  const score = bounds.highTriggerBps > low ? (ranked.find((one) => one.score)?.score ?? null) : null;
  const triggerBps = { now: first.now, low, high: score === null ? low : bounds.highTriggerBps };
  const { threshold: liquidationThreshold, bonus } = first.held;
  const debtUsd = usdIn(loan.debt);
  const stepAt = (health: number): Step => {
    const atRisk = { health, debtUsd, liquidationThreshold, bonus };
    const { repaidUsd, feeBps } = repaymentOf(atRisk, first.now, bounds.maxFeeBps);
    return { repaidUsd, costUsd: (repaidUsd * feeBps) / ONE };
  };
  const liquidatedUsd = debtUsd < SMALL_LOAN_USD ? debtUsd : CLOSE_FACTOR * debtUsd;
  return {
    triggerBps,
    starts: startsOf(loan, priced, triggerBps),
    score,
    early: stepAt(Math.min(healthOf(loan), first.now / ONE)),
    late: stepAt(1),
    liquidation: { repaidUsd: liquidatedUsd, costUsd: liquidatedUsd * (bonus - 1) },
  };
}

/** Dollars are left out, unless the loan has nothing else. */
function startsOf(
  loan: Loan,
  priced: readonly Priced[],
  { now, low, high }: ByScore<number>,
): Outlook["starts"] {
  const places = new Set([...loan.collateral, ...loan.debt].map(({ asset }) => asset));
  const used = [...priced.entries()].filter(([place]) => places.has(place));
  const moving = used.filter(([, one]) => !looksLikeDollar(one));
  return (moving.length > 0 ? moving : used).map(([place, { symbol, asset, price }]) => {
    const priceUsd = Number(price) / 1e8;
    const at = (triggerBps: number): number | null => {
      const roomUsd = roomOf(loan, triggerBps, () => true);
      const start = priceUsd * (1 - roomUsd / roomOf(loan, triggerBps, (one) => one === place));
      return roomUsd >= 0 && start > 0 && Number.isFinite(start) ? start : null;
    };
    return { name: symbol ?? asset, priceUsd, startUsd: { now: at(now), low: at(low), high: at(high) } };
  });
}

/** What some assets add to the room between a loan and a trigger, USD. */
function roomOf({ collateral, debt }: Loan, triggerBps: number, counts: (place: number) => boolean): number {
  const held = collateral.filter(({ asset }) => counts(asset));
  const owedUsd = usdIn(debt.filter(({ asset }) => counts(asset)));
  return held.reduce((sum, { usd, threshold }) => sum + usd * threshold, 0) - (owedUsd * triggerBps) / ONE;
}
