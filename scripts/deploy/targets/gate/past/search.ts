// Reads a governor's events from the newest block backwards, so that a search that is cut short has the recent ones.
import { readStretchesBack } from "../../../../../committee/chain/logs.ts";
import { readEvent } from "../../../../../committee/proposals/chain/governor-events.ts";
import type { GovernorEvent } from "../../../../../committee/proposals/chain/governor-events.ts";
import { SIGNAL, nullIfUnread } from "../dao/reader.ts";
import type { LimitedReader } from "./request-limit.ts";

export interface SearchGap {
  /** No event before this block was read. */
  readonly before: bigint;
  readonly cause: "limit" | "endpoint";
}

export interface Search {
  /** In the order of the chain. */
  readonly events: readonly GovernorEvent[];
  readonly gap: SearchGap | null;
}

/** It does not stop at the proposals that are shown, because the scoring rules compare those with all earlier ones. */
export async function searchEvents(
  rpc: LimitedReader,
  governor: string,
  first: bigint,
  last: bigint,
): Promise<Search> {
  const stretches: (readonly GovernorEvent[])[] = [];
  let before = last + 1n;

  async function walk(): Promise<void> {
    for await (const { logs, from } of readStretchesBack(
      rpc,
      { address: governor, topics: [] },
      first,
      last,
      SIGNAL,
    )) {
      const events = logs.map(readEvent);
      stretches.unshift(events);
      before = from;

      if (events.some(({ isFirst }) => isFirst)) return;
    }
  }

  const isCutShort = (await walk().catch(nullIfUnread)) === null;
  const cause = rpc.hasRefused() ? "limit" : "endpoint";

  return { events: stretches.flat(), gap: isCutShort ? { before, cause } : null };
}
