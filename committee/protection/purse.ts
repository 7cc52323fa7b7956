import { formatUnits } from "ethers";
import { deleveragerAbi } from "../lib/abi.ts";
import { BreakwaterError } from "../lib/errors.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import { tokenAbi } from "../lib/token.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import { readOptionalViews, readView } from "../market/views.ts";
import { decodeConfiguration, poolAbi, priceOracleAbi, providerAbi } from "../pool/aave/abi.ts";
import { askOracle } from "../pool/oracle-views.ts";
import type { Priced } from "../pool/reader.ts";
import { createNamer } from "../pool/symbols.ts";
import type { Contracts } from "./watchlist.ts";

type ProtectionErrorCode = "NO_DELEVERAGER" | "NO_GAS_PRICE" | "KEEPER_SHARES_ACCOUNT" | "NOT_REPAID";

/** The keeper cannot do something; rounds go on. */
export class ProtectionError extends BreakwaterError<ProtectionErrorCode> {}

/** One of the pool's assets, and what the keeper has of it. */
export interface Stock extends Priced {
  /** Aave's reserve id. */
  readonly id: number;
  readonly balance: bigint;
  /** For the deleverager. */
  readonly allowance: bigint;
  /** aTokens. */
  readonly supplied: bigint;
}

/** The pool that a deleverager serves, and the provider of the pool's price oracle. */
export interface Served extends Contracts {
  readonly provider: Hex;
}

/** Rejects with a sentence where the address is no deleverager. */
export async function readServed(deleverager: Hex, at: PinnedReader): Promise<Served> {
  const views = [
    deleveragerAbi.at(deleverager).pool(),
    deleveragerAbi.at(deleverager).provider(),
    deleveragerAbi.at(deleverager).borrowerCount(),
  ] as const;
  const [pool, provider, count] = await readOptionalViews(views, at);
  if (typeof pool === "string" && typeof provider === "string" && count !== null)
    return { deleverager, pool: lowerHex(pool), provider: lowerHex(provider) };
  throw new ProtectionError(
    "NO_DELEVERAGER",
    `${deleverager} is no Deleverager: correct "deleverager.address".`,
  );
}

const DOLLAR = 10n ** 8n;

/** Reads what an account has of each of the pool's assets. A token that does not answer counts as not held. */
export function createPurseReader(account: Hex) {
  const name = createNamer();
  return async (served: Served, at: PinnedReader): Promise<readonly Stock[]> => {
    const [count, oracle] = await Promise.all([
      readView(poolAbi.at(served.pool).getReservesCount(), at),
      readView(providerAbi.at(served.provider).getPriceOracle(), at),
    ]);
    const [unit, ...stocks] = await Promise.all([
      readView(priceOracleAbi.at(oracle).BASE_CURRENCY_UNIT(), at),
      ...Array.from({ length: Number(count) }, (_, id) => readStock(id, { ...served, oracle, account }, at)),
    ]);
    if (unit !== DOLLAR)
      throw new ProtectionError(
        "NO_GAS_PRICE",
        `The pool ${served.pool} does not count in USD, so gas cannot be held against a fee.`,
      );
    const listed = stocks.filter(({ asset }) => BigInt(asset) !== 0n);
    const named = await name(listed, at);
    return listed.map((stock, i) => ({ ...stock, ...named[i] }));
  };
}

async function readStock(
  id: number,
  { pool, deleverager, oracle, account }: Served & Readonly<Record<"oracle" | "account", Hex>>,
  at: PinnedReader,
): Promise<Stock> {
  const ask = poolAbi.at(pool);
  const asset = lowerHex(await readView(ask.getReserveAddressById(id), at));
  const [configuration, aToken, price] = await Promise.all([
    readView(ask.getConfiguration(asset), at),
    readView(ask.getReserveAToken(asset), at),
    askOracle(priceOracleAbi.at(oracle).getAssetPrice(asset), at),
  ]);
  const views = [
    tokenAbi.at(asset).balanceOf(account),
    tokenAbi.at(asset).allowance(account, deleverager),
    tokenAbi.at(aToken).balanceOf(account),
  ] as const;
  const [balance, allowance, supplied] = await readOptionalViews(views, at);
  const unit = 10n ** decodeConfiguration(configuration).decimals;
  const held = { balance: balance ?? 0n, allowance: allowance ?? 0n, supplied: supplied ?? 0n };
  return { id, asset, unit, price: price ?? 0n, ...held };
}

/** USD with eight decimals, rounded down. */
export const valueOf = (amount: bigint, { price, unit }: Priced): bigint => (amount * price) / unit;

/** `1.5 WETH`. */
export const amountInWords = (amount: bigint, { unit, symbol, asset }: Priced): string =>
  `${formatUnits(amount, unit.toString().length - 1)} ${symbol ?? asset}`;
