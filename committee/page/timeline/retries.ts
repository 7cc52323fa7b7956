// A block's state may be forgotten for good, or out of reach for a moment, and an endpoint's answer does not tell which.
import type { ChainLog } from "./events.ts";

/** The waits before the next tries, in seconds of the chain. */
const WAITS_S = [60, 600, 6_000];
const MOST_BLOCKS = 1_000;

interface Retry {
  readonly logs: readonly ChainLog[];
  readonly time: number;
  readonly failures: number;
  readonly dueAt: number;
}

/** The blocks whose losses could not be valued, and are tried again. */
export class Retries {
  readonly #byHash = new Map<string, Retry>();

  noteFailure(logs: readonly ChainLog[], time: number, now: number): void {
    const hash = logs[0]?.blockHash ?? "";
    const failures = this.#byHash.get(hash)?.failures ?? 0;
    const waitS = WAITS_S[failures];

    this.#byHash.delete(hash);
    if (waitS !== undefined)
      this.#byHash.set(hash, { logs, time, failures: failures + 1, dueAt: now + waitS });
    if (this.#byHash.size <= MOST_BLOCKS) return;

    const [oldest] = [...this.#byHash].reduce((a, b) => (b[1].time < a[1].time ? b : a));
    this.#byHash.delete(oldest);
  }

  forget(blockHash: string): void {
    this.#byHash.delete(blockHash);
  }

  listDue(now: number): Retry[] {
    return [...this.#byHash.values()].filter(({ dueAt }) => dueAt <= now);
  }
}
