/** Log odds and log losses take probabilities from half a basis point on: scores are whole basis points. */
export const PROBABILITY_FLOOR = 5e-5;

const clampProbability = (p: number, floor = PROBABILITY_FLOOR): number =>
  Math.min(Math.max(p, floor), 1 - floor);

export const logit = (p: number): number => {
  const clamped = clampProbability(p);
  return Math.log(clamped / (1 - clamped));
};

export function mean(values: ArrayLike<number>): number {
  let sum = 0;
  for (let i = 0; i < values.length; i++) sum += values[i] ?? NaN;
  return values.length > 0 ? sum / values.length : NaN;
}

/** Brier score: mean squared difference of probability and outcome. */
export function brier(p: ArrayLike<number>, y: Uint8Array): number {
  return mean(squaredErrors(p, y));
}

export function squaredErrors(p: ArrayLike<number>, y: Uint8Array): Float64Array {
  return Float64Array.from(y, (outcome, i) => ((p[i] ?? NaN) - outcome) ** 2);
}

/** Negative log likelihood of each in nats, probabilities held `floor` off 0 and 1. */
export function logLosses(p: ArrayLike<number>, y: Uint8Array, floor?: number): Float64Array {
  return Float64Array.from(y, (outcome, i) => {
    const q = clampProbability(p[i] ?? NaN, floor);
    return -Math.log(outcome === 1 ? q : 1 - q);
  });
}

export const logLoss = (p: ArrayLike<number>, y: Uint8Array): number => mean(logLosses(p, y));

/** Brier skill: 1 - Brier / Brier of always saying the base rate. 0 is no better than climatology. */
export function brierSkill(p: ArrayLike<number>, y: Uint8Array, baseRate: number): number {
  return 1 - brier(p, y) / brier(new Float64Array(y.length).fill(baseRate), y);
}

/** Log skill against always saying the base rate. */
export function logSkill(p: ArrayLike<number>, y: Uint8Array, baseRate: number): number {
  return 1 - logLoss(p, y) / logLoss(new Float64Array(y.length).fill(baseRate), y);
}
