// A payment takes several transactions, and its form stops sending them when it leaves the screen. Every tab then says so.
import { useEffect, useState } from "preact/hooks";

const STORAGE_KEY = "breakwater.payment";
const listeners = new Set<() => void>();

/** A browser may forbid storage. A reload then forgets the payment. */
function withStorage<Result>(use: (storage: Storage) => Result): Result | null {
  try {
    return use(sessionStorage);
  } catch {
    return null;
  }
}

let running = 0;
let isInterrupted = withStorage((storage) => storage.getItem(STORAGE_KEY)) !== null;

function publish(): void {
  withStorage((storage) => {
    if (running > 0 || isInterrupted) storage.setItem(STORAGE_KEY, "open");
    else storage.removeItem(STORAGE_KEY);
  });

  for (const listener of listeners) listener();
}

/** Follows a payment to its end. It counts as interrupted if the signal or a reload comes first. */
export async function followPayment(payment: Promise<void>, signal: AbortSignal | undefined): Promise<void> {
  const end = (): void => {
    running -= 1;
    isInterrupted ||= signal?.aborted === true;
    publish();
  };

  running += 1;
  publish();
  signal?.addEventListener("abort", end);

  await payment.finally(() => {
    signal?.removeEventListener("abort", end);
    if (signal?.aborted !== true) end();
  });
}

export function useIsInterrupted(): boolean {
  const [shown, setShown] = useState(isInterrupted);

  useEffect(() => {
    const update = (): void => {
      setShown(isInterrupted);
    };

    update();
    listeners.add(update);
    return () => listeners.delete(update);
  }, []);

  return shown;
}

function dismiss(): void {
  isInterrupted = false;
  publish();
}

export const InterruptedPayment = () =>
  useIsInterrupted() && (
    <p class="trouble interruption" role="alert">
      A payment was interrupted. What your wallet has already may still go through, but an approval alone pays
      nothing.{" "}
      <button type="button" onClick={dismiss}>
        I have checked my wallet
      </button>
    </p>
  );
