// The shipped keeper in a fast fall on the real Aave and Uniswap v3: ether loses 18 % within a hundred blocks.
import { resolve } from "node:path";
import { playFall } from "./fall.ts";
import type { Run } from "./fall.ts";
import { BLOCKS, openMarket } from "./market.ts";
import type { BOOKS } from "./market.ts";

type Played = Awaited<ReturnType<typeof playFall>>;

const sumPaid = ({ feesUsd, penaltiesUsd }: Played): number => feesUsd + penaltiesUsd;
const toPercent = (share: number): number => Math.round(1_000 * share) / 10;

function summarize(played: Played, alone: Played) {
  const requests = played.requests.toSorted((a, b) => a - b);

  return {
    borrowersPaidUsd: Math.round(sumPaid(played)),
    paidLessPercent: sumPaid(alone) === 0 ? null : toPercent(1 - sumPaid(played) / sumPaid(alone)),
    penaltiesUsd: Math.round(played.penaltiesUsd),
    liquidated: played.liquidated,
    repayments: played.repayments,
    mostInABlock: played.mostInABlock,
    gasPerRepayment: Math.round(played.gas / Math.max(1, played.repayments)),
    gasForNothingPercent: toPercent(played.gasForNothing / Math.max(1, played.gas)),
    transactions: played.transactions,
    reverted: played.reverted,
    keepersGainUsd: Math.round(played.gainUsd),
    medianRequests: requests[requests.length >> 1] ?? 0,
    mostRequests: requests.at(-1) ?? 0,
  };
}

/** Each run on one book, beside the same fall without a keeper. */
export async function measureBook(book: keyof typeof BOOKS, runs: Readonly<Record<string, Run>>) {
  const market = await openMarket(book);
  const alone = await playFall(market, { keepers: 0 });
  const figures: Record<string, object> = {
    noKeeper: { borrowersPaidUsd: Math.round(sumPaid(alone)), liquidated: alone.liquidated },
  };

  for (const [name, run] of Object.entries(runs)) {
    process.stderr.write(`Playing the fall: ${book}, ${name}.\n`);
    figures[name] = summarize(await playFall(market, run), alone);
  }
  await market.connection.close();
  return figures;
}

/** @param beside a clone whose keeper repays with its own capital */
export async function measureFastFall(beside: string | undefined) {
  const clone = beside === undefined ? undefined : resolve(beside);
  const ofClone = clone && {
    besideWith100k: { keepers: 1, capitalUsd: 1e5, beside: clone },
    besideWith1M: { keepers: 1, capitalUsd: 1e6, beside: clone },
    twoBesideWith1M: { keepers: 2, capitalUsd: 1e6, beside: clone },
  };
  const keeper = { keepers: 1 };

  return {
    ether: await measureBook("ether", {
      keeper,
      gasTenfold: { keepers: 1, isJammed: true },
      hostile: { keepers: 1, isHostile: true },
      hostileGasTenfold: { keepers: 1, isHostile: true, isJammed: true },
      twoKeepers: { keepers: 2 },
      ...ofClone,
    }),
    pairs: await measureBook("pairs", { keeper }),
    loops: await measureBook("loops", { keeper }),
    large: await measureBook("large", { keeper }),
  };
}

/** Five minutes in which no price moves. The keeper's first reading of all loans comes before them. */
const CALM_BLOCKS = 25;

/** The mean gas that the keeper of each checkout reads in a block with 3,000 loans, before the fall and in it. */
export async function measureKeeperReads<Side extends string>(roots: Readonly<Record<Side, string>>) {
  const market = await openMarket("large");
  const sides: [string, Record<string, number>][] = [];

  for (const [side, root] of Object.entries<string>(roots)) {
    process.stderr.write(`Counting the gas of the keeper's reads: ${side}.\n`);
    const gas = { keeperGasInCalmBlock: 0, keeperGasInFallingBlock: 0 };
    const onRead = (used: number, block: number): void => {
      if (block > 0) gas.keeperGasInFallingBlock += used / BLOCKS;
      else if (block > -CALM_BLOCKS) gas.keeperGasInCalmBlock += used / CALM_BLOCKS;
    };

    const played = await playFall(market, { keepers: 1, root, meter: { calmBlocks: CALM_BLOCKS, onRead } });
    sides.push([side, { ...gas, borrowersPaidInFallUsd: sumPaid(played) }]);
  }

  await market.connection.close();
  return Object.fromEntries(sides) as Record<Side, Record<string, number>>;
}
