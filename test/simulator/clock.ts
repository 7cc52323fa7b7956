import type { Clock } from "../../committee/lib/clock.ts";

interface Timer {
  readonly at: number;
  /** Null once it is called off. */
  action: (() => void) | null;
}

const CALLED_OFF = new DOMException("The wait was called off.", "AbortError");

/** Resolves once no promise is left that could go on by itself. */
const settled = () =>
  new Promise((resolve) => {
    process.nextTick(resolve);
  });

/** Time that leaps from one timer to the next. Timers of the same moment fire in the order in which they were set. */
export class VirtualClock implements Clock {
  #now = 0;
  /** The next one last. */
  readonly #timers: Timer[] = [];

  now(): number {
    return this.#now;
  }

  after(ms: number, action: () => void): Timer {
    const timer = { at: this.#now + Math.max(0, ms), action };
    const before = this.#timers.findLastIndex(({ at }) => at > timer.at);
    this.#timers.splice(before + 1, 0, timer);
    return timer;
  }

  sleep(ms: number, signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const callOff = () => {
        timer.action = null;
        reject(CALLED_OFF);
      };
      const timer = this.after(ms, () => {
        signal.removeEventListener("abort", callOff);
        resolve();
      });
      if (signal.aborted) callOff();
      else signal.addEventListener("abort", callOff);
    });
  }

  /** Fires every timer before a time. Meanwhile `setTimeout`, with which the node gathers its reads, runs on this clock. */
  async runUntil(time: number): Promise<void> {
    const real = globalThis.setTimeout;
    Object.assign(globalThis, { setTimeout: (action: () => void, ms = 1) => this.after(ms, action) });
    try {
      await settled();
      while ((this.#timers.at(-1)?.at ?? Infinity) < time) {
        const { at, action } = this.#timers.pop()!;
        if (action === null) continue;
        this.#now = at;
        action();
        await settled();
      }
      this.#now = time;
    } finally {
      globalThis.setTimeout = real;
    }
  }
}
