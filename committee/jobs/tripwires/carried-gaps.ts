// Aave prices wstETH as ether's feed times a rate, and wstETH trades for ether. So its exchanges agree with the pool whatever
// that feed says. Once ether's own sources show a gap, those exchanges count at the price that they give for ether.
import type { Hex } from "../../lib/hex.ts";
import { leastGapOf } from "./gap-limits.ts";
import { gapOf, highOf, lowOf, marketOf } from "./rules.ts";
import { rangeOf, roundedSource, voiceOf } from "./sources.ts";
import type { Asset, Counted, Judgement } from "./sources.ts";

const showGap = (others: readonly Counted[], { price, limits }: Asset): boolean =>
  Math.abs(gapOf({ price, others }, limits)) >= leastGapOf(limits);

/** The market's price as a multiple of the pool's, where independent sources show a gap that has no rival. Otherwise null. */
function measureGap({ counted, outvoted, flaws, dependent, rivals }: Judgement, asset: Asset): number | null {
  const others = [...counted, ...outvoted].filter(
    ({ source }) => flaws.has(source) && !dependent.has(source),
  );
  const isShown = rivals.length === 0 && showGap(counted, asset) && showGap(others, asset);

  return isShown ? marketOf({ price: asset.price, others }, asset.limits) / asset.price : null;
}

const scale = (one: Counted, factor: number): Counted =>
  roundedSource({
    ...one,
    price: one.price * factor,
    ...(one.range && { range: rangeOf(lowOf(one) * factor, highOf(one) * factor) }),
  });

/**
 * W9: gives a blind asset the gap that its exchanges show at the market's price of the asset that they pay in. Where that
 * price is in doubt or cannot be checked, their agreeing proves nothing.
 */
export function carryGaps(
  judgements: ReadonlyMap<Hex, Judgement>,
  assets: ReadonlyMap<Hex, Asset>,
): ReadonlyMap<Hex, Judgement> {
  const gaps = [...judgements].flatMap(([paidIn, judgement]) => {
    const factor = measureGap(judgement, assets.get(paidIn) as Asset);

    return factor === null ? [] : { paidIn, factor };
  });

  const isDoubted = (asset: Hex | undefined): boolean => {
    const judgement = asset && judgements.get(asset);

    return judgement ? judgement.isLost || showGap(judgement.counted, assets.get(asset) as Asset) : false;
  };

  const carry = (judgement: Judgement, own: Asset): Judgement => {
    if (!judgement.isBlind || showGap(judgement.counted, own)) return judgement;

    for (const { paidIn, factor } of gaps) {
      const counted = own.sources
        .filter((said) => said.paidIn === paidIn)
        .flatMap((said) => voiceOf(said, own.limits).counted ?? [])
        .map((one) => scale(one, factor));

      if (showGap(counted, own))
        return { ...judgement, counted, outvoted: [], isLost: false, carriedFrom: paidIn };
    }

    const { counted, paidIn } = judgement;
    const isUnproven = counted.length > 0 && counted.every(({ source }) => isDoubted(paidIn.get(source)));

    return isUnproven ? { ...judgement, isUnproven } : judgement;
  };

  return new Map([...judgements].map(([asset, one]) => [asset, carry(one, assets.get(asset) as Asset)]));
}
