import { percent, trueOf } from "../../../../committee/lib/words.ts";
import { listed } from "../../../report/words.ts";
import { ASSUMED_GROWTH_BPS } from "./choose.ts";
import type { BoundChoice } from "./choose.ts";

const name = (some: readonly BoundChoice[]): string =>
  listed(
    some.map(({ reserve }) => reserve.name),
    70,
  );

export function describeBounds(choices: readonly BoundChoice[]): readonly string[] {
  const bounded = choices.filter((one) => one.bound !== undefined);
  const floorless = bounded.filter(
    ({ bound }) => (bound.pricedBy === "rate" ? bound.rate : bound.witness) === undefined,
  );
  const assumed = bounded.filter(({ isGrowthAssumed }) => isGrowthAssumed);
  const rateless = bounded.filter(({ bound }) => bound.rate === undefined && bound.line.growthBps > 0);
  const rebased = bounded.filter(({ isBaseNew }) => isBaseNew);
  const reasons = Map.groupBy(
    choices.filter((one) => one.bound === undefined),
    ({ why }) => why,
  );

  return trueOf([
    bounded.length > 0 &&
      `The pool will read the prices of ${name(bounded)} through bounds, which hold an error back from its first block on.`,
    floorless.length > 0 &&
      `For ${name(floorless)} that is only a ceiling. A floor needs the token's rate, or for a market price another maker's feed: name one with --second.`,
    rateless.length > 0 &&
      `No rate of ${name(rateless)} can be read, so "line.start" is today's price in coins: correct it if that is at a discount.`,
    rebased.length > 0 &&
      `The ceiling of ${name(rebased)} follows the pool's feed of the coin, so if that feed is too low, the wrapper is too low with it.`,
    assumed.length > 0 &&
      `The past yield of ${name(assumed)} could not be read, so the lines grow by ${percent(ASSUMED_GROWTH_BPS)} a year: correct "growthBps", or draft with an archive node.`,
    ...[...reasons].map(([why, some]) => `No bound for ${name(some)}: ${why}.`),
  ]);
}
