// The source's logs, kept in pages of blocks, so that queries with other ranges share them.
import { readAllLogs } from "../../committee/chain/logs.ts";
import type { LogQuery, RawLog } from "../../committee/chain/logs.ts";
import { quantity } from "../../committee/chain/rpc.ts";
import { messageOf } from "../../committee/lib/errors.ts";
import { WIDEST_PROBED_SPAN } from "../live-pool/probe.ts";
import type { Cache } from "./cache.ts";
import type { AskSource } from "./source-endpoint.ts";

/** A wider query goes to the source as it is. If that refuses it, the reader asks for less, as it would anywhere. */
const MOST_PAGES = 5;
/** Where a request gives fewer blocks, the fork's nodes get only the logs of so many requests, as from a pruned node. */
const NARROW_SPAN = 1_000;
/** At 10 blocks each, these cover the 200 in which a node looks for the order behind a freeze. */
const NARROW_PAGES = 25;
/** No chain undoes a block of this depth. */
const FINAL_DEPTH = 1_000;
/** The scope of the pages that a fork at any other block can use too. */
const FINAL = "final";

const { signal: NEVER } = new AbortController();

interface Anchor {
  readonly number: number;
  readonly hash: string;
}

export interface LogFilter extends Partial<LogQuery> {
  readonly fromBlock?: string;
  readonly toBlock?: string;
  readonly blockHash?: string;
}

/** The number in a block's tag. Names such as "latest" mean the newest block. */
export const toBlockNumber = (tag: unknown, newest: number): number =>
  tag === "earliest" ? 0 : typeof tag === "string" && tag.startsWith("0x") ? Number(tag) : newest;

/** As a node refuses a request. */
export const refuse = (message: string): Error => Object.assign(new Error(message), { code: -32_000 });

const isNarrow = (span: number): boolean => span < NARROW_SPAN;

/** The oldest block whose logs the fork serves. A node looks back for days, which must not cost a request for every few blocks. */
export const findOldestLogs = (span: number, head: number): number =>
  isNarrow(span) ? Math.max(0, head + 1 - NARROW_PAGES * span) : 0;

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

/**
 * Returns what reads the logs of a range of blocks up to the fork's. Each page that it uses is also kept under the fork's
 * block, so that all answers of a run stand together.
 * @param pageBlocks No more than the source gives at once.
 */
function openPages(ask: AskSource, cache: Cache, head: Anchor, pageBlocks: number) {
  const finalBlock = head.number - FINAL_DEPTH;
  let anchored: Promise<void> | undefined;

  // The reader learns the source's limits by this object.
  const rpc = { send: ask };
  const pending = new Map<string, Promise<readonly RawLog[]>>();

  function readPage({ address, topics }: LogQuery, page: number): Promise<readonly RawLog[]> {
    const first = page * pageBlocks;
    const last = Math.min(first + pageBlocks - 1, head.number);
    const isFinal = last <= finalBlock;
    const key = JSON.stringify([first, last, address, topics]).toLowerCase();

    const fetchPage = async (): Promise<readonly RawLog[]> => {
      if (isFinal) await (anchored ??= anchorPages(ask, cache, finalBlock));

      const final = isFinal ? (cache.get(FINAL, key) as readonly RawLog[] | undefined) : undefined;
      const logs = final ?? (await readAllLogs(rpc, { address, topics }, BigInt(first), BigInt(last), NEVER));
      for (const scope of isFinal ? [FINAL, head.hash] : [head.hash]) cache.put(scope, [[key, logs]]);
      return logs;
    };

    const known = cache.get(head.hash, key) as readonly RawLog[] | undefined;
    if (known !== undefined) return Promise.resolve(known);

    const reading = pending.get(key) ?? fetchPage().finally(() => pending.delete(key));
    pending.set(key, reading);
    return reading;
  }

  return async (query: LogQuery, from: number, to: number): Promise<readonly RawLog[]> => {
    const pages: (readonly RawLog[])[] = [];
    for (let page = Math.floor(from / pageBlocks); page * pageBlocks <= to; page++)
      pages.push(await readPage(query, page));

    return pages.flat().filter(({ blockNumber }) => Number(blockNumber) >= from && Number(blockNumber) <= to);
  };
}

interface LogSource {
  readonly cache: Cache;
  readonly head: Anchor;
  readonly ask: AskSource;
  /** Sends a query as it is, and keeps its answer. */
  readonly readKept: (filter: object) => Promise<unknown>;
  /** The blocks that the source gives at once. */
  readonly readSpan: () => Promise<number>;
}

export function openLogs({ cache, head, ask, readKept, readSpan }: LogSource) {
  let readPages: ReturnType<typeof openPages> | undefined;

  /** @param widest The most blocks that are read in pages. */
  async function find(filter: LogFilter, widest?: number): Promise<unknown> {
    const { address, topics = [], blockHash } = filter;
    if (blockHash !== undefined) return readKept(filter);

    const from = toBlockNumber(filter.fromBlock, head.number);
    const to = Math.min(toBlockNumber(filter.toBlock, head.number), head.number);
    if (from > to) return [];

    const span = await readSpan();
    if (address === undefined || to - from >= (widest ?? (isNarrow(span) ? 0 : MOST_PAGES * span))) {
      // The probe tries only some spans, and the next larger one is up to five times as wide.
      if (span < WIDEST_PROBED_SPAN && to - from >= 5 * span) throw refuse("The block range is too wide.");

      return readKept({ address, topics, fromBlock: quantity(from), toBlock: quantity(to) });
    }

    readPages ??= openPages(ask, cache, head, span);
    return readPages({ address, topics }, from, to).catch((error: unknown) => {
      throw refuse(messageOf(error));
    });
  }

  return {
    find,

    /** As the fork's nodes and commands get them. */
    async findForFork(filter: LogFilter): Promise<unknown> {
      const span = await readSpan();
      if (!isNarrow(span) || filter.blockHash !== undefined) return find(filter);

      const oldest = findOldestLogs(span, head.number);
      if (toBlockNumber(filter.fromBlock, Infinity) < oldest)
        throw refuse(`pruned history: the fork has no logs before block ${oldest}`);

      return find(filter, Infinity);
    },
  };
}
