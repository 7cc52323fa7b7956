// The source's logs, kept in pages of blocks, so that queries with other ranges share them.
import { readAllLogs } from "../../committee/chain/logs.ts";
import type { LogQuery, RawLog } from "../../committee/chain/logs.ts";
import { quantity } from "../../committee/chain/rpc.ts";
import type { Cache } from "./cache.ts";
import type { AskSource } from "./source-endpoint.ts";

const PAGE_BLOCKS = 10_000;
/** A wider query goes to the source as it is. If that refuses it, the reader asks for less, as it would anywhere. */
export const WIDEST_PAGED_BLOCKS = 5 * PAGE_BLOCKS;
/** No chain undoes a block of this depth. */
const FINAL_DEPTH = 1_000;
/** The scope of the pages that a fork at any other block can use too. */
const FINAL = "final";

const { signal: NEVER } = new AbortController();

interface Anchor {
  readonly number: number;
  readonly hash: string;
}

/** A local chain that was started anew has the same id, but no longer the block on which the kept pages rest. */
async function anchorPages(ask: AskSource, cache: Cache, finalBlock: number): Promise<void> {
  const readHash = async (number: number): Promise<string | undefined> =>
    ((await ask("eth_getBlockByNumber", [quantity(number), false])) as Anchor | null)?.hash;

  const anchor = cache.get(FINAL, "anchor") as Anchor | undefined;
  const isSameChain = anchor !== undefined && (await readHash(anchor.number)) === anchor.hash;
  if (!isSameChain) cache.clear(FINAL);

  if (!isSameChain || finalBlock > anchor.number)
    cache.put(FINAL, [["anchor", { number: finalBlock, hash: await readHash(finalBlock) }]]);
}

/** Resolves with what reads the logs of a range of blocks up to the fork's. */
export async function openLogs(ask: AskSource, cache: Cache, head: Anchor) {
  const finalBlock = head.number - FINAL_DEPTH;
  if (finalBlock >= PAGE_BLOCKS - 1) await anchorPages(ask, cache, finalBlock);

  // The reader learns the source's limits by this object.
  const rpc = { send: ask };
  const pending = new Map<string, Promise<readonly RawLog[]>>();

  function readPage({ address, topics }: LogQuery, page: number): Promise<readonly RawLog[]> {
    const first = page * PAGE_BLOCKS;
    const last = Math.min(first + PAGE_BLOCKS - 1, head.number);
    const scope = last <= finalBlock ? FINAL : head.hash;
    const key = JSON.stringify([page, address, topics]).toLowerCase();

    const fetchPage = async (): Promise<readonly RawLog[]> => {
      const logs = await readAllLogs(rpc, { address, topics }, BigInt(first), BigInt(last), NEVER);
      cache.put(scope, [[key, logs]]);
      return logs;
    };

    const known = cache.get(scope, key) as readonly RawLog[] | undefined;
    if (known !== undefined) return Promise.resolve(known);

    const reading = pending.get(key) ?? fetchPage().finally(() => pending.delete(key));
    pending.set(key, reading);
    return reading;
  }

  return async (query: LogQuery, from: number, to: number): Promise<readonly RawLog[]> => {
    const pages: (readonly RawLog[])[] = [];
    for (let page = Math.floor(from / PAGE_BLOCKS); page * PAGE_BLOCKS <= to; page++)
      pages.push(await readPage(query, page));

    return pages.flat().filter(({ blockNumber }) => Number(blockNumber) >= from && Number(blockNumber) <= to);
  };
}
