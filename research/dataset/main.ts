import { buildDataset } from "./build.ts";
import type { DatasetManifest } from "./build.ts";

const DELISTED =
  "LUNA ends 2022-05-13 01:00 UTC and is not joined to LUNA2; FTT ends with its delisting on 2022-11-15.";

function report(manifest: DatasetManifest, seconds: number): string {
  const { faults, leftOut } = manifest;
  const lines = Object.entries(faults).map(([asset, { missingHours, longestGapHours, badTicks }]) => {
    const ticks = badTicks.map(({ hour, close }) => `${close} at ${new Date(hour * 1000).toISOString()}`);
    const bad = ticks.length > 0 ? `, bad ticks taken out: ${ticks.join(", ")}` : "";
    return `  ${asset}: ${missingHours} h missing, longest gap ${longestGapHours} h${bad}`;
  });
  return [
    `Faults found (${manifest.absentHours} hours absent for every asset):`,
    ...lines,
    ...(leftOut === undefined ? [] : [`Left out, because they have no price: ${leftOut.join(", ")}.`]),
    ...("LUNA" in faults || "FTT" in faults ? [DELISTED] : []),
    "No other asset was read: --asset adds one.",
    manifest.labelRule,
    `${manifest.rows} asset-hours written in ${seconds.toFixed(0)} s.`,
  ].join("\n");
}

interface Options {
  readonly data: string;
  readonly out: string;
  readonly asset: readonly string[];
}

export async function main({ data, out, asset }: Options): Promise<void> {
  const started = performance.now();
  const manifest = await buildDataset(data, out, console.error, asset);
  console.log(report(manifest, (performance.now() - started) / 1000));
}
