import type { LogQuery, RawLog } from "../chain/logs.ts";
import type { Rpc } from "../chain/rpc.ts";
import type { Hex } from "../lib/hex.ts";
import type { Block, PinnedReader } from "../chain/chain-reader.ts";
import type { CallRules } from "./liquidators.ts";
import type { Loan } from "./loan.ts";
import type { BorrowerStore } from "./store.ts";

export type { BorrowerStore };

/** A lending pool at a block: its rules, and everybody who owes it something. */
export interface Book<Pool, Account> {
  readonly pool: Pool;
  readonly accounts: ReadonlyMap<Hex, Account>;
  /** Borrowers of the sample for whom the pool itself gives other figures, and the pool if its totals are not the accounts'. */
  readonly disagreeing: readonly Hex[];
  /** The oldest block whose logs the endpoints have, if the search for borrowers had to end there. */
  readonly oldestLogs?: bigint | undefined;
  /** For a command: set if its search has ended before the last block that the endpoints have. */
  readonly canSearchOn?: true;
  /** For a command: what a block explorer can export to name the missing borrowers, in words. */
  readonly toExport?: string;
}

/** An asset with the price of `unit` of it, in USD with eight decimals. The price is 0 where the pool has none. */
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

export interface PoolDeps {
  readonly rpc: Pick<Rpc, "send" | "block">;
  readonly store: BorrowerStore;
  /** Of the pool's entry in node.json. */
  readonly config: {
    readonly pool: Hex;
    readonly fromBlock: number;
    readonly assets: Readonly<Record<Hex, { readonly feed?: Hex | undefined }>>;
  };
  readonly onProgress: (progress: Progress) => void;
  readonly search?: Search | undefined;
}

/** How a command searches for borrowers. It stops when only dust is missing; nodes find every loan, to sign the same book. */
export interface Search {
  /** Addresses that may owe something: they are read first. */
  readonly listed: readonly Hex[];
  /** Then no event is read. Nothing tells what a reorg changes, so the store must be thrown away afterwards. */
  readonly isListOnly?: boolean;
  /** Asked before each request for older events. A later reading goes on where this one stopped. */
  readonly goesOn: (blocksLeft: number, skippedBlocks?: number) => boolean;
  /** If what is stored is older, every stored account is read again, and the blocks since are left to the search. */
  readonly mostBlocksBehind?: number;
  /** What the user can do about borrowers that were not found. */
  readonly wayOut: string;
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
  /** Where debts are tokens: the token of each asset, in the order of `unnamed`. */
  readonly debtTokens?: readonly Hex[];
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

/** How far a long reading is: it searches blocks for borrowers, and reads their accounts. */
export interface Progress {
  readonly borrowers: number;
  readonly blocksLeft: number;
  readonly accountsLeft: number;
}

/** The borrowers of the sample for whom the pool gives other figures. If there is one, any loan may be misread. */
export const listDisputed = ({ disagreeing, sources }: PoolBook): readonly Hex[] =>
  disagreeing.filter((one) => !sources.has(one));

export const usdOf = (amount: bigint, { price, unit }: Priced): number =>
  Number((amount * price) / unit) / 1e8;
