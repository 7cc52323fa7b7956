import { ChainError } from "../../../committee/chain/errors.ts";
import { readStretches } from "../../../committee/chain/logs.ts";
import type { Rpc } from "../../../committee/chain/rpc.ts";
import type { PoolConfig } from "../../../committee/config.ts";
import { messageOf } from "../../../committee/lib/errors.ts";
import type { Block } from "../../../committee/market/chain-reader.ts";
import { openAave } from "../../../committee/pool/aave-survey.ts";
import { openComet } from "../../../committee/pool/comet.ts";
import { openVault } from "../../../committee/pool/morpho.ts";
import type { PoolBook, Progress } from "../../../committee/pool/reader.ts";
import type { AssessOptions } from "../command.ts";
import { say, startProgress } from "../progress.ts";
import { AssessError } from "../subject.ts";
import { count, duration, several } from "../words.ts";
import { openCache } from "./cache.ts";
import { findFirstBlock } from "./first-block.ts";
import type { Chain } from "./open.ts";
import type { Protocol } from "./protocol.ts";

/** Readings in a row that may fail without having found anything new. */
const TRIES = 2;
/** A request reads 300 answers, and an account takes about five. */
const ACCOUNTS_A_REQUEST = 60;

const PROTOCOLS = { aave: openAave, comet: openComet, morpho: openVault };

type Options = Pick<AssessOptions, "cache" | "from-block">;

export interface Reading {
  readonly book: PoolBook;
  readonly block: Block;
  readonly fromBlock: number;
}

/** Finds and reads a pool's loans at the newest block, going on from what the cache holds. */
export async function readLoans(
  pool: Pick<PoolConfig, "pool" | "assets">,
  protocol: Protocol,
  chain: Chain,
  options: Options,
): Promise<Reading> {
  const { block: head } = await chain.pin();
  const wanted = options["from-block"];
  if (wanted !== undefined && wanted > head.number)
    throw new AssessError(
      `--from-block is after the chain's newest block, ${head.number}: name an earlier one.`,
    );
  const cache = await openCache(options.cache, pool.pool, chain);
  try {
    const stored = cache.start;
    // A block that was named for an earlier run may have been too late.
    const first =
      wanted ??
      (stored?.isNamed === false ? stored.block : Number(await findFirstBlock(protocol, head, chain)));
    const start =
      stored !== undefined && stored.block <= first
        ? stored
        : { block: first, isNamed: wanted !== undefined };
    const fromBlock = start.block;
    const config: PoolConfig = { ...pool, protocol: protocol.name, fromBlock, gasUsd: 0 };
    if (start !== stored) say(await estimate(protocol, BigInt(fromBlock), head, chain));
    else say(`Going on from what ${options.cache} holds of this pool.`);
    const read = async (onProgress: (progress: Progress) => void) => {
      const { block, at } = await chain.pin();
      await cache.anchor(start, block);
      const { store } = cache;
      const book = await PROTOCOLS[protocol.name]({ config, rpc: chain.rpc, store, onProgress }).read(
        block,
        at,
      );
      return { book, block, fromBlock };
    };
    const reading = await persist(read, options.cache);
    // If stored accounts were at fault, the reader has forgotten them, and reads them again.
    return reading.book.disagreeing.length === 0 ? reading : await persist(read, options.cache);
  } finally {
    cache.store.close();
  }
}

/** What the search for borrowers takes, by the first stretch of blocks that the endpoint serves. */
async function estimate(
  { root, searches }: Protocol,
  from: bigint,
  head: Block,
  { rpc, signal }: Chain,
): Promise<string> {
  let lastMs = 0;
  const timed: Pick<Rpc, "send"> = {
    send: (...request) => {
      const begun = performance.now();
      return rpc.send(...request).finally(() => (lastMs = performance.now() - begun));
    },
  };
  const nothing = { address: root, topics: [`0x${"0".repeat(64)}`] };
  const first = await readStretches(timed, nothing, from, head.number, signal).next();
  const span = first.done === true ? 1 : Number(first.value.to - from) + 1;
  const requests = searches * Math.ceil((Number(head.number - from) + 1) / span);
  return (
    `Searching blocks ${count(Number(from))} to ${count(Number(head.number))} for borrowers, ${count(span)} at a time: ` +
    `at least ${several(requests, "request")} and ${duration(requests * lastMs)}, then one request for every ${ACCOUNTS_A_REQUEST} borrowers. ` +
    "If you interrupt it, the next run goes on from there."
  );
}

/**
 * Reads again at a newer block for as long as that gets further. A search can take hours, and most endpoints forget the state
 * of its block within minutes.
 */
async function persist(
  read: (onProgress: (progress: Progress) => void) => Promise<Reading>,
  folder: string,
): Promise<Reading> {
  let furthest: Progress | undefined;
  for (let failures = 0; ;) {
    const [tell, before] = [createTeller(), furthest];
    try {
      return await read((progress) => {
        tell((furthest = progress));
      });
    } catch (error) {
      if (!(error instanceof ChainError)) throw error;
      failures = workIn(furthest) < workIn(before) ? 0 : failures + 1;
      const reason = messageOf(error).replace(/\.$/, "");
      if (failures >= TRIES)
        throw new AssessError(
          `${reason}. What was read is kept in ${folder}: try again, or with another endpoint.`,
          error,
        );
      say(`${reason}. Going on at the newest block.`);
    }
  }
}

/** Falls as a reading gets further: the search comes before all accounts. */
const workIn = (progress: Progress | undefined): number =>
  progress === undefined
    ? Infinity
    : progress.blocksLeft > 0
      ? 1e12 + progress.blocksLeft
      : progress.accountsLeft;

/** Tells of the search and of the accounts, each at its own pace. A vault begins anew with each market. */
function createTeller(): (progress: Progress) => void {
  let phase: { isSearch: boolean; left: number; tell: ReturnType<typeof startProgress> } | undefined;
  return ({ borrowers, blocksLeft, accountsLeft }) => {
    const isSearch = blocksLeft > 0;
    const left = isSearch ? blocksLeft : accountsLeft;
    const tell = phase?.isSearch === isSearch && left <= phase.left ? phase.tell : startProgress(left);
    phase = { isSearch, left, tell };
    tell(
      left,
      isSearch
        ? `${several(borrowers, "account")} found, ${several(left, "block")} to search`
        : `${several(left, "account")} to read`,
    );
  };
}
