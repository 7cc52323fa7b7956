import { NOBODY, indexedIn, topicOf } from "../../chain/logs.ts";
import type { Hex } from "../../lib/hex.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalViews, readView, readViews } from "../../chain/views.ts";
import type { PriceOf } from "../last-prices.ts";
import { FREE_CALLS } from "../liquidators.ts";
import { askOracle, readPrice } from "../oracle-views.ts";
import { usdOf } from "../reader.ts";
import type { Book, OpenPool, Priced, Survey } from "../reader.ts";
import type { Held } from "../loan.ts";
import { followSource } from "../source.ts";
import type { ValuedBook } from "../source.ts";
import { cometAbi } from "./abi.ts";

/** Nobody owes who has not had collateral. */
const BORROWING = ["SupplyCollateral", "TransferCollateral"].map((event) => topicOf(cometAbi, event));
const CHANGES = ["AbsorbDebt", "Supply", "Transfer", "Withdraw", "WithdrawCollateral"].map((event) =>
  topicOf(cometAbi, event),
);

const INDEX_SCALE = 10n ** 15n;
const FACTOR_SCALE = 10n ** 18n;

interface Collateral extends Priced {
  /** Both with 18 decimals: the loan to value at which an account is absorbed, and the share of the price that buyers pay. */
  readonly liquidateFactor: bigint;
  readonly saleFactor: bigint;
}

/** A market's assets, at the prices of its own feeds, 0 where one fails. Some markets count in ether. */
interface Terms {
  readonly base: Priced;
  /** What the feed says that the configuration names for the base; null where it names none. */
  readonly baseUsd: bigint | null;
  readonly collateral: readonly Collateral[];
}

interface Market extends Terms {
  readonly borrowIndex: bigint;
  /** All debt, before interest. */
  readonly principal: bigint;
}

interface Account {
  /** Debt before interest. */
  readonly principal: bigint;
  /** By the market's collaterals. */
  readonly held: readonly bigint[];
}

export const openComet: OpenPool = (deps) => {
  const { pool, assets } = deps.config;
  const survey = async (at: PinnedReader) => {
    const terms = await readTerms(pool, at);
    const feed = assets[terms.base.asset]?.feed;
    const baseUsd = feed === undefined ? null : await readPrice(feed, at);
    return surveyMarket(pool, { ...terms, baseUsd }, at);
  };
  const value = (book: Book<Market, Account>, priceOf: PriceOf) => toPoolBook(pool, book, priceOf);
  return followSource({ id: pool, contract: pool, survey, value }, deps);
};

async function readTerms(pool: Hex, at: PinnedReader): Promise<Omit<Terms, "baseUsd">> {
  const comet = cometAbi.at(pool);
  const [asset, feed, unit, storeFront, count] = await readViews(
    [
      comet.baseToken(),
      comet.baseTokenPriceFeed(),
      comet.baseScale(),
      comet.storeFrontPriceFactor(),
      comet.numAssets(),
    ],
    at,
  );
  const readPriceOf = async (priceFeed: Hex) => (await askOracle(comet.getPrice(priceFeed), at)) ?? 0n;
  const readCollateral = async (place: number): Promise<Collateral> => {
    const info = await readView(comet.getAssetInfo(place), at);
    return {
      asset: info.asset,
      unit: info.scale,
      price: await readPriceOf(info.priceFeed),
      liquidateFactor: info.liquidateFactor,
      saleFactor: FACTOR_SCALE - (storeFront * (FACTOR_SCALE - info.liquidationFactor)) / FACTOR_SCALE,
    };
  };
  const places = Array.from({ length: Number(count) }, (_, place) => place);
  return {
    base: { asset, unit, price: await readPriceOf(feed) },
    collateral: await Promise.all(places.map(readCollateral)),
  };
}

function surveyMarket(pool: Hex, terms: Terms, at: PinnedReader): Survey<Market, Account> {
  const comet = cometAbi.at(pool);
  // In the same call the market's answers have the interest up to the block.
  const accrue = comet.accrueAccount(NOBODY);
  const readAccount = async (user: Hex): Promise<Account | null> => {
    const { principal: balance, assetsIn, moreAssetsIn } = await readView(comet.userBasic(user), at);
    const principal = -balance;
    if (principal <= 0n) return null;
    const bitmap = assetsIn | (moreAssetsIn << 16n);
    const balances = terms.collateral.map(async ({ asset }, id) => {
      if ((bitmap >> BigInt(id)) % 2n === 0n) return 0n;
      return readView(comet.collateralBalanceOf(user, asset), at);
    });
    return { principal, held: await Promise.all(balances) };
  };
  return {
    borrowing: { address: pool, topics: [BORROWING] },
    changing: { address: pool, topics: [[...BORROWING, ...CHANGES]] },
    namedIn: indexedIn,
    readAccount,
    readPool: async () => {
      const [, totals] = await readViews([accrue, comet.totalsBasic()], at);
      return { ...terms, borrowIndex: totals.baseBorrowIndex, principal: totals.totalBorrowBase };
    },
    agrees: async (market, user, account) => {
      // The market reverts for an account that it cannot value.
      const prices = [market.base, ...market.collateral.filter((_, id) => (account.held[id] ?? 0n) > 0n)];
      if (prices.some(({ price }) => price === 0n)) return true;
      const questions = [accrue, comet.borrowBalanceOf(user), comet.isLiquidatable(user)] as const;
      const [, owed, isDue] = await readOptionalViews(questions, at);
      return owed === owedBy(account, market) && isDue === isLiquidatable(account, market);
    },
    // No event names a borrower who transfers what he borrows.
    unnamed: (market, accounts) => [
      [...accounts.values()].reduce((left, { principal }) => left - principal, market.principal),
    ],
  };
}

const owedBy = ({ principal }: Pick<Account, "principal">, { borrowIndex }: Market): bigint =>
  (principal * borrowIndex) / INDEX_SCALE;

/** As the market itself decides, with its rounding. */
function isLiquidatable(account: Account, market: Market): boolean {
  const { base, collateral } = market;
  const covered = collateral.reduce((sum, { price, unit, liquidateFactor }, id) => {
    const value = ((account.held[id] ?? 0n) * price) / unit;
    return sum + (value * liquidateFactor) / FACTOR_SCALE;
  }, 0n);
  return covered < (owedBy(account, market) * base.price) / base.unit;
}

/**
 * A market absorbs a whole account: its reserves repay the debt, take the collateral, and sell it below its price to anybody.
 * In the simulation the buyers are the liquidators, and what they pay repays the debt: what is written off is what the
 * reserves lose. Collateral beyond the debt stays the borrower's there; the market takes it too and credits him for it.
 */
function toPoolBook(pool: Hex, book: Book<Market, Account>, priceOf: PriceOf): ValuedBook {
  const { collateral } = book.pool;
  const [owed, ...sold] = inUsd(book.pool, priceOf);
  const heldBy = ({ held }: Account): Held[] =>
    sold.flatMap((one, id) => {
      const amount = held[id] ?? 0n;
      const terms = collateral[id];
      if (amount === 0n || terms === undefined) return [];
      const bonus = Number(FACTOR_SCALE) / Number(terms.saleFactor);
      const threshold = Number(terms.liquidateFactor) / Number(FACTOR_SCALE);
      return { asset: id + 1, usd: usdOf(amount, one), threshold, bonus, gain: bonus };
    });
  return {
    assets: [owed, ...sold],
    loans: [...book.accounts].map(([borrower, account]) => ({
      borrower,
      collateral: heldBy(account),
      debt: [{ asset: 0, usd: usdOf(owedBy(account, book.pool), owed) }],
    })),
    totalDebtUsd: usdOf(owedBy(book.pool, book.pool), owed),
    calls: FREE_CALLS,
    disagreeing: book.disagreeing,
    sources: new Map([[pool, book]]),
  };
}

/** The base, then the collaterals. Without a feed for the base, the market is taken to count in dollars. */
function inUsd({ base, baseUsd, collateral }: Terms, priceOf: PriceOf): readonly [Priced, ...Priced[]] {
  const own = ({ asset, unit, price }: Priced): Priced => ({ asset, unit, price: priceOf(asset, price) });
  const [owed, sold] = [own(base), collateral.map(own)];
  if (baseUsd === null) return [owed, ...sold];
  const usd = priceOf(base.asset, baseUsd, "feed");
  const convert = (one: Priced): Priced => ({
    ...one,
    price: owed.price === 0n ? 0n : (one.price * usd) / owed.price,
  });
  return [{ ...owed, price: usd }, ...sold.map(convert)];
}
