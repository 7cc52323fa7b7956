import { ZeroAddress } from "ethers";
import { feedAbi } from "../../lib/abi.ts";
import { Abi } from "../../lib/calls.ts";
import type { Call, View } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { MarketError } from "../chain-reader.ts";
import type { PinnedReader } from "../chain-reader.ts";
import { readMany, readOptionalView } from "../views.ts";

/** One round of an AggregatorV3 feed. */
export interface FeedRound {
  readonly id: bigint;
  /** Price in the feed's own decimals. */
  readonly answer: bigint;
  /** Unix seconds. */
  readonly updatedAt: bigint;
}

/**
 * What price adapters call the feeds that they read: those of github.com/aave-dao/aave-price-feeds and of the
 * other protocols in pool/, Moonwell's composite oracle, and our `PriceBound`. An adapter with both of the first two has the second for its cap alone.
 */
const feedGettersAbi = new Abi([
  "function ASSET_TO_USD_AGGREGATOR() view returns (address)",
  "function BASE_TO_USD_AGGREGATOR() view returns (address)",
  "function PEG_TO_BASE() view returns (address)",
  "function ASSET_TO_PEG() view returns (address)",
  "function REFERENCE_FEED() view returns (address)",
  "function underlyingPriceFeed() view returns (address)",
  "function assetToBaseAggregator() view returns (address)",
  "function priceFeedA() view returns (address)",
  "function priceFeedB() view returns (address)",
  "function stETHtoETHPriceFeed() view returns (address)",
  "function stETHtoUSDPriceFeed() view returns (address)",
  "function BASE_FEED_1() view returns (address)",
  "function BASE_FEED_2() view returns (address)",
  "function marketAggregator() view returns (address)",
  "function base() view returns (address)",
  "function multiplier() view returns (address)",
  "function secondMultiplier() view returns (address)",
  "function boundedFeed() view returns (address)",
]);

export const innerFeedsOf = (adapter: string): readonly View<Hex>[] =>
  Object.values(feedGettersAbi.at(adapter)).map((getter) => getter());

/** What feeds and adapters have besides their rounds. */
export const aggregatorAbi = new Abi([
  "function ASSET_TO_USD_AGGREGATOR() view returns (address)",
  "function aggregator() view returns (address)",
  "function description() view returns (string)",
  "function latestAnswer() view returns (int256)",
  "function minAnswer() view returns (int256)",
]);

/** Adapters read adapters, but not without end. */
export const DEEPEST = 4;

export const latestRoundCall = (feed: Hex): Call => feedAbi.at(feed).latestRoundData();

const { decode } = feedAbi.at(ZeroAddress).latestRoundData();

/** Null when the call failed or nothing was written. */
export function decodeRound(data: Hex | null): FeedRound | null {
  const round = decode(data);
  return round === null || round.updatedAt === 0n
    ? null
    : { id: round.id, answer: round.answer, updatedAt: round.updatedAt };
}

/** How many decimals a feed has; a contract that cannot say is not a feed. */
export async function readDecimals(feed: Hex, at: PinnedReader): Promise<number> {
  const decimals = await readOptionalView(feedAbi.at(feed).decimals(), at);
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
    const { getRoundData } = feedAbi.at(feed);
    const calls = ids.map((id) => getRoundData(BigInt.asUintN(80, id)));
    return (await readMany(calls, at)).map(decodeRound);
  };
