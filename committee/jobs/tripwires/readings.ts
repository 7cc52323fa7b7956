import type { Hex } from "../../lib/hex.ts";
import { carryGaps } from "./carried-gaps.ts";
import type { Figures, Look } from "./look.ts";
import type { WatchPlan } from "./plans.ts";
import type { Reading } from "./rules.ts";
import { agree, judgeSources, rounded } from "./sources.ts";
import type { Counted, Judgement, Said } from "./sources.ts";
import type { Watched } from "./survey.ts";
import type { Trust } from "./trust.ts";

/** A reading of a block. It holds only the second prices that count. */
export interface Seen extends Reading {
  readonly block: number;
  readonly hash: Hex;
  readonly others?: readonly Counted[];
  /** Set where the named sources did not work, or prove nothing. Such a reading neither shows nor closes a gap that the DAO accepts. */
  readonly isLost?: true;
  /** Set where the price of these paying assets or feeds would explain the gap as well. */
  readonly rivals?: readonly Hex[];
  /** Set where exchanges count at the market's price of their paying asset: the asset whose sources prove that price. */
  readonly carriedFrom?: Hex;
  /** Then: the second prices that would count without that. */
  readonly uncarried?: readonly Counted[];
}

/** The stand-in may be the very feed that a bound holds back. It would make the bounded price look wrong (W1). */
const repeatsRawPrice = ({ kind, price }: Said, rawPrice = NaN): boolean =>
  kind === "stand-in" && agree(price, rawPrice);

/** What the rules may go by at one block, and why, by asset. */
export function readingsOf(
  { block, figures }: Look,
  assets: readonly Watched[],
  plan: WatchPlan,
  trust: Trust,
  pastOf: (asset: Hex) => readonly Reading[],
) {
  const when = { block: Number(block.number), hash: block.hash, at: Number(block.timestamp) };
  const withTrust = (asset: Hex, { price, rawPrice, sources }: Figures) => ({
    price: rounded(price),
    isBounded: rawPrice !== undefined,
    restsOn: trust.feedsOf(asset),
    limits: plan.limitsOf(asset),
    sources: sources
      .map((said) => ({ ...said, ...trust.knownOf(asset, said, when.at) }))
      .filter((said) => !repeatsRawPrice(said, rawPrice)),
  });
  const trusted = new Map([...figures].map(([asset, own]) => [asset, withTrust(asset, own)]));
  const judgements = carryGaps({ plan, assets: trusted, judgements: judgeSources(trusted), pastOf });
  const readingOf = ({ asset, floor = NaN, backing: gauge }: Watched): Seen => {
    const { price, rawPrice = NaN, supply, escrow, backing, cash, markets } = figures.get(asset) as Figures;
    const isFresh = !(gauge && "source" in gauge) || backing.age <= trust.staleAfter(gauge.source, true);
    const amounts = Object.entries({
      price,
      rawPrice,
      floor,
      supply,
      escrow,
      backing: isFresh ? backing.value : NaN,
      cash,
    });
    const known = amounts.filter(([, value]) => Number.isFinite(value));
    const valued = markets
      .map((one) => ({
        ...one,
        price: rounded(one.price),
        rate: rounded(one.rate),
        supplied: rounded(one.supplied),
      }))
      .filter((one) => one.price * one.rate > 0 && one.supplied >= 0);
    const {
      counted,
      isLost,
      isUnproven,
      rivals,
      carriedFrom,
      uncarried = [],
    } = judgements.get(asset) as Judgement;

    return {
      ...when,
      others: counted,
      ...(valued.length > 0 && { markets: valued }),
      ...((isLost || isUnproven) && { isLost: true }),
      ...(rivals.length > 0 && { rivals }),
      ...(carriedFrom && { carriedFrom, uncarried }),
      ...Object.fromEntries(known.map(([name, value]) => [name, rounded(value)])),
    };
  };
  return { judgements, readings: new Map(assets.map((one) => [one.asset, readingOf(one)])) };
}
