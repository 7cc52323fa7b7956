import { UNSETTLED_BLOCKS } from "../../chain/log-cursor.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Logger } from "../../lib/logger.ts";
import type { Block } from "../../chain/chain-reader.ts";
import type { Changes } from "./changes.ts";

/** After the endpoint has left out a log, its logs are not relied on for this long. */
const DOUBT_SECONDS = 86_400;

/** Says whether the endpoint's logs can be relied on. A log that comes late is doubted only until it comes (K13). */
export class LogDoubts {
  readonly #log: Logger;
  /** The loans that have changed without a log so far, and the block at which that was noticed. */
  readonly #awaited = new Map<Hex, bigint>();
  #block = 0n;
  /** Unix seconds, like the next. */
  #now = 0;
  #missedAt = -Infinity;

  constructor(log: Logger) {
    this.#log = log;
  }

  get exist(): boolean {
    return this.#awaited.size > 0 || this.#hasMissedLately;
  }

  get #hasMissedLately(): boolean {
    return Math.abs(this.#now - this.#missedAt) < DOUBT_SECONDS;
  }

  /** A loan has changed, and no log up to the last head has said so. */
  noteSurprise(borrower: Hex): void {
    if (!this.#awaited.has(borrower)) this.#awaited.set(borrower, this.#block);
  }

  /** Only a log explains a change. An endpoint that loses logs may well fail or reorganise too. */
  noteChanges({ accounts, hasNewSettings }: Changes, head: Block): void {
    this.#block = head.number;
    this.#now = Number(head.timestamp);

    for (const [borrower, block] of this.#awaited) {
      const isExplained = hasNewSettings || accounts.has(borrower);
      if (!isExplained && head.number <= block + UNSETTLED_BLOCKS) continue;

      this.#awaited.delete(borrower);
      if (!isExplained) this.#noteMiss(borrower);
    }
  }

  #noteMiss(borrower: Hex): void {
    if (!this.#hasMissedLately)
      this.#log.warn(
        { event: "deleverager.logs-missing", borrower },
        'A loan has changed without a log, so the keeper reads all loans in turn for a day: check "chain.rpcUrls".',
      );

    this.#missedAt = this.#now;
  }
}
