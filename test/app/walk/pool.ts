// The dollars of the tab Markets, computed anew from the pool's own views and without the node's code.
import type { Claim, MarketClaims, PoolClaims } from "./claims.ts";
import { check } from "./compare.ts";
import { findReserve } from "./contracts.ts";
import type { Contracts } from "./contracts.ts";
import type { Facts, MarketFacts } from "./facts.ts";

interface ReserveFacts extends MarketFacts {
  readonly suppliedUsd: number;
  readonly changePercent: number;
  readonly supplyCapPercent: number | null;
}

interface PoolFacts {
  readonly reserves: readonly ReserveFacts[];
  /** Each holds a crypto asset, and owes USDC. */
  readonly loans: readonly Readonly<Record<"collateralUsd" | "debtUsd" | "health", number>>[];
}

const HOUR_S = 3_600;
const FALLS = [0.1, 0.2, 0.3];
const LARGEST_BONUS = 1.07;
/** The page shows three digits. */
const ROUNDING = 0.006;

const sum = (amounts: readonly number[]): number => amounts.reduce((total, amount) => total + amount, 0);

export async function readPoolFacts(contracts: Contracts, { markets, now }: Facts): Promise<PoolFacts> {
  const { pool } = contracts;
  const borrowers = new Set(
    (await pool.queryFilter(pool.filters.Borrow())).map(({ args }) => args.onBehalfOf),
  );
  const accounts = await Promise.all([...borrowers].map((borrower) => pool.getUserAccountData(borrower)));

  return {
    reserves: await Promise.all(markets.map((market) => readReserve(contracts, market, now))),
    loans: accounts
      .filter(({ totalDebtBase }) => totalDebtBase > 0n)
      .map(({ totalCollateralBase, totalDebtBase, healthFactor }) => ({
        collateralUsd: Number(totalCollateralBase) / 1e8,
        debtUsd: Number(totalDebtBase) / 1e8,
        health: Number(healthFactor) / 1e18,
      })),
  };
}

async function readReserve(contracts: Contracts, market: MarketFacts, now: number): Promise<ReserveFacts> {
  const { asset, poolFeed } = findReserve(contracts, market.symbol);
  const { configuration, aTokenAddress } = await contracts.pool.getReserveData(asset);
  const aToken = contracts.collateralToken.attach(aTokenAddress) as Contracts["collateralToken"];

  const tokens = Number(await aToken.totalSupply()) / 10 ** Number(await aToken.decimals());
  const cap = Number(BigInt.asUintN(36, configuration.data >> 116n));

  // The feed has a round an hour, so the one of a day ago is among these.
  const [newest, price] = await poolFeed.latestRoundData();
  const rounds = await Promise.all(
    [22n, 23n, 24n, 25n, 26n].map((back) => poolFeed.getRoundData(newest - back)),
  );
  const dayAgo = rounds.find((round) => round[3] <= (Math.floor(now / HOUR_S) - 24) * HOUR_S)!;

  return {
    ...market,
    suppliedUsd: (tokens * Number(price)) / 1e8,
    changePercent: 100 * (Number(price) / Number(dayAgo[1]) - 1),
    supplyCapPercent: cap === 0 ? null : (100 * tokens) / cap,
  };
}

function checkRange(topic: string, claim: Claim | undefined, least: number, most: number): string[] {
  const value = Number(claim?.replace("−", "-").replace("K", "e3").replace("M", "e6"));

  return value >= least && value <= most
    ? []
    : [`${topic}: says "${claim ?? ""}", and the chain gives ${least.toFixed(1)} to ${most.toFixed(1)}`];
}

export const checkUsd = (topic: string, claim: Claim | undefined, least: number, most = least): string[] =>
  checkRange(topic, claim, least * (1 - ROUNDING), most * (1 + ROUNDING));

export const compareReserve = (
  claims: MarketClaims,
  { suppliedUsd, changePercent, supplyCapPercent: used }: ReserveFacts,
): string[] => [
  ...checkUsd("supply", claims.supplied ?? "0", suppliedUsd),
  ...checkRange("price change", claims.change, changePercent - 0.06, changePercent + 0.06),
  ...(used === null
    ? check("supply cap", claims.supplyCap, [null])
    : checkRange("supply cap", claims.supplyCap, used - 0.6, used + 0.6)),
];

/** How much is sold depends on the liquidators, so the chain gives bounds: from half of each due debt to all its collateral. */
function compareFall(claims: PoolClaims, { loans }: PoolFacts, fall: number, column: number): string[] {
  const due = loans
    .filter(({ health }) => health * (1 - fall) < 1)
    .map(({ collateralUsd, debtUsd }) => ({ leftUsd: collateralUsd * (1 - fall), debtUsd }));
  const sumUncovered = (bonus: number): number =>
    sum(due.map(({ leftUsd, debtUsd }) => Math.max(0, debtUsd - leftUsd / bonus)));

  const leastSold = sum(due.map(({ leftUsd, debtUsd }) => Math.min(leftUsd, debtUsd / 2)));
  const mostSold = sum(due.map(({ leftUsd }) => leftUsd));

  return [
    ...checkUsd(
      `liquidated by a fall of ${fall}`,
      claims.liquidated?.split(" ")[column],
      leastSold,
      mostSold,
    ),
    ...checkUsd(
      `bad debt after a fall of ${fall}`,
      claims.badDebt?.split(" ")[column],
      sumUncovered(1),
      sumUncovered(LARGEST_BONUS),
    ),
  ];
}

/** @param unpaidUsd The pool's deficit. */
export function comparePool(claims: PoolClaims, facts: PoolFacts, unpaidUsd: number): string[] {
  const { reserves, loans } = facts;
  const frozen = reserves.filter(({ isFrozen }) => isFrozen).map(({ symbol }) => symbol);

  const hasCrashed = reserves.some(({ changePercent }) => changePercent < -10.1);
  const debtUsd = sum(loans.map((loan) => loan.debtUsd));
  const verdicts = [
    "is in danger",
    ...(hasCrashed ? [] : ["needs attention"]),
    ...(hasCrashed || frozen.length > 0 || unpaidUsd > 0.001 * debtUsd ? [] : ["is calm"]),
  ];

  return [
    ...check("verdict", claims.verdict, verdicts),
    ...checkUsd("supply", claims.supplied, sum(reserves.map(({ suppliedUsd }) => suppliedUsd))),
    ...checkUsd("debt", claims.borrowed, debtUsd),
    ...check("judged loans", claims.judged, [String(loans.length)]),
    ...FALLS.flatMap((fall, column) => compareFall(claims, facts, fall, column)),
    ...check("freezes with their beginning", claims.explainedFreezes, [frozen.sort().join(" and ") || null]),
  ];
}
