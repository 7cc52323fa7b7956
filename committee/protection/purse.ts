import { formatUnits } from "ethers";
import { deleveragerAbi } from "../lib/abi.ts";
import { BreakwaterError } from "../lib/errors.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import { contractAt, readOptionalViews, view } from "../market/views.ts";
import { decodeConfiguration } from "../pool/aave-survey.ts";
import { askOracle } from "../pool/oracle-views.ts";
import type { Priced } from "../pool/reader.ts";
import { createNamer } from "../pool/symbols.ts";
import { aaveAbi } from "./contract.ts";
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
  const views = ["pool", "provider", "borrowerCount"].map((name) => view(deleveragerAbi, deleverager, name));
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
      contractAt(aaveAbi, served.pool, at)<bigint>("getReservesCount"),
      contractAt(aaveAbi, served.provider, at)<Hex>("getPriceOracle"),
    ]);
    const [unit, ...stocks] = await Promise.all([
      contractAt(aaveAbi, oracle, at)<bigint>("BASE_CURRENCY_UNIT"),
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
  const ask = contractAt(aaveAbi, pool, at);
  const asset = lowerHex(await ask<string>("getReserveAddressById", id));
  const [configuration, aToken, price] = await Promise.all([
    ask<bigint>("getConfiguration", asset),
    ask<Hex>("getReserveAToken", asset),
    askOracle<bigint>(view(aaveAbi, oracle, "getAssetPrice", [asset]), at),
  ]);
  const views = [
    view(aaveAbi, asset, "balanceOf", [account]),
    view(aaveAbi, asset, "allowance", [account, deleverager]),
    view(aaveAbi, aToken, "balanceOf", [account]),
  ];
  const [balance, allowance, supplied] = (await readOptionalViews(views, at)) as readonly (bigint | null)[];
  const { unit } = decodeConfiguration(configuration);
  const held = { balance: balance ?? 0n, allowance: allowance ?? 0n, supplied: supplied ?? 0n };
  return { id, asset, unit, price: price ?? 0n, ...held };
}

/** USD with eight decimals, rounded down. */
export const valueOf = (amount: bigint, { price, unit }: Priced): bigint => (amount * price) / unit;

/** `1.5 WETH`. */
export const amountInWords = (amount: bigint, { unit, symbol, asset }: Priced): string =>
  `${formatUnits(amount, unit.toString().length - 1)} ${symbol ?? asset}`;
