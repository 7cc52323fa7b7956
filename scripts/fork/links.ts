// Which feeds of a fork move together. The rule: each coin has one price in dollars, and every feed reports its coin's
// price divided by that of its quote. A coin that is known only by a rate moves with that rate's quote.
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { DOLLAR } from "../../committee/scoring/scores/pool/types.ts";
import { seriesBehind } from "../live-pool/history.ts";
import type { Leg } from "../live-pool/oracles.ts";
import { familyOf } from "../market-data/symbols.ts";
import type { BoundParameters } from "../planning/schemas/price-bounds.ts";

export interface Feed {
  readonly address: Hex;
  /** Its answer at the fork. */
  readonly start: number;
  /** Its real hourly answers before the fork, as far as they were read. */
  readonly closes: readonly (number | null)[];
  /** What it prices, by its description and by its use as the models' bitcoin or ether. */
  readonly coins?: readonly string[];
  /** Of a rate, such as stETH/ETH: the dollar feed of its quote. */
  readonly quotedIn?: Feed;
}

/** The pool's price of an asset is its price at the fork, times the changes of some feeds, divided by those of others. */
export interface PriceFormula {
  readonly start: number;
  readonly factors: readonly Feed[];
  readonly divisors: readonly Feed[];
}

export interface Asset {
  readonly symbol: string;
  readonly token: Hex;
  /** The feed with which the pool's price is moved; null if there is none. */
  readonly lever: Feed | null;
  /** All feeds that raise the pool's price of it. */
  readonly drivers: readonly Feed[];
  /** The feed that the models read; null if no score is about its price. */
  readonly scored: Feed | null;
  /** The feeds that the tripwires hold the pool's price against. */
  readonly references: readonly Feed[];
  /** The feeds that the pool's oracle reads only to check a price, or in its place: Venus's pivot and fallback. */
  readonly checks?: readonly Feed[];
  /** The feed of the market's price that its bound reads. */
  readonly witness?: Feed | undefined;
  /** Undefined where Breakwater has no reader of the pool. */
  readonly formula?: PriceFormula | undefined;
}

/** Wrapped ether is ether, but staked ether and each dollar coin have prices of their own. */
function nameCoin(symbol: string): string {
  const { follows, pricedBy } = familyOf(symbol) ?? {};

  return follows && follows !== DOLLAR && pricedBy === undefined ? follows : symbol.toUpperCase();
}

/**
 * The same feeds, each with the names of its coin, and each rate with the dollar feed of its quote.
 * @param legs Where several dollar feeds fit a quote, the first one is taken.
 */
export function addQuotes(feeds: readonly Feed[], legs: readonly Leg[]): readonly Feed[] {
  const inDollars = legs.filter(({ quote }) => quote === "USD");
  const named = feeds.map((feed) => ({
    ...feed,
    coins: legs.filter((leg) => leg.feed === feed.address).map(({ base }) => nameCoin(base)),
  }));

  return named.map((feed) => {
    const quote = legs.find((leg) => leg.feed === feed.address)?.quote ?? "USD";
    if (inDollars.some((leg) => leg.feed === feed.address)) return feed;

    const series = seriesBehind(quote);
    const quoteLeg =
      inDollars.find(({ base }) => nameCoin(base) === nameCoin(quote)) ??
      inDollars.find(({ base }) => series !== DOLLAR && seriesBehind(base) === series);
    const quotedIn = named.find(({ address }) => address === quoteLeg?.feed);

    return quotedIn === undefined ? feed : { ...feed, quotedIn };
  });
}

/** A witness that answers in coins is a rate to its bound's base, whatever its description says. */
export function listWitnessLegs(
  bounds: Readonly<Record<string, Pick<BoundParameters, "base" | "witness">>>,
  legs: readonly Leg[],
): readonly Leg[] {
  return Object.entries(bounds).flatMap(([symbol, { base, witness }]) => {
    const coin = legs.find(({ feed, quote }) => feed === base?.toLowerCase() && quote === "USD")?.base;
    if (witness?.isInCoins !== true || coin === undefined) return [];

    return { feed: lowerHex(witness.feed), base: symbol, quote: coin };
  });
}

const isSameCoin = (one: Feed, other: Feed | null | undefined): boolean =>
  one === other || (one.coins?.some((coin) => other?.coins?.includes(coin)) ?? false);

/** Of WBTC/BTC times BTC/ETH it is the first: the feed in whose coin no other one is quoted. */
const findOwnFeed = (drivers: readonly Feed[]): Feed | undefined =>
  drivers.find((feed) => !drivers.some((other) => other !== feed && isSameCoin(feed, other.quotedIn)));

/** The pool's feed of the coin that the models read, or else that of the asset's own coin. */
export const chooseLever = (drivers: readonly Feed[], scored: Feed | null): Feed | null =>
  drivers.find((feed) => isSameCoin(feed, scored)) ?? findOwnFeed(drivers) ?? drivers[0] ?? null;

/** A check has nearly the digits of the feed that it checks. Without such a feed, it checks the whole price. */
function findChecked(check: Feed, { drivers, lever }: Asset): Feed | null {
  const hasSameDigits = ({ start }: Feed): boolean => {
    const decades = Math.log10(check.start / start);
    return Math.abs(decades - Math.round(decades)) < 0.005;
  };

  return drivers.find(hasSameDigits) ?? lever;
}

/** Returns what finds the leader of a feed's coin: the feed that keeps its price, and by whose history it moves. */
export function linkFeeds(
  feeds: readonly Feed[],
  assets: readonly Asset[],
  ether: Feed | null,
): (feed: Feed) => Feed {
  const followed = new Map<Feed, Feed>();
  const findLeader = (feed: Feed): Feed => {
    const next = followed.get(feed);
    return next === undefined ? feed : findLeader(next);
  };

  const byName = feeds.map((feed) => feeds.filter((other) => isSameCoin(feed, other)));
  const byAsset = assets.map(({ scored, lever, drivers, references, witness }) => [
    scored,
    lever,
    findOwnFeed(drivers),
    ...references,
    witness,
  ]);

  const byCheck = assets.flatMap((asset) =>
    (asset.checks ?? []).map((check) => [findChecked(check, asset), check]),
  );

  for (const same of [...byAsset, ...byName, ...byCheck]) {
    const leaders = same.flatMap((feed) => (feed == null ? [] : findLeader(feed)));
    const leader =
      leaders.find((feed) => feed === ether) ??
      leaders.find(({ closes, quotedIn }) => quotedIn === undefined && closes.some(Boolean)) ??
      // A rate never leads a coin in which rates are quoted, so no price rests on itself.
      leaders.find((feed) => feeds.some(({ quotedIn }) => quotedIn === feed)) ??
      leaders.find(({ quotedIn }) => quotedIn !== undefined) ??
      leaders[0];

    for (const feed of leaders) if (leader !== undefined && feed !== leader) followed.set(feed, leader);
  }

  return findLeader;
}
