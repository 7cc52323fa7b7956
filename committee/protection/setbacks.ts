import type { Clock } from "../lib/clock.ts";
import type { Hex } from "../lib/hex.ts";

const LONGEST_REST_MS = 600_000;

/** Loans and assets with which something went wrong. Each is left alone for a while, twice as long after each failure. */
export class Setbacks {
  readonly #all = new Map<
    Hex,
    { readonly restMs: number; readonly until: number; readonly reason: string }
  >();
  readonly #clock: Clock;
  readonly #firstRestMs: number;

  constructor(clock: Clock, firstRestMs: number) {
    this.#clock = clock;
    this.#firstRestMs = firstRestMs;
  }

  isResting(key: Hex): boolean {
    return (this.#all.get(key)?.until ?? -Infinity) > this.#clock.now();
  }

  /** Why it failed, where it has more than once in a row: a keeper loses a race now and then. */
  lasting(key: Hex): string | null {
    const setback = this.#all.get(key);
    return setback !== undefined && setback.restMs > this.#firstRestMs ? setback.reason : null;
  }

  note(key: Hex, reason: string): void {
    const before = this.#all.get(key)?.restMs;
    const restMs =
      before === undefined
        ? this.#firstRestMs
        : Math.min(2 * before, Math.max(LONGEST_REST_MS, 2 * this.#firstRestMs));
    this.#all.set(key, { restMs, until: this.#clock.now() + restMs, reason });
  }

  forget(key: Hex): void {
    this.#all.delete(key);
  }

  /** Forgets all others. */
  keep(keys: readonly Hex[]): void {
    const kept = new Set(keys);
    for (const key of this.#all.keys()) if (!kept.has(key)) this.#all.delete(key);
  }
}
