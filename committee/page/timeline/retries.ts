// A block's state may be forgotten for good, or out of reach for a moment, and an endpoint's answer does not tell which.
import type { UnvaluedBlock } from "../../store/losses.ts";

/** The waits before the next tries, in seconds of the chain. */
const WAITS_S = [60, 600, 6_000];
const DAY_S = 86_400;

/** When the blocks whose losses lack an amount are read again: at once after a start, and then ever more seldom. */
export class Retries {
  #byBlock = new Map<number, { readonly tries: number; readonly dueAt: number }>();

  listDue(blocks: readonly UnvaluedBlock[], now: number): UnvaluedBlock[] {
    const open = new Set(blocks.map(({ block }) => block));
    this.#byBlock = new Map([...this.#byBlock].filter(([block]) => open.has(block)));

    return blocks.filter(({ block }) => (this.#byBlock.get(block)?.dueAt ?? 0) <= now);
  }

  /** Liquidations are many, so only what may be a write-off is tried every day. */
  noteTry({ block, mayBeWriteOff }: UnvaluedBlock, now: number): void {
    const tries = this.#byBlock.get(block)?.tries ?? 0;
    const waitS = WAITS_S[tries] ?? (mayBeWriteOff ? DAY_S : Infinity);

    this.#byBlock.set(block, { tries: tries + 1, dueAt: now + waitS });
  }
}
