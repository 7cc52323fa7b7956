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
  #work: Promise<unknown> | null = null;
  #isRunning = false;

  /** Whether timers fire. In between, time stands still. */
  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** For a timer's action: no other timer fires until this real work, such as a request to Hardhat's chain, has ended. */
  waitFor(work: Promise<unknown>): void {
    this.#work = work;
  }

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

  /** When the next timer fires; Infinity where there is none. */
  protected findNext(): number {
    while (this.#timers.at(-1)?.action === null) this.#timers.pop();

    return this.#timers.at(-1)?.at ?? Infinity;
  }

  /** Leaps to a time that is not after the next timer, and fires the timers of that moment together. */
  protected leapTo(time: number): void {
    this.#now = time;
    while (this.findNext() <= time) this.#timers.pop()!.action!();
  }

  /** Fires every timer before a time. Meanwhile `setTimeout`, with which the node gathers its reads, runs on this clock. */
  async runUntil(time: number): Promise<void> {
    const real = globalThis.setTimeout;
    Object.assign(globalThis, { setTimeout: (action: () => void, ms = 1) => this.after(ms, action) });
    this.#isRunning = true;
    try {
      await settled();
      while ((this.#timers.at(-1)?.at ?? Infinity) < time) {
        const { at, action } = this.#timers.pop()!;
        if (action === null) continue;
        this.#now = at;
        action();
        if (this.#work !== null) await this.#work;
        this.#work = null;
        await settled();
      }
      this.#now = time;
    } finally {
      globalThis.setTimeout = real;
      this.#isRunning = false;
    }
  }
}
