import { Interface } from "ethers";
import { NOBODY, topicOf } from "../chain/logs.ts";
import type { RawLog } from "../chain/logs.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import { toJson } from "../lib/json.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import { readOptionalViews, readViews, readWords, selectorOf, view } from "../market/views.ts";
import { FREE_CALLS } from "./liquidators.ts";
import { createBookReader, readPrice, usdOf } from "./reader.ts";
import type { Book, BookReader, OpenPool, Priced, Survey } from "./reader.ts";
import type { Loan } from "./loan.ts";

/**
 * A MetaMorpho vault's loans: everybody who owes one of the Morpho Blue markets that it may lend to. Each market has a book of
 * its own, so that one that the vault takes on is searched when it does.
 */
const ABI = new Interface([
  "event Borrow(bytes32 indexed id, address caller, address indexed onBehalf, address indexed receiver, uint256 assets, uint256 shares)",
  "event Liquidate(bytes32 indexed id, address indexed caller, address indexed borrower, uint256 repaidAssets, uint256 repaidShares, uint256 seizedAssets, uint256 badDebtAssets, uint256 badDebtShares)",
  "event Repay(bytes32 indexed id, address indexed caller, address indexed onBehalf, uint256 assets, uint256 shares)",
  "event SupplyCollateral(bytes32 indexed id, address indexed caller, address indexed onBehalf, uint256 assets)",
  "event WithdrawCollateral(bytes32 indexed id, address caller, address indexed onBehalf, address indexed receiver, uint256 assets)",
  "function MORPHO() view returns (address)",
  "function accrueInterest((address loanToken, address collateralToken, address oracle, address irm, uint256 lltv) params)",
  "function asset() view returns (address)",
  "function decimals() view returns (uint8)",
  "function idToMarketParams(bytes32 id) view returns (address loanToken, address collateralToken, address oracle, address irm, uint256 lltv)",
  "function market(bytes32 id) view returns (uint128, uint128, uint128 owedAssets, uint128 owedShares, uint128, uint128)",
  "function position(bytes32 id, address user) view returns (uint256 supplyShares, uint128 borrowShares, uint128 collateral)",
  "function price() view returns (uint256)",
  "function withdrawQueue(uint256 place) view returns (bytes32)",
]);

/** Most markets that a vault may have (MetaMorpho's ConstantsLib). */
const MOST_MARKETS = 30;
const WAD = 10n ** 18n;
/** Morpho's prices are loan tokens for collateral tokens, both in their smallest units, scaled by this. */
const PRICE_SCALE = 10n ** 36n;
/** Its SharesMathLib counts these as if they were in every market. */
const [VIRTUAL_ASSETS, VIRTUAL_SHARES] = [1n, 1_000_000n];
/** The incentive is 1 / (1 - 0.3 (1 - LLTV)), at most 1.15 (its ConstantsLib). */
const [CURSOR, MOST_INCENTIVE] = [0.3, 1.15];

interface Market {
  /** Prices in USD with eight decimals. */
  readonly loan: Priced;
  readonly collateral: Priced;
  readonly lltv: bigint;
  readonly owedAssets: bigint;
  readonly owedShares: bigint;
}

interface Position {
  readonly collateral: bigint;
  readonly shares: bigint;
}

export const openVault: OpenPool = ({ config, ...deps }) => {
  const readers = new Map<Hex, BookReader<Market, Position>>();
  return {
    async read(block, at) {
      const { morpho, loan, ids } = await readVault(config.pool, config.assets, at);
      const sources = new Map<Hex, Book<Market, Position>>();
      for (const id of ids) {
        const survey = (then: PinnedReader) => Promise.resolve(surveyMarket(morpho, id, loan, then));
        const fromBlock = BigInt(config.fromBlock);
        const reader = readers.get(id) ?? createBookReader({ ...deps, survey, fromBlock, pool: id });
        readers.set(id, reader);
        sources.set(id, await reader.read(block, at));
      }
      const books = [...sources.values()];
      const assets = new Map(
        [loan, ...books.map(({ pool }) => pool.collateral)].map((one) => [one.asset, one]),
      );
      const places = [...assets.keys()];
      return {
        assets: [...assets.values()],
        loans: books.flatMap((book) => loansOf(book, places.indexOf(book.pool.collateral.asset))),
        calls: FREE_CALLS,
        disagreeing: books.flatMap(({ disagreeing }) => disagreeing),
        sources,
      };
    },
  };
};

/** The markets that a vault may lend to, and what its asset is worth: a dollar where the configuration names no feed. */
async function readVault(
  vault: Hex,
  assets: Parameters<OpenPool>[0]["config"]["assets"],
  at: PinnedReader,
): Promise<{ readonly morpho: Hex; readonly loan: Priced; readonly ids: readonly Hex[] }> {
  const [morpho, token] = (await readViews([view(ABI, vault, "MORPHO"), view(ABI, vault, "asset")], at)) as [
    Hex,
    Hex,
  ];
  const places = Array.from({ length: MOST_MARKETS }, (_, place) =>
    view(ABI, vault, "withdrawQueue", [place]),
  );
  const queue = (await readOptionalViews(places, at)).filter((id) => id !== null) as Hex[];
  const params = await readViews(
    queue.map((id) => view(ABI, morpho, "idToMarketParams", [id])),
    at,
  );
  // What a vault keeps idle lies in a market without collateral.
  const ids = queue.filter((_, i) => (params[i] as { collateralToken: string }).collateralToken !== NOBODY);
  const asset = lowerHex(token);
  const feed = assets[asset]?.feed;
  const [decimals] = await readViews([view(ABI, token, "decimals")], at);
  const unit = 10n ** (decimals as bigint);
  const price = feed === undefined ? 10n ** 8n : await readPrice(feed, at);
  return { morpho, ids, loan: { asset, unit, price } };
}

const CHANGES = ["Borrow", "Liquidate", "Repay", "SupplyCollateral", "WithdrawCollateral"].map((event) =>
  topicOf(ABI, event),
);
const POSITION = selectorOf(ABI, "position");

function surveyMarket(morpho: Hex, id: Hex, loan: Priced, at: PinnedReader): Survey<Market, Position> {
  const readAccount = async (user: Hex): Promise<Position | null> => {
    const [, shares = 0n, collateral = 0n] = await readWords(morpho, POSITION, [id, user], at);
    return shares === 0n ? null : { collateral, shares };
  };
  return {
    borrowing: { address: morpho, topics: [topicOf(ABI, "Borrow"), id] },
    changing: { address: morpho, topics: [CHANGES, id] },
    namedIn: ({ topics }: RawLog) => topics.slice(2).map((word) => lowerHex(`0x${word.slice(-40)}`)),
    readAccount,
    agrees: async (_, user, account) => toJson(await readAccount(user)) === toJson(account),
    readPool: () => readMarket(morpho, id, loan, at),
  };
}

async function readMarket(morpho: Hex, id: Hex, loan: Priced, at: PinnedReader): Promise<Market> {
  const [params] = (await readViews([view(ABI, morpho, "idToMarketParams", [id])], at)) as [
    { collateralToken: Hex; oracle: Hex; lltv: bigint; toArray: () => unknown[] },
  ];
  const [, totals, price, decimals] = (await readViews(
    [
      // In the same call the market's totals have the interest up to the block.
      view(ABI, morpho, "accrueInterest", [params.toArray()]),
      view(ABI, morpho, "market", [id]),
      view(ABI, params.oracle, "price"),
      view(ABI, params.collateralToken, "decimals"),
    ],
    at,
  )) as [unknown, { owedAssets: bigint; owedShares: bigint }, bigint, bigint];
  const unit = 10n ** decimals;
  const collateral = {
    asset: lowerHex(params.collateralToken),
    unit,
    price: (price * unit * loan.price) / PRICE_SCALE / loan.unit,
  };
  const { owedAssets, owedShares } = totals;
  return { loan, collateral, lltv: params.lltv, owedAssets, owedShares };
}

/** @param place the collateral's among the vault's assets; the asset that is owed is the first */
function loansOf({ pool, accounts }: Book<Market, Position>, place: number): Loan[] {
  const threshold = Number(pool.lltv) / Number(WAD);
  const incentive = Math.min(MOST_INCENTIVE, 1 / (1 - CURSOR * (1 - threshold)));
  return [...accounts].map(([borrower, { collateral, shares }]) => {
    const owed = (shares * (pool.owedAssets + VIRTUAL_ASSETS)) / (pool.owedShares + VIRTUAL_SHARES);
    return {
      borrower,
      collateral: [
        {
          asset: place,
          usd: usdOf(collateral, pool.collateral),
          threshold,
          bonus: incentive,
          gain: incentive,
        },
      ],
      debt: [{ asset: 0, usd: usdOf(owed, pool.loan) }],
    };
  });
}
