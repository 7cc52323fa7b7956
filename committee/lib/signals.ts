import { setMaxListeners } from "node:events";

/**
 * Runs an action under a signal that fires with the first of these, until the action ends. Use it instead of
 * `AbortSignal.any`: on Node 22, each call of that leaves some memory behind for as long as one of the signals lives.
 */
export async function withSignals<T>(
  signals: readonly AbortSignal[],
  action: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const joined = new AbortController();
  const follow = (): void => {
    const fired = signals.find(({ aborted }) => aborted);
    if (fired !== undefined) joined.abort(fired.reason);
  };

  // Any number of actions may run under one signal.
  setMaxListeners(0, joined.signal, ...signals);
  for (const signal of signals) signal.addEventListener("abort", follow);
  follow();

  try {
    return await action(joined.signal);
  } finally {
    for (const signal of signals) signal.removeEventListener("abort", follow);
  }
}

/** Like `withDeadline`, for code that has no clock. */
export const withTimeout = <T>(
  ms: number,
  signal: AbortSignal,
  action: (signal: AbortSignal) => Promise<T>,
): Promise<T> => withSignals([signal, AbortSignal.timeout(ms)], action);
