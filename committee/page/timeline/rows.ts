import type { Hex } from "../../lib/hex.ts";
import type { TimelineFilter, TimelineRow, TimelineTables } from "../../store/timeline.ts";
import type { TimelineEntry } from "./types.ts";

export type Tables = TimelineTables<TimelineEntry>;
export type Row = TimelineRow<TimelineEntry>;

export const ID_PATTERN = /^\d{12}-\d{6}-[\da-f]{8}$/;

/** Sorts as the chain does. The hash tells an entry from the one that a reorganisation puts in its place. */
export const makeId = (block: number, place: number, hash: string): string =>
  `${String(block).padStart(12, "0")}-${String(place).padStart(6, "0")}-${hash.slice(2, 10)}`;

export const nameSetting = (pool: Hex, asset: Hex, setting: string): string => `${pool} ${asset} ${setting}`;

/** Aave's events lack the former LTV, and older entries are read later than newer ones. So it is filled in here. */
export function listEntries(tables: Tables, filter: TimelineFilter, limit: number): TimelineEntry[] {
  return tables.list(filter, limit).map(({ ltv, ...entry }) => {
    const asset = entry.assets[0]?.asset;
    if (ltv === undefined || entry.pool === null || asset === undefined) return entry;
    if (asset !== (filter.asset ?? asset)) return entry;

    const fromBps =
      ltv.fromBps ?? tables.findValueBefore(nameSetting(entry.pool, asset, "ltv"), entry.id) ?? null;
    return { ...entry, ltv: { ...ltv, fromBps } };
  });
}
