// The source as the local chain sees it, and the local chain as nodes and commands see it.
import { ZeroHash } from "ethers";
import { quantity } from "../../committee/chain/rpc.ts";
import type { RpcSource } from "../local-chain/rpc.ts";
import { createPrefetcher } from "./prefetch.ts";
import { toBlockNumber } from "./logs.ts";
import type { LogFilter } from "./logs.ts";
import { BLOCK_PLACES } from "./source.ts";
import type { Source } from "./source.ts";

/** Hardhat applies no other chain's rules to this one. */
const PLAIN_CHAIN = 31_337;
/** Hardhat remembers only what it has read of an old block. The source pins the fork's block by its hash, so that is safe. */
const PRETENDED_DEPTH = 1_000;

/** A call that misses this many slots gets all its others in a batch, which takes two requests. */
const MISSES_BEFORE_BATCH = 2;

const EMPTY: Readonly<Partial<Record<string, string>>> = {
  eth_getBalance: "0x0",
  eth_getCode: "0x",
  eth_getStorageAt: ZeroHash,
  eth_getTransactionCount: "0x0",
};

export function createViews(source: Source) {
  const prefetch = createPrefetcher(source);
  const blank = new Set<string>();
  const oldHashes = new Set<unknown>();
  let running: { readonly call: object; readonly slotsAsked: number; isPrefetched: boolean } | null = null;
  let queue: Promise<unknown> = Promise.resolve();

  async function answerHardhat(method: string, params: readonly unknown[]): Promise<unknown> {
    if (method === "eth_chainId") return quantity(PLAIN_CHAIN);
    if (method === "net_version") return String(PLAIN_CHAIN);
    if (method === "eth_blockNumber") return quantity(source.block.number + PRETENDED_DEPTH);
    if (method in EMPTY && blank.has(String(params[0]).toLowerCase())) return EMPTY[method];

    if (running?.isPrefetched === false && source.slotsAsked - running.slotsAsked >= MISSES_BEFORE_BATCH) {
      running.isPrefetched = true;
      await prefetch(running.call);
    }

    return source.request(method, params);
  }

  /** One at a time, so that a missing slot belongs to a known call. */
  function runCall(local: RpcSource, request: Parameters<RpcSource["request"]>[0]): Promise<unknown> {
    const answer = queue.then(() => {
      running = { call: request.params[0] as object, slotsAsked: source.slotsAsked, isPrefetched: false };
      return local.request(request).finally(() => (running = null));
    });

    queue = answer.catch(() => undefined);
    return answer;
  }

  /** Such a contract has no older logs, however few of those the source gives. */
  const isNewContract = async ({ address }: LogFilter): Promise<boolean> =>
    typeof address === "string" &&
    blank.has(address.toLowerCase()) &&
    (await source.request("eth_getCode", [address, "latest"])) === "0x";

  async function findLogs(local: RpcSource, filter: LogFilter): Promise<unknown> {
    const { number } = source.block;
    const from = toBlockNumber(filter.fromBlock, Infinity);
    if (from > number) return local.request({ method: "eth_getLogs", params: [filter] });

    const older = (await isNewContract(filter)) ? [] : ((await source.logs.findForFork(filter)) as unknown[]);
    if (toBlockNumber(filter.toBlock, Infinity) <= number) return older;

    const params = [{ ...filter, fromBlock: quantity(number + 1) }];
    return [...older, ...((await local.request({ method: "eth_getLogs", params })) as unknown[])];
  }

  const isOld = (tag: unknown): boolean =>
    typeof tag === "object" && tag !== null
      ? oldHashes.has((tag as LogFilter).blockHash)
      : toBlockNumber(tag, Infinity) <= source.block.number;

  async function answerUser(
    local: RpcSource,
    request: Parameters<RpcSource["request"]>[0],
  ): Promise<unknown> {
    const { method, params } = request;
    if (method === "eth_getLogs") return findLogs(local, params[0] as LogFilter);

    if (method === "eth_getBlockByNumber" && isOld(params[0])) {
      const block = (await source.request(method, params)) as { readonly hash: string } | null;
      oldHashes.add(block?.hash);
      return block;
    }

    if (isOld(params[BLOCK_PLACES[method] ?? -1])) {
      if (method === "eth_getCode") return source.request(method, params);
      throw Object.assign(new Error("missing trie node: the fork keeps no older state"), { code: -32_000 });
    }

    return method === "eth_call" ? runCall(local, request) : local.request(request);
  }

  return {
    /** What Hardhat forks. */
    upstream: toRpcSource(answerHardhat),

    /** Serves history from the source, and like a pruned node no state from before the fork. */
    serve: (local: RpcSource): RpcSource => ({
      on: (event, listener) => local.on(event, listener),
      request: (request) => answerUser(local, request),
    }),

    /** From now on the source is not asked about this account: it is new, or has been replaced. */
    forget: (address: string): void => {
      blank.add(address.toLowerCase());
    },
  };
}

export const toRpcSource = (
  answer: (method: string, params: readonly unknown[]) => Promise<unknown>,
): RpcSource => ({
  on: () => undefined,
  request: ({ method, params }) => answer(method, params),
});
