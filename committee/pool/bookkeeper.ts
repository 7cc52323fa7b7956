import { LogCursor, settledBefore } from "../chain/log-cursor.ts";
import { isRefused, readAllLogs, readStretchesBack } from "../chain/logs.ts";
import type { Hex } from "../lib/hex.ts";
import { fromJson, toJson } from "../lib/json.ts";
import type { Block, PinnedReader } from "../chain/chain-reader.ts";
import type { Book, PoolDeps, Survey } from "./reader.ts";
import { openNotes } from "./store.ts";
import type { Notes } from "./store.ts";

export interface BookReaderDeps<Pool, Account> extends Omit<PoolDeps, "config"> {
  readonly survey: (at: PinnedReader) => Promise<Survey<Pool, Account>>;
  /** What is stored under. */
  readonly pool: Hex;
  /** The search for borrowers goes back no further. */
  readonly fromBlock: bigint;
  /** Whether the search may end although the accounts do not add up to the pool's total. */
  readonly isEnough?: ((book: Book<Pool, Account>) => boolean) | undefined;
}

/** Keeps a pool's book from block to block, one reading at a time. After one that failed another reader goes on. */
export interface BookReader<Pool, Account> {
  read(block: Block, at: PinnedReader): Promise<Book<Pool, Account>>;
}

/** Accounts that are read before they are stored: what was read stays when a long reading ends early. More take more memory. */
const ACCOUNTS_AT_ONCE = 500;
/** Borrowers whose figures are compared with the pool's own in a round. */
const SAMPLE = 20;

/** Events by where they stand in which block, with the accounts that they name. */
type Events = ReadonlyMap<string, { readonly block: bigint; readonly named: readonly Hex[] }>;

export const createBookReader = <Pool, Account>(
  deps: BookReaderDeps<Pool, Account>,
): BookReader<Pool, Account> => new Bookkeeper(deps);

class Bookkeeper<Pool, Account> implements BookReader<Pool, Account> {
  readonly #deps: BookReaderDeps<Pool, Account>;
  readonly #accounts = new Map<Hex, Account>();
  readonly #unread = new Set<Hex>();
  #readTo: bigint | null = null;
  #seen: Events = new Map();
  /** Debt of borrowers whom the search has not found, by asset: reading the others again would not change it. */
  #notFound: readonly bigint[] = [];
  /** The oldest block that has been searched for borrowers. */
  readonly #searched: Notes<bigint>;
  #oldestLogs: bigint | undefined;

  constructor(deps: BookReaderDeps<Pool, Account>) {
    this.#deps = deps;
    this.#searched = openNotes(deps.store, deps.pool, "first block");
  }

  async read(block: Block, at: PinnedReader): Promise<Book<Pool, Account>> {
    const survey = await this.#deps.survey(at);
    const isFirst = this.#readTo === null;
    const stored = this.#readTo ?? (await this.#resume(survey, block, at.signal));
    const before = stored ?? block.number;
    // On the way back to an earlier block too, whoever an event between the two names has changed.
    // The last reading's unsettled events are remembered: a reorganisation may have left no such blocks to ask about.
    const lastToAsk = isFirst ? before : settledBefore(before);
    const earlier = least(before, block.number);
    const later = lastToAsk > block.number ? lastToAsk : block.number;
    const needsEvents = stored !== null || this.#deps.search?.isListOnly !== true;
    const events: Events = needsEvents
      ? await this.#noteChanges(survey, earlier, later, at.signal)
      : new Map();
    const upTo = settledBefore(later);
    const readBook = async () => {
      await this.#readAccounts(survey, events, upTo);
      const accounts = new Map(this.#accounts);
      return { pool: await survey.readPool(accounts), accounts, disagreeing: [] };
    };
    const { pool, accounts, isEarly } = isFirst
      ? await this.#search(survey, readBook, upTo, at.signal)
      : { ...(await readBook()), isEarly: false };
    this.#readTo = block.number;
    this.#seen = new Map([...events].filter(([, event]) => event.block <= block.number));
    if (stored === null || isEarly) this.#notFound = survey.unnamed(pool, accounts);
    return {
      pool,
      accounts,
      disagreeing: await this.#check(survey, pool, block),
      oldestLogs: this.#oldestLogs,
    };
  }

  /** Takes what is stored or listed. Gives the block at which the stored accounts hold; null if there are none. */
  async #resume(survey: Survey<Pool, Account>, block: Block, signal: AbortSignal): Promise<bigint | null> {
    const { rpc, store, pool, fromBlock, search } = this.#deps;
    const [known, unread] = [store.borrowersOf(pool), this.#unread];
    if (known === null) this.#searched.put(new Map([[pool, block.number + 1n]]));
    // Earlier versions searched from the first block on, and some kept no note of it.
    else if (!this.#searched.all.has(pool)) this.#searched.put(new Map([[pool, fromBlock]]));
    for (const one of search?.listed ?? []) if (known?.accounts.has(one) !== true) unread.add(one);
    for (const [borrower, json] of known?.accounts ?? []) {
      if (json === null) unread.add(borrower);
      else this.#put(borrower, fromJson(json) as Account | null);
    }
    if (known === null) return null;
    if ([...known.accounts.values()].some((json) => json !== null)) return known.upTo;
    const cursor = new LogCursor(known.upTo + 1n);
    for await (const { settled, unsettled, next } of cursor.read(
      rpc,
      survey.borrowing,
      block.number,
      signal,
    )) {
      const named = [...settled, ...unsettled].flatMap(survey.namedIn);
      for (const one of named) unread.add(one);
      store.saveBorrowers(pool, toBeRead(named), least(next - 1n, settledBefore(block.number)));
    }
    return null;
  }

  /** Searches older and older blocks for borrowers, until their debt adds up to the pool's. `isEarly`: it ended before the last block. */
  async #search(
    survey: Survey<Pool, Account>,
    readBook: () => Promise<Book<Pool, Account>>,
    upTo: bigint,
    signal: AbortSignal,
  ) {
    const { rpc, store, pool, fromBlock, search, isEnough, onProgress } = this.#deps;
    const isCovered = (book: Book<Pool, Account>) =>
      survey.unnamed(book.pool, book.accounts).every((debt) => debt === 0n) || isEnough?.(book) === true;
    let book = await readBook();
    if (isCovered(book)) return { ...book, isEarly: true };
    const known = new Set(store.borrowersOf(pool)?.accounts.keys());
    let oldest = this.#searched.all.get(pool) ?? fromBlock;
    const older = readStretchesBack(rpc, survey.borrowing, fromBlock, oldest - 1n, signal);
    for (let [stretches, nextLook] = [1, 1]; oldest > fromBlock; stretches++) {
      if (search?.goesOn(Number(oldest - fromBlock)) === false)
        return { ...(this.#unread.size > 0 ? await readBook() : book), isEarly: true };
      const next = await older.next().catch((error: unknown) => this.#endAt(oldest, error, survey, signal));
      if (next === null || next.done === true) break;
      const fresh = next.value.logs.flatMap(survey.namedIn).filter((one) => !known.has(one));
      for (const one of fresh) for (const set of [known, this.#unread]) set.add(one);
      store.saveBorrowers(pool, toBeRead(fresh), upTo);
      oldest = next.value.from;
      this.#searched.put(new Map([[pool, oldest]]));
      onProgress({
        borrowers: known.size,
        blocksLeft: Number(oldest - fromBlock),
        accountsLeft: this.#unread.size,
      });
      // Reading a few accounts after every stretch would triple the requests.
      if (this.#unread.size < (stretches < nextLook ? ACCOUNTS_AT_ONCE : 1)) continue;
      [book, nextLook] = [await readBook(), stretches * 1.2];
      if (isCovered(book)) return { ...book, isEarly: true };
    }
    if (this.#unread.size > 0) book = await readBook();
    return { ...book, isEarly: isCovered(book) };
  }

  /** A refusal ends the search only where the endpoints still give the block after it: else they fail, and have not pruned. */
  async #endAt(
    oldest: bigint,
    error: unknown,
    survey: Survey<Pool, Account>,
    signal: AbortSignal,
  ): Promise<null> {
    if (!isRefused(error)) throw error;
    await readAllLogs(this.#deps.rpc, survey.borrowing, oldest, oldest, signal);
    this.#oldestLogs = oldest;
    return null;
  }

  /** Notes whose accounts changed between two blocks, and gives the events that may not be settled yet. */
  async #noteChanges(
    survey: Survey<Pool, Account>,
    earlier: bigint,
    later: bigint,
    signal: AbortSignal,
  ): Promise<Events> {
    const { rpc, store, pool } = this.#deps;
    const from = settledBefore(earlier);
    const settled = [...this.#seen.values()].flatMap(({ block, named }) => (block < from ? named : []));
    if (settled.length > 0) store.saveBorrowers(pool, this.#toStore(settled), from);
    const events = new Map<string, { readonly block: bigint; readonly named: readonly Hex[] }>();
    // Each stretch is stored: after a long one the endpoint may have forgotten the block's state, and the next reading goes on.
    const cursor = new LogCursor(from);
    for await (const stretch of cursor.read(rpc, survey.changing, later, signal)) {
      const found = [...stretch.settled, ...stretch.unsettled].map((log) => ({
        log,
        named: survey.namedIn(log),
      }));
      for (const { log, named } of found)
        events.set(`${log.blockHash} ${log.logIndex}`, { block: BigInt(log.blockNumber), named });
      store.saveBorrowers(
        pool,
        toBeRead(found.flatMap(({ named }) => named)),
        stretch.next > from ? stretch.next - 1n : from,
      );
    }
    const gone = [...this.#seen].filter(([place, { block }]) => block >= from && !events.has(place));
    const fresh = [...events].filter(([place, { block }]) => block > earlier || !this.#seen.has(place));
    for (const [, { named }] of [...gone, ...fresh]) for (const one of named) this.#unread.add(one);
    return events;
  }

  async #readAccounts(survey: Survey<Pool, Account>, events: Events, upTo: bigint): Promise<void> {
    const { store, pool, onProgress } = this.#deps;
    const unsettled = new Set([...events.values()].flatMap(({ named }) => named));
    const wanted = [...this.#unread];
    const read = async (one: Hex) => {
      this.#put(one, await survey.readAccount(one));
    };
    for (let next = 0; next < wanted.length; next += ACCOUNTS_AT_ONCE) {
      const some = wanted.slice(next, next + ACCOUNTS_AT_ONCE);
      await Promise.all(some.map(read));
      const lasting = some.filter((one) => !unsettled.has(one));
      if (lasting.length > 0) store.saveBorrowers(pool, this.#toStore(lasting), upTo);
      const accountsLeft = wanted.length - next - some.length;
      if (wanted.length > some.length)
        onProgress({ borrowers: this.#accounts.size, blocksLeft: 0, accountsLeft });
    }
    this.#unread.clear();
  }

  /** Who disagrees with the pool. If a change of an account was missed, the next reading reads all of them again. */
  async #check(survey: Survey<Pool, Account>, rules: Pool, block: Block): Promise<readonly Hex[]> {
    const { store, pool } = this.#deps;
    const checks = sampleOf(this.#accounts, block).map(async ([one, account]) => {
      const [again, agrees = true] = await Promise.all([
        survey.readAccount(one),
        survey.agrees?.(rules, one, account),
      ]);
      return { one, agrees, isStale: toJson(again) !== toJson(account) };
    });
    const sample = await Promise.all(checks);
    const unnamed = survey.unnamed(rules, this.#accounts);
    const isOff = unnamed.some((debt, i) => {
      const known = this.#notFound[i] ?? 0n;
      return debt > known || debt < least(0n, known);
    });
    this.#notFound = unnamed;
    if (isOff || sample.some(({ isStale }) => isStale)) {
      store.forgetAccounts(pool);
      this.#accounts.clear();
      [this.#readTo, this.#seen] = [null, new Map()];
    }
    const others = sample.flatMap(({ one, agrees, isStale }) => (agrees && !isStale ? [] : one));
    return isOff ? [...others, pool] : others;
  }

  #toStore(borrowers: readonly Hex[]): ReadonlyMap<Hex, string> {
    return new Map(borrowers.map((one) => [one, toJson(this.#accounts.get(one) ?? null)]));
  }

  #put(borrower: Hex, account: Account | null): void {
    if (account === null) this.#accounts.delete(borrower);
    else this.#accounts.set(borrower, account);
  }
}

export { settledBefore };

const least = (a: bigint, b: bigint): bigint => (a < b ? a : b);

const toBeRead = (borrowers: readonly Hex[]): ReadonlyMap<Hex, null> =>
  new Map(borrowers.map((one) => [one, null]));

/** A rotating sample of the accounts. */
function sampleOf<Account>(accounts: ReadonlyMap<Hex, Account>, { number }: Block) {
  const first = Number((number * BigInt(SAMPLE)) % BigInt(Math.max(1, accounts.size)));
  return [...accounts].filter((_, place) => (place - first + accounts.size) % accounts.size < SAMPLE);
}
