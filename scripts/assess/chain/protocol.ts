import { Interface } from "ethers";
import { NOBODY } from "../../../committee/chain/logs.ts";
import type { PoolConfig } from "../../../committee/config.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import type { PinnedReader } from "../../../committee/market/chain-reader.ts";
import { contractAt, readOptionalViews, view } from "../../../committee/market/views.ts";
import { readVault } from "../../../committee/pool/vault-markets.ts";
import { AssessError } from "../subject.ts";

const ABI = new Interface([
  "function ADDRESSES_PROVIDER() view returns (address)",
  "function POOL() view returns (address)",
  "function QUOTE_FEED_1() view returns (address)",
  "function baseToken() view returns (address)",
  "function baseTokenPriceFeed() view returns (address)",
  "function getAssetInfo(uint8 i) view returns (uint8, address asset, address priceFeed, uint64, uint64 borrowFactor, uint64 liquidateFactor, uint64, uint128)",
  "function getConfiguration(address asset) view returns (uint256)",
  "function getAddressesProvider() view returns (address)",
  "function getPool() view returns (address)",
  "function getPriceOracle() view returns (address)",
  "function getReservesList() view returns (address[])",
  "function getSourceOfAsset(address asset) view returns (address)",
  "function numAssets() view returns (uint8)",
]);

/** An asset that a pool lists. */
export interface Listing {
  readonly token: Hex;
  /** What the pool asks for its price; null if it does not say. */
  readonly source: Hex | null;
  readonly bufferBps?: number | undefined;
}

/** What a pool says of itself before any loan is read. */
export interface Protocol {
  readonly name: PoolConfig["protocol"];
  readonly title: string;
  /** A contract that is older than every loan, and that logged an event when it was deployed. */
  readonly root: Hex;
  /** Before this moment the protocol was on no public chain, unix seconds. */
  readonly notBefore: number;
  /** Times that the chain's events are searched. */
  readonly searches: number;
  readonly listings: readonly Listing[];
  /** The one asset that it lends, where its prices may count in that asset. */
  readonly lent?: Hex;
}

/** What a contract answers, or null if it lacks the function. */
async function maybe<Answer = Hex>(
  target: Hex,
  name: string,
  at: PinnedReader,
  ...args: unknown[]
): Promise<Answer | null> {
  const [answer] = await readOptionalViews([view(ABI, target, name, args)], at);
  return (answer === NOBODY ? null : answer) as Answer | null;
}

const bufferOf = (ltv: bigint, threshold: bigint): number | undefined =>
  ltv > 0n && ltv < threshold ? Number(10_000n - (10_000n * ltv) / threshold) : undefined;

async function asAave(pool: Hex, at: PinnedReader): Promise<Protocol | null> {
  const [provider, tokens] = await Promise.all([
    maybe(pool, "ADDRESSES_PROVIDER", at),
    maybe<Hex[]>(pool, "getReservesList", at),
  ]);
  if (provider === null || tokens === null) return null;
  const oracle = await contractAt(ABI, provider, at)<Hex>("getPriceOracle");
  const listings = [...tokens].map(async (token): Promise<Listing> => {
    const [source, packed] = await Promise.all([
      maybe(oracle, "getSourceOfAsset", at, token),
      contractAt(ABI, pool, at)<bigint>("getConfiguration", token),
    ]);
    const [ltv, threshold] = [BigInt.asUintN(16, packed), BigInt.asUintN(16, packed >> 16n)];
    return { token: lowerHex(token), source, bufferBps: bufferOf(ltv, threshold) };
  });
  const about = { name: "aave", title: "Aave v3 pool", notBefore: Date.UTC(2022, 0) / 1_000 } as const;
  return { ...about, root: provider, searches: 1, listings: await Promise.all(listings) };
}

async function asComet(pool: Hex, at: PinnedReader): Promise<Protocol | null> {
  const [token, source, count] = await Promise.all([
    maybe(pool, "baseToken", at),
    maybe(pool, "baseTokenPriceFeed", at),
    maybe<bigint>(pool, "numAssets", at),
  ]);
  if (token === null || count === null) return null;
  const collaterals = Array.from({ length: Number(count) }, async (_, place): Promise<Listing> => {
    type Info = Record<"asset" | "priceFeed", Hex> & Record<"borrowFactor" | "liquidateFactor", bigint>;
    const info = await contractAt(ABI, pool, at)<Info>("getAssetInfo", place);
    return {
      token: lowerHex(info.asset),
      source: info.priceFeed,
      bufferBps: bufferOf(info.borrowFactor, info.liquidateFactor),
    };
  });
  const lent = lowerHex(token);
  const about = { name: "comet", title: "Compound v3 market", notBefore: Date.UTC(2022, 6) / 1_000 } as const;
  return {
    ...about,
    root: pool,
    searches: 1,
    lent,
    listings: [{ token: lent, source }, ...(await Promise.all(collaterals))],
  };
}

async function asVault(pool: Hex, at: PinnedReader): Promise<Protocol | null> {
  const vault = await readVault(pool, at);
  if (vault === null) return null;
  const { morpho, token: lent, version } = vault;
  const markets = await Promise.all(
    vault.markets.map(async ({ collateral, oracle }) => ({
      token: collateral,
      source: oracle,
      quote: await maybe(oracle, "QUOTE_FEED_1", at),
    })),
  );
  const source = markets.find(({ quote }) => quote !== null)?.quote ?? null;
  const title = version === 1 ? "MetaMorpho vault" : "Morpho Vault V2";
  const about = { name: "morpho", title, notBefore: Date.UTC(2023, 10) / 1_000 } as const;
  return {
    ...about,
    root: morpho === NOBODY ? pool : morpho,
    searches: markets.length,
    lent,
    listings: [{ token: lent, source }, ...markets],
  };
}

/** Finds out what kind of pool a contract is. Throws a sentence if it is none that can be read. */
export async function findProtocol(pool: Hex, at: PinnedReader): Promise<Protocol> {
  const found = (await Promise.all([asAave, asComet, asVault].map((as) => as(pool, at)))).find(
    (one) => one !== null,
  );
  if (found !== undefined) return found;
  const [ofProvider, ofToken, ofV2] = await Promise.all(
    ["getPool", "POOL", "getAddressesProvider"].map((name) => maybe(pool, name, at)),
  );
  const meant = ofProvider ?? ofToken;
  const hint =
    (meant && `It belongs to the pool at ${meant}: name that with --pool.`) ??
    (ofV2 && "It looks like a pool of Aave v2: write its loans into a book for --book.") ??
    "Check --pool.";
  throw new AssessError(
    `The contract at ${pool} is no Aave v3 pool, Compound v3 market or Morpho vault. ${hint}`,
  );
}
