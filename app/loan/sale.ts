import type { History, PastEvent } from "../../committee/page/borrower/types.ts";
import { count, feeInWords, healthInWords, listNames, span, usd } from "../format.ts";
import { describeAmount, describeBonus } from "./topics.ts";
import type { Context, SaleView } from "./types.ts";

/** The last time that a keeper or a liquidator took collateral; null where none is known. */
export function describeLatestSale({ inPool: { history }, now, state, isRun }: Context): SaleView | null {
  const latest = history?.events[0];
  if (history == null || latest === undefined) return null;

  const isLiquidation = latest.kind === "liquidation";
  const sales = history.repayments - Number(!isLiquidation);
  const liquidations = history.liquidations - Number(isLiquidation);
  const earlier = [sales > 0 && count(sales, "sale"), liquidations > 0 && count(liquidations, "liquidation")]
    .filter(Boolean)
    .join(" and ");

  return {
    isLiquidation,
    sentence: `${isLiquidation ? "A liquidator took" : "A keeper sold"} ${describeAmount(latest.taken)} and repaid ${describeAmount(latest.repaid)}.`,
    detail: describeCost(latest),
    total: history.repayments > 0 && earlier !== "" ? describeTotal(history) : null,
    when: `${span(Math.max(0, now - latest.time))} ago${earlier === "" ? "" : `, after ${earlier}`}`,
    evidence: isRun ? null : { chainId: state.chainId, txHash: latest.transaction },
  };
}

function describeTotal({ events, repayments, feesUsd }: History): string {
  const sales = events.filter(({ kind }) => kind === "repayment");
  const sold = [...Map.groupBy(sales, ({ taken }) => taken.name)].map(([name, own]) =>
    describeAmount({ name, amount: own.reduce((sum, { taken }) => sum + taken.amount, 0) }),
  );

  const amounts = sales.length < repayments ? `more than ${listNames(sold) || "is listed"}` : listNames(sold);
  const fees = feesUsd === null ? "fees of unknown worth" : `${usd(feesUsd)} in fees`;

  return `In ${count(repayments, "sale")}, keepers have sold ${amounts}, for ${fees}.`;
}

function describeCost(event: PastEvent): string {
  const { feeBps, feeUsd, healthBefore, healthAfter } = event;
  if (feeBps === null || healthBefore === null || healthAfter === null)
    return `The health was below 1. ${describeBonus(event)}`;

  const fee = feeUsd === null ? feeInWords(feeBps) : `${usd(feeUsd)} (${feeInWords(feeBps)})`;

  return `Fee ${fee}. Health from ${healthInWords(healthBefore)} to ${healthInWords(healthAfter)}.`;
}
