import { id } from "ethers";
import type { PoolConfig } from "../../config.ts";
import { boundAbi, feedAbi } from "../../lib/abi.ts";
import { Abi } from "../../lib/calls.ts";
import type { Call, View } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { aggregatorAbi, DEEPEST } from "../../chain/feeds/feed.ts";
import { isChainCurrency } from "../../pool/coins.ts";
import type { Listing, Listings } from "../../pool/protocol.ts";
import type { ProtocolName } from "../../pool/protocols.ts";
import { createNamer } from "../../pool/symbols.ts";
import { askAround } from "./ask-around.ts";
import { openBound } from "./bounds.ts";
import type { WatchedBound } from "./bounds.ts";
import { openQuote } from "./exchanges.ts";
import type { Quote, Token } from "./exchanges.ts";
import { addressAt, answerAt, ask, gaugeOf, openFeed, unitOf } from "../../pool/gauge.ts";
import type { FeedGauge, Gauge } from "../../pool/gauge.ts";
import { readListings } from "./listings.ts";
import type { Sources } from "./settings.ts";

/** What to watch in one lending pool. */
export interface Plan {
  readonly pool: Hex;
  /** The assets that the configuration or the oracle's markets name. */
  readonly named: () => readonly Hex[];
  /** `reference` is the feed of the asset's market, which may be the very one that the pool reads. */
  readonly sourcesOf: (asset: Hex) => Sources & { readonly reference?: Hex | undefined };
  /** The feed in USD of the asset that the pool lends. Without one, the pool is taken to count in dollars. */
  readonly lentFeedOf: (asset: Hex) => Hex | undefined;
  readonly minDepthOf: (asset: Hex) => number;
  readonly uniswapV4?: PoolConfig["uniswapV4"];
  readonly sequencer?: { readonly feed: Hex; readonly graceSeconds: number } | undefined;
}

/** An exchange pool has liquidity at a price if it trades this share of the least depth there. */
const SALE_SHARE = 0.1;

export const saleUsdOf = ({ minDepthOf }: Plan, asset: Hex): number => SALE_SHARE * minDepthOf(asset);

/** How one asset is read. Prices are in USD, amounts in whole tokens. */
export interface Watched extends Pick<Listing, "shares" | "cash" | "hasSeveralMarkets"> {
  readonly asset: Hex;
  /** Its symbol where that is a plain word, else its address. */
  readonly name: string;
  readonly price: Gauge;
  /** The calls for the pool's own price, without the feed that turns it into dollars. */
  readonly oracleCalls: readonly Call[];
  /** The feed or adapter that the pool asks, where it says so. */
  readonly feed: Hex | null;
  /** Set where that is a `PriceBound`. */
  readonly bound?: WatchedBound | undefined;
  readonly floor: number | undefined;
  readonly feeds: readonly FeedGauge[];
  readonly reference: FeedGauge | undefined;
  /** Of the coin that it follows. */
  readonly leader: FeedGauge | undefined;
  readonly quotes: readonly Quote[];
  /** Undefined for a token that deposits mint, unless a backing is named. */
  readonly supply: Gauge | undefined;
  readonly backing: Gauge | FeedGauge | undefined;
  readonly escrow: Gauge | undefined;
  /** What is wrong with its sources, a sentence each. */
  readonly faults: readonly string[];
}

/** All that a look at one pool needs. */
export interface Survey extends Pick<Listings, "liftOf" | "isOwnSwitchSet" | "problems"> {
  readonly plan: Plan;
  readonly protocol?: ProtocolName;
  readonly assets: readonly Watched[];
  readonly tokens: readonly Token[];
  readonly lentFeed: Hex | undefined;
  readonly sequencer: View<Readonly<Record<"answer" | "startedAt", bigint>>> | undefined;
  /** The calls of a look. A contract that fails may use up all gas, so one that did has a request of its own. */
  readonly requests: readonly (readonly Call[])[];
}

/** Finds out what a pool lists, and prepares the calls that read it. */
export async function surveyPool(plan: Plan, at: PinnedReader): Promise<Survey> {
  const listings = await readListings(plan.pool, at, plan.named());
  const lentFeed = listings.lent && plan.lentFeedOf(listings.lent);
  const listed = lentFeed === undefined ? listings.assets : inDollars(listings, await openFeed(lentFeed, at));
  const priced = await readPrices(listed, at);
  const tokens = await Promise.all(priced.map(([{ asset }, price]) => readToken(asset, price, at)));
  const named = await createNamer()(
    tokens.map(({ asset }) => ({ asset, price: 0n, unit: 1n })),
    at,
  );
  const assets = await Promise.all(
    priced.map(async ([listing], i): Promise<Watched> => {
      const [token, symbol = ""] = [tokens[i] as Token, named[i]?.symbol ?? listing.symbol];
      const name = /^[a-z\d][\w.+₮-]*$/i.test(symbol) ? symbol : listing.asset;
      const [bound, floor] = await Promise.all([
        openBound(listing.feed, name, at),
        lentFeed === undefined ? readFloor(listing.feed, at) : undefined,
      ]);

      return {
        ...listing,
        // A bound's witness is no source of the pool's price, and so stays a reference price.
        oracleCalls: bound ? [bound.feedCall] : (listings.assets[i]?.price.calls ?? []),
        name,
        bound,
        floor,
        ...(await openSources(token, tokens, plan, at)),
      };
    }),
  );
  const sequencer = plan.sequencer && feedAbi.at(plan.sequencer.feed).latestRoundData();
  const failing = priced.filter(([, price]) => !(price > 0)).map(([{ price }]) => price.calls);
  const calls = new Set([...(sequencer ? [sequencer] : []), ...assets.flatMap(callsOf)]);
  const sound = priced.flatMap(([{ price }, usd]) => (usd > 0 ? price.calls : []));
  const requests = [...(await setFailingApart([...new Set([...calls, ...sound])], at)), ...failing];
  return {
    plan,
    protocol: listings.protocol,
    assets,
    tokens,
    lentFeed,
    sequencer,
    requests,
    liftOf: listings.liftOf,
    isOwnSwitchSet: listings.isOwnSwitchSet,
    problems: listings.problems ?? [],
  };
}

/** The calls that are answered now as one request, and a request for each contract that fails. */
async function setFailingApart(calls: readonly Call[], at: PinnedReader): Promise<Survey["requests"]> {
  const { failed } = await askAround([calls], at);
  const failing = calls.filter((call) => failed.has(call));

  return [
    calls.filter((call) => !failed.has(call)),
    ...Map.groupBy(failing, ({ target }) => target).values(),
  ];
}

/** The same pool with the sources of another plan, for one asset. That takes few requests, however many assets the pool has. */
export async function withSources(survey: Survey, plan: Plan, asset: Hex, at: PinnedReader): Promise<Survey> {
  const { tokens } = survey;
  const token = tokens.find((one) => one.asset === asset);
  const opened = token && (await openSources(token, tokens, plan, at));
  const paying = [asset, ...(opened?.quotes ?? []).map(({ paidIn }) => paidIn)];
  const assets = survey.assets
    .filter((one) => paying.includes(one.asset))
    .map((one) => ({ ...one, ...(one.asset === asset ? opened : { feeds: [], quotes: [] }) }));
  const calls = assets.flatMap((one) => [...one.price.calls, ...callsOf(one)]);
  return { ...survey, plan, assets, sequencer: undefined, requests: [[...new Set(calls)]] };
}

const callsOf = ({
  feeds,
  reference,
  leader,
  quotes,
  supply,
  backing,
  escrow,
  shares = [],
  cash,
  bound,
}: Watched): readonly Call[] =>
  [
    ...feeds,
    reference,
    leader,
    ...quotes.flatMap(({ ratio, sides }) => [ratio, ...sides]),
    supply,
    backing,
    escrow,
    cash,
    bound,
    ...shares.flatMap(({ price, supplied }) => [price, supplied]),
  ].flatMap((gauge) => gauge?.calls ?? []);

/** The lent asset is the first one. */
function inDollars({ assets }: Listings, feed: Gauge): readonly Listing[] {
  const lent = (assets[0] as Listing).price;
  return assets.map(({ price, ...listing }) => ({
    ...listing,
    price: {
      calls: [...price.calls, ...lent.calls, ...feed.calls],
      read: (answers) => (price.read(answers) / lent.read(answers)) * feed.read(answers),
    },
  }));
}

/** A price that fails among the others is asked again alone. */
async function readPrices(listed: readonly Listing[], at: PinnedReader) {
  const answersTo = (calls: readonly Call[]) => ask([[], calls], at);
  const together = await answersTo(listed.flatMap(({ price }) => price.calls));
  return Promise.all(
    listed.map(async (listing) => {
      const { read, calls } = listing.price;
      return [listing, read(together) || read(await answersTo(calls)) || NaN] as const;
    }),
  );
}

const wrapperAbi = new Abi([
  "function asset() view returns (address)",
  "function stETH() view returns (address)",
]);

async function readToken(asset: Hex, price: number, at: PinnedReader): Promise<Token> {
  const [unit, isEther] = await Promise.all([unitOf(asset, at), isChainCurrency(asset, at)]);
  return { asset, unit, price, isEther };
}

/** A Chainlink aggregator takes no answer under its `minAnswer`. An adapter that passes its answer on has the same floor. */
async function readFloor(feed: Hex | null, at: PinnedReader, depth = 0): Promise<number | undefined> {
  if (feed === null || depth > DEEPEST) return undefined;
  const aggregator = (await addressAt(aggregatorAbi.at(feed).aggregator(), at)) ?? feed;
  const [least, unit, inner, bounded] = await Promise.all([
    answerAt(aggregatorAbi.at(aggregator).minAnswer(), at),
    unitOf(feed, at),
    // Aave's cap on a stablecoin.
    addressAt(aggregatorAbi.at(feed).ASSET_TO_USD_AGGREGATOR(), at),
    addressAt(boundAbi.at(feed).boundedFeed(), at),
  ]);
  const floor = Number(least ?? 0n) / unit;
  return floor > 0 ? floor : readFloor(inner ?? bounded, at, depth + 1);
}

/** It stands where a feed would, in an order's evidence too. No contract has its address. */
const DOLLAR: FeedGauge = {
  source: `0x${id("dollar").slice(-40)}`,
  calls: [],
  read: () => 1,
  updatedAt: () => Infinity,
};

const openSource = async (feed: Hex | "dollar", at: PinnedReader): Promise<FeedGauge> =>
  feed === "dollar" || feed === DOLLAR.source ? DOLLAR : openFeed(feed, at);

async function openSources(token: Token, tokens: readonly Token[], plan: Plan, at: PinnedReader) {
  const sources = plan.sourcesOf(token.asset);
  const { feeds, exchanges, reference, follows } = sources;
  const known = { tokens, uniswapV4: plan.uniswapV4, saleUsd: saleUsdOf(plan, token.asset) };
  const quotes = await Promise.all(exchanges.map((source) => openQuote(source, token, known, at)));
  return {
    feeds: await Promise.all(feeds.map((feed) => openSource(feed, at))),
    // It may be the very feed that fails.
    reference: reference && token.price > 0 ? await openFeed(reference, at) : undefined,
    leader: follows && (await openSource(follows, at)),
    quotes: quotes.filter((quote) => quote !== null),
    faults: exchanges
      .filter((_, i) => quotes[i] === null)
      .map((one) => `${one} does not trade it for another asset of the pool: name another DEX pool.`),
    ...(await openAmounts(token, sources, at)),
  };
}

/** Vault shares (ERC-4626), wstETH and wrapped ether are minted by whoever deposits. */
async function isWrapper({ asset, isEther }: Token, at: PinnedReader): Promise<boolean> {
  const held = await Promise.all(
    [wrapperAbi.at(asset).asset(), wrapperAbi.at(asset).stETH()].map((view) => addressAt(view, at)),
  );
  return isEther || held.some((one) => one !== null);
}

async function openAmounts(token: Token, { reserveFeed, escrow }: Sources, at: PinnedReader) {
  const { asset, unit } = token;
  const heldToken = escrow?.token ?? asset;
  const held =
    escrow && gaugeOf(tokenAbi.at(heldToken).balanceOf(escrow.holder), await unitOf(heldToken, at));
  const backing =
    (reserveFeed && (await openFeed(reserveFeed, at))) ?? (heldToken === asset ? undefined : held);
  const isWatched = backing !== undefined || !(await isWrapper(token, at));
  return {
    supply: isWatched ? gaugeOf(tokenAbi.at(asset).totalSupply(), unit) : undefined,
    backing,
    escrow: heldToken === asset ? held : undefined,
  };
}
