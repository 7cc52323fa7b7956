import { readAllLogs, readStretches } from "../chain/logs.ts";
import type { LogQuery, RawLog } from "../chain/logs.ts";
import type { Rpc } from "../chain/rpc.ts";
import type { PoolConfig } from "../config.ts";
import { feedAbi } from "../lib/abi.ts";
import type { Hex } from "../lib/hex.ts";
import { fromJson, toJson } from "../lib/json.ts";
import type { Block, PinnedReader } from "../market/chain-reader.ts";
import { readViews, view } from "../market/views.ts";
import type { CallRules } from "./liquidators.ts";
import type { Loan } from "./loan.ts";

/** A lending pool at a block: its rules, and everybody who owes it something. */
export interface Book<Pool, Account> {
  readonly pool: Pool;
  readonly accounts: ReadonlyMap<Hex, Account>;
  /** Borrowers of the sample for whom the pool itself gives other figures. */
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

export type OpenPool = (
  deps: Pick<BookReaderDeps<never, never>, "rpc" | "store" | "onProgress"> & { readonly config: PoolConfig },
) => { read(block: Block, at: PinnedReader): Promise<PoolBook> };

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
  /** Whether the pool itself gives the same figures for an account. */
  readonly agrees: (pool: Pool, account: Hex, held: Account) => Promise<boolean>;
  /** Whether the pool's totals hold debt of somebody whom no event has named. */
  readonly lacksDebt?: (pool: Pool) => boolean;
}

/** What is kept of a pool between runs: finding its borrowers takes every event since the pool began. */
export interface BorrowerStore {
  /** Everybody whom events up to a block name, each with the account as JSON, or null where it is to be read. */
  borrowersOf(
    pool: Hex,
  ): { readonly upTo: bigint; readonly accounts: ReadonlyMap<Hex, string | null> } | null;
  /** Adds or replaces some of them, and says up to which block all are known. */
  saveBorrowers(pool: Hex, accounts: ReadonlyMap<Hex, string | null>, upTo: bigint): void;
  /** Lets every account of the pool be read again. */
  forgetAccounts(pool: Hex): void;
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

export function createBookReader<Pool, Account>(
  deps: BookReaderDeps<Pool, Account>,
): BookReader<Pool, Account> {
  const { rpc, store, pool, onProgress } = deps;
  const accounts = new Map<Hex, Account>();
  const unread = new Set<Hex>();
  let [readTo, seen]: [bigint | null, Events] = [null, new Map()];

  /** Takes what is stored, and finds the borrowers that are not; gives the block at which the accounts hold. */
  const resume = async (
    survey: Survey<Pool, Account>,
    block: Block,
    signal: AbortSignal,
  ): Promise<bigint> => {
    const known = store.borrowersOf(pool);
    for (const [borrower, json] of known?.accounts ?? []) {
      if (json === null) unread.add(borrower);
      else put(accounts, borrower, fromJson(json) as Account | null);
    }
    if (known !== null && unread.size < known.accounts.size) return known.upTo;
    const from = known === null ? deps.fromBlock : known.upTo + 1n;
    for await (const { logs, to } of readStretches(rpc, survey.borrowing, from, block.number, signal)) {
      const fresh = logs.flatMap(survey.namedIn).filter((one) => !unread.has(one));
      for (const one of fresh) unread.add(one);
      const settled = to < settledBefore(block.number) ? to : settledBefore(block.number);
      store.saveBorrowers(pool, new Map(fresh.map((one) => [one, null])), settled);
      const { size } = unread;
      onProgress({ borrowers: size, blocksLeft: Number(block.number - to), accountsLeft: size });
    }
    return block.number;
  };

  /** Notes whose accounts changed between two blocks, and gives the events that may not be settled yet. */
  const noteChanges = async (
    survey: Survey<Pool, Account>,
    earlier: bigint,
    later: bigint,
    signal: AbortSignal,
  ): Promise<Events> => {
    const from = settledBefore(earlier);
    const logs = await readAllLogs(rpc, survey.changing, from, later, signal);
    const events: Events = new Map(
      logs.map((log) => [
        `${log.blockHash} ${log.logIndex}`,
        { block: BigInt(log.blockNumber), named: survey.namedIn(log) },
      ]),
    );
    const stored = new Map<Hex, string | null>();
    for (const [place, { block, named }] of seen) {
      if (block < from) for (const one of named) stored.set(one, toJson(accounts.get(one) ?? null));
      else if (!events.has(place)) for (const one of named) unread.add(one);
    }
    for (const [place, { block, named }] of events) {
      for (const one of named) {
        stored.set(one, null);
        if (block > earlier || !seen.has(place)) unread.add(one);
      }
    }
    store.saveBorrowers(pool, stored, from);
    return events;
  };

  return {
    async read(block, at) {
      const survey = await deps.survey(at);
      const before = readTo ?? (await resume(survey, block, at.signal));
      // On the way back to an earlier block too, whoever an event between the two names has changed.
      const [earlier, later] = before < block.number ? [before, block.number] : [block.number, before];
      const events = await noteChanges(survey, earlier, later, at.signal);
      const unsettled = new Set([...events.values()].flatMap(({ named }) => named));
      const wanted = [...unread];
      for (let next = 0; next < wanted.length; next += ACCOUNTS_AT_ONCE) {
        const some = wanted.slice(next, next + ACCOUNTS_AT_ONCE);
        const read = async (one: Hex) => {
          put(accounts, one, await survey.readAccount(one));
        };
        await Promise.all(some.map(read));
        const lasting = some.filter((one) => !unsettled.has(one));
        const stored = new Map(lasting.map((one) => [one, toJson(accounts.get(one) ?? null)]));
        if (stored.size > 0) store.saveBorrowers(pool, stored, settledBefore(earlier));
        const accountsLeft = wanted.length - next - some.length;
        if (wanted.length > some.length)
          onProgress({ borrowers: accounts.size, blocksLeft: 0, accountsLeft });
      }
      unread.clear();
      readTo = block.number;
      seen = new Map([...events].filter(([, event]) => event.block <= block.number));
      const rules = await survey.readPool(accounts);
      const check = async ([one, account]: readonly [Hex, Account]) =>
        (await survey.agrees(rules, one, account)) ? [] : one;
      const disagreeing = (await Promise.all(sampleOf(accounts, block).map(check))).flat();
      if (survey.lacksDebt?.(rules) === true) disagreeing.push(pool);
      if (disagreeing.length > 0) store.forgetAccounts(pool);
      return { pool: rules, accounts: new Map(accounts), disagreeing };
    },
  };
}

const settledBefore = (block: bigint): bigint => (block > UNSETTLED_BLOCKS ? block - UNSETTLED_BLOCKS : 0n);

function put<Account>(accounts: Map<Hex, Account>, borrower: Hex, account: Account | null): void {
  if (account === null) accounts.delete(borrower);
  else accounts.set(borrower, account);
}

/** Others in each round, so that everybody's turn comes. */
function sampleOf<Account>(accounts: ReadonlyMap<Hex, Account>, { number }: Block) {
  const first = Number((number * BigInt(SAMPLE)) % BigInt(Math.max(1, accounts.size)));
  return [...accounts].filter((_, place) => (place - first + accounts.size) % accounts.size < SAMPLE);
}

export const usdOf = (amount: bigint, { price, unit }: Priced): number =>
  Number((amount * price) / unit) / 1e8;

/** What a feed says at a block, with eight decimals. */
export async function readPrice(feed: Hex, at: PinnedReader): Promise<bigint> {
  const [decimals, latest] = await readViews(
    [view(feedAbi, feed, "decimals"), view(feedAbi, feed, "latestRoundData")],
    at,
  );
  return ((latest as { answer: bigint }).answer * 10n ** 8n) / 10n ** (decimals as bigint);
}
