import { feedAbi } from "../lib/abi.ts";
import type { Hex } from "../lib/hex.ts";
import { MarketError } from "./chain-reader.ts";
import type { PinnedReader } from "./chain-reader.ts";
import { readMany, readOptionalViews, selectorOf, view, wordsOf } from "./views.ts";
import type { Call } from "./views.ts";

/** One round of an AggregatorV3 feed. */
export interface FeedRound {
  readonly id: bigint;
  /** Price in the feed's own decimals. */
  readonly answer: bigint;
  /** Unix seconds. */
  readonly updatedAt: bigint;
}

/**
 * What price adapters call the feeds that they read: those of github.com/aave-dao/aave-price-feeds, of Compound v3 and of
 * Morpho. An adapter with both of the first two has the second for its cap alone.
 */
export const FEED_GETTERS =
  `ASSET_TO_USD_AGGREGATOR BASE_TO_USD_AGGREGATOR PEG_TO_BASE ASSET_TO_PEG REFERENCE_FEED underlyingPriceFeed
  assetToBaseAggregator priceFeedA priceFeedB stETHtoETHPriceFeed stETHtoUSDPriceFeed BASE_FEED_1 BASE_FEED_2`.split(
    /\s+/,
  );

/** Adapters read adapters, but not without end. */
export const DEEPEST = 4;

const LATEST_ROUND_DATA = feedAbi.encodeFunctionData("latestRoundData") as Hex;
const GET_ROUND_DATA = selectorOf(feedAbi, "getRoundData");

export function latestRoundCall(feed: Hex): Call {
  return { target: feed, data: LATEST_ROUND_DATA };
}

/** Five words: id, answer, startedAt, updatedAt, answeredInRound. Null when the call failed or nothing was written. */
export function decodeRound(data: Hex | null): FeedRound | null {
  const [id = 0n, answer = 0n, , updatedAt = 0n] = data?.length === 2 + 5 * 64 ? wordsOf(data) : [];
  return updatedAt === 0n ? null : { id, answer: BigInt.asIntN(256, answer), updatedAt };
}

/** How many decimals a feed has; a contract that cannot say is not a feed. */
export async function readDecimals(feed: Hex, at: PinnedReader): Promise<number> {
  const [decimals] = await readOptionalViews([view(feedAbi, feed, "decimals")], at);
  if (typeof decimals === "bigint" && decimals <= 36n) return Number(decimals);
  throw new MarketError(
    "FEED_UNUSABLE",
    `${feed} does not answer decimals() like an AggregatorV3 feed: check "feeds" in the configuration and the market's referenceFeed.`,
    { feed },
  );
}

/** Reads rounds of one feed by their ids: null where the feed has none. */
export type ReadRounds = (ids: readonly bigint[]) => Promise<readonly (FeedRound | null)[]>;

export const roundsOf =
  (feed: Hex, at: PinnedReader): ReadRounds =>
  async (ids) => {
    const calls = ids.map((id): Call => {
      const word = id.toString(16).padStart(64, "0");
      return { target: feed, data: `${GET_ROUND_DATA}${word}` as Hex };
    });
    return (await readMany(calls, at)).map(decodeRound);
  };
