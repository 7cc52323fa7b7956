import { setTimeout as delay } from "node:timers/promises";
import { withSignals } from "./signals.ts";

/** Time as an argument, so that a test or a simulator can hold it still. */
export interface Clock {
  /** Milliseconds from a fixed but arbitrary start, never going back: for durations and deadlines. */
  now(): number;
  /** Resolves after `ms` milliseconds; rejects with an AbortError once the signal fires. */
  sleep(ms: number, signal: AbortSignal): Promise<void>;
}

export const systemClock: Clock = {
  now: () => performance.now(),
  sleep: (ms, signal) => delay(ms, undefined, { signal }),
};

/** Milliseconds since the call before; at first, since it was made. */
export function stopwatch(clock: Clock): () => number {
  let before = clock.now();
  return () => {
    const now = clock.now();
    const ms = now - before;
    before = now;
    return ms;
  };
}

/** Waits, but not past the signal: true when the whole time went by, false when it was called off. */
export async function sleepUnlessAborted(clock: Clock, ms: number, signal: AbortSignal): Promise<boolean> {
  try {
    await clock.sleep(ms, signal);
    return true;
  } catch (error) {
    if (signal.aborted) return false;
    throw error;
  }
}

/** An error costs more to make than the wait that it ends, so those that nobody reads are made once. */
const FINISHED = new DOMException("The action has ended.", "AbortError");

/** Whether a signal has fired for another reason than a deadline. */
export const isCalledOff = (signal: AbortSignal): boolean =>
  signal.aborted && (signal.reason as Error | undefined)?.name !== "TimeoutError";

/** Runs an action under a signal that also fires after `ms` milliseconds. */
export async function withDeadline<T>(
  clock: Clock,
  ms: number,
  signal: AbortSignal,
  action: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const deadline = new AbortController();
  const finished = new AbortController();
  const timer = sleepUnlessAborted(clock, ms, finished.signal).then((over) => {
    if (over && !signal.aborted)
      deadline.abort(new DOMException(`Not done within ${ms} ms.`, "TimeoutError"));
  });
  try {
    return await withSignals([signal, deadline.signal], action);
  } finally {
    finished.abort(FINISHED);
    await timer;
  }
}

/** Something that happens again and again, and can be waited for. */
export type Pulse<T> = ReturnType<typeof createPulse<T>>;

export function createPulse<T>() {
  let waiting = new Set<(value: T) => void>();
  let count = 0;
  let last: T | null = null;
  return {
    /** How often it has happened. */
    count: (): number => count,
    /** The newest value; null before the first. */
    last: (): T | null => last,
    fire: (value: T): void => {
      count += 1;
      last = value;
      if (waiting.size === 0) return;
      const told = waiting;
      waiting = new Set();
      for (const tell of told) tell(value);
    },
    /** The next value; null once the signal fires. */
    next: (signal: AbortSignal): Promise<T | null> =>
      new Promise((resolve) => {
        const tell = (value: T | null) => {
          waiting.delete(tell);
          signal.removeEventListener("abort", callOff);
          resolve(value);
        };
        const callOff = () => {
          tell(null);
        };
        waiting.add(tell);
        if (signal.aborted) callOff();
        else signal.addEventListener("abort", callOff);
      }),
  };
}

/**
 * Looks at every new value for so many milliseconds: the first answer that a look gives, null where none does. Of the values
 * that come during a look, the newest is looked at next.
 * @param seenBefore the count of values when the caller began a look of its own, if it made one
 */
export async function lookWithin<T, R>(
  ms: number,
  { clock, heads }: { readonly clock: Clock; readonly heads: Pulse<T> },
  look: (value: T) => Promise<R | null>,
  signal: AbortSignal,
  seenBefore = heads.count(),
): Promise<R | null> {
  const found = await withDeadline(clock, ms, signal, async (until) => {
    let seen = seenBefore;

    for (;;) {
      if (heads.count() === seen) await heads.next(until);

      const value = heads.last();
      if (until.aborted || value === null) return null;

      seen = heads.count();
      const answer = await look(value);
      if (answer !== null) return answer;
    }
  });
  signal.throwIfAborted();
  return found;
}
