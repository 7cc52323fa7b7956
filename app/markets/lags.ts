// A node reads a pool's totals and loans once a minute, and its timeline at every block. So one can lag behind another.
import type { PoolOverview, Reading } from "../../committee/page/dashboard/types.ts";
import type { TimelineState } from "../../committee/page/timeline/types.ts";
import type { MarketState } from "../../committee/page/types.ts";

/** Which parts lack something that the same screen shows already. */
export type Lags = Readonly<Record<"totals" | "loans" | "losses", boolean>>;

export function findLags(
  overview: PoolOverview | undefined,
  timeline: TimelineState | null,
  markets: readonly MarketState[],
): Lags {
  if (overview === undefined) return { totals: false, loans: false, losses: false };

  const { pool, totals, loans } = overview;
  const readBlock = Math.max(totals.last?.block ?? 0, loans.last?.block ?? 0);
  const scoredAt = Math.max(0, ...markets.map(({ score }) => score?.observedAt ?? 0));

  // Where other pools fill the list, this one's newest entry may be just beyond its end.
  const { entries = [], next, block = Infinity } = timeline ?? {};
  const newest =
    entries.find((one) => one.pool === pool) ?? (next === undefined ? undefined : entries.at(-1));

  const isBehind = ({ last }: Reading<object>): boolean =>
    last !== null && (last.block < Math.max(readBlock, newest?.block ?? 0) || last.time < scoredAt);

  return { totals: isBehind(totals), loans: isBehind(loans), losses: block < readBlock };
}
