// The liquidations, early repayments and write-offs of the tab Markets, added up anew from the chain's events.
import type { Claim, LossClaims } from "./claims.ts";
import { check } from "./compare.ts";
import type { Contracts } from "./contracts.ts";
import { checkUsd } from "./pool.ts";

const MONTH_S = 30 * 86_400;

interface Trade {
  readonly debtUsd: number;
  readonly takenUsd: number;
}

interface Dated {
  readonly blockNumber: number;
  getBlock(): Promise<{ readonly timestamp: number }>;
}

export type LossFacts = Awaited<ReturnType<typeof readLossFacts>>;

const sum = (amounts: readonly number[]): number => amounts.reduce((total, amount) => total + amount, 0);

export async function readLossFacts({ pool, deleverager, oracle, collateralToken }: Contracts, now: number) {
  async function toUsd(asset: string, amount: bigint, blockTag: number | "latest"): Promise<number> {
    const token = collateralToken.attach(asset) as Contracts["collateralToken"];
    const [price, decimals] = await Promise.all([
      oracle.getAssetPrice(asset, { blockTag }),
      token.decimals(),
    ]);

    return ((Number(amount) / 10 ** Number(decimals)) * Number(price)) / 1e8;
  }

  async function readMonth<Log extends Dated, Value>(
    logs: readonly Log[],
    read: (log: Log) => Promise<Value>,
  ) {
    const times = await Promise.all(logs.map(async (log) => (await log.getBlock()).timestamp));

    return Promise.all(logs.filter((_, place) => times[place]! >= now - MONTH_S).map(read));
  }

  const reserves = await pool.getReservesList();
  const deficits = reserves.map(async (asset) => toUsd(asset, await pool.getReserveDeficit(asset), "latest"));

  return {
    liquidations: await readMonth(
      await pool.queryFilter(pool.filters.LiquidationCall()),
      async ({ args, blockNumber }) => ({
        debtUsd: await toUsd(args.debtAsset, args.debtToCover, blockNumber),
        takenUsd: await toUsd(args.collateralAsset, args.liquidatedCollateralAmount, blockNumber),
      }),
    ),
    repayments: await readMonth(
      await deleverager.queryFilter(deleverager.filters.Deleveraged()),
      async ({ args, blockNumber }) => ({
        debtUsd: await toUsd(args.debt, args.repaid, blockNumber),
        takenUsd: await toUsd(args.collateral, args.taken, blockNumber),
      }),
    ),
    writeOffsUsd: await readMonth(
      await pool.queryFilter(pool.filters.DeficitCreated()),
      ({ args, blockNumber }) => toUsd(args.debtAsset, args.amountCreated, blockNumber),
    ),
    unpaidUsd: sum(await Promise.all(deficits)),
  };
}

function compareTrades(kind: string, claim: Claim, trades: readonly Trade[]): string[] {
  const [count = null, debt, cost] = claim?.split(" ") ?? [];
  const debtUsd = sum(trades.map((trade) => trade.debtUsd));

  return [
    ...check(kind, count, [String(trades.length)]),
    ...checkUsd(`debt of ${kind}`, debt, debtUsd),
    ...checkUsd(`cost of ${kind}`, cost, sum(trades.map(({ takenUsd }) => takenUsd)) - debtUsd),
  ];
}

export function compareLosses(claims: LossClaims, facts: LossFacts): string[] {
  const { liquidations, repayments, writeOffsUsd, unpaidUsd } = facts;
  const unpaid = checkUsd("unpaid debt", claims.unpaid?.replaceAll(",", "") ?? "0", Math.round(unpaidUsd));
  if (liquidations.length + repayments.length === 0)
    return [...unpaid, ...check("losses", claims.none, ["Nothing"])];

  return [
    ...unpaid,
    ...compareTrades("liquidations", claims.liquidations, liquidations),
    ...compareTrades("early repayments", claims.repayments, repayments),
    ...checkUsd("written-off debt", claims.writtenOff, sum(writeOffsUsd)),
  ];
}
