import { readAllLogs, topicOf } from "../../chain/logs.ts";
import type { RawLog } from "../../chain/logs.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { uniswapAbi } from "../../pool/uniswap.ts";
import type { SaleCurve } from "../../pool/uniswap.ts";
import { DEEPEST_FALL } from "./order-books.ts";
import { unitsForUsd, valueInUsd } from "./reserves.ts";
import type { Stock } from "./reserves.ts";
import type { Hop } from "./routes.ts";

/** What a pool pays before its price is `DEEPEST_FALL` below the oracle's. */
export interface Depth {
  readonly totalUsd: number;
  /** Without the positions that were added in the last blocks. */
  readonly standingUsd: number;
}

/** Liquidity that was added to a pool lately, and is still there. */
export interface NewPosition {
  readonly pool: Hex;
  readonly ticks: readonly [lower: number, upper: number];
  readonly liquidity: number;
}

/** A position counts as standing after so many blocks. Many endpoints give the logs of no more at once. */
const STANDING_BLOCKS = 10n;
const CHANGES = [topicOf(uniswapAbi, "Mint"), topicOf(uniswapAbi, "Burn")];

/**
 * A bait position is there at the end of each block and gone while the keeper sells, so no state and no average over time
 * tells it from an honest one. But it has to be added anew each time, which the pool's events show.
 */
export async function readNewPositions(
  pools: readonly Hex[],
  block: bigint,
  rpc: Pick<Rpc, "send">,
  signal: AbortSignal,
): Promise<NewPosition[]> {
  const from = block < STANDING_BLOCKS ? 0n : block - STANDING_BLOCKS + 1n;
  const logs = await readAllLogs(rpc, { address: pools, topics: [CHANGES] }, from, block, signal);

  const positions = new Map<string, NewPosition>();
  for (const log of logs as readonly (RawLog & { readonly address: string })[]) {
    const event = uniswapAbi.parseLog(log);
    if (event === null) continue;

    const pool = lowerHex(log.address);
    const key = [pool, ...log.topics.slice(1)].join();
    const change = (event.name === "Mint" ? 1 : -1) * Number(event.args["amount"]);
    const ticks = [Number(event.args["tickLower"]), Number(event.args["tickUpper"])] as const;
    positions.set(key, {
      pool,
      ticks,
      liquidity: Math.max(0, (positions.get(key)?.liquidity ?? 0) + change),
    });
  }
  return [...positions.values()];
}

/** What a pool pays before its price has fallen by `DEEPEST_FALL`, however far that price is from the oracle's. */
export function measureBidsUsd(hop: Hop, curve: SaleCurve | undefined, stocks: readonly Stock[]): number {
  const bought = stocks.find(({ asset }) => asset === hop.bought);
  if (curve === undefined || bought === undefined) return 0;

  const paid = curve.stretches.reduce(
    (sum, { top, bottom, liquidity }) => sum + liquidity * (top - bottom),
    0,
  );
  return valueInUsd(paid, bought);
}

/** @param added null where the pools' events are unknown: then no liquidity counts as standing */
export function measureDepth(
  hop: Hop,
  { stretches }: SaleCurve,
  added: readonly NewPosition[] | null,
  stocks: readonly Stock[],
): Depth {
  const sold = stocks.find(({ asset }) => asset === hop.sold);
  const bought = stocks.find(({ asset }) => asset === hop.bought);
  if (sold === undefined || bought === undefined) return { totalUsd: 0, standingUsd: 0 };

  // Prices are square roots, as in the curve.
  const oracle = Math.sqrt(unitsForUsd(valueInUsd(1, sold), bought));
  const highest = stretches[0]?.top ?? 0;
  const lowest = Math.max(oracle * Math.sqrt(1 - DEEPEST_FALL), stretches.at(-1)?.bottom ?? 0);
  const sumUsd = (ranges: SaleCurve["stretches"]): number =>
    ranges.reduce((sum, { top, bottom, liquidity }) => {
      const width = Math.max(0, Math.min(top, highest) - Math.max(bottom, lowest));
      return sum + valueInUsd(liquidity * width, bought);
    }, 0);

  const totalUsd = sumUsd(stretches);
  if (added === null) return { totalUsd, standingUsd: 0 };

  const turn = BigInt(hop.sold) < BigInt(hop.bought) ? 1 : -1;
  const newRanges = added
    .filter(({ pool }) => pool === hop.pool)
    .map(({ ticks, liquidity }) => {
      const roots = ticks.map((tick) => 1.0001 ** ((turn * tick) / 2));
      return { top: Math.max(...roots), bottom: Math.min(...roots), liquidity };
    });
  return { totalUsd, standingUsd: Math.max(0, totalUsd - sumUsd(newRanges)) };
}
