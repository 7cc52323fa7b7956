import type { Hex } from "../../lib/hex.ts";
import { leastGapOf } from "./gap-limits.ts";
import { findRivals } from "./rivals.ts";
import type { Comparison } from "./rivals.ts";
import { gapOf, highOf, lowOf, marketOf } from "./rules.ts";
import type { SecondPrice, Thresholds } from "./rules.ts";

/** What one source says of an asset at a block. Prices are in USD, NaN where there is none. */
export interface Said {
  readonly source: Hex;
  /**
   * The stand-in is the feed of the asset's market. Nobody named it, and it may price another coin. The leader is the coin
   * that the asset follows.
   */
  readonly kind: "feed" | "exchange" | "stand-in" | "leader";
  readonly price: number;
  /** What an exchange pool still pays after a small sale, and asks after a small purchase: 0 and Infinity without liquidity. */
  readonly low: number;
  readonly high: number;
  /** Of an exchange pool without liquidity near its price: what it asks farther up. */
  readonly farAsk?: number;
  /** The asset that an exchange pool pays in. Its prices are converted at the lending pool's price of that asset. */
  readonly paidIn?: Hex;
  /** Seconds since a feed's report. */
  readonly age: number;
}

/** What a node knows of a source beyond one block. */
export interface Known {
  /** Whether the lending pool's oracle reads it. */
  readonly isOwn: boolean;
  /** Of a named feed: that feed, and all that it reads. */
  readonly restsOn: ReadonlySet<Hex>;
  /** Seconds. */
  readonly staleAfter: number;
  /** An exchange pool's largest standing depth of the last day. */
  readonly depthUsd: number | null;
  /** Whether a stand-in has agreed with the lending pool within the last day. */
  readonly hasAgreed: boolean;
}

export interface Asset {
  /** The lending pool's own. */
  readonly price: number;
  /** Whether a bound sets that price now. It then rests on the bound's base, which may be any paying asset's feed. */
  readonly isBounded?: boolean;
  /** The feeds and adapters behind that price. */
  readonly restsOn: ReadonlySet<Hex>;
  readonly limits: Thresholds;
  readonly sources: readonly (Said & Known)[];
}

export interface Counted extends SecondPrice {
  readonly source: Hex;
}

/** Why a source does not count, or why it only bounds the price. */
export type Flaw =
  "own" | "stale" | "thin" | "empty" | "sold-out" | "bought-out" | "shallow" | "doubted" | "dependent";

export interface Judgement {
  readonly counted: readonly Counted[];
  /** The named sources that work, and have no vote because the independent ones find a wider gap. */
  readonly outvoted: readonly Counted[];
  /** Of each exchange, the asset whose price turns its ratio into dollars. */
  readonly paidIn: ReadonlyMap<Hex, Hex>;
  /** Of the exchanges that were deep, and are empty now. These prices have no vote. */
  readonly farAsks: ReadonlyMap<Hex, number>;
  /** Of each named source; null where it gives a price. */
  readonly flaws: ReadonlyMap<Hex, Flaw | null>;
  /** The named sources that rest on a feed which the pool's price rests on too. */
  readonly dependent: ReadonlySet<Hex>;
  /** Whether the named sources could not show that a feed behind the pool's price is wrong. */
  readonly isBlind: boolean;
  /** Whether the named sources judge less now than they do when they work. */
  readonly isLost: boolean;
  /** Where there is a gap: the paying assets or feeds whose price would explain it as well. */
  readonly rivals: readonly Hex[];
  /** Whether the pool's price is within the bounds of the coin that the asset follows. Undefined where they are not known. */
  readonly isNearLeader: boolean | undefined;
  /** Whether those bounds are all that shows a gap. */
  readonly isJudgedByLeader: boolean;
  /** Set where the gap of this asset was carried over to the exchanges (`carryGaps`). */
  readonly carriedFrom?: Hex;
  /** Then: what would count without that, unless it had a rival. */
  readonly uncarried?: readonly Counted[];
  /** Set where the exchanges are all there is, and pay in assets whose own prices are in doubt. */
  readonly isUnproven?: true;
}

/** Interest and discounts keep a claim on a coin within this factor of the coin's price for years. */
export const FOLLOWING_FACTOR = 2;

/** Prices within this share of each other are the same price. */
export const AGREEING = 0.02;

export const agree = (a: number, b: number): boolean => Math.abs(a - b) <= AGREEING * Math.max(a, b);

/** Nine digits say enough, and are the same on every machine. */
export const rounded = (value: number): number => Number(value.toPrecision(9));

export const roundedSource = ({ source, price, depthUsd, range }: Counted): Counted => ({
  source,
  price: rounded(price),
  depthUsd,
  ...(range && { range: [rounded(range[0]), range[1] && rounded(range[1])] }),
});

/** Whether a price rests on all that a base price rests on, and on more, such as a rate. */
export const restsOnMore = (feeds: ReadonlySet<Hex>, base: ReadonlySet<Hex>): boolean =>
  base.size > 0 && feeds.size > base.size && feeds.isSupersetOf(base);

interface Voice {
  readonly said: Said;
  readonly flaw: Flaw | null;
  readonly counted: Counted | null;
}

interface Heard extends Voice {
  /** What its price rests on. For an exchange pool, that is what the price of the paying asset rests on. */
  readonly feeds: ReadonlySet<Hex>;
  /** Whether the pool's own price rests on none of them. */
  readonly isIndependent: boolean;
}

/**
 * Decides which sources of a lending pool count at one block, and why the others do not.
 *
 * - W1 A price that depends on a feed never confirms that feed.
 * - W2 An exchange's price counts only with liquidity at that price. Otherwise it bounds the price by the nearest liquidity.
 * - W3 One bad source among three neither causes a trip nor hides one, and a further honest source silences none (`marketOf`).
 * - W4 A feed counts for as long as its own heartbeat says.
 * - W8 An asset whose feed no source can judge is blind.
 * - W9 A gap that another asset's price would explain as well is said to be in doubt (`findRivals`).
 */
export function judgeSources(assets: ReadonlyMap<Hex, Asset>): ReadonlyMap<Hex, Judgement> {
  const voicesOf = ({ sources, limits, restsOn }: Asset) =>
    sources
      .filter(({ kind }) => kind === "feed" || kind === "exchange")
      .map((said): Heard => {
        const feeds =
          said.paidIn === undefined ? said.restsOn : (assets.get(said.paidIn)?.restsOn ?? new Set());
        return { ...voiceOf(said, limits), feeds, isIndependent: feeds.isDisjointFrom(restsOn) };
      });
  const heard = new Map([...assets].map(([asset, own]) => [asset, voicesOf(own)]));
  const comparisons = [...assets].flatMap(([asset, own]) => comparisonsOf(asset, own, assets, heard));

  const judge = (asset: Hex, own: Asset): Judgement => {
    const voices = (heard.get(asset) ?? []).map((voice) => {
      const { paidIn } = voice.said;
      const paid = paidIn && assets.get(paidIn);
      return paid ? widened(voice, errorOf(paid, heard.get(paidIn) ?? [], asset, own.restsOn)) : voice;
    });
    const named = chooseVoters(countedOf(voices), listDependent(voices), own);
    const isBlind = !canJudge(countedOf(voices.filter(({ isIndependent }) => isIndependent)), own);
    const isJudged = canJudge(named, own);

    const standIns = own.sources
      .filter(({ kind, hasAgreed }) => isBlind && !isJudged && kind === "stand-in" && hasAgreed)
      .flatMap((one) => voiceOf({ ...one, isOwn: false }, own.limits).counted ?? [])
      .filter(({ source }) => named.every((one) => one.source !== source));

    // A stand-in may be the very feed that has gone wrong, so it has no say against the leader.
    const bounds = findLeadersBounds(own);
    const isNearLeader = bounds && lowOf(bounds) <= own.price && own.price <= highOf(bounds);
    const byLeader = bounds !== undefined && isNearLeader === false && !isJudged ? [bounds] : null;

    const market = { price: own.price, others: named };
    const hasGap = Math.abs(gapOf(market, own.limits)) >= leastGapOf(own.limits);
    const gap = { asset, ratio: marketOf(market, own.limits) / own.price, noise: leastGapOf(own.limits) / 2 };
    const judgesFeed = voices.some(({ isIndependent, flaw }) => isIndependent && flaw !== "own");

    return {
      counted: byLeader ?? [...named, ...standIns.map(roundedSource)],
      outvoted: countedOf(voices).filter(({ source }) => named.every((one) => one.source !== source)),
      paidIn: new Map(voices.flatMap(({ said }) => (said.paidIn ? [[said.source, said.paidIn]] : []))),
      farAsks: new Map(
        voices.flatMap(({ said: { source, farAsk }, flaw }) =>
          flaw === "empty" && farAsk ? [[source, farAsk]] : [],
        ),
      ),
      flaws: new Map(voices.map((voice) => [voice.said.source, flawOf(voice)])),
      dependent: listDependent(voices),
      isBlind,
      isLost: voices.length > 0 && !hasGap && (judgesFeed ? isBlind : !isJudged),
      rivals: hasGap ? findRivals(gap, comparisons) : [],
      isNearLeader,
      isJudgedByLeader: byLeader !== null,
    };
  };

  return new Map([...assets].map(([asset, own]) => [asset, judge(asset, own)]));
}

function findLeadersBounds({ price, sources, limits }: Asset): Counted | undefined {
  const leader = sources.find(({ kind }) => kind === "leader");
  const said = leader && price > 0 ? voiceOf({ ...leader, isOwn: false }, limits).counted : null;

  return said
    ? roundedSource({ ...said, range: [said.price / FOLLOWING_FACTOR, said.price * FOLLOWING_FACTOR] })
    : undefined;
}

/** As the rules get them: a vote between two nearly equal prices must end here as it does there. */
const countedOf = (voices: readonly Voice[]): readonly Counted[] =>
  voices.flatMap(({ counted }) => counted ?? []).map(roundedSource);

const listDependent = (voices: readonly Heard[]): ReadonlySet<Hex> =>
  new Set(voices.filter(({ isIndependent }) => !isIndependent).map(({ said }) => said.source));

const flawOf = ({ flaw, isIndependent }: Heard): Flaw | null =>
  !isIndependent && (flaw === null || flaw === "shallow") ? "dependent" : flaw;

/**
 * Only the independent sources vote on the pool's feed, and all vote on what else the price assumes, such as a rate or a peg.
 * Gives the voters of the vote that finds the wider gap.
 */
export function chooseVoters(
  all: readonly Counted[],
  dependent: ReadonlySet<Hex>,
  { price, limits }: Asset,
): readonly Counted[] {
  const independent = all.filter(({ source }) => !dependent.has(source));
  const widthOf = (others: readonly Counted[]) => Math.abs(gapOf({ price, others }, limits));

  return widthOf(independent) > Math.max(AGREEING, widthOf(all)) ? independent : all;
}

/** What an asset's sources say of the two prices that each compares. */
function comparisonsOf(
  asset: Hex,
  { price, restsOn }: Asset,
  assets: ReadonlyMap<Hex, Asset>,
  heard: ReadonlyMap<Hex, readonly Heard[]>,
): readonly Comparison[] {
  return (heard.get(asset) ?? []).flatMap(({ said, counted, feeds }) => {
    if (counted === null || !(price > 0)) return [];

    const against = said.paidIn ?? said.source;
    const isWatched = assets.has(against) && (heard.get(against) ?? []).length > 0;
    // The price of wstETH is that of ether and a rate, so it is no yardstick for ether.
    const isDerived = restsOnMore(feeds, restsOn);

    return {
      asset,
      against,
      ownParts: new Set([asset, ...restsOn]),
      otherParts: new Set([against, ...feeds]),
      low: lowOf(counted) / price,
      high: highOf(counted) / price,
      isYardstick: said.kind === "feed" || !(isWatched || isDerived),
    };
  });
}

/** What a source is worth by itself. */
export function voiceOf(said: Said & Known, { minDepthUsd }: Thresholds): Voice {
  const { source, kind, depthUsd } = said;
  const without = (flaw: Flaw): Voice => ({ said, flaw, counted: null });
  if (said.isOwn) return without("own");
  if (kind !== "exchange") {
    const isFresh = said.price > 0 && said.age <= said.staleAfter;
    return isFresh
      ? { said, flaw: null, counted: { source, price: said.price, depthUsd } }
      : without("stale");
  }
  if (!((depthUsd ?? 0) >= minDepthUsd)) return without("thin");
  const low = agree(said.low, said.price) ? said.price : said.low || 0;
  const high = said.high < Infinity ? (agree(said.high, said.price) ? said.price : said.high) : Infinity;
  if (low === high) return { said, flaw: null, counted: { source, price: low, depthUsd } };
  if (low === 0 && high === Infinity) return without("empty");
  const price = said.price || (low === 0 ? high : low);
  const [hasBuyers, hasSellers] = [low > price / 2, high < price * 2];
  const flaw = hasBuyers
    ? hasSellers
      ? "shallow"
      : "bought-out"
    : low === 0 || hasSellers
      ? "sold-out"
      : "empty";
  return { said, flaw, counted: { source, price, depthUsd, range: rangeOf(low, high) } };
}

export const rangeOf = (low: number, high: number): NonNullable<Counted["range"]> => [
  low,
  high === Infinity ? null : high,
];

/**
 * The market's price of a paying asset, as a multiple of the lending pool's. Pools that trade it for the judged asset have no
 * say, nor have sources on the judged asset's feeds: they give the very ratio that is in question. That it is worth more takes
 * a feed, since pools alone say the same when several other assets fall together.
 */
function errorOf(paid: Asset, voices: readonly Heard[], judged: Hex, judgedFeeds: ReadonlySet<Hex>): number {
  const { price, limits } = paid;
  const heard = voices.filter(
    ({ said, feeds }) => said.paidIn !== judged && feeds.isDisjointFrom(judgedFeeds),
  );
  const market = marketOf(
    { price, others: chooseVoters(countedOf(heard), listDependent(heard), paid) },
    limits,
  );
  const isHigher = ({ said, counted }: Voice) =>
    said.kind === "feed" && counted !== null && counted.price > price && !agree(counted.price, price);
  const isWrong = !agree(market, price) && (market < price || (market > price && heard.some(isHigher)));
  return isWrong ? market / price : 1;
}

/** Where the paying asset has two prices, the asset's lies between what either makes of the ratio. */
function widened(voice: Heard, error: number): Heard {
  const { counted } = voice;
  if (counted === null || error === 1) return voice;
  const range = rangeOf(lowOf(counted) * Math.min(1, error), highOf(counted) * Math.max(1, error));
  return { ...voice, flaw: "doubted", counted: { ...counted, range } };
}

/** Whether a source tells the price closely enough for the rules, or bounds show a gap already. */
function canJudge(others: readonly Counted[], { price, limits }: Asset): boolean {
  const least = leastGapOf(limits);
  const isClose = (one: Counted) => lowOf(one) >= highOf(one) * (1 - least);
  return price > 0 && (others.some(isClose) || Math.abs(gapOf({ price, others }, limits)) >= least);
}
