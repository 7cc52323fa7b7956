// What `judge` and `npm run candidates` both compare.
import { num } from "./cells.ts";
import { EvaluationError } from "./errors.ts";
import { ratioWithin } from "./metrics/bootstrap.ts";
import type { Interval } from "./metrics/bootstrap.ts";
import { logit, mean, squaredErrors } from "./metrics/probability.ts";
import { correlation } from "./metrics/ranking.ts";
import { countEpisodes, eventsOf, placesWhere, said } from "./sample.ts";
import type { Sample } from "./sample.ts";
import type { Subject, SubjectKind } from "./subjects.ts";

/** Falls of 20 % are too rare to tell two models apart. */
export const FALLS_BPS = [500, 800, 1200] as const;
/** As `npm run evaluate` judges a long range. */
export const JUDGED_EVERY_HOURS = 3;

/** Everything is compared on the same outcomes of some sizes of fall. */
export interface Column {
  readonly fallsBps: readonly number[];
  /** Of the smallest fall. */
  readonly episodes: number;
  readonly bestBaseline: Subject;
  /** Each row's squared error, averaged over the falls. */
  readonly measureLoss: (subject: Pick<Subject, "at">) => Float64Array;
}

/** The best baseline is chosen with hindsight, which favours the baselines. */
export function openColumn(
  sample: Sample,
  baselines: readonly Subject[],
  fallsBps: readonly number[],
): Column {
  const falls = fallsBps.map((fallBps) => ({ fallBps, events: eventsOf(sample, fallBps) }));
  const measureLoss: Column["measureLoss"] = ({ at }) => {
    const losses = falls.map(({ fallBps, events }) => squaredErrors(at(fallBps), events));

    return sample.moments.map((_, row) => mean(losses.map((loss) => loss[row] ?? NaN)));
  };

  const scores = baselines.map((baseline) => mean(measureLoss(baseline)));
  const bestBaseline = baselines[scores.indexOf(Math.min(...scores))];
  if (bestBaseline === undefined)
    throw new EvaluationError(
      "FORECAST_NO_MODELS",
      "There is no baseline: restore research/models/baselines.",
    );

  const episodes = countEpisodes(sample, eventsOf(sample, Math.min(...fallsBps)));
  return { fallsBps, episodes, bestBaseline, measureLoss };
}

export const measureBrier = (loss: Float64Array, { blocks }: Sample): Interval =>
  ratioWithin(loss, new Float64Array(loss.length).fill(1), blocks);

export const describeBrier = ({ mean: score, lo, hi }: Interval): string =>
  lo === null || hi === null ? num(score, 4) : `${num(score, 4)} [${num(lo, 4)}, ${num(hi, 4)}]`;

/** The prior that members correct, by its baseline's id. */
const PRIOR = "har-logit";
const THRESHOLD_BPS = 500;
const EVERY_HOURS = 6;

/**
 * How alike the members' corrections to the HAR prior are, and the challengers': clones are no committee. The matrix holds
 * correlations of log odds at 5 % less the prior's, the members first.
 */
export function correlateCorrections({ moments }: Sample, subjects: readonly Subject[]) {
  const of = (wanted: SubjectKind): Subject[] => subjects.filter(({ kind }) => kind === wanted);
  const [members, challengers] = [of("member"), of("challenger")];
  const ids = {
    members: members.map(({ id }) => id),
    ...(challengers.length > 0 ? { challengers: challengers.map(({ id }) => id) } : {}),
  };
  const prior = subjects.find(({ id }) => id === PRIOR);
  if (prior === undefined) return { prior: null, ...ids, matrix: [] };
  const places = placesWhere(moments.length, (i) => ((moments[i] ?? 0) / 3600) % EVERY_HOURS === 0);
  const odds = ({ at }: Subject): Float64Array => {
    const p = at(THRESHOLD_BPS);
    return Float64Array.from(places, (place) => logit(p[place] ?? NaN));
  };
  const base = odds(prior);
  const columns = [...members, ...challengers].map((one) =>
    odds(one).map((value, i) => value - (base[i] ?? NaN)),
  );
  return {
    prior: prior.id,
    ...ids,
    matrix: columns.map((a) => columns.map((b) => said(correlation(a, b)))),
  };
}
