import { coalitionChances } from "../../committee/scoring/explain/explain.ts";
import type { ExplainedModel, ExplainInput } from "../../committee/scoring/explain/explain.ts";

/** Windows of one batch: as many rows as the sampled explanation of some fifteen markets. */
const BATCH_ROWS = 512;

/** The chance of a market's event for each coalition of groups, however many there are. */
export async function coalitionValues(
  model: ExplainedModel,
  input: ExplainInput,
  coalitions: readonly number[],
): Promise<number[]> {
  const values: number[] = [];
  for (let first = 0; first < coalitions.length; first += BATCH_ROWS) {
    const masks = coalitions.slice(first, first + BATCH_ROWS);
    values.push(...(await coalitionChances(model, [input], masks)).flat());
  }
  return values;
}

/**
 * Shapley values by their definition, from the value of every coalition in the order of its bit mask: what the sampled
 * ones are measured against.
 */
export function exactShapley(players: number, values: ArrayLike<number>): number[] {
  // weight[s] = s! (n - s - 1)! / n!: the chance that just these s players stand before a given one.
  const weight = [1 / players];
  for (let s = 1; s < players; s++) weight.push(((weight[s - 1] ?? 0) * s) / (players - s));
  return Array.from({ length: players }, (_, player) => {
    let total = 0;
    for (let mask = 0; mask < 1 << players; mask++) {
      if ((mask >> player) & 1) continue;
      const gain = (values[mask | (1 << player)] ?? NaN) - (values[mask] ?? NaN);
      total += (weight[size(mask)] ?? NaN) * gain;
    }
    return total;
  });
}

function size(mask: number): number {
  let count = 0;
  for (let left = mask; left > 0; left >>= 1) count += left & 1;
  return count;
}

/** A game over groups: the model's probability by coalition, indexed by its bit mask. */
export interface Game {
  readonly players: number;
  readonly values: readonly number[];
}

/**
 * Area under the curve of what is left of a score's distance from its baseline as groups are taken away in an order: 1
 * before the first, 0 after the last, their mean between. A good order makes it small. (Samek et al. 2017,
 * arXiv:1509.06321.)
 */
export const deletionArea = (game: Game, order: readonly number[]): number =>
  area(game, order, (1 << game.players) - 1);

/** The same as groups are added to the baseline: a good order makes it large. */
export const insertionArea = (game: Game, order: readonly number[]): number => area(game, order, 0);

function area({ players, values }: Game, order: readonly number[], first: number): number {
  const none = values[0] ?? NaN;
  const all = values[(1 << players) - 1] ?? NaN;
  const share = (mask: number): number => ((values[mask] ?? NaN) - none) / (all - none);
  let [mask, sum] = [first, 0];
  for (const player of order) {
    const moved = mask ^ (1 << player);
    sum += (share(mask) + share(moved)) / 2;
    mask = moved;
  }
  return sum / order.length;
}

/** Groups by what they add towards the score, the strongest first. */
export function orderOf({ players, values }: Game, attributions: readonly number[]): number[] {
  const direction = Math.sign((values[(1 << players) - 1] ?? NaN) - (values[0] ?? NaN));
  return Array.from({ length: players }, (_, player) => player).sort(
    (a, b) => direction * ((attributions[b] ?? NaN) - (attributions[a] ?? NaN)) || a - b,
  );
}

/** Whether taking the strongest group away moves the score towards its baseline more than taking any other does. */
export function topMovesMost({ players, values }: Game, order: readonly number[]): boolean {
  const full = (1 << players) - 1;
  const all = values[full] ?? NaN;
  const direction = Math.sign(all - (values[0] ?? NaN));
  const moved = (player: number): number => direction * (all - (values[full & ~(1 << player)] ?? NaN));
  const [top, ...others] = order;
  return top !== undefined && others.every((player) => moved(top) >= moved(player));
}
