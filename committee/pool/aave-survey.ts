import { Interface } from "ethers";
import { NOBODY, indexedIn, topicOf } from "../chain/logs.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import { readOptionalViews, readViews, readWords, selectorOf, view } from "../market/views.ts";
import { accountData, loansOf, totalDebtUsd } from "./aave.ts";
import type { AaveBook, AaveTotals, Account, AccountData, EMode, Reserve } from "./aave.ts";
import { AS_SAID } from "./last-prices.ts";
import type { PriceOf } from "./last-prices.ts";
import { AAVE_CALLS } from "./liquidators.ts";
import { askOracle } from "./oracle-views.ts";
import type { OpenPool, Survey } from "./reader.ts";
import { followSource } from "./source.ts";
import type { ValuedBook } from "./source.ts";

/** What is read of Aave v3, its oracle and its tokens; v3.6 and v3.7 answer it. */
const ABI = new Interface([
  "event ReserveUsedAsCollateralDisabled(address indexed reserve, address indexed user)",
  "event ReserveUsedAsCollateralEnabled(address indexed reserve, address indexed user)",
  "event Transfer(address indexed from, address indexed to, uint256 value)",
  "event UserEModeSet(address indexed user, uint8 categoryId)",
  "function ADDRESSES_PROVIDER() view returns (address)",
  "function getAssetPrice(address asset) view returns (uint256)",
  "function getConfiguration(address asset) view returns (uint256)",
  "function getEModeCategoryCollateralBitmap(uint8 id) view returns (uint128)",
  "function getEModeCategoryCollateralConfig(uint8 id) view returns (uint16 ltv, uint16 liquidationThreshold, uint16 liquidationBonus)",
  "function getPriceOracle() view returns (address)",
  "function getReserveAToken(address asset) view returns (address)",
  "function getReserveAddressById(uint16 id) view returns (address)",
  "function getReserveNormalizedIncome(address asset) view returns (uint256)",
  "function getReserveNormalizedVariableDebt(address asset) view returns (uint256)",
  "function getReserveVariableDebtToken(address asset) view returns (address)",
  "function getReservesCount() view returns (uint256)",
  "function getUserAccountData(address user) view returns (uint256 collateral, uint256 debt, uint256, uint256, uint256, uint256 health)",
  "function getUserConfiguration(address user) view returns (uint256)",
  "function getUserEMode(address user) view returns (uint256)",
  "function scaledBalanceOf(address user) view returns (uint256)",
  "function scaledTotalSupply() view returns (uint256)",
]);

const TRANSFER = topicOf(ABI, "Transfer");
/** Events of a pool and its tokens that change what an account's health factor is made of. */
const CHANGES = [
  TRANSFER,
  ...["ReserveUsedAsCollateralDisabled", "ReserveUsedAsCollateralEnabled", "UserEModeSet"].map((event) =>
    topicOf(ABI, event),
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
  const readTotal = async ({ owed }: Tokens) =>
    owed === NOBODY ? 0n : ((await readWords(owed, TOTAL, [], at))[0] ?? 0n);
  return {
    borrowing: { address: listed.map(({ owed }) => owed), topics: [[TRANSFER]] },
    changing: {
      address: [pool, ...listed.flatMap(({ supplied, owed }) => [supplied, owed])],
      topics: [CHANGES],
    },
    namedIn: indexedIn,
    readAccount: (user) => readAccount(pool, tokens, user, at),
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
      const [said] = (await readOptionalViews([view(ABI, pool, "getUserAccountData", [user])], at)) as [
        AccountData | null,
      ];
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
  pool: Hex,
  at: PinnedReader,
): Promise<readonly { readonly reserve: Reserve; readonly token: Tokens }[]> {
  const ofPool = (name: string, ...args: unknown[]) => view(ABI, pool, name, args);
  const [count, provider] = await readViews([ofPool("getReservesCount"), ofPool("ADDRESSES_PROVIDER")], at);
  const ids = Array.from({ length: Number(count) }, (_, id) => ofPool("getReserveAddressById", id));
  const [oracle, ...assets] = (await readViews(
    [view(ABI, provider as Hex, "getPriceOracle"), ...ids],
    at,
  )) as [Hex, ...Hex[]];
  const readings = assets.map(async (asset) => {
    const views = [
      ofPool("getConfiguration", asset),
      ofPool("getReserveNormalizedIncome", asset),
      ofPool("getReserveNormalizedVariableDebt", asset),
      ofPool("getReserveAToken", asset),
      ofPool("getReserveVariableDebtToken", asset),
    ];
    const [answers, said] = (await Promise.all([
      readViews(views, at),
      askOracle(view(ABI, oracle, "getAssetPrice", [asset]), at),
    ])) as [[bigint, bigint, bigint, Hex, Hex], bigint | null];
    const [configuration, liquidityIndex, borrowIndex, supplied, owed] = answers;
    const terms = decodeConfiguration(configuration);
    return {
      reserve: { asset: lowerHex(asset), ...terms, liquidityIndex, borrowIndex, price: said ?? 0n },
      token: { supplied: lowerHex(supplied), owed: lowerHex(owed) },
    };
  });
  return Promise.all(readings);
}

/** Aave's packed configuration (ReserveConfiguration.sol): the first bit of each field, and how many it has. */
export function decodeConfiguration(
  packed: bigint,
): Pick<Reserve, "thresholdBps" | "bonusBps" | "unit" | "feeBps"> {
  const field = (first: bigint, bits: number): bigint => BigInt.asUintN(bits, packed >> first);
  return {
    thresholdBps: field(16n, 16),
    bonusBps: field(32n, 16),
    unit: 10n ** field(48n, 8),
    feeBps: field(152n, 16),
  };
}

const [CONFIGURATION, EMODE, BALANCE, TOTAL] = [
  selectorOf(ABI, "getUserConfiguration"),
  selectorOf(ABI, "getUserEMode"),
  selectorOf(ABI, "scaledBalanceOf"),
  selectorOf(ABI, "scaledTotalSupply"),
];

/** What an account holds and owes; null for one without debt. */
async function readAccount(
  pool: Hex,
  tokens: readonly Tokens[],
  user: Hex,
  at: PinnedReader,
): Promise<Account | null> {
  const heads = [readWords(pool, CONFIGURATION, [user], at), readWords(pool, EMODE, [user], at)];
  const [[bitmap = 0n] = [], [eMode] = []] = await Promise.all(heads);
  /** Two bits for each reserve, the lower for debt. */
  const balancesOf = (side: keyof Tokens) =>
    tokens.flatMap((token, reserve) => {
      const bit = BigInt(2 * reserve + (side === "owed" ? 0 : 1));
      return (bitmap >> bit) % 2n === 1n ? { reserve, token: token[side] } : [];
    });
  const readScaled = (balances: ReturnType<typeof balancesOf>) =>
    Promise.all(
      balances.map(async ({ reserve, token }) => {
        const [scaled = 0n] = await readWords(token, BALANCE, [user], at);
        return { reserve, scaled };
      }),
    );
  const owed = balancesOf("owed");
  if (owed.length === 0) return null;
  const [collateral, debt] = await Promise.all([readScaled(balancesOf("supplied")), readScaled(owed)]);
  return { eMode: Number(eMode), collateral, debt };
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
      const names = ["getEModeCategoryCollateralConfig", "getEModeCategoryCollateralBitmap"];
      const views = names.map((name) => view(ABI, pool, name, [id]));
      const [terms, collateral] = (await readViews(views, at)) as [Record<string, bigint>, bigint];
      const { liquidationThreshold: thresholdBps = 0n, liquidationBonus: bonusBps = 0n } = terms;
      return [id, { thresholdBps, bonusBps, collateral }];
    });
  return new Map(await Promise.all(readings));
}
