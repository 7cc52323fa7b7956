import { join } from "node:path";
import { PanelEngine } from "./panel.ts";
import { LEADERS, PANEL_COLUMNS, PANEL_FEATURES, PANEL_GROUPS, PANEL_SCHEMA_HASH } from "./panel-schema.ts";
import type { PanelFeature } from "./panel-schema.ts";
import type { AssetSeries } from "../../../scripts/evaluation/forecast/asset-series.ts";
import { confirmJumps, onGrid } from "../../monitors/sources/series.ts";
import { HOUR_S } from "../../../scripts/market-data/hours.ts";
import type { Observation } from "../../monitors/sources/series.ts";
import { ParquetTable } from "../parquet-table.ts";
import type { HourlyCloses } from "../../../scripts/market-data/hour-grid.ts";

export const PANEL_CONTEXT_FILE = "panel-context.parquet";

/** A step of a third in an hour needs a second close beside it, as in repairSeries, but known when it happens. */
const JUMP = Math.log(4 / 3);

/** What the manifest says of the panel's table. */
export interface PanelContextManifest {
  readonly schema: string;
  readonly featureTable: readonly PanelFeature[];
  readonly rows: number;
  /** Share of the asset-hours, by column name, in which a flag is set. */
  readonly missingShare: Readonly<Record<string, number>>;
}

/** One asset-hour of the panel, as indices, and its row of PANEL_COLUMNS. */
export interface PanelRow {
  readonly asset: number;
  readonly hour: number;
  readonly values: Float32Array;
}

/**
 * The panel's rows from closes as they were known: a jump is held back, its hour missing, until the next close
 * confirms it. Deleting every close after an hour changes nothing at or before it.
 */
export function* panelRows(prices: HourlyCloses, symbols: readonly string[]): Generator<PanelRow> {
  const engine = new PanelEngine(symbols);
  const columns = symbols.map((symbol) => liveCloses(prices, symbol));
  for (let hour = 0; hour < prices.hours; hour++) {
    const closes = Object.fromEntries(symbols.map((symbol, a) => [symbol, columns[a]?.[hour] ?? null]));
    const rows = engine.push({ hour: prices.firstHour + hour * HOUR_S, closes });
    yield* rows.map((values, asset) => ({ asset, hour, values }));
  }
}

function liveCloses(prices: HourlyCloses, symbol: string): (number | null)[] {
  const observations = (prices.closes.get(symbol) ?? []).flatMap((value, i): Observation[] =>
    value === null ? [] : [{ knownAt: prices.firstHour + i * HOUR_S, value }],
  );
  const series = confirmJumps(observations, { jump: JUMP, forgetSeconds: 24 * HOUR_S, staleSeconds: 0 });
  return onGrid(series.live, prices, series.staleSeconds);
}

/** Writes the rows of the data set's asset-hours: hour, asset, the engine's flags and features. */
export async function writePanelContext(
  prices: HourlyCloses,
  assets: readonly AssetSeries[],
  folder: string,
): Promise<PanelContextManifest> {
  const table = await ParquetTable.open([
    { name: "asset", type: "text" },
    { name: "hour", type: "seconds" },
    ...PANEL_COLUMNS.map((name) => ({ name, type: "float" as const })),
  ]);
  const missing = PANEL_GROUPS.map(() => 0);
  // The engine needs its leaders, also where they have no prices.
  const symbols = [...new Set([...assets.map(({ symbol }) => symbol), ...Object.keys(LEADERS)])];
  for (const { asset, hour, values } of panelRows(prices, symbols)) {
    const { symbol, first, last } = assets[asset] ?? { symbol: "", first: 0, last: -1 };
    if (hour < first || hour > last) continue;
    table.append([symbol, prices.firstHour + hour * HOUR_S, ...values]);
    PANEL_GROUPS.forEach((_, group) => (missing[group] = (missing[group] ?? 0) + (values[group] ?? 0)));
  }
  await table.writeTo(join(folder, PANEL_CONTEXT_FILE), ["asset", "hour"]);
  const shares = missing.map((count) => Number((count / Math.max(1, table.rows)).toFixed(4)));
  return {
    schema: PANEL_SCHEMA_HASH,
    featureTable: PANEL_FEATURES,
    rows: table.rows,
    missingShare: Object.fromEntries(PANEL_GROUPS.map((group, i) => [`missing_${group}`, shares[i] ?? 0])),
  };
}
