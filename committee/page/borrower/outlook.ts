import { looksLikeDollar, usdOf } from "../../pool/dollar.ts";
import { usdIn } from "../../pool/loan.ts";
import type { Held, Loan } from "../../pool/loan.ts";
import type { Priced } from "../../pool/reader.ts";
import { repaymentOf, triggerBpsOf } from "../../jobs/deleverager/terms.ts";
import type { Bounds } from "../../jobs/deleverager/terms.ts";
import type { ByScore, Outlook, OutlookBasis, Step } from "./types.ts";

/** A collateral that a keeper may take, with the score that its trigger follows. */
export interface Takeable {
  readonly held: Held;
  readonly score: Outlook["score"];
}

/** Aave lets half of a loan be liquidated, and all of a small one (LiquidationLogic). */
const [CLOSE_FACTOR, SMALL_LOAN_USD] = [0.5, 2_000];

const ONE = 100_00;

type Assets = OutlookBasis["assets"];

/** When repaying begins under these bounds, and what it costs. Null where no collateral may be taken. */
export const outlookOf = (
  loan: Loan,
  priced: readonly Priced[],
  takeable: readonly Takeable[],
  bounds: Bounds,
): Outlook | null => computeOutlook(extractBasis(loan, priced, takeable), bounds);

export function extractBasis(
  loan: Loan,
  priced: readonly Priced[],
  takeable: readonly Takeable[],
): OutlookBasis {
  const assets = priced.flatMap((token, place) => {
    const held = loan.collateral.filter(({ asset }) => asset === place);
    const owed = loan.debt.filter(({ asset }) => asset === place);
    if (held.length + owed.length === 0) return [];

    return {
      name: token.symbol ?? token.asset,
      priceUsd: usdOf(token),
      isDollar: looksLikeDollar(token),
      backingUsd: held.reduce((sum, { usd, threshold }) => sum + usd * threshold, 0),
      debtUsd: usdIn(owed),
    };
  });

  return {
    assets,
    takeable: takeable.map(({ held: { usd, threshold, bonus }, score }) => ({
      usd,
      threshold,
      bonus,
      score,
    })),
  };
}

/** The web app runs this too, for the terms that a borrower types. */
export function computeOutlook({ assets, takeable }: OutlookBasis, bounds: Bounds): Outlook | null {
  const low = bounds.lowTriggerBps;
  const ranked = takeable
    .map((one) => ({ ...one, now: one.score ? triggerBpsOf(bounds, one.score, one.score.scoreBps) : low }))
    .sort((a, b) => b.now - a.now || b.usd - a.usd);
  const [first] = ranked;
  if (first === undefined) return null;

  const score = bounds.highTriggerBps > low ? (ranked.find((one) => one.score)?.score ?? null) : null;
  const triggerBps = { now: first.now, low, high: score === null ? low : bounds.highTriggerBps };

  const { threshold: liquidationThreshold, bonus } = first;
  const debtUsd = sumOf(assets, "debtUsd");
  const stepAt = (health: number): Step => {
    const atRisk = { health, debtUsd, liquidationThreshold, bonus };
    const { repaidUsd, feeBps } = repaymentOf(atRisk, first.now, bounds.maxFeeBps);
    return { repaidUsd, costUsd: (repaidUsd * feeBps) / ONE };
  };
  const liquidatedUsd = debtUsd < SMALL_LOAN_USD ? debtUsd : CLOSE_FACTOR * debtUsd;

  return {
    triggerBps,
    starts: startsOf(assets, triggerBps),
    score,
    early: stepAt(Math.min(sumOf(assets, "backingUsd") / debtUsd, first.now / ONE)),
    late: stepAt(1),
    liquidation: { repaidUsd: liquidatedUsd, costUsd: liquidatedUsd * (bonus - 1) },
  };
}

const sumOf = (assets: Assets, figure: "backingUsd" | "debtUsd"): number =>
  assets.reduce((sum, asset) => sum + asset[figure], 0);

/** Dollars are left out, unless the loan has nothing else. */
function startsOf(assets: Assets, { now, low, high }: ByScore<number>): Outlook["starts"] {
  const moving = assets.filter(({ isDollar }) => !isDollar);

  return (moving.length > 0 ? moving : assets).map((asset) => {
    const { name, priceUsd } = asset;
    const at = (triggerBps: number): number | null => {
      const roomUsd = roomOf(assets, triggerBps);
      const start = priceUsd * (1 - roomUsd / roomOf([asset], triggerBps));
      return roomUsd >= 0 && start > 0 && Number.isFinite(start) ? start : null;
    };

    return { name, priceUsd, startUsd: { now: at(now), low: at(low), high: at(high) } };
  });
}

/** What some assets add to the room between a loan and a trigger, USD. */
const roomOf = (assets: Assets, triggerBps: number): number =>
  sumOf(assets, "backingUsd") - (sumOf(assets, "debtUsd") * triggerBps) / ONE;
