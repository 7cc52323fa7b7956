import type { Clock } from "../lib/clock.ts";
import type { Hex } from "../lib/hex.ts";
import type { Sent } from "./bookkeeper.ts";

/** A transaction that loans have needed for so long is stuck. */
const STUCK_MS = 60_000;
/** It still counts as stuck for so long after its last loan was repaid by others or liquidated. */
const TOLD_MS = 300_000;

/** All that the keeper has sent with one nonce, and that is not known to be mined. */
export class WaitingTransaction {
  readonly nonce: number;
  /** By their hashes, the oldest first. */
  readonly versions = new Map<Hex, Sent>();
  /** No loan needs it any more, so looks do not ask what became of it until they have something to send. */
  isGivenUp = false;
  readonly #clock: Pick<Clock, "now">;
  #neededSince: number;
  #neededAt: number;

  constructor(nonce: number, clock: Pick<Clock, "now">) {
    this.nonce = nonce;
    this.#clock = clock;
    this.#neededSince = clock.now();
    this.#neededAt = this.#neededSince;
  }

  get isStuck(): boolean {
    return this.#neededAt - this.#neededSince >= STUCK_MS && this.#clock.now() - this.#neededAt < TOLD_MS;
  }

  noteSent(txHash: Hex, sent: Sent): void {
    const now = this.#clock.now();
    if (this.isGivenUp && !this.isStuck) this.#neededSince = now;

    this.#neededAt = now;
    this.isGivenUp = false;
    this.versions.set(txHash, sent);
  }
}
