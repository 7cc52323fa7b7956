import { id } from "ethers";
import type { Hex } from "../../../lib/hex.ts";
import { openNotes } from "../../../pool/store.ts";
import type { Notes, NoteStore } from "../../../pool/store.ts";
import { termsOf } from "./rule.ts";
import type { Terms } from "./rule.ts";

/** While a rule stays calm, its time is stored no more often. */
const STORED_SECONDS = 600;

const keyOf = (rule: Terms): Hex => id(JSON.stringify(termsOf(rule))) as Hex;

/** When each rule was last read as calm, across restarts too. A trip after that is a new incident. */
export class CalmTimes {
  readonly #notes: Notes<number>;

  constructor(store: NoteStore) {
    this.#notes = openNotes(store, "0x", "calm times of own rules");
  }

  /** The time of the rule's chain, in unix seconds; 0 for never. */
  of(rule: Terms): number {
    return this.#notes.all.get(keyOf(rule)) ?? 0;
  }

  /** @param wasCalm Whether the reading before was calm too. */
  note(rule: Terms, at: number, wasCalm: boolean): void {
    if (at > this.of(rule) + (wasCalm ? STORED_SECONDS : 0)) this.#notes.put(new Map([[keyOf(rule), at]]));
  }
}
