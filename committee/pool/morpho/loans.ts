import { topicOf } from "../../chain/logs.ts";
import type { RawLog } from "../../chain/logs.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import { MarketError } from "../../chain/chain-reader.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalView, readView, readViews } from "../../chain/views.ts";
import type { PriceOf } from "../last-prices.ts";
import { FREE_CALLS } from "../liquidators.ts";
import { askOracle, readPrice } from "../oracle-views.ts";
import { Past } from "../past.ts";
import { usdOf } from "../reader.ts";
import type { Book, OpenPool, PoolBook, PoolDeps, Priced, Survey } from "../reader.ts";
import { followSource } from "../source.ts";
import type { SourceReader, ValuedBook } from "../source.ts";
import { blueAbi, marketOracleAbi, PRICE_SCALE } from "./abi.ts";
import { readVault } from "./vault.ts";
import type { Vault } from "./vault.ts";
import { readShares } from "./share.ts";
import { shareSearch } from "./shared-search.ts";

const WAD = 10n ** 18n;

/** Its SharesMathLib counts these as if they were in every market. */
const [VIRTUAL_ASSETS, VIRTUAL_SHARES] = [1n, 1_000_000n];
/** Its liquidation incentive, with the cursor and the cap of its ConstantsLib. */
export const bonusOf = (lltv: number): number => Math.min(1.15, 1 / (1 - 0.3 * (1 - lltv)));

interface Market {
  /** Its price is in USD with eight decimals, 0 where its feed fails. */
  readonly loan: Priced;
  /** Its price is the oracle's, 0 where that fails. */
  readonly collateral: Priced;
  readonly lltv: bigint;
  readonly owedAssets: bigint;
  readonly owedShares: bigint;
}

interface Position {
  readonly collateral: bigint;
  readonly shares: bigint;
}

/**
 * A Morpho vault's loans: everybody who owes one of the Morpho Blue markets that it may lend to. Each market has a book of
 * its own, so that one that the vault takes on is searched when it does.
 */
export const openVault: OpenPool = (deps) => {
  const { config, rpc } = deps;
  const readers = new Map<Hex, SourceReader>();
  const shared = shareSearch(deps);
  let searched: readonly Hex[] = [];
  const follow = (morpho: Hex, token: Hex, id: Hex): SourceReader => {
    const survey = (at: PinnedReader) =>
      Promise.resolve(surveyMarket(morpho, id, searched, () => readLent(token, config, at), at));
    const value = (book: Book<Market, Position>, priceOf: PriceOf) => toPoolBook(id, book, priceOf);
    return followSource({ id, contract: morpho, survey, value }, shared.deps);
  };
  return {
    async readBorrower(borrower, at) {
      const { morpho, token, markets } = await requireVault(config.pool, at);
      const ids = markets.map(({ id }) => id);
      for (const id of ids) if (!readers.has(id)) readers.set(id, follow(morpho, token, id));
      const books = ids.map(async (id) => (await readers.get(id)?.readBorrower(borrower, at)) ?? []);
      return (await Promise.all(books)).flat();
    },
    async read(block, at) {
      const vault = await requireVault(config.pool, at);
      const { morpho, token } = vault;
      const shares = await readShares(vault, block, rpc, at);
      const past = new Past(rpc, block, at);
      const markets: SharedBook[] = [];
      // A node follows a market in which the vault has nothing too, so that no search holds up the round in which it lends there.
      const followed = vault.markets
        .map(({ id }, place) => ({ id, share: shares[place] ?? 0 }))
        .filter(({ share }) => deps.search === undefined || share !== 0);
      searched = followed.map(({ id }) => id);

      try {
        for (const { id, share } of followed) {
          const reader = readers.get(id) ?? follow(morpho, token, id);
          readers.set(id, reader);
          markets.push({ ...(await reader.read(block, at, past)), share });
        }
      } finally {
        shared.forget();
      }

      const [first] = markets.toSorted((a, b) => b.share - a.share);
      return joinMarkets(first?.assets[0] ?? (await readLent(token, config, at)), markets, vault);
    },
  };
};

type SharedBook = ValuedBook & { readonly share: number };

/** The vault's book: of each market its share. A market in which it has none gives only the name of its collateral. */
function joinMarkets(lent: Priced, markets: readonly SharedBook[], { unread }: Vault): PoolBook {
  const own = markets.filter(({ share }) => share > 0);
  const collateralOf = ({ assets }: SharedBook) => assets[1] as Priced;
  // Markets of one collateral have oracles of their own. One that fails gets a place apart, so that its loans show as unpriced.
  const isSame = (a: Priced, b: Priced) => a.asset === b.asset && (a.price === 0n) === (b.price === 0n);
  const assets = [lent];
  for (const market of markets) {
    const { asset } = collateralOf(market);
    const inUse = own.map(collateralOf).filter((one) => one.asset === asset);
    const best = inUse.find(({ price }) => price > 0n) ?? inUse[0] ?? collateralOf(market);
    if (!assets.slice(1).some((one) => one.asset === asset)) assets.push(best);
  }
  const loans = own.flatMap((market) => {
    const collateral = collateralOf(market);
    const known = assets.findLastIndex((one) => isSame(one, collateral));
    const asset = known > 0 ? known : assets.push(collateral) - 1;
    const { share } = market;
    return market.loans.map((loan) => ({
      ...loan,
      share,
      collateral: loan.collateral.map((held) => ({ ...held, asset })),
    }));
  });
  return {
    assets,
    loans,
    totalDebtUsd: own.reduce((sum, { share, totalDebtUsd }) => sum + share * totalDebtUsd, 0),
    doubts: [
      ...new Set(own.flatMap(({ doubts = [] }) => doubts)),
      ...unread.map((adapter) => `The vault also lends through ${adapter}, whose loans cannot be read.`),
    ],
    calls: FREE_CALLS,
    disagreeing: own.flatMap(({ disagreeing }) => disagreeing),
    sources: new Map(own.flatMap(({ sources }) => [...sources])),
  };
}

async function requireVault(pool: Hex, at: PinnedReader): Promise<Vault> {
  const vault = await readVault(pool, at);
  if (vault !== null) return vault;
  const message = `${pool} does not answer as a Morpho vault: check the addresses in the configuration.`;
  throw new MarketError("CALL_FAILED", message, { target: pool });
}

/** What the token that is lent is worth: a dollar where the configuration names no feed. */
async function readLent(asset: Hex, { assets }: PoolDeps["config"], at: PinnedReader): Promise<Priced> {
  const feed = assets[asset]?.feed;
  const [decimals, price] = await Promise.all([
    readView(tokenAbi.at(asset).decimals(), at),
    feed === undefined ? 10n ** 8n : readPrice(feed, at),
  ]);
  return { asset, unit: 10n ** decimals, price };
}

const CHANGES = ["Borrow", "Liquidate", "Repay", "SupplyCollateral", "WithdrawCollateral"].map((event) =>
  topicOf(blueAbi, event),
);

function surveyMarket(
  morpho: Hex,
  id: Hex,
  searched: readonly Hex[],
  readLoan: () => Promise<Priced>,
  at: PinnedReader,
): Survey<Market, Position> {
  const blue = blueAbi.at(morpho);
  const ids = searched.includes(id) ? searched : [id];
  return {
    borrowing: { address: morpho, topics: [topicOf(blueAbi, "Borrow"), ids] },
    changing: { address: morpho, topics: [CHANGES, ids] },
    namedIn: ({ topics: [, market, ...accounts] }: RawLog) =>
      market === id ? accounts.map((word) => lowerHex(`0x${word.slice(-40)}`)) : [],
    readAccount: async (user) => {
      const { owedShares: shares, collateral } = await readView(blue.position(id, user), at);
      return shares === 0n ? null : { collateral, shares };
    },
    readPool: async () => {
      const [loan, market] = await Promise.all([readLoan(), readMarket(morpho, id, at)]);
      return { loan, ...market };
    },
    unnamed: ({ owedShares }, accounts) => [
      [...accounts.values()].reduce((left, { shares }) => left - shares, owedShares),
    ],
  };
}

async function readMarket(morpho: Hex, id: Hex, at: PinnedReader): Promise<Omit<Market, "loan">> {
  const blue = blueAbi.at(morpho);
  const params = await readView(blue.idToMarketParams(id), at);
  const [[, { owedAssets, owedShares }], price, decimals] = await Promise.all([
    // In the same call the market's totals have the interest up to the block.
    readViews([blue.accrueInterest(params), blue.market(id)], at),
    askOracle(marketOracleAbi.at(params.oracle).price(), at),
    readOptionalView(tokenAbi.at(params.collateralToken).decimals(), at),
  ]);
  // The oracle prices the smallest unit, so no value depends on the decimals.
  const collateral = {
    asset: params.collateralToken,
    unit: 10n ** BigInt.asUintN(8, decimals ?? 18n),
    price: price ?? 0n,
  };
  return { collateral, lltv: params.lltv, owedAssets, owedShares };
}

/** One market by itself: the asset that is owed is the first, its collateral the second. */
function toPoolBook(id: Hex, book: Book<Market, Position>, priceOf: PriceOf): ValuedBook {
  const { loan, collateral, lltv, owedAssets, owedShares } = book.pool;
  const lent = { ...loan, price: priceOf(loan.asset, loan.price) };
  const inLent = priceOf(collateral.asset, collateral.price, "oracle");
  const held = { ...collateral, price: (inLent * collateral.unit * lent.price) / PRICE_SCALE / lent.unit };
  const threshold = Number(lltv) / Number(WAD);
  const bonus = bonusOf(threshold);
  const owedFor = (shares: bigint): number =>
    usdOf((shares * (owedAssets + VIRTUAL_ASSETS)) / (owedShares + VIRTUAL_SHARES), lent);
  return {
    assets: [lent, held],
    loans: [...book.accounts].map(([borrower, position]) => ({
      borrower,
      collateral: [{ asset: 1, usd: usdOf(position.collateral, held), threshold, bonus, gain: bonus }],
      debt: [{ asset: 0, usd: owedFor(position.shares) }],
    })),
    totalDebtUsd: owedFor(owedShares),
    calls: FREE_CALLS,
    disagreeing: book.disagreeing,
    sources: new Map([[id, book]]),
  };
}
