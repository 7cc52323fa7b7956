import { ChainError } from "../../chain/errors.ts";
import type { Clock } from "../../lib/clock.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Sent } from "./bookkeeper.ts";

/** A keeper that has tried for so long to get a transaction into a block is stuck. */
const STUCK_MS = 60_000;
/** So is one whose endpoint has refused so many attempts in a row. */
const STUCK_REFUSALS = 2;
/** It still counts as stuck for so long after the last due loan was repaid by others or liquidated. */
const TOLD_MS = 300_000;

/** All that was sent with a nonce and is not known to be mined. */
export interface Waiting {
  readonly nonce: number;
  /** By their hashes, the oldest first. */
  readonly versions: Map<Hex, Sent>;
  /** No loan needs it any more, so looks do not ask what became of it until they have something to send. */
  isGivenUp: boolean;
}

/** For how long the keeper has had something to send, and has got nothing into a block. */
export class WaitRecord {
  readonly #clock: Pick<Clock, "now">;
  #wait: { readonly since: number; readonly at: number } | null = null;
  #refusals = 0;

  constructor(clock: Pick<Clock, "now">) {
    this.#clock = clock;
  }

  get isStuck(): boolean {
    if (this.#wait === null) return false;

    const { since, at } = this.#wait;
    return (at - since >= STUCK_MS || this.#refusals >= STUCK_REFUSALS) && this.#clock.now() - at < TOLD_MS;
  }

  noteUnmined(): void {
    this.#refusals = 0;
    this.#noteAttempt();
  }

  /** Each look judges the cap on fees and the gas money afresh, so a refusal for one of them is not remembered. */
  noteRefused(error: unknown): void {
    const code = error instanceof ChainError ? error.code : null;
    if (code === "OVER_FEE_CAP" || code === "NO_GAS_MONEY") return;

    this.#refusals += code === "TIP_LIMIT" ? STUCK_REFUSALS : 1;
    this.#noteAttempt();
  }

  noteMined(): void {
    this.#forget();
  }

  noteNothingToSend(): void {
    if (!this.isStuck) this.#forget();
  }

  #noteAttempt(): void {
    const at = this.#clock.now();
    this.#wait = { since: this.#wait?.since ?? at, at };
  }

  #forget(): void {
    this.#wait = null;
    this.#refusals = 0;
  }
}
