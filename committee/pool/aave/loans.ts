import { NOBODY, indexedIn, topicOf } from "../../chain/logs.ts";
import type { Hex } from "../../lib/hex.ts";
import type { PinnedReader } from "../../market/chain-reader.ts";
import { readOptionalView, readView, readViews } from "../../market/views.ts";
import { decodeConfiguration, poolAbi, priceOracleAbi, providerAbi, scaledTokenAbi } from "./abi.ts";
import { accountData, loansOf, totalDebtUsd } from "./accounts.ts";
import type { AaveBook, AaveTotals, Account, EMode, Reserve } from "./accounts.ts";
import { AS_SAID } from "../last-prices.ts";
import type { PriceOf } from "../last-prices.ts";
import { AAVE_CALLS } from "../liquidators.ts";
import { askOracle } from "../oracle-views.ts";
import type { OpenPool, Survey } from "../reader.ts";
import { followSource } from "../source.ts";
import type { ValuedBook } from "../source.ts";

const TRANSFER = topicOf(scaledTokenAbi, "Transfer");
/** Events of a pool and its tokens that change what an account's health factor is made of. */
const CHANGES = [
  TRANSFER,
  ...["ReserveUsedAsCollateralDisabled", "ReserveUsedAsCollateralEnabled", "UserEModeSet"].map((event) =>
    topicOf(poolAbi, event),
  ),
];

export const openAave: OpenPool = (deps) => {
  const { pool } = deps.config;
  const value = (book: AaveBook, priceOf: PriceOf) => toPoolBook(pool, book, priceOf);
  return followSource({ id: pool, contract: pool, survey: (at) => surveyAave(pool, at), value }, deps);
};

export function toPoolBook(pool: Hex, book: AaveBook, priceOf = AS_SAID): ValuedBook {
  const reserves = book.pool.reserves.map((one) => ({ ...one, price: priceOf(one.asset, one.price) }));
  const priced = { ...book.pool, reserves };
  return {
    assets: reserves,
    loans: loansOf(priced, book.accounts),
    totalDebtUsd: totalDebtUsd(priced),
    calls: AAVE_CALLS,
    disagreeing: book.disagreeing,
    sources: new Map([[pool, book]]),
  };
}

export async function surveyAave(pool: Hex, at: PinnedReader): Promise<Survey<AaveTotals, Account>> {
  const found = await readReserves(pool, at);
  const [reserves, tokens] = [found.map(({ reserve }) => reserve), found.map(({ token }) => token)];
  // A reserve that was dropped keeps its id, and has no tokens.
  const listed = tokens.filter(({ owed }) => owed !== NOBODY);
  const readAccount = accountReaderOf(pool, tokens, at);
  const readTotal = async ({ owed }: Tokens) =>
    owed === NOBODY ? 0n : readView(scaledTokenAbi.at(owed).scaledTotalSupply(), at);
  return {
    borrowing: { address: listed.map(({ owed }) => owed), topics: [[TRANSFER]] },
    changing: {
      address: [pool, ...listed.flatMap(({ supplied, owed }) => [supplied, owed])],
      topics: [CHANGES],
    },
    namedIn: indexedIn,
    readAccount,
    readPool: async (accounts) => {
      const [eModes, owed] = await Promise.all([
        readEModes(pool, accounts, at),
        Promise.all(tokens.map(readTotal)),
      ]);
      return { reserves, eModes, owed };
    },
    agrees: async (rules, user, account) => {
      // The pool reverts for an account that it cannot value.
      if ([...account.collateral, ...account.debt].some(({ reserve }) => reserves[reserve]?.price === 0n))
        return true;
      const said = await readOptionalView(poolAbi.at(pool).getUserAccountData(user), at);
      const { collateral, debt, health } = accountData(rules, account);
      return collateral === said?.collateral && debt === said.debt && health === said.health;
    },
    unnamed: ({ owed }, accounts) => {
      const left = [...owed];
      for (const { debt } of accounts.values())
        for (const { reserve, scaled } of debt) left[reserve] = (left[reserve] ?? 0n) - scaled;
      return left;
    },
  };
}

interface Tokens {
  readonly supplied: Hex;
  readonly owed: Hex;
}

/** By reserve id. */
async function readReserves(
  address: Hex,
  at: PinnedReader,
): Promise<readonly { readonly reserve: Reserve; readonly token: Tokens }[]> {
  const pool = poolAbi.at(address);
  const [count, provider] = await readViews([pool.getReservesCount(), pool.ADDRESSES_PROVIDER()], at);
  const ids = Array.from({ length: Number(count) }, (_, id) => pool.getReserveAddressById(id));
  const [oracle, ...assets] = await readViews([providerAbi.at(provider).getPriceOracle(), ...ids], at);
  const readings = assets.map(async (asset) => {
    const views = [
      pool.getConfiguration(asset),
      pool.getReserveNormalizedIncome(asset),
      pool.getReserveNormalizedVariableDebt(asset),
      pool.getReserveAToken(asset),
      pool.getReserveVariableDebtToken(asset),
    ] as const;
    const [[configuration, liquidityIndex, borrowIndex, supplied, owed], price] = await Promise.all([
      readViews(views, at),
      askOracle(priceOracleAbi.at(oracle).getAssetPrice(asset), at),
    ]);
    // Members sign these fields, in this order.
    const reserve = { asset, ...termsIn(configuration), liquidityIndex, borrowIndex, price: price ?? 0n };
    return { reserve, token: { supplied, owed } };
  });
  return Promise.all(readings);
}

/** What a liquidation depends on, of a reserve's packed configuration. */
export function termsIn(packed: bigint): Pick<Reserve, "thresholdBps" | "bonusBps" | "unit" | "feeBps"> {
  const { threshold, bonus, decimals, liquidationFee } = decodeConfiguration(packed);
  return { thresholdBps: threshold, bonusBps: bonus, unit: 10n ** decimals, feeBps: liquidationFee };
}

/** Reads what an account holds and owes; null for one without debt. */
function accountReaderOf(address: Hex, tokens: readonly Tokens[], at: PinnedReader) {
  const pool = poolAbi.at(address);
  return async (user: Hex): Promise<Account | null> => {
    const [bitmap, eMode] = await readViews([pool.getUserConfiguration(user), pool.getUserEMode(user)], at);
    /** Two bits for each reserve, the lower for debt. */
    const balancesOf = (side: keyof Tokens) =>
      tokens.flatMap((token, reserve) => {
        const bit = BigInt(2 * reserve + (side === "owed" ? 0 : 1));
        return (bitmap >> bit) % 2n === 1n ? { reserve, token: token[side] } : [];
      });
    const readScaled = (balances: ReturnType<typeof balancesOf>) =>
      Promise.all(
        balances.map(async ({ reserve, token }) => ({
          reserve,
          scaled: await readView(scaledTokenAbi.at(token).scaledBalanceOf(user), at),
        })),
      );
    const owed = balancesOf("owed");
    if (owed.length === 0) return null;
    const [collateral, debt] = await Promise.all([readScaled(balancesOf("supplied")), readScaled(owed)]);
    return { eMode: Number(eMode), collateral, debt };
  };
}

async function readEModes(
  pool: Hex,
  accounts: ReadonlyMap<Hex, Account>,
  at: PinnedReader,
): Promise<ReadonlyMap<number, EMode>> {
  const used = [...new Set([...accounts.values()].map(({ eMode }) => eMode))].filter((id) => id !== 0);
  const readings = used
    .sort((a, b) => a - b)
    .map(async (id): Promise<[number, EMode]> => {
      const { getEModeCategoryCollateralConfig: termsOf, getEModeCategoryCollateralBitmap: bitmapOf } =
        poolAbi.at(pool);
      const [{ threshold, bonus }, collateral] = await readViews([termsOf(id), bitmapOf(id)], at);
      return [id, { thresholdBps: threshold, bonusBps: bonus, collateral }];
    });
  return new Map(await Promise.all(readings));
}
