// How many requests a node makes while nothing happens, as `npm run bench -- bill` counts them.
import { findHeadGapMs } from "../../chain/heads.ts";
import { quantity } from "../../chain/rpc.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { COMPARE_MS } from "../../chain/standings.ts";
import { MONTH_S } from "./gas.ts";

const PACE_BLOCKS = 1_000n;

/** Requests for each block that the node follows, and for each minute. */
const JOBS = {
  member: { block: 0, minute: 4 },
  tripwires: { block: 1, minute: 3 },
  keeper: { block: 1, minute: 10 },
  proposals: { block: 0, minute: 3 },
};

export interface RequestSetup {
  readonly rpcUrls: readonly string[];
  readonly pollMs: number;
  readonly jobs: readonly (keyof typeof JOBS)[];
}

/** In seconds; null on a chain that has too few blocks to tell. */
export async function readBlockTime(
  rpc: Pick<Rpc, "head" | "send">,
  signal: AbortSignal,
): Promise<number | null> {
  const head = await rpc.head(signal);
  if (head.number <= PACE_BLOCKS) return null;

  const earlier = (await rpc.send(
    "eth_getBlockByNumber",
    [quantity(head.number - PACE_BLOCKS), false],
    signal,
  )) as {
    readonly timestamp: string;
  } | null;

  return (earlier && Number(head.timestamp - BigInt(earlier.timestamp)) / Number(PACE_BLOCKS)) || null;
}

/** A second. */
function estimateRequests({ rpcUrls, pollMs, jobs }: RequestSetup, blockS: number): number {
  const followedS = Math.max(blockS, findHeadGapMs(pollMs) / 1_000);
  const isPushed = rpcUrls.some((url) => url.startsWith("ws"));

  const polls = isPushed || blockS < followedS ? 0 : 1_000 / pollMs;
  const comparisons = rpcUrls.length > 1 ? (rpcUrls.length * 1_000) / COMPARE_MS : 0;
  const ofJobs = jobs.reduce((sum, job) => sum + JOBS[job].block / followedS + JOBS[job].minute / 60, 0);

  return 1 / followedS + polls + comparisons + ofJobs;
}

/** A month of this node's requests, in words. */
export function describeMonthlyRequests(setup: RequestSetup, blockS: number | null): string {
  const millions = (MONTH_S * estimateRequests(setup, blockS ?? 12)) / 1e6;
  const pace =
    blockS === null ? "if a block comes every 12 s" : `at a block every ${Number(blockS.toPrecision(2))} s`;

  return `about ${Number(millions.toPrecision(2))} million requests ${pace}`;
}
