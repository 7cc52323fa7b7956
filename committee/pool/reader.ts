import { readStretches } from "../chain/logs.ts";
import type { LogQuery, RawLog } from "../chain/logs.ts";
import type { Rpc } from "../chain/rpc.ts";
import type { PoolConfig } from "../config.ts";
import type { Hex } from "../lib/hex.ts";
import { fromJson, toJson } from "../lib/json.ts";
import type { Block, PinnedReader } from "../market/chain-reader.ts";
import type { CallRules } from "./liquidators.ts";
import type { Loan } from "./loan.ts";
import { openNotes } from "./store.ts";
import type { BorrowerStore } from "./store.ts";

export type { BorrowerStore };

/** A lending pool at a block: its rules, and everybody who owes it something. */
export interface Book<Pool, Account> {
  readonly pool: Pool;
  readonly accounts: ReadonlyMap<Hex, Account>;
  /** Borrowers of the sample for whom the pool itself gives other figures, and the pool if its totals are not the accounts'. */
  readonly disagreeing: readonly Hex[];
}

/** An asset with its price in USD, of eight decimals, for so many units. The price is 0 where the pool has none. */
export interface Priced {
  readonly asset: Hex;
  /** What the token calls itself. Anybody's text. */
  readonly symbol?: string;
  readonly price: bigint;
  readonly unit: bigint;
}

export interface PoolBook {
  /** By the numbers that the loans give them. */
  readonly assets: readonly Priced[];
  readonly loans: readonly Loan[];
  readonly calls: CallRules;
  /** All that is owed, by the pool's own count; of a vault its share. More than the loans add up to where some were not found. */
  readonly totalDebtUsd?: number;
  /** What the reader had to assume or could not read, a sentence each. Any of them flags the pool's scores. */
  readonly doubts?: readonly string[];
  readonly disagreeing: readonly Hex[];
  /** The books that the loans were taken from, by what was read. */
  readonly sources: ReadonlyMap<Hex, Book<unknown, unknown>>;
}

export interface PoolReading {
  readonly config: PoolConfig;
  /** Null where the pool could not be read: then its markets abstain, and the others do not wait. */
  readonly book: PoolBook | null;
  /** What can be sold of each of the book's assets, USD. */
  readonly depthsUsd: readonly number[];
  readonly problem?: string;
}

export interface PoolDeps extends Pick<BookReaderDeps<never, never>, "store" | "onProgress"> {
  readonly rpc: Pick<Rpc, "send" | "block">;
  readonly config: PoolConfig;
}

export type OpenPool = (deps: PoolDeps) => {
  read(block: Block, at: PinnedReader): Promise<PoolBook>;
  /** A book for each loan of one address. It searches nothing, and stores nothing. */
  readBorrower(borrower: Hex, at: PinnedReader): Promise<readonly PoolBook[]>;
};

/** How a protocol's pool is read at a block. An account is plain data of numbers and integers. */
export interface Survey<Pool, Account> {
  /** Events that name whoever may owe something. */
  readonly borrowing: LogQuery;
  /** Those and all others that change what an account's health is made of. */
  readonly changing: LogQuery;
  /** Accounts that an event names; some are none, and owe nothing. */
  readonly namedIn: (log: RawLog) => readonly Hex[];
  /** What an account holds and owes; null for one without debt. */
  readonly readAccount: (account: Hex) => Promise<Account | null>;
  /** What the value of these accounts depends on. */
  readonly readPool: (accounts: ReadonlyMap<Hex, Account>) => Promise<Pool>;
  /** Whether the pool itself gives the same figures for an account, where it gives any. */
  readonly agrees?: (pool: Pool, account: Hex, held: Account) => Promise<boolean>;
  /** For each asset that is lent, the debt that the pool's total has and no account: before interest, which leaves it alone. */
  readonly unnamed: (pool: Pool, accounts: ReadonlyMap<Hex, Account>) => readonly bigint[];
}

/** How far a long reading is: it searches blocks for borrowers, then reads their accounts. */
export interface Progress {
  readonly borrowers: number;
  readonly blocksLeft: number;
  readonly accountsLeft: number;
}

export interface BookReaderDeps<Pool, Account> {
  readonly survey: (at: PinnedReader) => Promise<Survey<Pool, Account>>;
  readonly rpc: Pick<Rpc, "send">;
  readonly store: BorrowerStore;
  /** What is stored under. */
  readonly pool: Hex;
  /** The block in which the pool was deployed, or any before. */
  readonly fromBlock: bigint;
  readonly onProgress: (progress: Progress) => void;
}

/** Keeps a pool's book from block to block, one reading at a time. After one that failed another reader goes on. */
export interface BookReader<Pool, Account> {
  read(block: Block, at: PinnedReader): Promise<Book<Pool, Account>>;
}

/** Blocks whose events are read again each time: a reorg may change them, and an endpoint that lagged may have missed some. */
const UNSETTLED_BLOCKS = 64n;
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

  constructor(deps: BookReaderDeps<Pool, Account>) {
    this.#deps = deps;
  }

  async read(block: Block, at: PinnedReader): Promise<Book<Pool, Account>> {
    const survey = await this.#deps.survey(at);
    const stored = this.#readTo ?? (await this.#resume(survey, block, at.signal));
    const before = stored ?? block.number;
    // On the way back to an earlier block too, whoever an event between the two names has changed.
    const [earlier, later] = before < block.number ? [before, block.number] : [block.number, before];
    const events = await this.#noteChanges(survey, earlier, later, at.signal);
    await this.#readAccounts(survey, events, settledBefore(later));
    this.#readTo = block.number;
    this.#seen = new Map([...events].filter(([, event]) => event.block <= block.number));
    const accounts = new Map(this.#accounts);
    const pool = await survey.readPool(accounts);
    if (stored === null) this.#notFound = survey.unnamed(pool, accounts);
    return { pool, accounts, disagreeing: await this.#check(survey, pool, block) };
  }

  /** Takes what is stored, and finds the borrowers that are not. Gives the block at which the accounts hold; null if none does. */
  async #resume(survey: Survey<Pool, Account>, block: Block, signal: AbortSignal): Promise<bigint | null> {
    const { rpc, store, pool, fromBlock, onProgress } = this.#deps;
    this.#goBackToFirstBlock();
    const [known, unread] = [store.borrowersOf(pool), this.#unread];
    for (const [borrower, json] of known?.accounts ?? []) {
      if (json === null) unread.add(borrower);
      else this.#put(borrower, fromJson(json) as Account | null);
    }
    if (known !== null && unread.size < known.accounts.size) return known.upTo;
    const from = known === null ? fromBlock : known.upTo + 1n;
    for await (const { logs, to } of readStretches(rpc, survey.borrowing, from, block.number, signal)) {
      const fresh = logs.flatMap(survey.namedIn).filter((one) => !unread.has(one));
      for (const one of fresh) unread.add(one);
      store.saveBorrowers(pool, toBeRead(fresh), least(to, settledBefore(block.number)));
      const { size } = unread;
      onProgress({ borrowers: size, blocksLeft: Number(block.number - to), accountsLeft: size });
    }
    return null;
  }

  /** An operator who corrects a late `fromBlock` has the pool searched again from there. */
  #goBackToFirstBlock(): void {
    const { store, pool, fromBlock } = this.#deps;
    const notes = openNotes<bigint>(store, pool, "first block");
    const searchedFrom = notes.all.get(pool);
    if (searchedFrom !== undefined && searchedFrom <= fromBlock) return;
    if (searchedFrom !== undefined) {
      store.forgetAccounts(pool);
      store.saveBorrowers(pool, new Map(), fromBlock - 1n);
    }
    notes.put(new Map([[pool, fromBlock]]));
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
    for await (const { logs, to } of readStretches(rpc, survey.changing, from, later, signal)) {
      const found = logs.map((log) => ({ log, named: survey.namedIn(log) }));
      for (const { log, named } of found)
        events.set(`${log.blockHash} ${log.logIndex}`, { block: BigInt(log.blockNumber), named });
      store.saveBorrowers(
        pool,
        toBeRead(found.flatMap(({ named }) => named)),
        least(to, settledBefore(later)),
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

export const settledBefore = (block: bigint): bigint =>
  block > UNSETTLED_BLOCKS ? block - UNSETTLED_BLOCKS : 0n;

const least = (a: bigint, b: bigint): bigint => (a < b ? a : b);

const toBeRead = (borrowers: readonly Hex[]): ReadonlyMap<Hex, null> =>
  new Map(borrowers.map((one) => [one, null]));

/** Others in each round, so that everybody's turn comes. */
function sampleOf<Account>(accounts: ReadonlyMap<Hex, Account>, { number }: Block) {
  const first = Number((number * BigInt(SAMPLE)) % BigInt(Math.max(1, accounts.size)));
  return [...accounts].filter((_, place) => (place - first + accounts.size) % accounts.size < SAMPLE);
}

export const usdOf = (amount: bigint, { price, unit }: Priced): number =>
  Number((amount * price) / unit) / 1e8;
