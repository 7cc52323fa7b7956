import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { claimFile } from "../../scripts/command-line/claim.ts";
import { readHistories } from "./histories.ts";
import { ParquetTable } from "../dataset/parquet-table.ts";
import type { TableColumn } from "../dataset/parquet-table.ts";
import type { MonitorHistory } from "./history.ts";

/** Writes one Parquet file a kind of history, and a manifest with the schemas and hashes, for training. */
export async function main({ data, out }: { readonly data: string; readonly out: string }): Promise<void> {
  const wayOut = "name another folder with --out";
  const older = claimFile(
    join(out, "monitors.json"),
    (text) => /^\{\}\n$|"featureSchema"/.test(text),
    wayOut,
  );
  mkdirSync(out, { recursive: true });
  const { found, absent } = readHistories(data);
  for (const { kind } of found)
    claimFile(join(out, `${kind}.parquet`), () => older.includes(`"${kind}": {`), wayOut);
  const manifest: Record<string, unknown> = {};
  for (const history of found) {
    const path = join(out, `${history.kind}.parquet`);
    const rows = await writeHistory(history, path);
    manifest[history.kind] = {
      featureSchema: history.schemaHash,
      features: history.features,
      outcomes: Object.keys(history.series[0]?.outcomes ?? {}),
      series: history.series.map(({ name, firstHour, hours }) => ({ name, firstHour, hours })),
      rows,
      sha256: "0x" + createHash("sha256").update(readFileSync(path)).digest("hex"),
    };
    console.log(`${history.kind}: ${rows} hours of ${history.series.length} series`);
  }
  for (const line of absent) console.log(line);
  writeFileSync(join(out, "monitors.json"), JSON.stringify(manifest, null, 2) + "\n");
}

/** Writes one history as Parquet: series, hour, the features, the state now, the outcomes (NULL where unknown). */
export async function writeHistory(history: MonitorHistory, path: string): Promise<number> {
  const outcomes = Object.keys(history.series[0]?.outcomes ?? {});
  const table = await ParquetTable.open([
    { name: "series", type: "text" },
    { name: "hour", type: "seconds" },
    ...history.features.map(({ name }): TableColumn => ({ name, type: "float" })),
    ...["state", ...outcomes.map((name) => `outcome_${name}`)].map((name): TableColumn => ({
      name,
      type: "double",
    })),
  ]);
  const known = (value: number | undefined): number | null =>
    value === undefined || Number.isNaN(value) ? null : value;
  const width = history.features.length;
  for (const series of history.series) {
    for (let i = 0; i < series.hours; i++) {
      const results = outcomes.map((name) => known(series.outcomes[name]?.[i]));
      const features = series.rows.subarray(i * width, (i + 1) * width);
      table.append([
        series.name,
        series.firstHour + i * 3600,
        ...features,
        known(series.state[i]),
        ...results,
      ]);
    }
  }
  await table.writeTo(path, ["series", "hour"]);
  return table.rows;
}
