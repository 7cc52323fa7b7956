import { BreakwaterError } from "../lib/errors.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import { readCapped } from "../pool/vault-caps.ts";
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
  /** Why the pool may have assets that are not listed here, a sentence each. */
  readonly problems?: readonly string[];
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

/** A MetaMorpho vault lists every market that has a cap. */
const ALL_LISTED = { collaterals: [], markets: [], problems: [] };

async function asVault(vault: Hex, at: PinnedReader, named: readonly Hex[]): Promise<Listings | null> {
  const found = await readVault(vault, at);
  if (found === null) return null;
  const lent = found.token;
  const lentUnit = await unitOf(lent, at);
  const capped = found.version === 2 ? await readCapped(vault, at, named) : ALL_LISTED;
  const markets = [...found.markets, ...capped.markets];
  const assets = new Set([...markets.map(({ collateral }) => collateral), ...capped.collaterals]);
  const collaterals = [...assets].map(async (asset): Promise<Listing> => {
    const unit = (MORPHO_SCALE * lentUnit) / (await unitOf(asset, at));
    const oracles = markets
      .filter(({ collateral }) => collateral === asset)
      .map(({ oracle }) => lowerHex(oracle));
    const calls = [...new Set(oracles)].map((oracle) => callOf(oracle, "price()"));
    // Markets of one collateral have oracles of their own. The highest price lends the most.
    const read: Gauge["read"] = (answers) =>
      calls.length === 0 ? NaN : Math.max(...calls.map((call) => answers(call) / unit || 0));
    return { asset, feed: null, price: { calls, read } };
  });
  const unread = found.unread.map(
    (route) => `The vault ${vault} lends through ${route}, whose collaterals are unknown.`,
  );
  return {
    lent,
    assets: [
      { asset: lent, feed: null, price: { calls: [], read: () => 1 } },
      ...(await Promise.all(collaterals)),
    ],
    problems: [...capped.problems, ...unread],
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

/**
 * What a pool lists. Rejects with POOL_UNKNOWN.
 * @param named Collaterals that the roster or the configuration names. A Vault V2's are listed if they have a cap, also
 * while none of their markets is known: their price is NaN then.
 */
export async function readListings(
  pool: Hex,
  at: PinnedReader,
  named: readonly Hex[] = [],
): Promise<Listings> {
  const found = (await Promise.all([asAave(pool, at), asComet(pool, at), asVault(pool, at, named)])).find(
    Boolean,
  );
  if (found != null) return found;
  const message = `${pool} is no Aave v3 pool, Compound v3 market or Morpho vault, so its prices cannot be watched.`;
  throw new UnknownPoolError("POOL_UNKNOWN", message, { pool });
}
