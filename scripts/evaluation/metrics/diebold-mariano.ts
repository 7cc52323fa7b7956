import { normalCdf } from "../../market-data/normal.ts";
import { mean } from "./probability.ts";

/**
 * Diebold and Mariano (1995) test of equal accuracy. Losses are first averaged over assets to one series in time, because
 * assets fall together; its long-run variance is Newey and West's (1987) with Bartlett weights.
 * @param moments time of each row; rows of one moment become one observation
 * @param lag autocovariances counted, in observations; must reach over the overlap of neighbouring labels
 */
export function dieboldMariano(
  ours: ArrayLike<number>,
  theirs: ArrayLike<number>,
  moments: ArrayLike<number>,
  lag: number,
) {
  const series = meansByMoment(ours, theirs, moments);
  const difference = mean(series);
  const variance = longRunVariance(series, difference, Math.min(lag, series.length - 1)) / series.length;
  const statistic = difference / Math.sqrt(variance);
  return {
    /** Mean loss of the first forecast minus that of the second; negative: the first is better. */
    difference,
    /** The difference over its standard error. */
    statistic,
    /** Two-sided, by the normal law. */
    pValue: 2 * normalCdf(-Math.abs(statistic)),
  };
}

function meansByMoment(
  ours: ArrayLike<number>,
  theirs: ArrayLike<number>,
  moments: ArrayLike<number>,
): Float64Array {
  const sums = new Map<number, [number, number]>();
  for (let i = 0; i < ours.length; i++) {
    const sum = sums.get(moments[i] ?? NaN) ?? [0, 0];
    sum[0] += (ours[i] ?? NaN) - (theirs[i] ?? NaN);
    sum[1]++;
    sums.set(moments[i] ?? NaN, sum);
  }
  const rising = [...sums].sort(([a], [b]) => a - b);
  return Float64Array.from(rising, ([, [sum, count]]) => sum / count);
}

function longRunVariance(series: Float64Array, center: number, lag: number): number {
  let variance = autocovariance(series, center, 0);
  for (let k = 1; k <= lag; k++) variance += 2 * (1 - k / (lag + 1)) * autocovariance(series, center, k);
  return variance;
}

function autocovariance(series: Float64Array, center: number, lag: number): number {
  let sum = 0;
  for (let t = lag; t < series.length; t++)
    sum += ((series[t] ?? 0) - center) * ((series[t - lag] ?? 0) - center);
  return sum / series.length;
}
