import { mean } from "../../../scripts/evaluation/metrics/probability.ts";
import { blocksOf } from "../../../scripts/evaluation/metrics/bootstrap.ts";
import { pinball } from "../../../scripts/evaluation/metrics/losses.ts";
import { pick, placesWhere, said } from "../../../scripts/evaluation/sample.ts";
import type { Sample } from "../../../scripts/evaluation/sample.ts";
import type { Subject } from "../../../scripts/evaluation/subjects.ts";
import { compareLosses } from "./losses.ts";

/** Historical simulation filtered by HAR volatility, by its baseline's id. */
export const FHS = "har-fhs";

const HORIZONS = [24, 72] as const;
const LEVELS = [0.05, 0.01] as const;

/** Quantiles of the lowest price of 24 and 72 h. @param inCrisis 1 for rows near a crisis' trough */
export function judgeQuantiles(sample: Sample, subjects: readonly Subject[], inCrisis: Uint8Array) {
  return HORIZONS.flatMap((horizon) => {
    const outcome = horizon === 24 ? sample.min24 : sample.min72;
    const places = placesWhere(outcome.length, (i) => !Number.isNaN(outcome[i] ?? NaN));
    const crisis = placesWhere(places.length, (i) => inCrisis[places[i] ?? 0] === 1);
    const minima = pick(outcome, places);
    const blocks = blocksOf(pick(sample.moments, places));
    return LEVELS.map((level) => {
      const judged = subjects.flatMap(({ id, kind, quantile }) => {
        const all = quantile(level, horizon);
        if (all === null || minima.length === 0) return [];
        const below = pick(all, places);
        const loss = minima.map((low, i) => pinball(low, below[i] ?? NaN, level));
        return { id, kind, loss, exceeded: minima.map((low, i) => (low < (below[i] ?? NaN) ? 1 : 0)) };
      });
      const { bestBaseline, against } = compareLosses(judged, blocks);
      const models = judged.map(({ id, loss, exceeded }) => {
        const figures = {
          /** Mean pinball loss in log price. */
          pinball: Number(mean(loss).toPrecision(6)),
          /** Share of rows whose outcome lay below the quantile: as often as `level` says when all is well. */
          exceedance: said(mean(exceeded)) ?? 0,
          /** The same within 72 h of a crisis' trough; null without a crisis. */
          exceedanceInCrises: said(mean(pick(exceeded, crisis))),
        };
        return [id, figures] as const;
      });
      return {
        horizonHours: horizon,
        level,
        rows: minima.length,
        models: Object.fromEntries(models),
        againstFhs: against[FHS] ?? null,
        bestBaseline,
        againstBest: against[bestBaseline ?? ""] ?? null,
      };
    });
  });
}
