import { useEffect, useState } from "preact/hooks";
import type { BorrowerState } from "../../committee/page/borrower/types.ts";
import { SILENT, ask, wordsOf } from "../feeds.ts";

const POLL_MS = 1_000;
/** The node goes on with a long reading, and gives it to the next request. */
const LONGEST_MS = 15_000;
/** After so long without an answer, the last one no longer counts as current. */
const CURRENT_MS = 10_000;

export interface Followed {
  /** Null until the node has answered. */
  readonly answer: BorrowerState | null;
  /** Why nothing new comes; null where all is well. */
  readonly trouble: string | null;
}

interface Reading extends Followed {
  /** By the device's own clock, which also runs while it sleeps. */
  readonly answeredAt: number;
  readonly failures: number;
}

/** Asks the node about an address again and again. The node reads the chain only once a block. */
export function useFollowed(address: string): Followed {
  const [reading, setReading] = useState<Reading>({
    answer: null,
    trouble: null,
    answeredAt: 0,
    failures: 0,
  });
  const [, setTick] = useState(0);

  useEffect(() => {
    const stop = new AbortController();
    let isAsking = false;

    const read = async (): Promise<void> => {
      setTick((tick) => tick + 1);
      // A hidden tab would take one of the node's places for nothing.
      if (isAsking || document.hidden) return;

      isAsking = true;
      const signal = AbortSignal.any([stop.signal, AbortSignal.timeout(LONGEST_MS)]);

      try {
        const answer = await ask<BorrowerState>(`/api/loan?address=${address}`, signal);
        setReading({ answer, trouble: null, answeredAt: Date.now(), failures: 0 });
      } catch (error) {
        setReading((last) => ({ ...last, trouble: wordsOf(error), failures: last.failures + 1 }));
      } finally {
        isAsking = false;
      }
    };

    const timer = setInterval(() => void read(), POLL_MS);
    document.addEventListener("visibilitychange", () => void read(), { signal: stop.signal });
    void read();

    return () => {
      stop.abort();
      clearInterval(timer);
    };
  }, [address]);

  const { answer, trouble, answeredAt, failures } = reading;
  // One lost answer is no news, unless it is the first.
  if (answer === null || failures > 1) return { answer, trouble };

  return { answer, trouble: Date.now() - answeredAt > CURRENT_MS ? SILENT : null };
}
