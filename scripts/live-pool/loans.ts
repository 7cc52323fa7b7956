import { ChainError } from "../../committee/chain/errors.ts";
import { messageOf } from "../../committee/lib/errors.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import type { Block } from "../../committee/chain/chain-reader.ts";
import { PROTOCOLS } from "../../committee/pool/protocols.ts";
import type { PoolBook, PoolDeps, Search } from "../../committee/pool/reader.ts";
import { openSqliteStore } from "../../committee/store/sqlite.ts";
import type { Chain } from "../command-line/chain.ts";
import { say } from "../command-line/terminal.ts";
import { AssessError } from "./errors.ts";
import { several } from "../report/words.ts";
import { openCache } from "./cache.ts";
import type { Cache } from "./cache.ts";
import { findFirstBlock } from "./first-block.ts";
import type { KnownPool } from "./protocol.ts";
import { createTeller, planSearch } from "./search.ts";

/** Readings in a row that may fail without having found anything new. */
const TRIES = 2;
/** A search pauses for a first verdict after this time, and then each time it has run four times as long. */
const [FIRST_VERDICT_MS, LONGER] = [15_000, 4];

export interface Reading {
  readonly book: PoolBook;
  readonly block: Block;
  /** Why no search could complete the list of borrowers. */
  readonly whyNoSearch?: string;
}

export interface LoansInput {
  readonly pool: Omit<PoolDeps["config"], "fromBlock">;
  readonly found: KnownPool;
  readonly chain: Chain;
  readonly listed: readonly Hex[];
  readonly options: { readonly cache: string; readonly "from-block": number | undefined };
  /** Gets the loans that a long search has found so far. */
  readonly onPause?: (reading: Reading) => Promise<void>;
  /** What the user can do where a search cannot find all borrowers. */
  readonly otherWays: string;
  readonly now?: () => number;
}

/** A pool's loans at the newest block: of the listed borrowers, and of those whom a search finds if debt is missing then. */
export async function readLoans(input: LoansInput): Promise<Reading> {
  if (input.listed.length === 0) return searchLoans(input);
  const byList = await readListed(input);
  if (incompleteIn(byList).length === 0) return byList;
  say("The listed borrowers do not owe all of the pool's debt.");
  const listed = [...byList.book.sources.values()].flatMap(({ accounts }) => [...accounts.keys()]);
  return searchLoans({ ...input, listed }).catch((error: unknown) => {
    if (!(error instanceof AssessError)) throw error;
    return { ...byList, whyNoSearch: error.message };
  });
}

/** The books whose loans do not add up to their total debt. */
const incompleteIn = ({ book }: Reading) => book.disagreeing.flatMap((one) => book.sources.get(one) ?? []);

async function readListed(input: LoansInput): Promise<Reading> {
  const { listed } = input;
  say(`Reading the loans of ${several(listed.length, "listed account")}.`);
  const store = openSqliteStore(":memory:");
  try {
    const read = readerOf(
      input,
      input.options["from-block"] ?? 0,
      { store },
      "Try again, or with another endpoint.",
    );
    return await read({ listed, isListOnly: true, goesOn: () => false, wayOut: "add them to --borrowers" });
  } finally {
    store.close();
  }
}

/** Goes on from what the cache holds. */
async function searchLoans(input: LoansInput): Promise<Reading> {
  const { pool, found, chain, listed, options, otherWays, now = () => performance.now() } = input;
  const { block: head } = await chain.pin();
  const wanted = options["from-block"];
  if (wanted !== undefined && wanted > head.number)
    throw new AssessError(
      `--from-block is after the chain's newest block, ${head.number}: name an earlier one.`,
    );
  const cache = await openCache(options.cache, pool.pool, chain);
  try {
    if (cache.upTo !== undefined) {
      say(`Going on from what ${options.cache} holds of this pool.`);
      await planSearch(found.root, Number(head.number) - cache.upTo, head, chain, otherWays);
    }
    const fromBlock = wanted ?? Number(await findFirstBlock(found, head, chain));
    const read = readerOf(
      input,
      fromBlock,
      cache,
      `What was read is kept in ${options.cache}: try again, or ${otherWays}.`,
    );
    const wayOut =
      wanted === undefined ? otherWays : "list them with --borrowers, or name an earlier --from-block";
    // A first reading searches nothing, and learns how many blocks are left.
    let blocks = 0;
    const count = (left: number) => {
      blocks += left;
      return false;
    };
    let reading = await read({ listed: [], wayOut, goesOn: count });
    if (blocks > 0) say(await planSearch(found.root, blocks, head, chain, otherWays));
    for (let [isPaused, ms] = [blocks > 0, FIRST_VERDICT_MS]; isPaused; ms *= LONGER) {
      const pause = { at: now() + ms, hasCome: false };
      reading = await read({ listed, wayOut, goesOn: () => !(pause.hasCome ||= now() > pause.at) });
      isPaused = pause.hasCome;
      if (isPaused && reading.book.loans.length > 0) await input.onPause?.(reading);
    }
    // If stored accounts were at fault, the reader has forgotten them, and reads them again.
    if (reading.book.disagreeing.length > 0) reading = await read({ listed, wayOut, goesOn: () => true });
    // Some endpoints answer for pruned blocks with no logs. Another endpoint must not take these blocks for searched.
    if (wanted === undefined && incompleteIn(reading).some(({ oldestLogs }) => oldestLogs === undefined))
      cache.drop();
    return reading;
  } finally {
    cache.store.close();
  }
}

/**
 * Reads at the newest block, and again at a newer one for as long as that gets further: a search can take hours, and most
 * endpoints forget the state of a block within minutes.
 */
function readerOf(
  { pool, found, chain }: LoansInput,
  fromBlock: number,
  { store, anchor }: Pick<Cache, "store"> & Partial<Cache>,
  advice: string,
) {
  const tell = createTeller();
  let failures = 0;
  const onProgress: PoolDeps["onProgress"] = (progress) => {
    failures = -1;
    tell(progress);
  };
  return async (search: Search): Promise<Reading> => {
    for (failures = 0; ;) {
      try {
        const { block, at } = await chain.pin();
        await anchor?.(block);
        const deps = { config: { ...pool, fromBlock }, rpc: chain.rpc, store, onProgress, search };
        return { book: await PROTOCOLS[found.protocol].openLoans(deps).read(block, at), block };
      } catch (error) {
        if (!(error instanceof ChainError)) throw error;
        const reason = messageOf(error).replace(/\.$/, "");
        if (++failures >= TRIES) throw new AssessError(`${reason}. ${advice}`, error);
        say(`${reason}. Going on at the newest block.`);
      }
    }
  };
}
