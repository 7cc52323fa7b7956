import type { TimelineState } from "../../committee/page/timeline/types.ts";

/** An asset's LTV at each time, by its entries in the timeline. It is null where an entry may be missing. */
export function listLtvs(
  times: readonly number[],
  timeline: TimelineState,
  nowBps: number,
): (number | null)[] {
  const { entries, next, completeSince } = timeline;
  const oldestListed = next === undefined ? 0 : (entries.at(-1)?.time ?? Infinity);
  const knownFrom = Math.max(completeSince ?? Infinity, oldestListed);

  const changes = entries.flatMap(({ time, ltv }) => (ltv ? { time, ...ltv } : []));
  const first = changes.at(-1);
  const beforeBps = first === undefined ? nowBps : first.fromBps;

  return times.map((time) =>
    time < knownFrom ? null : (changes.find((change) => change.time <= time)?.toBps ?? beforeBps),
  );
}
