import type { Hex } from "../lib/hex.ts";
import type { Figures, Look } from "./look.ts";
import type { WatchPlan } from "./plans.ts";
import type { Reading } from "./rules.ts";
import { judgeSources } from "./sources.ts";
import type { Counted, Judgement } from "./sources.ts";
import type { Watched } from "./survey.ts";
import type { Trust } from "./trust.ts";

/** A reading of a block. It holds only the second prices that count. */
export interface Seen extends Reading {
  readonly block: number;
  readonly hash: Hex;
  readonly others?: readonly Counted[];
}

/** Nine digits say enough, and are the same on every machine. */
const rounded = (value: number): number => Number(value.toPrecision(9));

const roundedSource = ({ source, price, depthUsd, range }: Counted): Counted => ({
  source,
  price: rounded(price),
  depthUsd,
  ...(range && { range: [rounded(range[0]), range[1] && rounded(range[1])] }),
});

/** What the rules may go by at one block, and why, by asset. */
export function readingsOf(
  { block, figures }: Look,
  assets: readonly Watched[],
  plan: WatchPlan,
  trust: Trust,
) {
  const when = { block: Number(block.number), hash: block.hash, at: Number(block.timestamp) };
  const withTrust = (asset: Hex, { price, sources }: Figures) => ({
    price,
    limits: plan.limitsOf(asset),
    sources: sources.map((said) => ({ ...said, ...trust.knownOf(asset, said, when.at) })),
  });
  const judgements = judgeSources(
    new Map([...figures].map(([asset, own]) => [asset, withTrust(asset, own)])),
  );
  const readingOf = ({ asset, floor = NaN, backing: gauge }: Watched): Seen => {
    const { price, supply, escrow, backing } = figures.get(asset) as Figures;
    const isFresh = !(gauge && "source" in gauge) || backing.age <= trust.staleAfter(gauge.source, true);
    const amounts = Object.entries({ price, floor, supply, escrow, backing: isFresh ? backing.value : NaN });
    const known = amounts.filter(([, value]) => Number.isFinite(value));
    const others = (judgements.get(asset) as Judgement).counted.map(roundedSource);
    return { ...when, others, ...Object.fromEntries(known.map(([name, value]) => [name, rounded(value)])) };
  };
  return { judgements, readings: new Map(assets.map((one) => [one.asset, readingOf(one)])) };
}
