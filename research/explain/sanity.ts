import {
  coalitionValues,
  exactShapley,
  deletionArea,
  insertionArea,
  orderOf,
  topMovesMost,
} from "./exact.ts";
import { GROUPS, scoreAndExplain } from "../../committee/scoring/explain/explain.ts";
import type { Explanation, ExplainedModel } from "../../committee/scoring/explain/explain.ts";
import { createRandom } from "../../scripts/simulation/random.ts";
import { shuffled } from "../evaluate/alarms/random.ts";
import { mean } from "../../scripts/evaluation/metrics/probability.ts";
import { rankCorrelation } from "../../scripts/evaluation/metrics/ranking.ts";
import type { Game } from "./exact.ts";
import { openUnverified, randomiseWeights } from "./randomise.ts";

/** What speaks for and against the method, on one model. */
export type Sanity = Awaited<ReturnType<typeof checkSanity>>;

export interface SanityInput {
  readonly model: ExplainedModel;
  readonly bytes: Uint8Array;
  readonly windows: readonly Float32Array[];
  readonly thresholdBps: number;
}

const MOVED_BPS = 50;
const RANDOM_ORDERS = 20;
const RANDOM_MODELS = 3;
const SEED = 7;

/** Runs every check; 2^groups model rows a window. */
export async function checkSanity({ model, bytes, windows, thresholdBps }: SanityInput) {
  const inputs = windows.map((window) => ({ window, thresholdBps }));
  const explanations = await scoreAndExplain(model, inputs);
  const masks = Array.from({ length: 1 << GROUPS.length }, (_, mask) => mask);
  const games: Game[] = [];
  for (const input of inputs) {
    games.push({ players: GROUPS.length, values: await coalitionValues(model, input, masks) });
  }
  const correlations: number[] = [];
  const random = createRandom(SEED);
  for (let draw = 0; draw < RANDOM_MODELS; draw++) {
    const other = await openUnverified(model.manifest, randomiseWeights(bytes, random));
    const drawn = await scoreAndExplain(other, inputs);
    explanations.forEach((explanation, i) => {
      correlations.push(rankCorrelation(bpsOf(explanation), bpsOf(drawn[i])));
    });
  }
  return {
    windows: windows.length,
    /** Largest distance between the attributions' sum and the score's difference. */
    sumErrorBps: Math.max(...explanations.map(sumError)),
    ...samplingError(explanations, games),
    ...deletionCheck(explanations, games),
    /** Mean rank correlation of the attributions with those of models whose weights are drawn anew. */
    randomWeightsCorrelation: mean(correlations),
  };
}

const bpsOf = (explanation: Explanation | undefined): number[] =>
  explanation?.attributions.map(({ bps }) => bps) ?? [];

function sumError(explanation: Explanation): number {
  const sum = bpsOf(explanation).reduce((total, bps) => total + bps, 0);
  return Math.abs(sum - (explanation.scoreBps - explanation.baselineBps));
}

/** Mean absolute difference of the sampled attributions from the exact Shapley values, and over those. */
function samplingError(explanations: readonly Explanation[], games: readonly Game[]) {
  const exact = games.map(({ players, values }) => exactShapley(players, values).map((v) => v * 10_000));
  const errors = explanations.flatMap((explanation, i) =>
    bpsOf(explanation).map((bps, g) => Math.abs(bps - (exact[i]?.[g] ?? NaN))),
  );
  const meanErrorBps = mean(errors);
  return { meanErrorBps, relativeError: meanErrorBps / mean(exact.flat().map(Math.abs)) };
}

/** Windows whose score stands near its baseline are left out: deletion means nothing on them. */
function deletionCheck(explanations: readonly Explanation[], games: readonly Game[]) {
  const random = createRandom(SEED + 1);
  const moved = explanations.flatMap((explanation, i) => {
    const game = games[i];
    const far = Math.abs(explanation.scoreBps - explanation.baselineBps) >= MOVED_BPS;
    return far && game !== undefined ? [{ game, order: orderOf(game, bpsOf(explanation)) }] : [];
  });
  const whole = (below: number): number => Math.floor(random.uniform() * below);
  const drawn = moved.flatMap(({ game, order }) =>
    Array.from({ length: RANDOM_ORDERS }, () => ({ game, order: shuffled(order, whole) })),
  );
  return {
    movedWindows: moved.length,
    deletionArea: mean(moved.map(({ game, order }) => deletionArea(game, order))),
    randomDeletionArea: mean(drawn.map(({ game, order }) => deletionArea(game, order))),
    insertionArea: mean(moved.map(({ game, order }) => insertionArea(game, order))),
    randomInsertionArea: mean(drawn.map(({ game, order }) => insertionArea(game, order))),
    /** Share in which taking the top group away moves the score most; chance is one in GROUPS. */
    topMovesMost: mean(moved.map(({ game, order }) => (topMovesMost(game, order) ? 1 : 0))),
  };
}

const RUNS = 50;

/**
 * Milliseconds that one market's explanation takes in the model's own thread: the fastest of the runs after a warm-up,
 * which is what it costs when the machine does nothing else.
 */
export async function timeExplanation(
  model: ExplainedModel,
  windows: readonly Float32Array[],
): Promise<number> {
  const durations: number[] = [];
  for (let run = 0; run < RUNS; run++) {
    const window = windows[run % windows.length];
    if (window === undefined) return NaN;
    const start = performance.now();
    await scoreAndExplain(model, [{ window, thresholdBps: 500 }]);
    if (run >= RUNS / 5) durations.push(performance.now() - start);
  }
  return Math.min(...durations);
}
