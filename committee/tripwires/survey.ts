import type { PoolConfig } from "../config.ts";
import type { Hex } from "../lib/hex.ts";
import { trueOf } from "../lib/words.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import type { Call } from "../market/views.ts";
import { createNamer } from "../pool/symbols.ts";
import { openQuote } from "./exchanges.ts";
import type { Quote, Token } from "./exchanges.ts";
import { addressAt, answerAt, ask, callOf, gaugeOf, openFeed, unitOf, wordsAt } from "./gauge.ts";
import type { FeedGauge, Gauge } from "./gauge.ts";
import { readListings } from "./listings.ts";
import type { Listing, Listings } from "./listings.ts";
import type { Sources } from "./settings.ts";

/** What to watch in one lending pool. */
export interface Plan {
  readonly pool: Hex;
  /** `reference` is the feed of the asset's market, which may be the very one that the pool reads. */
  readonly sourcesOf: (asset: Hex) => Sources & { readonly reference?: Hex | undefined };
  /** The feed in USD of the asset that the pool lends. Without one, the pool is taken to count in dollars. */
  readonly lentFeedOf: (asset: Hex) => Hex | undefined;
  readonly minDepthOf: (asset: Hex) => number;
  readonly uniswapV4?: PoolConfig["uniswapV4"];
  readonly sequencer?: { readonly feed: Hex; readonly graceSeconds: number } | undefined;
}

/** How one asset is read. Prices are in USD, amounts in whole tokens. */
export interface Watched {
  readonly asset: Hex;
  /** Its symbol where that is a plain word, else its address. */
  readonly name: string;
  readonly price: Gauge;
  readonly floor: number | undefined;
  readonly feeds: readonly FeedGauge[];
  readonly reference: FeedGauge | undefined;
  readonly quotes: readonly Quote[];
  /** Undefined for a token that deposits mint, unless a backing is named. */
  readonly supply: Gauge | undefined;
  readonly backing: Gauge | FeedGauge | undefined;
  readonly escrow: Gauge | undefined;
  /** What is wrong with its sources, a sentence each. */
  readonly faults: readonly string[];
}

/** All that a look at one pool needs. */
export interface Survey extends Pick<Listings, "liftOf"> {
  readonly plan: Plan;
  readonly assets: readonly Watched[];
  readonly lentFeed: Hex | undefined;
  readonly sequencer: Call | undefined;
  /** The calls of a look. An oracle that fails may use up all gas, so one that did has a request of its own. */
  readonly requests: readonly (readonly Call[])[];
}

/** Finds out what a pool lists, and prepares the calls that read it. */
export async function surveyPool(plan: Plan, at: PinnedReader): Promise<Survey> {
  const listings = await readListings(plan.pool, at);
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
      const [token, symbol = ""] = [tokens[i] as Token, named[i]?.symbol];
      return {
        ...listing,
        name: /^[a-z\d][\w.+₮-]*$/i.test(symbol) ? symbol : listing.asset,
        floor: lentFeed === undefined ? await readFloor(listing.feed, at) : undefined,
        ...(await openSecondPrices(listing, token, tokens, plan, at)),
        ...(await openAmounts(token, plan.sourcesOf(token.asset), at)),
      };
    }),
  );
  const sequencer = plan.sequencer && callOf(plan.sequencer.feed, "latestRoundData()");
  const failing = priced.filter(([, price]) => !(price > 0)).map(([{ price }]) => price.calls);
  const calls = new Set([...(sequencer ? [sequencer] : []), ...assets.flatMap(callsOf)]);
  const sound = priced.flatMap(([{ price }, usd]) => (usd > 0 ? price.calls : []));
  const requests = [[...new Set([...calls, ...sound])], ...failing];
  return { plan, assets, lentFeed, sequencer, requests, liftOf: listings.liftOf };
}

const callsOf = ({ feeds, reference, quotes, supply, backing, escrow }: Watched): readonly Call[] =>
  [
    ...feeds,
    reference,
    ...quotes.flatMap(({ ratio, holds }) => [ratio, ...holds]),
    supply,
    backing,
    escrow,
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

async function readToken(asset: Hex, price: number, at: PinnedReader): Promise<Token> {
  // Wrapped ether is the asset that takes a deposit of ether, even of none.
  const [unit, deposit] = await Promise.all([unitOf(asset, at), answerAt(callOf(asset, "deposit()"), at)]);
  return { asset, unit, price, isEther: deposit === "0x" };
}

/** A Chainlink aggregator takes no answer under its `minAnswer`. */
async function readFloor(feed: Hex | null, at: PinnedReader): Promise<number | undefined> {
  if (feed === null) return undefined;
  const aggregator = (await addressAt(callOf(feed, "aggregator()"), at)) ?? feed;
  const [[least = 0n], unit] = await Promise.all([
    wordsAt(callOf(aggregator, "minAnswer()"), at),
    unitOf(feed, at),
  ]);
  const floor = Number(BigInt.asIntN(256, least)) / unit;
  return floor > 0 ? floor : undefined;
}

async function openSecondPrices(
  { asset, feed: own }: Listing,
  token: Token,
  tokens: readonly Token[],
  { sourcesOf, minDepthOf, uniswapV4 }: Plan,
  at: PinnedReader,
) {
  const { feeds, exchanges, reference } = sourcesOf(asset);
  const known = { tokens, uniswapV4, minDepthUsd: minDepthOf(asset) };
  const quotes = await Promise.all(exchanges.map((source) => openQuote(source, token, known, at)));
  const untraded = exchanges.filter((_, i) => quotes[i] === null);
  return {
    feeds: await Promise.all(feeds.filter((feed) => feed !== own).map((feed) => openFeed(feed, at))),
    // It may be the very feed that fails.
    reference: reference && token.price > 0 ? await openFeed(reference, at) : undefined,
    quotes: quotes.filter((quote) => quote !== null),
    faults: trueOf([
      own !== null && feeds.includes(own) && `The feed ${own} is the pool's own: name another one.`,
      ...untraded.map(
        (one) => `${one} does not trade it for another asset of the pool: name another exchange pool.`,
      ),
    ]),
  };
}

/** Vault shares (ERC-4626), wstETH and wrapped ether are minted by whoever deposits. */
async function isWrapper({ asset, isEther }: Token, at: PinnedReader): Promise<boolean> {
  const held = await Promise.all(["asset()", "stETH()"].map((name) => addressAt(callOf(asset, name), at)));
  return isEther || held.some((one) => one !== null);
}

async function openAmounts(token: Token, { reserveFeed, escrow }: Sources, at: PinnedReader) {
  const { asset, unit } = token;
  const heldToken = escrow?.token ?? asset;
  const held =
    escrow && gaugeOf(callOf(heldToken, "balanceOf(address)", escrow.holder), await unitOf(heldToken, at));
  const backing =
    (reserveFeed && (await openFeed(reserveFeed, at))) ?? (heldToken === asset ? undefined : held);
  const isWatched = backing !== undefined || !(await isWrapper(token, at));
  return {
    supply: isWatched ? gaugeOf(callOf(asset, "totalSupply()"), unit) : undefined,
    backing,
    escrow: heldToken === asset ? held : undefined,
  };
}
