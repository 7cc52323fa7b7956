import { inSeconds, knownCrises } from "../../../scripts/evaluation/forecast/crises.ts";
import type { NamedRange } from "../../../scripts/evaluation/forecast/crises.ts";
import { forecast } from "../../../scripts/evaluation/forecast/forecast.ts";
import type { Forecast } from "../../../scripts/evaluation/forecast/forecast.ts";
import type { Forecaster } from "../../../scripts/evaluation/forecast/manifest.ts";
import type { History } from "../../../scripts/evaluation/forecast/history.ts";
import { usableRows } from "../../../scripts/evaluation/forecast/rows.ts";
import { brierSkill, mean } from "../../../scripts/evaluation/metrics/probability.ts";
import { averagePrecision, rank } from "../../../scripts/evaluation/metrics/ranking.ts";
import {
  said,
  eventsOf,
  sampleOf,
  THRESHOLDS_BPS,
  thresholdName,
} from "../../../scripts/evaluation/sample.ts";
import type { Sample } from "../../../scripts/evaluation/sample.ts";
import { COMMITTEE, committeeOf, isRival, subjectsOf } from "../../../scripts/evaluation/subjects.ts";
import type { Subject } from "../../../scripts/evaluation/subjects.ts";

export type LeftOutCrisis = ReturnType<typeof judge>;

/**
 * Each crisis that members withheld from training, judged by those members alone, as a committee, and by the challengers
 * that withheld it. The baselines are fitted on all training dates, the crisis included: a handicap on our side.
 */
export async function judgeLeftOut(
  history: History,
  forecasters: readonly Forecaster[],
  trainingBase: (bps: number) => number | null,
): Promise<LeftOutCrisis[]> {
  const shapes = forecasters.map(({ manifest }) => manifest);
  const results: LeftOutCrisis[] = [];
  for (const crisis of knownCrises(shapes)) {
    const rows = usableRows(history, shapes, inSeconds(crisis));
    const used = forecasters.filter(
      ({ kind, manifest }) => kind === "baseline" || withheld(manifest, crisis),
    );
    if (rows.length === 0) continue;
    results.push(judge(crisis, sampleOf(history, rows), await forecast(history, rows, used), trainingBase));
  }
  return results;
}

function withheld({ trained }: Forecaster["manifest"], { name }: NamedRange): boolean {
  return trained.withheld.some((range) => range.name === name);
}

function judge(
  crisis: NamedRange,
  sample: Sample,
  forecasts: readonly Forecast[],
  trainingBase: (bps: number) => number | null,
) {
  const members = forecasts.filter(({ manifest }) => manifest.kind === "member");
  const subjects = [committeeOf(members), ...subjectsOf(forecasts).filter(({ kind }) => isRival(kind))];
  const thresholds = THRESHOLDS_BPS.map((bps) => {
    const y = eventsOf(sample, bps);
    const base = mean(y);
    const score = ({ at }: Subject) => ({
      /** Area under the precision-recall curve over the base rate. */
      lift: said(averagePrecision(rank(at(bps)), y) / base),
      brierSkill: said(brierSkill(at(bps), y, trainingBase(bps) ?? NaN)),
    });
    const models = Object.fromEntries(subjects.map((subject) => [subject.id, score(subject)]));
    return [thresholdName(bps), { base: said(base), rows: y.length, models }] as const;
  });
  return { ...crisis, members: members.map(({ id }) => id), thresholds: Object.fromEntries(thresholds) };
}

/** In how many crises the members' lift, or skill, is at least the other's; events on both sides needed. */
export function countWins(
  crises: readonly LeftOutCrisis[],
  threshold: string,
  id: string,
  measure: "lift" | "brierSkill",
): { readonly wins: number; readonly of: number } {
  const pairs = crises.flatMap(({ thresholds }) => {
    const models = thresholds[threshold]?.models;
    const [ours, theirs] = [models?.[COMMITTEE]?.[measure] ?? null, models?.[id]?.[measure] ?? null];
    return ours === null || theirs === null ? [] : [[ours, theirs] as const];
  });
  return { wins: pairs.filter(([ours, theirs]) => ours >= theirs).length, of: pairs.length };
}
