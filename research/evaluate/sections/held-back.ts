import { HOUR_S } from "../../../scripts/market-data/hours.ts";
import { inSeconds } from "../../../scripts/evaluation/forecast/crises.ts";
import type { NamedRange } from "../../../scripts/evaluation/forecast/crises.ts";
import { forecast } from "../../../scripts/evaluation/forecast/forecast.ts";
import type { Forecaster, ForecastManifest } from "../../../scripts/evaluation/forecast/manifest.ts";
import type { History } from "../../../scripts/evaluation/forecast/history.ts";
import { usableRows } from "../../../scripts/evaluation/forecast/rows.ts";
import { narrowed, pick, placesWhere, sampleOf, thresholdName } from "../../../scripts/evaluation/sample.ts";
import type { Sample } from "../../../scripts/evaluation/sample.ts";
import { COMMITTEE } from "../../../scripts/evaluation/subjects.ts";
import type { Subject, SubjectKind } from "../../../scripts/evaluation/subjects.ts";
import { FHS } from "./quantiles.ts";
import { judgeSlices } from "./slices.ts";
import type { Slice, SliceFigures } from "./slices.ts";
import { toScoreBps } from "../../../committee/scoring/inference/score.ts";
import { weightedMedian } from "../../../committee/consensus/quorum/aggregate.ts";
import { probabilitiesAt } from "../../../scripts/evaluation/forecast/committee.ts";
import type { Forecast } from "../../../scripts/evaluation/forecast/forecast.ts";
import type { Rows } from "../../../scripts/evaluation/forecast/rows.ts";

export interface HeldBackFigures {
  /** The baseline in the slices' place of the best one; null where it is not there. */
  readonly beside: string | null;
  readonly parts: readonly SliceFigures[];
}

/** One hour of so many is judged: the training years are long. */
const EVERY_HOURS = 6;
const THRESHOLDS = [500, 800, 1200] as const;

/**
 * The years before the training end, every hour by those members alone that held it back, beside FHS. That was fitted on
 * all of it: a handicap on our side, but its few parameters hardly remember the dates; a forest does, and would win here by
 * memory. By calendar year, and pooled over the withheld crises.
 */
export async function judgeHeldBack(
  history: History,
  forecasters: readonly Forecaster[],
  crises: readonly NamedRange[],
  trainingBase: (bps: number) => number | null,
): Promise<Record<string, HeldBackFigures>> {
  const shapes = forecasters.map(({ manifest }) => manifest);
  const rows = usableRows(history, shapes, { from: 0, to: trainingEnd(shapes), every: EVERY_HOURS });
  if (rows.length === 0) return {};
  const used = forecasters.filter(({ id, kind }) => kind === "member" || id === FHS);
  const forecasts = await forecast(history, rows, used);
  const members = forecasts.filter(({ manifest }) => manifest.kind === "member");
  const fhs = forecasts.find(({ id }) => id === FHS);
  const first = heldBackAt(history, rows, members, THRESHOLDS[0]);
  const places = placesWhere(first.length, (i) => !Number.isNaN(first[i] ?? NaN));
  const sample = narrowed(sampleOf(history, rows), places);
  const slices = [...byCalendarYear(sample), pooled(sample, crises)];
  const subject = (id: string, kind: SubjectKind, p: Float64Array | null): Subject[] => {
    const column = p === null ? null : pick(p, places);
    return column === null ? [] : [{ id, kind, at: () => column, logvol: null, quantile: () => null }];
  };
  return Object.fromEntries(
    THRESHOLDS.map((bps) => {
      const subjects = [
        ...subject(COMMITTEE, "committee", heldBackAt(history, rows, members, bps)),
        ...subject(FHS, "baseline", fhs ? probabilitiesAt(fhs, bps) : null),
      ];
      const parts = judgeSlices(sample, subjects, FHS, slices, bps, trainingBase(bps));
      return [thresholdName(bps), { beside: fhs?.id ?? null, parts }];
    }),
  );
}

function byCalendarYear({ moments }: Sample): Slice[] {
  const yearOf = (moment: number | undefined): number => new Date((moment ?? 0) * 1000).getUTCFullYear();
  const years = [...new Set(moments.map(yearOf))].sort((a, b) => a - b);
  return years.map((year) => ({
    name: String(year),
    places: placesWhere(moments.length, (i) => yearOf(moments[i]) === year),
  }));
}

function pooled({ moments }: Sample, crises: readonly NamedRange[]): Slice {
  const spans = crises.map(inSeconds);
  return {
    name: "withheld crises, pooled",
    places: placesWhere(moments.length, (i) =>
      spans.some(({ from, to }) => (moments[i] ?? 0) >= from && (moments[i] ?? 0) < to),
    ),
  };
}

/**
 * The committee's probability of hours before the training end: of each row the median score, in bps, of only those
 * members that held its hour back from the fit of their weights, as a month of calibration or as a withheld crisis. NaN
 * where no member did.
 */
export function heldBackAt(
  history: Pick<History, "firstHour">,
  rows: Rows,
  members: readonly Forecast[],
  thresholdBps: number,
): Float64Array {
  const columns = members.map((member) => ({
    p: probabilitiesAt(member, thresholdBps) ?? new Float64Array(),
    holds: holderOf(member.manifest),
  }));
  return Float64Array.from({ length: rows.length }, (_, row) => {
    const moment = history.firstHour + (rows.hour[row] ?? 0) * HOUR_S;
    const held = columns.filter(({ holds }) => holds(moment));
    if (held.length === 0) return NaN;
    return weightedMedian(held.map(({ p }) => ({ value: toScoreBps(p[row] ?? NaN), weight: 1 }))) / 10_000;
  });
}

function holderOf({ trained }: ForecastManifest): (moment: number) => boolean {
  const ranges = [...trained.withheld, ...trained.calibration].map(inSeconds);
  return (moment) => ranges.some(({ from, to }) => moment >= from && moment < to);
}

/** The first moment that training may have seen the outcome of: its end less the embargo, unix seconds. */
export function trainingEnd(manifests: readonly ForecastManifest[]): number {
  const ends = manifests.map(
    ({ trained }) => Date.parse(trained.range.to) / 1000 - trained.embargoHours * HOUR_S,
  );
  return Math.min(...ends);
}
