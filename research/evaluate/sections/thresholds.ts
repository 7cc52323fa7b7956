import { prAucDifference } from "../../../scripts/evaluation/metrics/bootstrap.ts";
import { calibrationLine, reliability } from "../../../scripts/evaluation/metrics/calibration.ts";
import { dieboldMariano } from "../../../scripts/evaluation/metrics/diebold-mariano.ts";
import {
  brierSkill,
  logSkill,
  mean,
  squaredErrors,
} from "../../../scripts/evaluation/metrics/probability.ts";
import {
  averagePrecision,
  precisionRecall,
  rank,
  rocAuc,
} from "../../../scripts/evaluation/metrics/ranking.ts";
import type { Ranking } from "../../../scripts/evaluation/metrics/ranking.ts";
import { countEpisodes, eventsOf, said } from "../../../scripts/evaluation/sample.ts";
import type { Sample } from "../../../scripts/evaluation/sample.ts";
import { COMMITTEE } from "../../../scripts/evaluation/subjects.ts";
import type { Subject } from "../../../scripts/evaluation/subjects.ts";
import { compareLosses, rounded } from "./losses.ts";
import type { Lost } from "./losses.ts";

/** Autocovariances of the Diebold-Mariano test: labels overlap for a day, regimes last for a week. */
const HAC_HOURS = 168;

const NO_BASELINE = { mean: null, lo: null, hi: null, reason: "there is no baseline to compare with" };

export type ThresholdFigures = ReturnType<typeof judgeThreshold>;

/** Everything said of one threshold. @param trainingBase share of events on the training dates; null when unknown */
export function judgeThreshold(
  sample: Sample,
  subjects: readonly Subject[],
  thresholdBps: number,
  trainingBase: number | null,
  every: number,
) {
  const y = eventsOf(sample, thresholdBps);
  const judged = subjects.map(({ id, kind, at }): Judged => {
    const p = at(thresholdBps);
    return { id, kind, p, ranking: rank(p), loss: squaredErrors(p, y) };
  });
  const { bestBaseline, against } = compareLosses(judged, sample.blocks);
  const [committee, best] = [COMMITTEE, bestBaseline].map((wanted) => judged.find(({ id }) => id === wanted));
  const shown = [committee, best].filter((one) => one !== undefined);
  const both = committee && best ? ([committee, best] as const) : null;
  return {
    base: said(mean(y)),
    trainingBase: said(trainingBase),
    rows: y.length,
    events: y.reduce((sum, value) => sum + value, 0),
    episodes: countEpisodes(sample, y),
    bestBaseline,
    models: Object.fromEntries(judged.map((one) => [one.id, figures(one, y, trainingBase)])),
    /** The committee against the best baseline. */
    delta: {
      brier: against[bestBaseline ?? ""] ?? NO_BASELINE,
      prAuc:
        both === null
          ? NO_BASELINE
          : rounded(prAucDifference(both[0].ranking, both[1].ranking, y, sample.blocks)),
    },
    brierAgainst: against,
    dieboldMariano: both && test(sample, both, Math.ceil(HAC_HOURS / every)),
    reliability: Object.fromEntries(shown.map(({ id, p }) => [id, reliability(p, y)])),
    precisionRecall: Object.fromEntries(shown.map(({ id, ranking }) => [id, precisionRecall(ranking, y)])),
  };
}

/** A subject's forecasts at the threshold, with their squared errors. */
interface Judged extends Lost {
  readonly p: Float64Array;
  readonly ranking: Ranking;
}

function figures({ kind, p, ranking }: Judged, y: Uint8Array, trainingBase: number | null) {
  const { slope, intercept } = calibrationLine(p, y);
  const values = {
    prAuc: said(averagePrecision(ranking, y)),
    rocAuc: said(rocAuc(ranking, y)),
    brierSkill: said(trainingBase === null ? null : brierSkill(p, y, trainingBase)),
    slope: said(slope),
    kind,
    logSkill: said(trainingBase === null ? null : logSkill(p, y, trainingBase)),
    intercept: said(intercept),
    meanOverBase: said(mean(p) / mean(y)),
  };
  const isWhole = !Object.values(values).includes(null);
  return { ...values, ...(isWhole ? {} : { reason: reasonOf(y, trainingBase) }) };
}

/** Why a figure is null. */
function reasonOf(y: Uint8Array, trainingBase: number | null): string {
  if (trainingBase === null) return "no training base rate is known";
  return y.includes(1) ? "the forecast separates the outcomes or does not vary" : "no event in these rows";
}

function test({ moments }: Sample, [ours, theirs]: readonly [Judged, Judged], lag: number) {
  const { difference, statistic, pValue } = dieboldMariano(ours.loss, theirs.loss, moments, lag);
  if (!Number.isFinite(statistic)) return null;
  return {
    difference: Number(difference.toPrecision(6)),
    statistic: Number(statistic.toFixed(4)),
    pValue: Number(pValue.toFixed(6)),
  };
}
