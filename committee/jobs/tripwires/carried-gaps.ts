// Aave prices wstETH as ether's feed times a rate, and wstETH trades for ether. So its exchanges agree with the pool whatever
// that feed says. Once ether's gap is proven, those exchanges count at ether's market price, and all sources vote again.
import type { Hex } from "../../lib/hex.ts";
import { findCaution } from "./caution.ts";
import { leastGapOf } from "./gap-limits.ts";
import type { WatchPlan } from "./plans.ts";
import { GAP_RULES, gapOf, highOf, lowOf, marketOf } from "./rules.ts";
import type { Reading } from "./rules.ts";
import { agree, chooseVoters, rangeOf, roundedSource, voiceOf } from "./sources.ts";
import type { Asset, Counted, Judgement } from "./sources.ts";
import { gatherWitnesses } from "./witnesses.ts";

/** One block of a pool, as `judgeSources` has judged it. */
interface Pool {
  readonly plan: WatchPlan;
  readonly assets: ReadonlyMap<Hex, Asset>;
  readonly judgements: ReadonlyMap<Hex, Judgement>;
  readonly pastOf: (asset: Hex) => readonly Reading[];
}

/** The market's price of an asset as a multiple of the pool's, at least and at most, and the asset whose sources prove that. */
interface ProvenGap {
  readonly low: number;
  readonly high: number;
  readonly origin: Hex;
}

/** A chain of paying assets is followed this far. */
const LONGEST_PATH = 3;

const findMarket = (others: readonly Counted[], { price, limits }: Asset): number =>
  marketOf({ price, others }, limits);

const showGap = (others: readonly Counted[], { price, limits }: Asset): boolean =>
  Math.abs(gapOf({ price, others }, limits)) >= leastGapOf(limits);

/** 1 or -1 for a market that is above or below the pool's price by a gap, and otherwise 0. */
const findSide = (others: readonly Counted[], own: Asset): number =>
  showGap(others, own) ? Math.sign(findMarket(others, own) - own.price) : 0;

const lookUp = (asset: Hex, { assets, judgements }: Pool): [Asset, Judgement] => [
  assets.get(asset) as Asset,
  judgements.get(asset) as Judgement,
];

/** The named sources that work, but for exchanges that pay in an asset of `path`: they give the very ratio in question. */
const listWorking = (
  { counted, outvoted, flaws, paidIn }: Judgement,
  path: readonly Hex[],
): readonly Counted[] =>
  [...counted, ...outvoted].filter(
    ({ source }) => flaws.has(source) && !path.includes(paidIn.get(source) ?? "0x"),
  );

/** W2: an exchange that is sold out only bounds the market's price. */
function measureGap(voters: readonly Counted[], own: Asset, origin: Hex): ProvenGap {
  const market = findMarket(voters, own);
  const decisive = voters.find(({ range }) => range?.includes(market)) ?? { price: market, depthUsd: null };

  return { low: lowOf(decisive) / own.price, high: highOf(decisive) / own.price, origin };
}

function scale(one: Counted, gap: ProvenGap): Counted {
  const [low, high] = [lowOf(one) * gap.low, highOf(one) * gap.high];
  const price = one.price * (gap.low || gap.high);

  return roundedSource({ ...one, price, ...(low !== high && { range: rangeOf(low, high) }) });
}

/** @param path the assets whose prices are in question already */
function voteAgain(asset: Hex, pool: Pool, path: readonly Hex[]): Judgement {
  const [own, judgement] = lookUp(asset, pool);
  const vote = (all: readonly Counted[]): readonly Counted[] => chooseVoters(all, judgement.dependent, own);
  const plain = listWorking(judgement, path);

  const converted = plain.map((one) => {
    const said = own.sources.find(({ source }) => source === one.source);
    const paidIn = own.isBounded === true || judgement.dependent.has(one.source) ? said?.paidIn : undefined;
    const gap = paidIn && proveGap(paidIn, pool, [...path, asset]);
    const unwidened = said && voiceOf(said, own.limits).counted;

    return gap && unwidened ? { one: scale(unwidened, gap), origin: gap.origin } : { one };
  });
  const all = converted.map(({ one }) => one);
  const carriedFrom = converted.find(({ origin }) => origin !== undefined)?.origin;
  if (carriedFrom === undefined && path.length === 0) return judgement;

  // Where the result is the same and has no rival, the asset's own sources stay its evidence.
  const isClear = judgement.rivals.length === 0;
  const isSame =
    carriedFrom === undefined || (isClear && agree(findMarket(vote(plain), own), findMarket(vote(all), own)));
  const counted = vote(isSame ? plain : all);
  const outvoted = all.filter(({ source }) => counted.every((one) => one.source !== source));

  if (isSame) return { ...judgement, counted, outvoted };

  const uncarried = isClear ? judgement.counted : [];

  // The other sources may rest on a rival, so only the converted ones can clear it.
  const proven = converted.flatMap(({ one, origin }) => (origin === undefined ? [] : one));
  const rivals = findSide(proven, own) === findSide(counted, own) ? [] : judgement.rivals;

  return { ...judgement, counted, outvoted, carriedFrom, uncarried, rivals, isLost: false };
}

/** A gap is proven if it would order a freeze once it has lasted, or if it is carried over from such a gap. */
function proveGap(asset: Hex, pool: Pool, path: readonly Hex[]): ProvenGap | undefined {
  const { plan, assets } = pool;
  const own = assets.get(asset);
  if (own === undefined || path.length > LONGEST_PATH) return undefined;

  const judgement = voteAgain(asset, pool, path);
  const { counted, rivals, carriedFrom } = judgement;
  if (rivals.length > 0) return undefined;
  if (carriedFrom !== undefined) return measureGap(counted, own, carriedFrom);

  const isActing = GAP_RULES.some((rule) => plan.modeOf(asset, rule) === "act");
  if (!isActing || !showGap(counted, own)) return undefined;

  const trip = { found: own.price, expected: findMarket(counted, own), evidence: [] };
  const series = [...pool.pastOf(asset), { at: 0, price: own.price }];
  const witnesses = gatherWitnesses(trip, { plan, asset, judgement, series });
  const isDoubted =
    plan.isCautious && findCaution("price-gap", trip, { ...witnesses, isFreezeOfPool: false }) !== null;

  return isDoubted ? undefined : measureGap(counted, own, asset);
}

/** Whether a blind asset's exchanges all pay in assets whose prices are in doubt, or cannot be checked. */
function isUnproven(asset: Hex, pool: Pool, path: readonly Hex[]): boolean {
  const [, judgement] = lookUp(asset, pool);
  const paying = listWorking(judgement, path).map(({ source }) => judgement.paidIn.get(source));

  const isInDoubt = (paidIn: Hex | undefined): boolean => {
    if (paidIn === undefined || !pool.assets.has(paidIn)) return false;

    const [own, { isLost, counted }] = lookUp(paidIn, pool);

    return isLost || showGap(counted, own) || isUnproven(paidIn, pool, [...path, asset]);
  };

  return judgement.isBlind && path.length < LONGEST_PATH && paying.length > 0 && paying.every(isInDoubt);
}

/** W9: an exchange that depends on an asset's own feed counts at the proven market price of the asset that it pays in. */
export function carryGaps(pool: Pool): ReadonlyMap<Hex, Judgement> {
  const carry = (asset: Hex): Judgement => {
    const judgement = voteAgain(asset, pool, []);
    const provesNothing = judgement.carriedFrom === undefined && isUnproven(asset, pool, []);

    return provesNothing ? { ...judgement, isUnproven: true } : judgement;
  };

  return new Map([...pool.judgements.keys()].map((asset) => [asset, carry(asset)]));
}
