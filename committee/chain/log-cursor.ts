import { readStretches } from "./logs.ts";
import type { LogQuery, RawLog } from "./logs.ts";
import type { Rpc } from "./rpc.ts";

/** The newest blocks are unsettled: a reorganisation may replace them, and an endpoint's logs may trail its head. */
export const UNSETTLED_BLOCKS = 64n;

/** The newest block that is settled while the chain stands at `head`. */
export const settledBefore = (head: bigint): bigint =>
  head > UNSETTLED_BLOCKS ? head - UNSETTLED_BLOCKS : 0n;

/** The logs of some blocks, in the order of the chain. */
export interface CursorStretch {
  /** No later reading gives these again. */
  readonly settled: readonly RawLog[];
  /** The next reading gives these again, or what has taken their place. */
  readonly unsettled: readonly RawLog[];
  /** Where the cursor stands once the reader has taken this stretch. */
  readonly next: bigint;
}

/** Where a reader of logs goes on. It never passes an unsettled block, so such a block is read again each time (N7). */
export class LogCursor {
  #next: bigint;

  constructor(first: bigint) {
    this.#next = first;
  }

  /** The cursor of a reader that has read up to a block while that was the newest. */
  static after(block: bigint, first = 0n): LogCursor {
    const next = block >= UNSETTLED_BLOCKS ? settledBefore(block) + 1n : 0n;
    return new LogCursor(next > first ? next : first);
  }

  /** The first block of the next reading. */
  get next(): bigint {
    return this.#next;
  }

  /** Reads up to the head. A reading that ends early goes on behind the last stretch that its reader has finished. */
  async *read(
    rpc: Pick<Rpc, "send">,
    query: LogQuery,
    head: bigint,
    signal: AbortSignal,
  ): AsyncGenerator<CursorStretch> {
    const firstUnsettled = LogCursor.after(head, this.#next).next;
    const isSettled = ({ blockNumber }: RawLog): boolean => BigInt(blockNumber) < firstUnsettled;

    for await (const { logs, to } of readStretches(rpc, query, this.#next, head, signal)) {
      const next = to < firstUnsettled ? to + 1n : firstUnsettled;
      yield { settled: logs.filter(isSettled), unsettled: logs.filter((log) => !isSettled(log)), next };
      this.#next = next;
    }
  }
}
