import { BreakwaterError } from "../lib/errors.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import { readVault } from "../pool/vault-markets.ts";
import { addressAt, callOf, gaugeOf, toAddress, unitOf, wordsAt } from "./gauge.ts";
import type { Gauge } from "./gauge.ts";

/** A contract whose prices cannot be read, such as a protocol with an adapter of its own. */
export class UnknownPoolError extends BreakwaterError<"POOL_UNKNOWN"> {}

/** An asset of a lending pool. */
export interface Listing {
  readonly asset: Hex;
  /** The price that the pool itself uses, in the unit that it counts in. */
  readonly price: Gauge;
  /** The feed that the pool asks, where it says so. */
  readonly feed: Hex | null;
}

export interface Listings {
  readonly assets: readonly Listing[];
  /** The one asset that the pool lends. Its prices may count in that asset. */
  readonly lent?: Hex;
  /** The calls with which the DAO lifts a freeze of an asset. */
  readonly liftOf: (asset: Hex) => readonly string[];
}

const PRICE_UNIT = 1e8;

async function asAave(pool: Hex, at: PinnedReader): Promise<Listings | null> {
  const provider = await addressAt(callOf(pool, "ADDRESSES_PROVIDER()"), at);
  if (provider === null) return null;
  const [oracle, configurator, [, , ...reserves]] = await Promise.all([
    addressAt(callOf(provider, "getPriceOracle()"), at),
    addressAt(callOf(provider, "getPoolConfigurator()"), at),
    wordsAt(callOf(pool, "getReservesList()"), at),
  ]);
  if (oracle === null || reserves.length === 0) return null;
  const assets = reserves.map(toAddress).map(async (asset) => ({
    asset,
    price: gaugeOf(callOf(oracle, "getAssetPrice(address)", asset), PRICE_UNIT),
    feed: await addressAt(callOf(oracle, "getSourceOfAsset(address)", asset), at),
  }));
  return {
    assets: await Promise.all(assets),
    liftOf: (asset) => [
      `setReserveFreeze(${asset}, false) on the PoolConfigurator ${configurator ?? ""}`,
      `setReserveLtvzero(${asset}, false) if it was collateral`,
      `setAssetLtvzeroInEMode(${asset}, CATEGORY, false) for each of its eMode categories`,
      `setReserveBorrowing(${asset}, true) if it could be borrowed`,
    ],
  };
}

async function asComet(pool: Hex, at: PinnedReader): Promise<Listings | null> {
  const [lent, lentFeed, [count = 0n]] = await Promise.all([
    addressAt(callOf(pool, "baseToken()"), at),
    addressAt(callOf(pool, "baseTokenPriceFeed()"), at),
    wordsAt(callOf(pool, "numAssets()"), at),
  ]);
  if (lent === null || lentFeed === null) return null;
  const listing = (asset: Hex, feed: Hex): Listing => ({
    asset,
    feed,
    price: gaugeOf(callOf(pool, "getPrice(address)", feed), PRICE_UNIT),
  });
  const collaterals = Array.from({ length: Number(BigInt.asUintN(8, count)) }, async (_, place) => {
    const [, asset = 0n, feed = 0n] = await wordsAt(callOf(pool, "getAssetInfo(uint8)", BigInt(place)), at);
    return listing(toAddress(asset), toAddress(feed));
  });
  return {
    lent,
    assets: [listing(lent, lentFeed), ...(await Promise.all(collaterals))],
    liftOf: () => [`pause(false, false, false, false, false) on the market ${pool}`],
  };
}

/** Morpho's prices are loan tokens for collateral tokens, both in their smallest units, scaled by this. */
const MORPHO_SCALE = 1e36;

async function asVault(vault: Hex, at: PinnedReader): Promise<Listings | null> {
  const found = await readVault(vault, at);
  if (found === null) return null;
  const lent = found.token;
  const lentUnit = await unitOf(lent, at);
  const queue = found.markets.map(async ({ collateral: asset, oracle }) => {
    const unit = (MORPHO_SCALE * lentUnit) / (await unitOf(asset, at));
    return { asset, price: gaugeOf(callOf(lowerHex(oracle), "price()"), unit) };
  });
  // Markets of one collateral have oracles of their own. The highest price lends the most.
  const collaterals = [...Map.groupBy(await Promise.all(queue), ({ asset }) => asset)].map(
    ([asset, markets]): Listing => ({
      asset,
      feed: null,
      price: {
        calls: markets.flatMap(({ price }) => price.calls),
        read: (answers) => Math.max(...markets.map(({ price }) => price.read(answers) || 0)),
      },
    }),
  );
  return {
    lent,
    assets: [{ asset: lent, feed: null, price: { calls: [], read: () => 1 } }, ...collaterals],
    liftOf: (asset) =>
      found.version === 2
        ? [
            `submit of increaseAbsoluteCap for the collateral ${asset} on the vault ${vault}`,
            "that call after the vault's timelock",
          ]
        : [
            `submitCap for each market of ${asset} on the vault ${vault}`,
            "acceptCap after the vault's timelock",
            "setSupplyQueue with these markets",
          ],
  };
}

/** What a pool lists. Rejects with POOL_UNKNOWN. */
export async function readListings(pool: Hex, at: PinnedReader): Promise<Listings> {
  const found = (await Promise.all([asAave, asComet, asVault].map((as) => as(pool, at)))).find(Boolean);
  if (found != null) return found;
  const message = `${pool} is no Aave v3 pool, Compound v3 market or Morpho vault, so its prices cannot be watched.`;
  throw new UnknownPoolError("POOL_UNKNOWN", message, { pool });
}
