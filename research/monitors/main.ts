import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { loadMonitor } from "./manifest.ts";
import { writeReport } from "../../scripts/report/markdown.ts";
import { ResearchError } from "../errors.ts";
import { evaluate, shippedThresholds } from "./evaluation.ts";
import type { AlarmThresholds, MonitorReport } from "./evaluation.ts";
import { readHistories } from "./histories.ts";
import { readOutOfFold, scoreHistory } from "./scored.ts";
import type { HourRange } from "./scored.ts";
import { tablesOf } from "./tables.ts";

const MONITORS = join(import.meta.dirname, "..", "models", "monitors");

interface MonitorsOptions {
  readonly data: string;
  readonly range: HourRange;
  readonly json: boolean;
  readonly write: boolean;
  /** The folder of training's own forecasts. */
  readonly outOfFold: string | undefined;
}

function readThresholds(folder: string): AlarmThresholds | null {
  const path = join(folder, "alarms.json");
  return existsSync(path) ? (JSON.parse(readFileSync(path, "utf8")) as AlarmThresholds) : null;
}

async function reports({
  data,
  range,
  outOfFold,
  write,
}: MonitorsOptions): Promise<[MonitorReport[], readonly string[]]> {
  if (outOfFold !== undefined && !existsSync(outOfFold)) {
    const message = `There is no folder ${outOfFold}: npm run train fills one for --out-of-fold.`;
    throw new ResearchError("MONITOR_FILE_MISSING", message);
  }
  const { found, absent } = readHistories(data);
  const judged: MonitorReport[] = [];
  for (const id of readdirSync(MONITORS, { withFileTypes: true })
    .filter((e) => e.isDirectory())
    .map((e) => e.name)) {
    const folder = join(MONITORS, id);
    const monitor = await loadMonitor(folder);
    const history = found.find(({ kind }) => kind === monitor.manifest.kind);
    if (history === undefined) continue;
    if (outOfFold === undefined) {
      const scored = await scoreHistory(monitor, history, range);
      judged.push(evaluate(monitor.manifest, scored, readThresholds(folder)));
      continue;
    }
    const scored = await readOutOfFold(
      join(outOfFold, `${id}.parquet`),
      history,
      monitor.manifest.events.length,
    );
    if (write) {
      const until = Date.parse(`${monitor.manifest.trained.range.to}T00:00:00Z`) / 1000;
      const thresholds = shippedThresholds(monitor.manifest, scored, until);
      writeFileSync(join(folder, "alarms.json"), JSON.stringify(thresholds, null, 1) + "\n");
    }
    judged.push(evaluate(monitor.manifest, scored, null));
  }
  return [judged, absent];
}

/**
 * Judges the shipped monitors on a data folder, or the forecasts that training made of hours it had not seen; those set
 * each monitor's alarm thresholds too where the report is written.
 */
export async function main(chosen: MonitorsOptions): Promise<void> {
  const [judged, absent] = await reports(chosen);
  for (const line of absent) console.error(line);
  const period = { from: chosen.range.from, to: chosen.range.to, outOfFold: chosen.outOfFold !== undefined };
  if (judged.every(({ skill }) => skill.every(({ rows }) => rows === 0))) {
    const message = `${chosen.data} has no hour to judge in this period: choose another --from and --to.`;
    throw new ResearchError("MONITOR_NO_HOURS", message);
  }
  const text = judged.map(tablesOf).join("\n\n");
  const name = chosen.outOfFold === undefined ? "monitors.md" : "monitors-out-of-fold.md";
  if (chosen.write) writeReport(name, `# Monitors\n\n${text}\n`);
  console.log(chosen.json ? JSON.stringify({ ...period, monitors: judged }) : text);
}
