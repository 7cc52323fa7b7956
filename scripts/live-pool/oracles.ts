import { NOBODY } from "../../committee/chain/logs.ts";
import { boundAbi, feedAbi } from "../../committee/lib/abi.ts";
import { Abi } from "../../committee/lib/calls.ts";
import type { View } from "../../committee/lib/calls.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { trueOf } from "../../committee/lib/words.ts";
import type { PinnedReader } from "../../committee/chain/chain-reader.ts";
import { aggregatorAbi, DEEPEST, innerFeedsOf } from "../../committee/chain/feeds/feed.ts";
import { readOptionalView, readOptionalViews } from "../../committee/chain/views.ts";
import type { Link } from "../market-data/symbols.ts";
import { familyOf, linkOf, seriesOf } from "../market-data/symbols.ts";

/** What price adapters call the contract that gives an exchange rate. */
const rateGettersAbi = new Abi([
  "function RATIO_PROVIDER() view returns (address)",
  "function PENDLE_PRINCIPAL_TOKEN() view returns (address)",
  "function rateProvider() view returns (address)",
  "function ratioProvider() view returns (address)",
  "function BASE_VAULT() view returns (address)",
]);

export const rateProvidersOf = (adapter: Hex): readonly View<Hex>[] =>
  Object.values(rateGettersAbi.at(adapter)).map((getter) => getter());

/** How a feed describes itself: "ETH / USD". */
export const PAIR = /([\w.+]{1,24})\s*\/\s*(\w{1,12})/;

/** A feed with rounds that gives the price of `base` in `quote`. */
export interface Leg {
  readonly feed: Hex;
  readonly base: string;
  readonly quote: string;
}

/** What stands behind a pool's price of an asset. */
export interface Oracle {
  readonly legs: readonly Leg[];
  /** Whether an exchange rate or a formula is part of it. */
  readonly hasRate: boolean;
  /** Whether a part of it is neither a plain feed nor an adapter whose inputs were found. */
  readonly isUnknown?: boolean;
}

const NOTHING: Oracle = { legs: [], hasRate: false, isUnknown: true };

/**
 * Follows a source of prices down to the feeds that it reads.
 * @param unnamed the pair that the source gives if it is a feed whose description names none
 */
export async function readOracle(
  source: Hex | null,
  at: PinnedReader,
  unnamed = "",
  depth = 0,
): Promise<Oracle> {
  if (source === null || depth > DEEPEST) return NOTHING;
  const addressesOf = async (getters: readonly View<Hex>[]) =>
    (await readOptionalViews(getters, at)).flatMap((answer) =>
      answer === null || answer === NOBODY ? [] : answer,
    );
  const [feeds, rates, [description, round, bounded]] = await Promise.all([
    addressesOf(innerFeedsOf(source)),
    addressesOf(rateProvidersOf(source)),
    readOptionalViews(
      [
        aggregatorAbi.at(source).description(),
        feedAbi.at(source).latestRoundData(),
        boundAbi.at(source).boundedFeed(),
      ],
      at,
    ),
  ]);
  if (bounded !== null && bounded !== NOBODY) return readOracle(bounded, at, unnamed, depth + 1);

  const words = typeof description === "string" ? description.slice(0, 200) : "";
  const isRate = /\b(?:exchange|redemption).?rate|\bfixed\b|fundamental|\bnav\b/i.test(words);
  const inner = await Promise.all(feeds.map((feed) => readOracle(feed, at, "", depth + 1)));
  const [pair, base, quote] = PAIR.exec(words) ?? PAIR.exec(unnamed) ?? [];
  const isLeg = feeds.length === 0 && !isRate && round !== null && base !== undefined && quote !== undefined;
  const hasRate = isRate || rates.length > 0;
  // An adapter of an unknown make describes itself like a feed, but says more, or keeps no rounds.
  const isPlain =
    isLeg &&
    [pair, ""].includes(words.trim()) &&
    (await readOptionalView(feedAbi.at(source).getRoundData(round.id), at)) !== null;
  return {
    legs: isLeg
      ? [{ feed: lowerHex(source), base, quote: quote.toUpperCase() }]
      : inner.flatMap(({ legs }) => legs),
    hasRate: hasRate || inner.some((one) => one.hasRate),
    isUnknown: feeds.length === 0 ? !isPlain && !hasRate : inner.some((one) => one.isUnknown),
  };
}

/** The coin whose market price the oracle follows: of "MKR / ETH" times "ETH / USD" it is MKR. */
export const coinOf = ({ legs }: Oracle): string | undefined =>
  legs.find(({ base }) => !legs.some(({ quote }) => quote === base.toUpperCase()))?.base;

/** How an asset's price moves. The feeds count for more than the symbol, which anybody can choose. */
export function linkBehind(oracle: Oracle, symbol: string, priceUsd: number | undefined): Link {
  const [coin, own] = [coinOf(oracle), familyOf(symbol)];
  if (coin === undefined) {
    const link = linkOf(symbol, priceUsd);
    return oracle.hasRate && link.pricedBy !== undefined ? { ...link, pricedBy: "rate" } : link;
  }
  const family = familyOf(coin);
  const follows = family?.follows ?? seriesOf(coin);
  // A feed of stETH shows its discount. One of ETH does not, whatever it is multiplied by.
  if (family?.pricedBy !== undefined) return { follows, pricedBy: "market", knownBy: "oracle" };
  const isItself =
    family === undefined
      ? seriesOf(symbol) === follows
      : own?.follows === follows && own.pricedBy === undefined;
  const isLinked = !isItself && (oracle.hasRate || family !== undefined);
  return { follows, pricedBy: isLinked ? "rate" : undefined, knownBy: "oracle" };
}

export const oracleInWords = ({ legs, hasRate, isUnknown }: Oracle): string | undefined =>
  trueOf([
    ...legs.map(({ base, quote }) => `${base}/${quote}`),
    hasRate && "a set rate",
    isUnknown === true && legs.length > 0 && "not understood",
  ]).join(", ") || undefined;
