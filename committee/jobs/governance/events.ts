import type { Block } from "../../chain/chain-reader.ts";
import { settledBefore } from "../../chain/log-cursor.ts";
import type { Clock } from "../../lib/clock.ts";
import type { GovernorHistory, GovernorLog } from "../../proposals/chain/governor-log.ts";

/** In units of `pollMs`: the pause between two routine searches, and the first pause while something is missing. */
const ROUTINE_POLLS = 300;
const FIRST_RETRY_POLLS = 10;
const LONGEST_RETRY_MS = 3_600_000;
/** A routine search covers the blocks that the watch has seen in this time. */
const COVERED_MS = 86_400_000;

/**
 * A governor's events, of which the endpoint may have left some out. Nothing need show such a gap, so the newest blocks are
 * searched again every few minutes, and all blocks while something is known to be missing. A search can take long, so the
 * events that are known stay in use meanwhile.
 */
export class WatchedEvents {
  readonly #clock: Clock;
  readonly #pollMs: number;
  #log: GovernorLog;
  #proposalCount = 0;
  /** The heads at the first reading and at each routine search since, the oldest first. */
  #heads: readonly { readonly number: bigint; readonly at: number }[] = [];
  #retries = { count: 0, nextAt: -Infinity };
  #searching: Promise<void> | null = null;
  #isRenewed = false;

  constructor(log: GovernorLog, clock: Clock, pollMs: number) {
    this.#log = log;
    this.#clock = clock;
    this.#pollMs = pollMs;
  }

  /** Whether a search has ended since the last reading, so that the same block may now have more events. */
  get isRenewed(): boolean {
    return this.#isRenewed;
  }

  /** Resolves once no search is running. */
  get done(): Promise<void> {
    return this.#searching ?? Promise.resolve();
  }

  async read(block: Block, signal: AbortSignal): Promise<GovernorHistory> {
    this.#isRenewed = false;
    const history = await this.#log.read(block, signal);

    this.#proposalCount = history.proposals.length;
    if (this.#heads.length === 0) this.#heads = [{ number: block.number, at: this.#clock.now() }];
    return history;
  }

  /** Begins a search if one is due, and returns at once. */
  searchIfDue(block: Block, isSomethingMissing: boolean, signal: AbortSignal): void {
    const now = this.#clock.now();
    const [oldest] = this.#heads;
    if (!isSomethingMissing) this.#retries.count = 0;
    if (this.#searching !== null || oldest === undefined) return;

    if (isSomethingMissing && now >= this.#retries.nextAt) {
      const pauseMs = 2 ** this.#retries.count * FIRST_RETRY_POLLS * this.#pollMs;

      this.#searching = this.#search(this.#log.reopen(), block, signal).then(() => {
        const nextAt = this.#clock.now() + Math.min(pauseMs, LONGEST_RETRY_MS);
        this.#retries = { count: this.#retries.count + 1, nextAt };
      });
    } else if (now - (this.#heads.at(-1)?.at ?? now) >= ROUTINE_POLLS * this.#pollMs) {
      this.#heads = [
        ...this.#heads.filter(({ at }) => now - at < COVERED_MS),
        { number: block.number, at: now },
      ];
      this.#searching = this.#search(this.#log.reopen(settledBefore(oldest.number)), block, signal);
    }
  }

  /** A search that fails, or that finds less, changes nothing. */
  async #search(log: GovernorLog, block: Block, signal: AbortSignal): Promise<void> {
    const history = await log.read(block, signal).catch(() => null);

    if (history !== null && history.proposals.length >= this.#proposalCount) {
      this.#log = log;
      this.#isRenewed = true;
    }
    this.#searching = null;
  }
}
