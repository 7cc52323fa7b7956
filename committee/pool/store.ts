import { id } from "ethers";
import type { Hex } from "../lib/hex.ts";
import { fromJson, toJson } from "../lib/json.ts";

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

export interface Notes<Note> {
  readonly all: ReadonlyMap<Hex, Note>;
  /** Adds or replaces some. Nothing is ever removed, so keys must be few. */
  put(notes: ReadonlyMap<Hex, Note>): void;
}

/** What else a reader keeps of a pool. It is stored as the borrowers of a pool whose address is a hash of the name. */
export function openNotes<Note>(store: BorrowerStore, pool: Hex, name: string): Notes<Note> {
  const key = id(`${name} of ${pool}`) as Hex;
  const all = new Map<Hex, Note>();
  for (const [slot, json] of store.borrowersOf(key)?.accounts ?? []) {
    if (json !== null) all.set(slot, fromJson(json) as Note);
  }
  return {
    all,
    put(notes) {
      for (const [slot, note] of notes) all.set(slot, note);
      store.saveBorrowers(key, new Map([...notes].map(([slot, note]) => [slot, toJson(note)])), 0n);
    },
  };
}
