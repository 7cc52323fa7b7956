import { createRandom } from "../../../scripts/simulation/random.ts";
import { calibrationLine } from "../../../scripts/evaluation/metrics/calibration.ts";
import { mean } from "../../../scripts/evaluation/metrics/probability.ts";
import { averagePrecision, rank, rocAuc } from "../../../scripts/evaluation/metrics/ranking.ts";
import { said } from "../../../scripts/evaluation/sample.ts";
import { shuffled } from "../alarms/random.ts";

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
