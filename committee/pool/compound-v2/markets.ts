import { MarketError } from "../../chain/chain-reader.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalViews } from "../../chain/views.ts";
import type { View } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { NATIVE, tokenAbi } from "../../lib/token.ts";
import { addressAt, answerAt, numberOf } from "../gauge.ts";
import { askOracle } from "../oracle-views.ts";
import { readSymbol } from "../symbols.ts";
import { comptrollerAbi, marketAbi, oracleAbi, thresholdAbi, venusAbi, WAD } from "./abi.ts";
import { findVenusKind } from "./venus.ts";
import type { VenusKind } from "./venus.ts";

/** One market of a pool. Several may lend the same asset. */
export interface Market {
  readonly address: Hex;
  /** `NATIVE` for the chain's own currency. A broken market that does not name its token stands for that token itself. */
  readonly asset: Hex;
  readonly symbol: string | undefined;
  /** Null for a token that does not say. Its price cannot be read then. */
  readonly decimals: bigint | null;
  /** With 18 decimals. It is the LTV, and also the liquidation threshold unless the market has a `threshold`. */
  readonly collateralFactor: bigint;
  readonly threshold?: bigint;
  /** In Venus's core pool. Elsewhere, all markets have the pool's. */
  readonly incentive?: bigint;
  readonly isListed: boolean;
}

export interface Comptroller {
  readonly oracle: Hex;
  readonly venus: VenusKind | null;
  readonly markets: readonly Market[];
}

const NATIVE_DECIMALS = 18n;
/** What early forks count in. None of these is worth exactly a dollar. */
const CURRENCY = /^W?(?:ETH|BTCB?|BNB|AVAX)(?:\.e)?$/;
const DOLLAR_COIN = /^(?:USDC|USDT|DAI|BUSD)(?:\.e)?$/;

const readings = new WeakMap<PinnedReader, Map<Hex, Promise<Comptroller | null>>>();

/** Null for a contract that is no comptroller. Rejects with CALL_FAILED for a fork that lacks a function, and names it. */
export function readComptroller(pool: Hex, at: PinnedReader): Promise<Comptroller | null> {
  const known = readings.get(at) ?? new Map<Hex, Promise<Comptroller | null>>();
  const reading = known.get(pool) ?? readAnew(pool, at);
  readings.set(at, known.set(pool, reading));

  // The next caller may find the endpoint working again.
  reading.catch(() => known.delete(pool));

  return reading;
}

async function readAnew(pool: Hex, at: PinnedReader): Promise<Comptroller | null> {
  const comptroller = comptrollerAbi.at(pool);
  const addresses = await answerAt(comptroller.getAllMarkets(), at);
  if (addresses === null) return null;

  const venus = await findVenusKind(pool, at);
  const incentive = venus === "core" ? [] : [comptroller.liquidationIncentiveMantissa()];
  const [oracle] = await requireViews(
    [comptroller.oracle(), comptroller.closeFactorMantissa(), ...incentive],
    pool,
    at,
  );
  const markets = await Promise.all(addresses.map((address) => readMarket(pool, venus, address, at)));
  await requireDollars(pool, oracle, markets, at);

  return { oracle, venus, markets };
}

/** NaN where the oracle gives no price. */
export async function readUsd(oracle: Hex, market: Market, at: PinnedReader): Promise<number> {
  const price = await askOracle(oracleAbi.at(oracle).getUnderlyingPrice(market.address), at);

  return (numberOf(price) * unitOf(market)) / 1e36 || NaN;
}

/** Refuses an oracle that counts in a currency such as ether. A feed that is merely wrong must not stop the reading. */
async function requireDollars(
  pool: Hex,
  oracle: Hex,
  markets: readonly Market[],
  at: PinnedReader,
): Promise<void> {
  const priceAll = (some: readonly Market[]) =>
    Promise.all(
      some.map(async (market) => ({ symbol: market.symbol, usd: await readUsd(oracle, market, at) })),
    );

  const coin = findCheapDollar(await priceAll(markets.filter(({ symbol = "" }) => DOLLAR_COIN.test(symbol))));
  if (coin === undefined) return;

  const unit = (await priceAll(markets.filter(({ symbol = "" }) => CURRENCY.test(symbol)))).find(
    ({ usd }) => Math.abs(usd - 1) < 1e-12,
  );
  if (unit === undefined) return;

  throw new MarketError(
    "CALL_FAILED",
    `The oracle of ${pool} counts in ${unit.symbol ?? ""}: it prices ${coin.symbol ?? ""} at ${Number(coin.usd.toPrecision(4))}. ` +
      "This variant of Compound v2 lacks prices in dollars, so it cannot be read: give it an oracle that counts in dollars.",
    { target: oracle, name: "getUnderlyingPrice()" },
  );
}

/** Early forks count in ether, and nothing on chain says so. Gives a dollar coin if the pool prices all of them at ten cents or less. */
export function findCheapDollar<One extends { readonly symbol?: string | undefined; readonly usd: number }>(
  assets: readonly One[],
): One | undefined {
  const coins = assets.filter(({ symbol = "", usd }) => DOLLAR_COIN.test(symbol) && usd > 0);

  return coins.some(({ usd }) => usd > 0.1) ? undefined : coins[0];
}

/** What the views answer. Rejects with the names of those that do not. */
export async function requireViews<Asked extends readonly View[] | []>(
  views: Asked,
  pool: Hex,
  at: PinnedReader,
) {
  const answers = await readOptionalViews(views, at);
  const missing = views.filter((_, place) => answers[place] === null);
  if (missing.length > 0) throw refuseFork(pool, missing);

  return answers as { [Place in keyof Asked]: NonNullable<(typeof answers)[Place]> };
}

/** A fork that lacks a function is refused, because its other figures may mean something else too. */
export function refuseFork(pool: Hex, missing: readonly View[]): MarketError {
  const target = missing[0]?.target ?? pool;
  const name = missing.map((view) => `${view.name}()`).join(" or ");

  return new MarketError(
    "CALL_FAILED",
    `${pool} looks like a fork of Compound v2, but ${target} does not answer ${name}, so this variant cannot be read. ` +
      "Check the address, or guard the pool as a protocol of your own (docs/your-own-market.md).",
    { target, name },
  );
}

/** Members sign a hash of the markets, so one without terms of its own has no such fields. */
async function readTerms(pool: Hex, venus: VenusKind | null, address: Hex, at: PinnedReader) {
  if (venus === "core") {
    const [terms] = await requireViews([venusAbi.at(pool).poolMarkets(0, address)], pool, at);
    const { isListed, collateralFactor, threshold, incentive } = terms;
    return { address, isListed, collateralFactor, threshold, incentive };
  }

  const [[{ isListed, collateralFactor }], longer] = await Promise.all([
    requireViews([comptrollerAbi.at(pool).markets(address)], pool, at),
    answerAt(thresholdAbi.at(pool).markets(address), at),
  ]);
  const threshold = longer?.threshold ?? 0n;
  const hasThreshold = threshold > 1n && threshold >= collateralFactor && threshold <= WAD;

  return { address, isListed, collateralFactor, ...(hasThreshold && { threshold }) };
}

async function readMarket(
  pool: Hex,
  venus: VenusKind | null,
  address: Hex,
  at: PinnedReader,
): Promise<Market> {
  const [terms, underlying] = await Promise.all([
    readTerms(pool, venus, address, at),
    readUnderlying(address, at),
  ]);

  if (underlying === null) {
    const [cash, name] = await Promise.all([
      answerAt(marketAbi.at(address).getCash(), at),
      readSymbol(address, at),
    ]);
    if (cash === null) return { ...terms, asset: address, symbol: name, decimals: null };

    // The shares of ether are called cETH, and those of AVAX qiAVAX.
    return {
      ...terms,
      asset: NATIVE,
      symbol: name?.replace(/^[a-z]+(?=[A-Z])/, ""),
      decimals: NATIVE_DECIMALS,
    };
  }

  const [decimals, symbol] = await Promise.all([
    answerAt(tokenAbi.at(underlying).decimals(), at),
    readSymbol(underlying, at),
  ]);

  return {
    ...terms,
    asset: underlying,
    symbol,
    decimals: decimals !== null && decimals <= 36n ? decimals : null,
  };
}

/**
 * Null for the native market. That takes an unknown call for a deposit, which may use up the gas of the calls beside it. So
 * these calls share a request with no others, and a market without an answer is asked again alone.
 */
async function readUnderlying(address: Hex, at: PinnedReader): Promise<Hex | null> {
  const view = marketAbi.at(address).underlying();
  const twin = twins.get(at) ?? { ...at };
  twins.set(at, twin);

  const underlying = (await addressAt(view, twin)) ?? (await addressAt(view, { ...at }));

  return underlying === NATIVE ? null : underlying;
}

const twins = new WeakMap<PinnedReader, PinnedReader>();

/** The markets of each asset, in the order in which the pool first listed the assets. */
export const groupByAsset = <One extends Market>(markets: readonly One[]): (readonly [One, ...One[]])[] =>
  [...Map.groupBy(markets, ({ asset }) => asset).values()] as [One, ...One[]][];

/** What a whole token is in base units; NaN where that is unknown. */
export const unitOf = ({ decimals }: Market): number => 10 ** Number(decimals ?? NaN);
