// Deprecated: no model reads this folder's outputs. It stays for programs that read the files of release 0.2.0.
import { join } from "node:path";
import { chainlinkSource, pegsSource, stethSource } from "../../monitors/sources/pegs.ts";
import { poolsSource, reservesSource } from "../../monitors/sources/reserves.ts";
import { ParquetTable } from "../parquet-table.ts";
import { CONTEXT_COLUMNS, CONTEXT_FEATURES, CONTEXT_INPUTS, CONTEXT_SCHEMA_HASH } from "./context-schema.ts";
import { ContextEngine } from "./context.ts";
import type { ContextSample } from "./context.ts";
import { curveSource } from "./curve.ts";
import { fundingSource } from "./funding.ts";
import { contextSamples } from "./inputs.ts";
import type { Grid } from "./inputs.ts";
import { liquidationsSource } from "./liquidations.ts";
import { onchainSource } from "./onchain.ts";
import { poolStateSource } from "./pool-state.ts";
import { sharedSource } from "./source.ts";

export const CONTEXT_FILE = "context.parquet";

const SOURCES = [
  fundingSource,
  sharedSource(reservesSource, "ts, which is the hour's end"),
  sharedSource(pegsSource, "the observation's second; whole-hour rows of ochaff one hour later"),
  sharedSource(stethSource, "the observation's second plus 20 minutes, its pair's tolerance"),
  curveSource,
  sharedSource(poolsSource, "ts plus one hour (ts is the hour's start)"),
  poolStateSource,
  onchainSource,
  sharedSource(chainlinkSource, "the round's second"),
  liquidationsSource,
];

/**
 * Writes context.parquet into `folder`: what a data folder knows beyond prices, one row an hour. An absent file gives
 * missing columns. Returns the files that were read, and the entry `context` of dataset.json.
 */
export async function writeContext(data: string, grid: Grid, folder: string) {
  const loaded = SOURCES.map((load) => load(data));
  const series = new Map(loaded.flatMap((one) => [...one.series]));
  const context = {
    schema: CONTEXT_SCHEMA_HASH,
    inputTable: CONTEXT_INPUTS,
    featureTable: CONTEXT_FEATURES,
    rows: await writeRows(contextSamples(series, grid), join(folder, CONTEXT_FILE)),
    sources: loaded.map(({ report }) => report),
  };
  return { files: loaded.flatMap(({ path }) => path ?? []), context };
}

/** Returns the number of hours, and for each flag the share of them in which it is set. */
async function writeRows(samples: Iterable<ContextSample>, path: string) {
  const table = await ParquetTable.open([
    { name: "hour", type: "seconds" },
    ...CONTEXT_COLUMNS.map((name) => ({ name, type: "float" as const })),
  ]);
  const engine = new ContextEngine();
  const flags = CONTEXT_COLUMNS.filter((name) => name.startsWith("missing_"));
  let counts = flags.map(() => 0);
  for (const sample of samples) {
    const row = engine.push(sample);
    table.append([sample.hour, ...row]);
    counts = counts.map((count, i) => count + (row[i] ?? 0));
  }
  await table.writeTo(path, ["hour"]);
  const shareOf = (i: number): number => Number(((counts[i] ?? 0) / Math.max(1, table.rows)).toFixed(4));
  return { rows: table.rows, missingShare: Object.fromEntries(flags.map((name, i) => [name, shareOf(i)])) };
}
