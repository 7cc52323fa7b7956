import type { Clock } from "../../lib/clock.ts";

export interface TransportHandlers {
  /** A payload from an authenticated member. Its content is still to be judged. */
  readonly onMessage: (from: number, payload: string) => void;
  readonly onConnected: (peer: number) => void;
  readonly onDisconnected: (peer: number) => void;
}

/** Carries payloads between members; who sent one is certain, that it arrives is not. */
export interface Transport {
  /** Begins to listen and to dial; resolves once it listens. */
  start(handlers: TransportHandlers): Promise<void>;
  broadcast(payload: string): void;
  send(to: number, payload: string): void;
  /** Peers with a session now, ascending. */
  connected(): readonly number[];
  /** Peers without a session in whose name another key was shown than the listed one, ascending. */
  strangers?(): readonly number[];
  close(): Promise<void>;
}

/** Whether one more payload may pass: `perSecond` on average, `burst` at once. */
export function createTokenBucket(perSecond: number, burst: number, clock: Clock): () => boolean {
  let [tokens, filledAt] = [burst, clock.now()];
  return () => {
    const now = clock.now();
    tokens = Math.min(burst, tokens + ((now - filledAt) / 1_000) * perSecond);
    filledAt = now;
    if (tokens < 1) return false;
    tokens -= 1;
    return true;
  };
}
