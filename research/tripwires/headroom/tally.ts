import { blocksOf } from "../../../scripts/evaluation/metrics/bootstrap.ts";
import type { Blocks } from "../../../scripts/evaluation/metrics/bootstrap.ts";
import type { Reserve } from "../caps.ts";
import { playCap } from "./replay.ts";
import type { HeadroomPolicy } from "./replay.ts";

/** Only hours in which a cap's users want this much count. Below it, the policy's least headroom alone decides. */
export const LEAST_USD = 10_000_000;

/** Sums over hours. Amounts are in dollars, or each is a share of what was wanted in its hour. */
export interface Sums {
  /** What was wanted. */
  size: number;
  headroom: number;
  /** The hours' net growth, and what of it had to wait. */
  growth: number;
  delayed: number;
  /** What was waiting, so an amount counts once for each hour that it waited. */
  waiting: number;
  hours: number;
  updates: number;
}

/** The sums of one cap in one block of time. */
export interface Tally {
  readonly reserve: Reserve;
  readonly block: number;
  readonly shares: Sums;
  readonly dollars: Sums;
}

const createSums = (): Sums => ({
  size: 0,
  headroom: 0,
  growth: 0,
  delayed: 0,
  waiting: 0,
  hours: 0,
  updates: 0,
});

/** The months of all caps' hours, one cap after the other. All caps share a month, because their flows move together. */
export const splitIntoBlocks = (reserves: readonly Reserve[]): Blocks =>
  blocksOf(Float64Array.from(reserves.flatMap(({ hours }) => hours.map(({ at }) => at))));

/** Plays one policy on every cap. */
export function tallyPolicy(reserves: readonly Reserve[], blocks: Blocks, policy: HeadroomPolicy): Tally[] {
  let row = 0;

  return reserves.flatMap((reserve) => {
    const blockOfHour = blocks.of.subarray(row, row + reserve.hours.length);
    row += reserve.hours.length;
    return tallyCap(reserve, blockOfHour, policy);
  });
}

function tallyCap(reserve: Reserve, blockOfHour: Uint16Array, policy: HeadroomPolicy): Tally[] {
  const tallies: Tally[] = [];
  const played = playCap(reserve.hours, policy);

  played.forEach(({ used, cap, isUpdated }, i) => {
    const wanted = reserve.hours[i]?.wanted ?? 0;
    if (wanted < LEAST_USD) return;

    const block = blockOfHour[i] ?? 0;
    let tally = tallies.at(-1);
    if (tally?.block !== block) {
      tally = { reserve, block, shares: createSums(), dollars: createSums() };
      tallies.push(tally);
    }

    const wantedBefore = reserve.hours[i - 1]?.wanted ?? wanted;
    const waitingBefore = wantedBefore - (played[i - 1]?.used ?? used);
    const hour: Sums = {
      size: wanted,
      headroom: cap - used,
      growth: Math.max(0, wanted - wantedBefore),
      delayed: Math.max(0, wanted - used - waitingBefore),
      waiting: wanted - used,
      hours: 1,
      updates: isUpdated ? 1 : 0,
    };
    addSums(tally.shares, hour, 1 / wanted, 1);
    addSums(tally.dollars, hour, 1, 1);
  });

  return tallies;
}

function addSums(total: Sums, part: Sums, amountWeight: number, countWeight: number): void {
  total.size += part.size * amountWeight;
  total.headroom += part.headroom * amountWeight;
  total.growth += part.growth * amountWeight;
  total.delayed += part.delayed * amountWeight;
  total.waiting += part.waiting * amountWeight;
  total.hours += part.hours * countWeight;
  total.updates += part.updates * countWeight;
}

/** @param counts how often each block counts, in a draw of the bootstrap; once without it */
export function sumTallies(
  tallies: readonly Tally[],
  unit: "shares" | "dollars",
  counts?: Float64Array,
): Sums {
  const total = createSums();
  for (const tally of tallies) {
    const count = counts?.[tally.block] ?? 1;
    addSums(total, tally[unit], count, count);
  }

  return total;
}
