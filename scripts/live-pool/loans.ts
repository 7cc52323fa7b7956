import { ChainError } from "../../committee/chain/errors.ts";
import { messageOf } from "../../committee/lib/errors.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import type { Block } from "../../committee/chain/chain-reader.ts";
import { PROTOCOLS } from "../../committee/pool/protocols.ts";
import { listDisputed } from "../../committee/pool/reader.ts";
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
import { USUAL_BUDGET } from "./options.ts";
import type { SearchOptions } from "./options.ts";
import { chooseBudget, createTeller, planSearch, requireLogSpan } from "./search.ts";

/** Readings in a row that may fail without having found anything new. */
const TRIES = 2;
/** A search pauses for a first verdict after this time or the usual budget, and then each time it has run four times as long. */
const [FIRST_VERDICT_MS, LONGER] = [15_000, 4];
/** If the blocks since the last run take more requests than this, they are searched within the budget. */
const CATCH_UP_REQUESTS = 50;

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
  readonly options: SearchOptions;
  /** Whether the usual budget also ends a search that could finish. */
  readonly isBrief?: boolean;
  /** Gets the loans that a long search has found so far. */
  readonly onPause?: (reading: Reading) => Promise<void>;
  /** What the user can do where a search cannot find all borrowers. */
  readonly otherWays: string;
  readonly now?: () => number;
}

/** A pool's loans at the newest block: of the listed borrowers, and of those whom a search finds if debt is missing then. */
export async function readLoans(given: LoansInput): Promise<Reading> {
  const input = { ...given, chain: countRequests(given.chain) };
  const search = (listed: readonly Hex[]): Promise<Reading> =>
    searchLoans({ ...input, listed }).catch((error: unknown) => {
      if (!(error instanceof ChainError)) throw error;
      throw new AssessError(
        `${messageOf(error).replace(/\.$/, "")}. Try again, or ${input.otherWays}.`,
        error,
      );
    });
  if (input.listed.length === 0) return search([]);
  const byList = await readListed(input);
  if (incompleteIn(byList).length === 0) return byList;
  say("The listed borrowers do not owe all of the pool's debt.");
  const listed = [...byList.book.sources.values()].flatMap(({ accounts }) => [...accounts.keys()]);
  return search(listed).catch((error: unknown) => {
    if (!(error instanceof AssessError)) throw error;
    return { ...byList, whyNoSearch: error.message };
  });
}

type CountedInput = LoansInput & { readonly chain: { readonly counted: { requests: number } } };

function countRequests(chain: Chain): CountedInput["chain"] {
  const counted = { requests: 0 };
  const count = <Answer>(request: Answer): Answer => {
    counted.requests += 1;
    return request;
  };

  const rpc: Chain["rpc"] = {
    send: (...request) => count(chain.rpc.send(...request)),
    call: (...request) => count(chain.rpc.call(...request)),
    block: (...request) => count(chain.rpc.block(...request)),
    head: (signal) => count(chain.rpc.head(signal)),
    close: () => undefined,
  };
  const pin: Chain["pin"] = async () => {
    const { block, at } = await chain.pin();
    return { block, at: { ...at, reader: rpc } };
  };

  return { ...chain, rpc, pin, counted };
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
async function searchLoans(input: CountedInput): Promise<Reading> {
  const { pool, found, chain, options, otherWays } = input;
  const { block: head } = await chain.pin();
  const wanted = options["from-block"];
  if (wanted !== undefined && wanted > head.number)
    throw new AssessError(
      `--from-block is after the chain's newest block, ${head.number}: name an earlier one.`,
    );

  const span = await requireLogSpan(chain, head, otherWays);

  const cache = await openCache(options.cache, pool.pool, chain);
  try {
    if (cache.upTo !== undefined) say(`Going on from what ${options.cache} holds of this pool.`);
    const fromBlock = wanted ?? Number(await findFirstBlock(found, head, chain));
    const advice = `What was read is kept in ${options.cache}: try again, or ${otherWays}.`;
    const read = readerOf(input, fromBlock, cache, advice);
    const reading = await searchWithinBudget(input, read, head, span);

    // Some endpoints answer for pruned blocks with no logs. Another endpoint must not take these blocks for searched.
    const isUnexplained = incompleteIn(reading).some(
      ({ oldestLogs, canSearchOn }) => oldestLogs === undefined && canSearchOn !== true,
    );
    if (wanted === undefined && isUnexplained) cache.drop();
    return reading;
  } finally {
    cache.store.close();
  }
}

async function searchWithinBudget(
  input: CountedInput,
  read: (search: Search) => Promise<Reading>,
  head: Block,
  span: number,
): Promise<Reading> {
  const { found, chain, listed, options, otherWays, isBrief = false, now = () => performance.now() } = input;
  const mostBlocksBehind = CATCH_UP_REQUESTS * span;
  const wayOut =
    options["from-block"] === undefined
      ? otherWays
      : "list them with --borrowers, or name an earlier --from-block";

  // A first reading searches nothing, and learns how many blocks are left.
  let blocks = 0;
  let skippedBlocks = 0;
  const noteBlocks = (left: number, skipped = 0): boolean => {
    blocks = Math.max(blocks, left);
    skippedBlocks = Math.max(skippedBlocks, skipped);
    return false;
  };
  let reading = await read({ listed, wayOut, mostBlocksBehind, goesOn: noteBlocks });

  const budget = options.requests ?? (isBrief ? USUAL_BUDGET : chooseBudget(blocks, skippedBlocks, span));
  if (blocks > 0) say(await planSearch(found.root, blocks, head, chain, otherWays, budget));

  let spent = 0;

  /** Each reading first reads again what is known. That is no part of the search, so it does not count. */
  function searchUntil(isOver: () => boolean): Promise<Reading> {
    let counted: number | undefined;
    const goesOn = (): boolean => {
      spent += chain.counted.requests - (counted ?? chain.counted.requests);
      counted = chain.counted.requests;
      return spent < budget && !isOver();
    };

    return read({ listed, wayOut, mostBlocksBehind, goesOn });
  }

  for (let length = 1, isPaused = blocks > 0; isPaused; length *= LONGER) {
    const pause = { at: now() + length * FIRST_VERDICT_MS, hasCome: false };
    reading = await searchUntil(() => (pause.hasCome ||= now() > pause.at || spent >= length * USUAL_BUDGET));
    isPaused = pause.hasCome && spent < budget;
    if (isPaused && reading.book.loans.length > 0) await input.onPause?.(reading);
  }

  // If stored accounts were at fault, the reader has forgotten them, and reads them again.
  const suspects = spent < budget ? reading.book.disagreeing : listDisputed(reading.book);
  return suspects.length > 0 ? searchUntil(() => false) : reading;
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
