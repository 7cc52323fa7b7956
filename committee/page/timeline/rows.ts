import type { Hex } from "../../lib/hex.ts";
import type { TimelineFilter, TimelineRow, TimelineTables } from "../../store/timeline.ts";
import { formatValue, listHourlyLosses } from "./loss-entries.ts";
import type { TimelineEntry } from "./types.ts";

export type Tables = TimelineTables<TimelineEntry>;
export type Row = TimelineRow<TimelineEntry>;

export const ID_PATTERN = /^\d{12}-\d{6}-[\da-f]{8}$/;

/** Sorts as the chain does. The hash tells an entry from the one that a reorganisation puts in its place. */
export const makeId = (block: number, place: number, hash: string): string =>
  `${String(block).padStart(12, "0")}-${String(place).padStart(6, "0")}-${hash.slice(2, 10)}`;

export const nameSetting = (pool: Hex, asset: Hex, setting: string): string => `${pool} ${asset} ${setting}`;

/** The newest first. */
export function listEntries(
  tables: Tables,
  filter: TimelineFilter,
  limit: number,
  listLosses = listHourlyLosses,
): TimelineEntry[] {
  const actions = tables.list(filter, limit).map((entry) => addCost(fillLtv(entry, tables, filter), tables));
  const all = [...actions, ...listLosses(tables.losses, filter, limit)].sort((a, b) =>
    b.id.localeCompare(a.id, "en"),
  );

  return all.slice(0, limit);
}

/** Aave's events lack the former LTV, and older entries are read later than newer ones. So it is filled in here. */
function fillLtv({ ltv, ...entry }: TimelineEntry, tables: Tables, filter: TimelineFilter): TimelineEntry {
  const asset = entry.assets[0]?.asset;
  if (ltv === undefined || entry.pool === null || asset === undefined) return entry;
  if (asset !== (filter.asset ?? asset)) return entry;

  const fromBps =
    ltv.fromBps ?? tables.findValueBefore(nameSetting(entry.pool, asset, "ltv"), entry.id) ?? null;
  return { ...entry, ltv: { ...ltv, fromBps } };
}

function addCost(entry: TimelineEntry, { losses }: Tables): TimelineEntry {
  const { cost = null, unit = null } = (entry.kind === "repayment" && losses.findRepayment(entry.id)) || {};

  return cost === null
    ? entry
    : { ...entry, action: `${entry.action} That cost the borrower ${formatValue(cost, unit)}.` };
}
