import { createPulse, sleepUnlessAborted, withDeadline } from "../lib/clock.ts";
import type { Clock } from "../lib/clock.ts";

/** Leaves a minute of the five within which an alert is due. */
export const SLOW_PAUSE_MS = 240_000;
const QUICK_PAUSE_MS = 10_000;
const HURRY_MS = 30_000;

/** How often a node reads the chain if none of its jobs needs every block. */
export class Pace {
  readonly #clock: Clock;
  readonly #hurries = createPulse<true>();
  #hurriedUntil = -Infinity;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isHurried(): boolean {
    return this.#clock.now() < this.#hurriedUntil;
  }

  /** Ends a long pause, and keeps the pauses short for a moment. */
  hurry(): void {
    this.#hurriedUntil = this.#clock.now() + HURRY_MS;
    this.#hurries.fire(true);
  }

  /** Resolves with false once the signal fires. */
  async pause(signal: AbortSignal): Promise<boolean> {
    await sleepUnlessAborted(this.#clock, QUICK_PAUSE_MS, signal);
    if (!this.isHurried)
      await withDeadline(this.#clock, SLOW_PAUSE_MS - QUICK_PAUSE_MS, signal, this.#hurries.next);

    return !signal.aborted;
  }
}
