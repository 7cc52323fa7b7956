import type { Hex } from "../lib/hex.ts";
import type { Block } from "../market/chain-reader.ts";
import type { Figures, Look } from "./look.ts";
import type { WatchPlan } from "./plans.ts";
import { marketOf } from "./rules.ts";
import type { Reading, SecondPrice } from "./rules.ts";
import type { Watched } from "./survey.ts";

/** A reading of a block. It holds only the second prices that count. */
export interface Seen extends Reading {
  readonly block: number;
  readonly hash: Hex;
  readonly others?: readonly (SecondPrice & { readonly source: Hex })[];
}

/** What a node has learned about the sources. */
export interface Trust {
  /** What an exchange pool has been ready to buy of an asset, USD. */
  readonly depthOf: (asset: Hex, source: Hex) => number;
  /** The assets whose market's feed has agreed with the pool, so that it is known to price the same thing. */
  readonly agreed: Set<Hex>;
}

/** Prices within this share of each other are of the same thing. */
const AGREEING = 0.02;

/** Nine digits say enough, and are the same on every machine. */
const rounded = (value: number): number => Number(value.toPrecision(9));

const shareApart = (a: number, b: number): number => Math.abs(a - b) / Math.max(a, b);

/** What the rules may go by at one block, by asset. */
export function readingsOf(
  { figures }: Look,
  block: Block,
  assets: readonly Watched[],
  plan: WatchPlan,
  trust: Trust,
): ReadonlyMap<Hex, Seen> {
  const counting = new Map(
    [...figures].map(([asset, own]) => [asset, secondPricesOf(asset, own, plan, trust)]),
  );
  /** An exchange pool gives a ratio. If the other asset's own sources call its price wrong, the fault is that one's. */
  const isDoubted = (paidIn: Hex | undefined, source: Hex): boolean => {
    if (paidIn === undefined) return false;
    const [price, limits] = [figures.get(paidIn)?.price ?? NaN, plan.limitsOf(paidIn)];
    const others = (counting.get(paidIn) ?? []).filter((one) => one.source !== source);
    return shareApart(price, marketOf({ at: 0, price, others }, limits)) >= limits.stuckBps / 1e4;
  };
  const when = { block: Number(block.number), hash: block.hash, at: Number(block.timestamp) };
  const readingOf = ({ asset, floor = NaN }: Watched): Seen => {
    const own = figures.get(asset) as Figures;
    const named = (counting.get(asset) ?? []).filter(({ paidIn, source }) => !isDoubted(paidIn, source));
    const reference = referenceOf(asset, own, plan, trust);
    const others = (named.length > 0 ? named : reference).map(({ source, price, depthUsd }) => ({
      source,
      price: rounded(price),
      depthUsd,
    }));
    const isFresh = own.backing.age <= plan.staleAfter(plan.sourcesOf(asset).reserveFeed, true);
    const { price, supply, escrow } = own;
    const amounts = Object.entries({
      price,
      floor,
      supply,
      escrow,
      backing: isFresh ? own.backing.value : NaN,
    });
    const known = amounts.filter(([, value]) => Number.isFinite(value));
    return { ...when, others, ...Object.fromEntries(known.map(([name, value]) => [name, rounded(value)])) };
  };
  return new Map(assets.map((one) => [one.asset, readingOf(one)]));
}

type Counting = SecondPrice & { readonly source: Hex; readonly paidIn?: Hex };

/** Feeds that are fresh, and exchange pools that have been deep and have not been emptied. */
function secondPricesOf(asset: Hex, { feeds, quotes }: Figures, plan: WatchPlan, trust: Trust): Counting[] {
  const least = plan.minDepthOf(asset);
  return [
    ...feeds.filter(({ source, age }) => age <= plan.staleAfter(source)).map(asPrice),
    ...quotes
      .map((quote) => ({ ...quote, depthUsd: trust.depthOf(asset, quote.source) }))
      .filter(({ depthUsd, holdsUsd }) => Math.min(depthUsd, holdsUsd) >= least),
  ].filter(({ price }) => Number.isFinite(price));
}

const asPrice = ({ source, value }: Figures["feeds"][number]) => ({ source, price: value, depthUsd: null });

/** The market's own feed stands in where nothing else counts. It shows when the pool is given another source. */
function referenceOf(
  asset: Hex,
  { price, reference }: Figures,
  plan: WatchPlan,
  { agreed }: Trust,
): Counting[] {
  if (reference === undefined || !(reference.age <= plan.staleAfter(reference.source))) return [];
  if (shareApart(price, reference.value) <= AGREEING) agreed.add(asset);
  return agreed.has(asset) && reference.value > 0 ? [asPrice(reference)] : [];
}
