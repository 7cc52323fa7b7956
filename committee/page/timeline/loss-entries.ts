// What the timeline and the tab Markets say of the stored losses.
import type { Hex } from "../../lib/hex.ts";
import type { LossHour, LossKind, LossTable, StoredLoss } from "../../store/losses.ts";
import type { TimelineFilter } from "../../store/timeline.ts";
import type { LossSum, NamedAsset, PoolLosses, TimelineEntry } from "./types.ts";
import { formatAmount } from "./words.ts";

/** Liquidations are too many to read for a year. */
export const LOSS_SECONDS = 30 * 86_400;
const DAY_S = 86_400;
const MOST_HOURS = 24;
/** Early repayments have entries of their own. */
const LISTED_KINDS = ["liquidation", "write-off"] as const;

export function formatValue(value: number, unit: string | null): string {
  if (unit !== null) return `${formatAmount(value)} ${unit}`;

  const digits = Math.abs(value) < 10 ? 2 : 0;
  return `USD ${value.toLocaleString("en-US", { minimumFractionDigits: digits, maximumFractionDigits: digits })}`;
}

const countTimes = (count: number): string =>
  count === 1 ? "once" : `${count.toLocaleString("en-US")} times`;

function describeHour({ kind, count, unvalued, amount, cost, unit }: LossHour): string {
  const isUnknown = unvalued === count;
  const debt = `${unvalued > 0 ? "at least " : ""}${formatValue(amount, unit)} of debt`;

  if (kind === "write-off") return isUnknown ? "Debt may have been written off." : `Wrote off ${debt}.`;

  const lead = `Liquidated ${countTimes(count)} in this hour`;
  return isUnknown ? `${lead}.` : `${lead}, for ${debt}. That cost borrowers ${formatValue(cost, unit)}.`;
}

function describeLoss({ kind, amount, cost, unit }: StoredLoss): string {
  if (amount === null || cost === null)
    return kind === "write-off" ? "Debt may have been written off." : "Liquidated a loan.";

  const debt = `${formatValue(amount, unit)} of debt`;
  return kind === "write-off"
    ? `Wrote off ${debt}.`
    : `Liquidated ${debt}. That cost the borrower ${formatValue(cost, unit)}.`;
}

const placeEntry = ({
  id,
  time,
  block,
  kind,
  pool,
  assets,
}: StoredLoss | LossHour): Omit<TimelineEntry, "txHash" | "action" | "reason"> => ({
  id,
  time,
  block,
  kind: kind === "write-off" ? "write-off" : "liquidation",
  by: kind === "write-off" ? "pool" : "liquidator",
  pool: pool as Hex,
  assets: assets as readonly NamedAsset[],
});

/** One entry for each liquidation and each write-off. */
export const listSingleLosses = (
  table: LossTable,
  filter: TimelineFilter & { readonly hour?: number },
  limit: number,
): TimelineEntry[] =>
  table.list({ ...filter, kinds: LISTED_KINDS }, limit).map((loss) => ({
    ...placeEntry(loss),
    txHash: loss.txHash as Hex,
    action: describeLoss(loss),
    reason: loss.amount === null ? "Its amount could not be read." : "",
  }));

/** One entry for each hour's liquidations, and one for its write-offs. */
export function listHourlyLosses(table: LossTable, filter: TimelineFilter, limit: number): TimelineEntry[] {
  return table.listHours({ ...filter, kinds: LISTED_KINDS }, limit).map((hour) => {
    const { count, unvalued, unit } = hour;
    const { txHash = null, amount = null } = table.findLargest(hour, filter.asset) ?? {};
    const reasons = [
      unvalued > 0 ? `The amount of ${count === 1 ? "it" : `${unvalued} of them`} could not be read.` : [],
      count > 1
        ? `The transaction has ${amount === null ? "one of them" : `the largest, of ${formatValue(amount, unit)}`}.`
        : [],
    ];

    return {
      ...placeEntry(hour),
      txHash: txHash as Hex | null,
      action: describeHour(hour),
      reason: reasons.flat().join(" "),
      ...(count > 1 && { folded: { hour: hour.hour, count } }),
    };
  });
}

function sum(hours: readonly LossHour[], kind: LossKind): LossSum {
  const own = hours.filter((hour) => hour.kind === kind);
  const add = (key: keyof LossSum): number => own.reduce((total, hour) => total + hour[key], 0);

  return { count: add("count"), unvalued: add("unvalued"), amount: add("amount"), cost: add("cost") };
}

export function summarizeLosses(
  table: LossTable,
  pool: Hex,
  completeSince: number,
  now: number,
): Omit<PoolLosses, "hasWholeDay"> {
  const since = Math.max(completeSince, now - LOSS_SECONDS);
  const hours = table.listHours({ pool, from: since }, Number.MAX_SAFE_INTEGER);
  const ofDay = hours.filter(({ time }) => time > now - DAY_S);
  const byHour = [
    ...Map.groupBy(
      hours.filter(({ kind }) => kind === "liquidation" || kind === "repayment"),
      ({ hour }) => hour,
    ),
  ];

  return {
    pool,
    since,
    unit: hours[0]?.unit ?? null,
    liquidations: sum(hours, "liquidation"),
    repayments: sum(hours, "repayment"),
    writeOffs: sum(hours, "write-off"),
    writeOffsOfDay: sum(ofDay, "write-off"),
    unchecked: sum(hours, "unchecked").count,
    uncheckedOfDay: sum(ofDay, "unchecked").count,
    hours: byHour.slice(0, MOST_HOURS).map(([time, own]) => ({
      time,
      liquidations: sum(own, "liquidation"),
      repayments: sum(own, "repayment"),
    })),
    ...(byHour.length > MOST_HOURS && { olderHours: byHour.length - MOST_HOURS }),
  };
}
