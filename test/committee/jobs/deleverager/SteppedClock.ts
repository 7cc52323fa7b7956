import { setImmediate } from "node:timers/promises";
import type { Clock } from "../../../../committee/lib/clock.ts";

/** A longer sleep is a deadline that runs beside the work, and no wait of the keeper's. */
const LONGEST_WAIT_MS = 60_000;

interface Sleeper {
  readonly until: number;
  readonly isWait: boolean;
  readonly wake: () => void;
}

/** Time that stands still while a keeper works, so that a run does not depend on the machine's speed. */
export class SteppedClock implements Clock {
  #now = 0;
  readonly #sleepers = new Set<Sleeper>();
  #onWait: () => void = () => undefined;

  now(): number {
    return this.#now;
  }

  sleep(ms: number, signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const sleeper = { until: this.#now + ms, isWait: ms <= LONGEST_WAIT_MS, wake: resolve };
      const callOff = (): void => {
        this.#sleepers.delete(sleeper);
        reject(signal.reason as Error);
      };
      if (signal.aborted) {
        callOff();
        return;
      }

      signal.addEventListener("abort", callOff);
      this.#sleepers.add(sleeper);
      if (sleeper.isWait) this.#onWait();
    });
  }

  /** Wakes nobody yet. */
  skipTo(time: number): void {
    this.#now = time;
  }

  moveTo(time: number): void {
    this.#now = time;
    for (const sleeper of this.#sleepers) {
      if (sleeper.until > time) continue;
      this.#sleepers.delete(sleeper);
      sleeper.wake();
    }
  }

  /** Resolves once the work has ended, or waits for a later time. */
  async settle(work: Promise<void>): Promise<void> {
    await setImmediate();
    if ([...this.#sleepers].some(({ isWait }) => isWait)) return;

    await Promise.race([work, new Promise<void>((resolve) => (this.#onWait = resolve))]);
  }
}
