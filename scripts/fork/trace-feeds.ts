// Finds the feeds behind a pool's prices by what its own price calls touch, whatever its adapters are called.
import { toBeHex } from "ethers";
import { MULTICALL } from "../../committee/chain/multicall.ts";
import { encodeAggregate3 } from "../../committee/chain/views.ts";
import { feedAbi } from "../../committee/lib/abi.ts";
import type { Call } from "../../committee/lib/calls.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import type { Fork } from "./chain.ts";

const CALLS: ReadonlySet<string> = new Set(["CALL", "STATICCALL"]);

/** For each call that these calls lead to, the contracts on the way to it. The called one is the last. */
async function listPaths(fork: Fork, calls: readonly Call[]): Promise<readonly (readonly Hex[])[]> {
  const data = encodeAggregate3(calls);

  // A call that comes through the endpoint gets its storage in a batch, and a trace does not.
  await fork.tryCall(MULTICALL, { target: MULTICALL, data });

  const paths: Hex[][] = [];
  const callees: (Hex | null)[] = [];
  for (const { op, depth, readStack } of await fork.trace({ target: MULTICALL, data })) {
    if (!CALLS.has(op) && op !== "DELEGATECALL") continue;

    callees.length = depth;
    callees.push(CALLS.has(op) ? (toBeHex(BigInt.asUintN(160, readStack(1)), 20) as Hex) : null);
    if (CALLS.has(op)) paths.push(callees.filter((one) => typeof one === "string"));
  }

  return paths;
}

/** Returns what lists the feeds that some calls read. */
export function createFeedTracer(fork: Fork, known: ReadonlySet<Hex>) {
  const verdicts = new Map<Hex, boolean>();

  /** An adapter gives a newest round too, but keeps none. */
  async function keepsRounds(contract: Hex): Promise<boolean> {
    const feed = feedAbi.at(contract);
    const newest = await fork.tryView(feed.latestRoundData());
    if (newest === null || newest.answer <= 0n) return false;

    return (await fork.tryView(feed.getRoundData(newest.id)))?.answer === newest.answer;
  }

  /** On each path the outermost feed counts, because a proxy reads an aggregator that is a feed too. */
  return async (calls: readonly Call[]): Promise<readonly Hex[]> => {
    const paths = await listPaths(fork, calls);
    const aboveKnown = new Set(
      paths.flatMap((path) =>
        path.slice(
          0,
          Math.max(
            0,
            path.findIndex((one) => known.has(one)),
          ),
        ),
      ),
    );

    const feeds = new Set<Hex>();
    for (const path of paths)
      for (const contract of path.filter((one) => !aboveKnown.has(one))) {
        const isFeed = known.has(contract) || (verdicts.get(contract) ?? (await keepsRounds(contract)));
        verdicts.set(contract, isFeed);
        if (!isFeed) continue;

        feeds.add(contract);
        break;
      }

    return [...feeds];
  };
}
