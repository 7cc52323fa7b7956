import type { Hex } from "../lib/hex.ts";
import { gapOf, highOf, lowOf, marketOf } from "./rules.ts";
import type { SecondPrice, Thresholds } from "./rules.ts";

/** What one source says of an asset at a block. Prices are in USD, NaN where there is none. */
export interface Said {
  readonly source: Hex;
  /** The stand-in is the feed of the asset's market. Nobody named it, and it may price another coin. */
  readonly kind: "feed" | "exchange" | "stand-in";
  readonly price: number;
  /** What an exchange pool still pays after a small sale, and asks after a small purchase: 0 and Infinity without liquidity. */
  readonly low: number;
  readonly high: number;
  /** The asset that an exchange pool pays in. Its prices are converted at the lending pool's price of that asset. */
  readonly paidIn?: Hex;
  /** Seconds since a feed's report. */
  readonly age: number;
}

/** What a node knows of a source beyond one block. */
export interface Known {
  /** Whether the lending pool's oracle reads it. */
  readonly isOwn: boolean;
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
  readonly limits: Thresholds;
  readonly sources: readonly (Said & Known)[];
}

export interface Counted extends SecondPrice {
  readonly source: Hex;
}

/** Why a source does not count, or why it only bounds the price. */
export type Flaw = "own" | "stale" | "thin" | "empty" | "sold-out" | "bought-out" | "shallow" | "doubted";

export interface Judgement {
  readonly counted: readonly Counted[];
  /** Of each named source; null where it gives a price. */
  readonly flaws: ReadonlyMap<Hex, Flaw | null>;
  /** Whether the named sources could not show that the pool's price is wrong. */
  readonly isBlind: boolean;
}

/** Prices within this share of each other are the same price. */
export const AGREEING = 0.02;

export const agree = (a: number, b: number): boolean => Math.abs(a - b) <= AGREEING * Math.max(a, b);

interface Voice {
  readonly said: Said;
  readonly flaw: Flaw | null;
  readonly counted: Counted | null;
}

/**
 * Decides which sources of a lending pool count at one block, and why the others do not.
 *
 * - W1 No named source counts that the pool's own oracle reads.
 * - W2 An exchange's price counts only with liquidity at that price. Otherwise it bounds the price by the nearest liquidity.
 * - W3 One bad source among three neither causes a trip nor hides one, and a further honest source silences none (`marketOf`).
 * - W4 A feed counts for as long as its own heartbeat says.
 * - W8 An asset that no source can judge is blind.
 */
export function judgeSources(assets: ReadonlyMap<Hex, Asset>): ReadonlyMap<Hex, Judgement> {
  const voicesOf = ({ sources, limits }: Asset) =>
    sources.filter(({ kind }) => kind !== "stand-in").map((one) => voiceOf(one, limits));
  const heard = new Map([...assets].map(([asset, own]) => [asset, voicesOf(own)]));
  const judge = (asset: Hex, own: Asset): Judgement => {
    const voices = (heard.get(asset) ?? []).map((voice) => {
      const { paidIn } = voice.said;
      const paid = paidIn && assets.get(paidIn);
      return paid ? widened(voice, errorOf(paid, heard.get(paidIn) ?? [], asset)) : voice;
    });
    const named = voices.flatMap(({ counted }) => counted ?? []);
    const isBlind = !canJudge(named, own);
    const standIns = own.sources
      .filter(({ kind, hasAgreed }) => isBlind && kind === "stand-in" && hasAgreed)
      .flatMap((one) => voiceOf({ ...one, isOwn: false }, own.limits).counted ?? [])
      .filter(({ source }) => named.every((one) => one.source !== source));
    const flaws = new Map(voices.map(({ said, flaw }) => [said.source, flaw]));
    return { counted: [...named, ...standIns], flaws, isBlind };
  };
  return new Map([...assets].map(([asset, own]) => [asset, judge(asset, own)]));
}

/** What a source is worth by itself. */
function voiceOf(said: Said & Known, { minDepthUsd }: Thresholds): Voice {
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

const rangeOf = (low: number, high: number) => [low, high === Infinity ? null : high] as const;

/**
 * The market's price of a paying asset, as a multiple of the lending pool's. Pools that trade it for the judged asset have no
 * say: they give the very ratio that is in question. That it is worth more takes a feed, since pools alone say the same when
 * several other assets fall together.
 */
function errorOf({ price, limits }: Asset, voices: readonly Voice[], judged: Hex): number {
  const heard = voices.filter(({ said }) => said.paidIn !== judged);
  const market = marketOf({ price, others: heard.flatMap(({ counted }) => counted ?? []) }, limits);
  const isHigher = ({ said, counted }: Voice) =>
    said.kind === "feed" && counted !== null && counted.price > price && !agree(counted.price, price);
  const isWrong = !agree(market, price) && (market < price || (market > price && heard.some(isHigher)));
  return isWrong ? market / price : 1;
}

/** Where the paying asset has two prices, the asset's lies between what either makes of the ratio. */
function widened(voice: Voice, error: number): Voice {
  const { said, counted } = voice;
  if (counted === null || error === 1) return voice;
  const range = rangeOf(lowOf(counted) * Math.min(1, error), highOf(counted) * Math.max(1, error));
  return { said, flaw: "doubted", counted: { ...counted, range } };
}

/** Whether a source tells the price closely enough for the rules, or bounds show a gap already. */
function canJudge(others: readonly Counted[], { price, limits }: Asset): boolean {
  const least = Math.min(limits.gapBps, limits.stuckBps) / 1e4;
  const isClose = (one: Counted) => lowOf(one) >= highOf(one) * (1 - least);
  return price > 0 && (others.some(isClose) || Math.abs(gapOf({ price, others }, limits)) >= least);
}
