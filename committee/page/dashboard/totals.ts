import { MarketError } from "../../chain/chain-reader.ts";
import type { Block, PinnedReader } from "../../chain/chain-reader.ts";
import type { PoolConfig } from "../../config.ts";
import type { Hex } from "../../lib/hex.ts";
import { ask } from "../../pool/gauge.ts";
import type { Listing } from "../../pool/protocol.ts";
import { PROTOCOLS } from "../../pool/protocols.ts";
import { readSymbol } from "../../pool/symbols.ts";
import { chooseChange } from "./prices.ts";
import type { PriceHistories } from "./prices.ts";
import type { PriceSamples } from "./samples.ts";
import type { ReserveState, Totals } from "./types.ts";

export interface TotalsDeps {
  readonly config: PoolConfig;
  readonly prices: PriceHistories;
  readonly samples: PriceSamples;
  /** The feed by which the committee scores the asset's price, if it does. */
  readonly findScoredFeed: (asset: Hex) => Hex | undefined;
  /** Where a pool counts in the asset that it lends, only the reading of its loans gives that asset's price. NaN until then. */
  readonly findUsd: (asset: Hex) => number;
}

const orNull = (value: number | null | undefined): number | null =>
  value != null && Number.isFinite(value) ? value : null;

/** An unknown part makes the sum unknown. */
const sumKnown = (amounts: readonly (number | null)[]): number | null =>
  orNull(amounts.reduce<number>((sum, amount) => sum + (amount ?? NaN), 0));

/** What a pool holds and has lent of each asset. No loan is read for this. */
export async function readTotals(deps: TotalsDeps, block: Block, at: PinnedReader): Promise<Totals> {
  const { pool, protocol, assets } = deps.config;
  const { list, countsInUsd, words } = PROTOCOLS[protocol];

  const listings = await list(pool, at, Object.keys(assets) as Hex[]);
  if (listings === null) throw new MarketError("CALL_FAILED", `${pool} is no ${words.title}.`, { pool });

  const answers = await ask([listings.assets.flatMap(({ price }) => price.calls)], at);
  const [lent] = listings.assets;
  const usdPerUnit =
    countsInUsd || lent === undefined ? 1 : deps.findUsd(lent.asset) / lent.price.read(answers);

  const priced = listings.assets.map((listing) => ({
    ...listing,
    ownPrice: listing.price.read(answers) || NaN,
  }));
  const known = priced
    .filter(({ ownPrice }) => ownPrice > 0)
    .map(({ asset, ownPrice }) => [asset, ownPrice] as const);
  deps.samples.add(Number(block.timestamp), {
    prices: Object.fromEntries(known),
    usdPerUnit: orNull(usdPerUnit),
  });

  const reserves = await Promise.all(
    priced.map((listing) => readReserve(deps, listing, listing.ownPrice * usdPerUnit || NaN, block, at)),
  );

  const writeOffs = (listings.writeOffs ?? []).map(({ asset, tokens, usd }) =>
    tokens === undefined ? usd : tokens * (reserves.find((one) => one.asset === asset)?.priceUsd ?? NaN),
  );

  return {
    writtenOffUsd: sumKnown(writeOffs.map(Math.round)),
    suppliedUsd: sumKnown(reserves.map(({ suppliedUsd }) => suppliedUsd)),
    borrowedUsd: sumKnown(reserves.map(({ borrowedUsd }) => borrowedUsd)),
    reserves,
  };
}

async function readReserve(
  { config, prices, samples, findScoredFeed }: TotalsDeps,
  { asset, symbol, feed, ownPrice }: Listing & { readonly ownPrice: number },
  priceUsd: number,
  block: Block,
  at: PinnedReader,
): Promise<ReserveState> {
  const feeds = [findScoredFeed(asset), config.assets[asset]?.feed, feed].filter((one) => one != null);
  const [name, usage, ofFeeds] = await Promise.all([
    symbol ?? readSymbol(asset, at),
    PROTOCOLS[config.protocol].readUsage?.(config.pool, asset, at).catch(passOverContractError),
    prices.readChanges({ asset, feeds, priceUsd }, block, at),
  ]);

  const sampled = samples.findChange(asset, ownPrice, Number(block.timestamp));
  // A part of the day adds nothing where the pool's own feed has the whole of it.
  const ofPool = sampled?.isFullDay === false && prices.keepsRounds(feed) ? null : sampled;
  const toUsd = (tokens = NaN): number | null => (tokens === 0 ? 0 : orNull(Math.round(tokens * priceUsd)));

  return {
    asset,
    name: name ?? asset,
    priceUsd: orNull(priceUsd),
    ...chooseChange(priceUsd > 0 ? { ofFeeds, ofPool } : { ofFeeds: [...ofFeeds, null], ofPool: null }),
    hasOwnPast: ofPool?.isFullDay === true || prices.keepsRounds(feed),
    suppliedUsd: toUsd(usage?.supplied),
    borrowedUsd: toUsd(usage?.borrowed),
    ltvBps: orNull(usage?.ltvBps),
    caps: usage?.caps ?? null,
  };
}

/** One broken reserve leaves the others readable. */
function passOverContractError(error: unknown): null {
  if (error instanceof MarketError) return null;
  throw error;
}
