import { blocksOf } from "../../../scripts/evaluation/metrics/bootstrap.ts";
import { qlike, twcrps } from "../../../scripts/evaluation/metrics/losses.ts";
import { pick } from "../../../scripts/evaluation/sample.ts";
import type { Sample } from "../../../scripts/evaluation/sample.ts";
import { COMMITTEE } from "../../../scripts/evaluation/subjects.ts";
import type { Subject } from "../../../scripts/evaluation/subjects.ts";
import { compareLosses } from "./losses.ts";
import type { Slice } from "./slices.ts";

/** The plain heterogeneous autoregression of Corsi (2009), by its baseline's id. */
const PLAIN_HAR = "har";

/** QLIKE of the next 24 h's variance; null for a model that forecasts none. */
export function judgeVolatility(sample: Sample, subjects: readonly Subject[], years: readonly Slice[]) {
  const lost = subjects.flatMap(({ id, kind, logvol }) =>
    logvol === null ? [] : { id, kind, loss: sample.logVariance24.map((v, i) => qlike(v, logvol[i] ?? NaN)) },
  );
  const { means, bestBaseline, against } = compareLosses(lost, sample.blocks);
  const yearly = years.map(({ name, places }) => {
    const part = lost.map((one) => ({ ...one, loss: pick(one.loss, places) }));
    const { against } = compareLosses(part, blocksOf(pick(sample.moments, places)));
    return {
      name,
      againstHar: against[PLAIN_HAR]?.mean ?? null,
      againstBest: against[bestBaseline ?? ""]?.mean ?? null,
    };
  });
  const isSilent = lost.every(({ id }) => id !== COMMITTEE);
  return {
    qlike: Object.fromEntries(subjects.map(({ id }) => [id, means[id] ?? null])),
    bestBaseline,
    against,
    yearly,
    ...(isSilent ? { reason: "the members forecast no volatility" } : {}),
  };
}

/** Falls over which the score is integrated: where collateral is lost, and where every grid has a point. */
const TWCRPS_GRID_BPS = [300, 500, 800, 1200, 2000, 3000] as const;

/** Threshold-weighted CRPS of the 24 h minimum, in log price. */
export function judgeDistribution(sample: Sample, subjects: readonly Subject[]) {
  const lost = subjects.map(({ id, kind, at }) => {
    const columns = TWCRPS_GRID_BPS.map((bps) => at(bps));
    return { id, kind, loss: twcrps(columns, TWCRPS_GRID_BPS, sample.min24) };
  });
  const { means, bestBaseline, against } = compareLosses(lost, sample.blocks);
  return { twcrps: means, bestBaseline, against };
}
