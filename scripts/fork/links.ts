// Which feeds of a fork move together. The rule: each coin has one price in dollars, and every feed reports its coin's
// price divided by that of its quote. A coin that is known only by a rate moves with that rate's quote.
import { DOLLAR } from "../../committee/scoring/scores/pool/types.ts";
import { seriesBehind } from "../assess/chain/history.ts";
import type { Leg } from "../assess/chain/oracles.ts";
import type { Asset, Feed } from "./market.ts";

/**
 * The same feeds, in which each rate knows the dollar feed of its quote.
 * @param legs Where several dollar feeds fit a quote, the first one is taken.
 */
export function addQuotes(feeds: readonly Feed[], legs: readonly Leg[]): readonly Feed[] {
  const inDollars = legs.filter(({ quote }) => quote === "USD");

  return feeds.map((feed) => {
    const quote = legs.find((leg) => leg.feed === feed.address)?.quote ?? "USD";
    if (inDollars.some((leg) => leg.feed === feed.address)) return feed;

    const series = seriesBehind(quote);
    const quoteLeg =
      inDollars.find(({ base }) => base.toUpperCase() === quote) ??
      inDollars.find(({ base }) => series !== DOLLAR && seriesBehind(base) === series);
    const quotedIn = feeds.find(({ address }) => address === quoteLeg?.feed);

    return quotedIn === undefined ? feed : { ...feed, quotedIn };
  });
}

/** The feed that reports the asset's own coin: the scored one, or else its rate, or else its only dollar feed. */
export function chooseLever(drivers: readonly Feed[], scored: Feed | null): Feed | null {
  if (scored !== null && drivers.includes(scored)) return scored;

  return drivers.find(({ quotedIn }) => quotedIn !== undefined) ?? drivers[0] ?? null;
}

/** The feeds that report one coin. A rate's quote is the coin of the dollar feed by which the pool multiplies it. */
function listSameCoin({
  scored,
  lever,
  references,
  drivers,
}: Asset): readonly (readonly (Feed | null | undefined)[])[] {
  const rates = drivers.filter(({ quotedIn }) => quotedIn !== undefined);
  const inDollars = drivers.filter(({ quotedIn }) => quotedIn === undefined);
  const isProduct = rates.length === 1 && inDollars.length === 1;

  return [[scored, lever, ...references], isProduct ? [rates[0]?.quotedIn, ...inDollars] : []];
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

  for (const same of assets.flatMap(listSameCoin)) {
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
