import { blocksOf, improvement } from "../../../scripts/evaluation/metrics/bootstrap.ts";
import { brierSkill, mean, squaredErrors } from "../../../scripts/evaluation/metrics/probability.ts";
import { averagePrecision, rank } from "../../../scripts/evaluation/metrics/ranking.ts";
import {
  pick,
  pickBits,
  placesWhere,
  said,
  eventsOf,
  insideEpisode,
} from "../../../scripts/evaluation/sample.ts";
import type { Sample } from "../../../scripts/evaluation/sample.ts";
import { COMMITTEE } from "../../../scripts/evaluation/subjects.ts";
import type { Subject } from "../../../scripts/evaluation/subjects.ts";
import { rounded } from "./losses.ts";

/** A named part of the rows. */
export interface Slice {
  readonly name: string;
  readonly places: Uint32Array;
}

export type SliceFigures = ReturnType<typeof judgeSlices>[number];

/** Judges the committee and the baseline that was best on all rows on every part. A null training base leaves skill out. */
export function judgeSlices(
  sample: Sample,
  subjects: readonly Subject[],
  best: string | null,
  slices: readonly Slice[],
  thresholdBps: number,
  trainingBase: number | null,
) {
  const all = eventsOf(sample, thresholdBps);
  const columns = [COMMITTEE, best].map((id) => subjects.find((one) => one.id === id)?.at(thresholdBps));
  return slices.map(({ name, places }) => {
    const y = pickBits(all, places);
    const [ours, theirs] = columns.map((column) => column && pick(column, places));
    const score = (p: Float64Array | undefined) =>
      p === undefined
        ? null
        : {
            prAuc: said(averagePrecision(rank(p), y)),
            brierSkill: said(trainingBase === null ? null : brierSkill(p, y, trainingBase)),
            meanOverBase: said(mean(p) / mean(y)),
          };
    const errors = ours && theirs && ([squaredErrors(ours, y), squaredErrors(theirs, y)] as const);
    return {
      name,
      rows: places.length,
      events: y.reduce((sum, value) => sum + value, 0),
      base: said(mean(y)),
      committee: score(ours),
      bestBaseline: score(theirs),
      /** The committee's relative Brier improvement on the best baseline. */
      brier: errors ? rounded(improvement(...errors, blocksOf(pick(sample.moments, places)))) : null,
    };
  });
}

export function byAsset({ history, rows }: Sample): Slice[] {
  return history.assets
    .map(({ symbol }, asset) => ({
      name: symbol,
      places: placesWhere(rows.length, (place) => rows.asset[place] === asset),
    }))
    .filter(({ places }) => places.length > 0);
}

/** Years that start at the first moment of the range, the last one cut at its end. */
export function byYear({ moments }: Sample, from: number, to: number): Slice[] {
  const slices: Slice[] = [];
  for (let start = from; start < to;) {
    const date = new Date(start * 1000);
    const next = Date.UTC(date.getUTCFullYear() + 1, date.getUTCMonth(), date.getUTCDate()) / 1000;
    const [low, high] = [start, Math.min(next, to)];
    const places = placesWhere(moments.length, (i) => (moments[i] ?? 0) >= low && (moments[i] ?? 0) < high);
    if (places.length > 0) slices.push({ name: `${day(low)}..${day(high)}`, places });
    start = next;
  }
  return slices;
}

/** Hours of an onset, and hours inside an episode that is under way. */
export function byPhase(sample: Sample, thresholdBps: number): Slice[] {
  const inside = insideEpisode(sample, thresholdBps);
  return [
    { name: "onset", places: placesWhere(inside.length, (i) => inside[i] === 0) },
    { name: "inside an episode", places: placesWhere(inside.length, (i) => inside[i] === 1) },
  ];
}

const day = (moment: number): string => new Date(moment * 1000).toISOString().slice(0, 10);
