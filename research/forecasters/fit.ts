/** Inputs, how many events of a grid came, from the mildest on, and how many of them stood already. */
export type Case = readonly [inputs: readonly number[], reached: number, standing?: number];

/** For each event, from the mildest on, the intercept and weights of a logistic regression. */
export type Regressions = readonly (readonly number[])[];

/**
 * How the regressions give chances, so that a worse event is never likelier than a milder one.
 * - "chain": each gives its event's chance once the milder one has come, and these chances are multiplied.
 * - "separate": each gives its event's own chance where that does not stand yet, and a running minimum keeps the order.
 */
export type Design = "chain" | "separate";

/** Hours of one episode say much the same, so slopes are held towards zero as if by so many cases. */
const RIDGE = 10;
const STEPS = 30;

const sigmoid = (z: number): number => 1 / (1 + Math.exp(-z));

function linear(weights: readonly number[], inputs: readonly number[]): number {
  let sum = weights[0] ?? 0;
  for (let i = 0; i < inputs.length; i++) sum += (weights[i + 1] ?? 0) * (inputs[i] ?? 0);
  return sum;
}

/** Gauss-Jordan on rows that end in their right side. The matrix is positive definite, so no pivot is zero. */
function solve(rows: Float64Array[]): number[] {
  for (const [i, pivot] of rows.entries()) {
    for (const row of rows.filter((one) => one !== pivot)) {
      const factor = (row[i] ?? 0) / (pivot[i] ?? 1);
      row.forEach((value, j) => (row[j] = value - factor * (pivot[j] ?? 0)));
    }
  }
  return rows.map((row, i) => (row.at(-1) ?? 0) / (row[i] ?? 1));
}

/** Newton's step for the chance that more than `level` events come. A slight hold on the intercept keeps it finite. */
function stepOf(weights: readonly number[], cases: readonly Case[], level: number): number[] {
  const size = weights.length;
  const rows = weights.map((weight, i) => {
    const [row, hold] = [new Float64Array(size + 1), i === 0 ? 0.01 : RIDGE];
    [row[i], row[size]] = [hold, -hold * weight];
    return row;
  });
  for (const [inputs, reached] of cases) {
    const p = sigmoid(linear(weights, inputs));
    const [error, curve] = [Number(reached > level) - p, p * (1 - p)];
    for (let i = 0; i < size; i++) {
      const row = rows[i] as Float64Array;
      const x = i === 0 ? 1 : (inputs[i - 1] ?? 0);
      for (let j = 0; j < size; j++)
        row[j] = (row[j] ?? 0) + curve * x * (j === 0 ? 1 : (inputs[j - 1] ?? 0));
      row[size] = (row[size] ?? 0) + error * x;
    }
  }
  return solve(rows);
}

/** Fits by likelihood, which calibrates it on these cases. */
export function fit(design: Design, cases: readonly Case[], events: number): Regressions {
  return Array.from({ length: events }, (_, level) => {
    const atRisk = cases.filter(([, reached, standing = 0]) =>
      design === "chain" ? reached >= level : standing <= level,
    );
    let weights = Array<number>(1 + (cases[0]?.[0].length ?? 0)).fill(0);
    for (let done = 0; done < STEPS; done++) {
      const step = stepOf(weights, atRisk, level);
      weights = weights.map((weight, i) => weight + (step[i] ?? 0));
      if (step.every((by) => Math.abs(by) < 1e-6)) break;
    }
    return weights;
  });
}

/** The chance of each event, from the mildest on. */
export function chancesOf(design: Design, regressions: Regressions, inputs: readonly number[]): number[] {
  let chance = 1;

  return regressions.map((weights) => {
    const own = sigmoid(linear(weights, inputs));
    chance = design === "chain" ? chance * own : Math.min(chance, own);
    return chance;
  });
}
