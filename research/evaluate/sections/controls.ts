import { createRandom } from "../../../scripts/simulation/random.ts";
import { calibrationLine } from "../../../scripts/evaluation/metrics/calibration.ts";
import { mean, logit } from "../../../scripts/evaluation/metrics/probability.ts";
import { averagePrecision, rank, rocAuc, correlation } from "../../../scripts/evaluation/metrics/ranking.ts";
import { said, placesWhere } from "../../../scripts/evaluation/sample.ts";
import { shuffled } from "../alarms/random.ts";
import type { Sample } from "../../../scripts/evaluation/sample.ts";
import type { Subject, SubjectKind } from "../../../scripts/evaluation/subjects.ts";

/**
 * The same forecasts judged by outcomes in random order: whatever skill is left is the harness' fault. About 0.5, 1 and 0
 * when there is none.
 */
export function judgeShuffled(p: Float64Array, y: Uint8Array, seed = 5) {
  const random = createRandom(seed);
  const outcomes = shuffled(y, (below) => Math.floor(random.uniform() * below));
  const ranking = rank(p);
  return {
    rocAuc: said(rocAuc(ranking, outcomes)),
    prAucOverBase: said(averagePrecision(ranking, outcomes) / mean(outcomes)),
    slope: said(calibrationLine(p, outcomes).slope),
  };
}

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
