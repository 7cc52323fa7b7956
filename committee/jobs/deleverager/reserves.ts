import { formatUnits } from "ethers";
import { deleveragerAbi } from "../../lib/abi.ts";
import { Abi } from "../../lib/calls.ts";
import { BreakwaterError } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalViews, readView, readViews } from "../../chain/views.ts";
import { decodeConfiguration, poolAbi, priceOracleAbi, providerAbi } from "../../pool/aave/abi.ts";
import { readSymbol } from "../../pool/symbols.ts";
import { readApart } from "./contract.ts";

type ProtectionErrorCode = "NO_DELEVERAGER" | "NO_ROUTER" | "NO_GAS_PRICE" | "KEEPER_SHARES_ACCOUNT";

/** The keeper cannot do something; the node's other jobs go on. */
export class ProtectionError extends BreakwaterError<ProtectionErrorCode> {}

/** Uniswap v3's SwapRouter02, and what it says of itself. */
export interface Router {
  readonly address: Hex;
  readonly factory: Hex;
  readonly wrappedCurrency: Hex;
}

/** The contracts that a keeper works with. */
export interface Served {
  readonly deleverager: Hex;
  readonly pool: Hex;
  readonly provider: Hex;
  readonly router: Router | null;
}

const routerAbi = new Abi([
  "function WETH9() view returns (address)",
  "function factory() view returns (address)",
  "function factoryV2() view returns (address)",
]);

const premiumAbi = new Abi(["function FLASHLOAN_PREMIUM_TOTAL() view returns (uint128)"]);

/** Rejects with a sentence where an address is no deleverager, or no router. */
export async function readServed(deleverager: Hex, router: Hex | null, at: PinnedReader): Promise<Served> {
  const ask = deleveragerAbi.at(deleverager);
  const [pool, provider, count] = await readOptionalViews(
    [ask.pool(), ask.provider(), ask.borrowerCount()],
    at,
  );
  if (pool === null || provider === null || count === null)
    throw new ProtectionError(
      "NO_DELEVERAGER",
      `${deleverager} is no Deleverager: correct "deleverager.address".`,
    );

  return { deleverager, pool, provider, router: router === null ? null : await readRouter(router, at) };
}

async function readRouter(address: Hex, at: PinnedReader): Promise<Router> {
  const ask = routerAbi.at(address);
  // The first SwapRouter lacks `factoryV2`, and takes other arguments.
  const [factory, wrappedCurrency, factoryV2] = await readOptionalViews(
    [ask.factory(), ask.WETH9(), ask.factoryV2()],
    at,
  );
  if (factory !== null && wrappedCurrency !== null && factoryV2 !== null)
    return { address, factory, wrappedCurrency };

  throw new ProtectionError(
    "NO_ROUTER",
    `${address} is not Uniswap's SwapRouter02: correct "deleverager.router".`,
  );
}

/** One of the pool's assets. */
export interface Reserve {
  /** Aave's reserve id. */
  readonly id: number;
  readonly asset: Hex;
  /** The token's symbol, or its address. */
  readonly name: string;
  readonly decimals: number;
  readonly aToken: Hex;
  readonly debtToken: Hex;
}

/** What seldom changes in a pool. */
export interface Listing {
  readonly oracle: Hex;
  /** Of a flash loan, as a share of its amount. */
  readonly premium: number;
  readonly reserves: readonly Reserve[];
}

const DOLLAR = 10n ** 8n;

/** Reads the pool's reserves. Those of `known` are not read again. */
export async function readListing(served: Served, known: Listing | null, at: PinnedReader): Promise<Listing> {
  const [assets, oracle, premiumBps] = await readViews(
    [
      poolAbi.at(served.pool).getReservesList(),
      providerAbi.at(served.provider).getPriceOracle(),
      premiumAbi.at(served.pool).FLASHLOAN_PREMIUM_TOTAL(),
    ],
    at,
  );

  const [unit, ...reserves] = await Promise.all([
    oracle === known?.oracle ? DOLLAR : readView(priceOracleAbi.at(oracle).BASE_CURRENCY_UNIT(), at),
    ...assets.map(
      async (asset) =>
        known?.reserves.find((reserve) => reserve.asset === asset) ?? readReserve(served.pool, asset, at),
    ),
  ]);
  if (unit !== DOLLAR)
    throw new ProtectionError(
      "NO_GAS_PRICE",
      `The pool ${served.pool} does not count in USD, so gas cannot be held against a fee.`,
    );

  return { oracle, premium: Number(premiumBps) / 10_000, reserves };
}

async function readReserve(pool: Hex, asset: Hex, at: PinnedReader): Promise<Reserve> {
  const [{ id, configuration, aToken, debtToken }, symbol] = await Promise.all([
    readView(poolAbi.at(pool).getReserveData(asset), at),
    readSymbol(asset, at),
  ]);

  const decimals = Number(decodeConfiguration(configuration).decimals);
  return { id: Number(id), asset, name: symbol ?? asset, decimals, aToken, debtToken };
}

/** A reserve at one block. */
export interface PricedReserve extends Reserve {
  /** Of a whole token; null where the pool's oracle fails. */
  readonly priceUsd: number | null;
  /** Where its score puts the trigger between a borrower's bounds: from 0, the lower one, to 1. */
  readonly triggerShare: number;
  /** What a debt has grown to by interest, in units that only compare with themselves. Absent where the pool does not say. */
  readonly debtIndex?: number | undefined;
}

const ONE_BPS = 10_000;
const VIEWS_AT_ONCE = 300;

/** All that is read at every look, in one request: the prices, the triggers, the interest, and how many addresses have terms. A listing whose oracle the pool has replaced gives wrong prices. */
export async function readPrices(
  { deleverager, pool, provider }: Served,
  { oracle, reserves }: Listing,
  at: PinnedReader,
) {
  const ask = deleveragerAbi.at(deleverager);
  const views = [
    ask.borrowerCount(),
    ...reserves.map(({ asset }) => ask.triggerOf(asset, 0, ONE_BPS)),
    ...reserves.map(({ asset }) => priceOracleAbi.at(oracle).getAssetPrice(asset)),
    ...reserves.map(({ asset }) => poolAbi.at(pool).getReserveNormalizedVariableDebt(asset)),
  ];
  const [named, ...numbers] = await readApart<bigint | Hex>(
    [providerAbi.at(provider).getPriceOracle(), ...views],
    VIEWS_AT_ONCE,
    at,
  );
  const [count = null, ...answers] = numbers as (bigint | null)[];

  const priced = reserves.map((reserve, index): PricedReserve => {
    const price = answers[reserves.length + index] ?? 0n;
    // Without an answer the higher trigger is assumed, so that the loan's own quote decides.
    const triggerShare = Number(answers[index] ?? ONE_BPS) / ONE_BPS;
    const debtIndex = Number(answers[2 * reserves.length + index] ?? 0n) || undefined;

    return { ...reserve, priceUsd: price === 0n ? null : toUsd(price), triggerShare, debtIndex };
  });
  return {
    borrowers: Number(count ?? (await readView(ask.borrowerCount(), at))),
    reserves: priced,
    isOracleReplaced: named !== oracle,
  };
}

/** A reserve with a price, what the pool can pay out of it, and what the keeper has of it. */
export interface Stock extends PricedReserve {
  readonly priceUsd: number;
  readonly configuration: bigint;
  readonly liquidity: bigint;
  readonly balance: bigint;
  /** For the keeper's executor. */
  readonly allowance: bigint;
}

/** Reserves without a price are left out. A token that does not answer counts as not held. */
export async function readStocks(
  reserves: readonly PricedReserve[],
  { pool, account, executor }: Readonly<Record<"pool" | "account" | "executor", Hex>>,
  at: PinnedReader,
): Promise<Stock[]> {
  const stocks = reserves.map(async (reserve): Promise<Stock[]> => {
    const { asset, priceUsd } = reserve;
    if (priceUsd === null) return [];

    const token = tokenAbi.at(asset);
    const ask = poolAbi.at(pool);
    const [[configuration, liquidity], [balance, allowance]] = await Promise.all([
      readViews([ask.getConfiguration(asset), ask.getVirtualUnderlyingBalance(asset)], at),
      readOptionalViews([token.balanceOf(account), token.allowance(account, executor)], at),
    ]);
    return [
      { ...reserve, priceUsd, configuration, liquidity, balance: balance ?? 0n, allowance: allowance ?? 0n },
    ];
  });
  return (await Promise.all(stocks)).flat();
}

/** From the pool's base currency. */
export const toUsd = (value: bigint): number => Number(value) / Number(DOLLAR);

export const valueInUsd = (amount: bigint | number, { priceUsd, decimals }: Stock): number =>
  (Number(amount) / 10 ** decimals) * priceUsd;

/** Base units, not rounded. */
export const unitsForUsd = (usd: number, { priceUsd, decimals }: Stock): number =>
  (usd / priceUsd) * 10 ** decimals;

/** `1.5 WETH`. */
export const amountInWords = (amount: bigint, { decimals, name }: Reserve): string =>
  `${formatUnits(amount, decimals)} ${name}`;
