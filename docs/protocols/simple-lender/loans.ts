import { indexedIn, topicOf } from "../../../committee/chain/logs.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import type { PinnedReader } from "../../../committee/chain/chain-reader.ts";
import { readView, readViews } from "../../../committee/chain/views.ts";
import type { PriceOf } from "../../../committee/pool/last-prices.ts";
import { FREE_CALLS } from "../../../committee/pool/liquidators.ts";
import { askOracle } from "../../../committee/pool/oracle-views.ts";
import { usdOf } from "../../../committee/pool/reader.ts";
import type { Book, OpenPool, Priced, Survey } from "../../../committee/pool/reader.ts";
import { followSource } from "../../../committee/pool/source.ts";
import type { ValuedBook } from "../../../committee/pool/source.ts";
import { lenderAbi } from "./abi.ts";

const [UNIT, DOLLAR] = [10n ** 18n, 10n ** 8n];

/** Members sign this and the accounts, field by field. */
interface Terms {
  readonly base: Hex;
  readonly bonusBps: bigint;
  readonly totalDebt: bigint;
  readonly collaterals: readonly (Priced & { readonly thresholdBps: bigint })[];
}

/** A borrower has a loan of its own for each collateral. */
type Account = readonly { readonly place: number; readonly held: bigint; readonly owed: bigint }[];

/** `followSource` finds the borrowers, keeps them from block to block, and checks them against the total. */
export const openLoans: OpenPool = (deps) => {
  const { pool } = deps.config;
  const value = (book: Book<Terms, Account>, priceOf: PriceOf) => toPoolBook(pool, book, priceOf);
  return followSource({ id: pool, contract: pool, survey: (at) => survey(pool, at), value }, deps);
};

async function survey(pool: Hex, at: PinnedReader): Promise<Survey<Terms, Account>> {
  const lender = lenderAbi.at(pool);
  const [base, assets, bonusBps, totalDebt] = await readViews(
    [lender.base(), lender.assets(), lender.LIQUIDATION_BONUS_BPS(), lender.totalDebt()],
    at,
  );
  const readCollateral = async (asset: Hex) => {
    const { thresholdBps } = await readView(lender.termsOf(asset), at);
    return { asset, unit: UNIT, price: (await askOracle(lender.priceOf(asset), at)) ?? 0n, thresholdBps };
  };
  const events = { address: pool, topics: [topicOf(lenderAbi, "Changed")] };
  return {
    borrowing: events,
    changing: events,
    namedIn: indexedIn,
    readPool: async () => ({
      base,
      bonusBps,
      totalDebt,
      collaterals: await Promise.all(assets.map(readCollateral)),
    }),
    readAccount: async (user) => {
      const all = assets.map(async (asset, place) => {
        const [held, owed] = await readViews(
          [lender.collateralOf(user, asset), lender.debtOf(user, asset)],
          at,
        );
        return { place, held, owed };
      });
      const loans = (await Promise.all(all)).filter(({ owed }) => owed > 0n);
      return loans.length === 0 ? null : loans;
    },
    unnamed: (terms, accounts) => [
      [...accounts.values()].flat().reduce((left, { owed }) => left - owed, terms.totalDebt),
    ],
  };
}

function toPoolBook(pool: Hex, book: Book<Terms, Account>, priceOf: PriceOf): ValuedBook {
  const lent = { asset: book.pool.base, unit: UNIT, price: DOLLAR };
  const collaterals = book.pool.collaterals.map((one) => ({ ...one, price: priceOf(one.asset, one.price) }));
  const bonus = Number(book.pool.bonusBps) / 1e4;
  const loans = [...book.accounts].flatMap(([borrower, account]) =>
    account.map(({ place, held, owed }) => {
      const terms = collaterals[place] as (typeof collaterals)[number];
      const threshold = Number(terms.thresholdBps) / 1e4;
      return {
        borrower,
        collateral: [{ asset: place + 1, usd: usdOf(held, terms), threshold, bonus, gain: bonus }],
        debt: [{ asset: 0, usd: usdOf(owed, lent) }],
      };
    }),
  );
  return {
    assets: [lent, ...collaterals],
    loans,
    totalDebtUsd: usdOf(book.pool.totalDebt, lent),
    calls: FREE_CALLS,
    disagreeing: book.disagreeing,
    sources: new Map([[pool, book]]),
  };
}
