import type { Block } from "../../chain/chain-reader.ts";
import { settledBefore } from "../../chain/log-cursor.ts";
import { findSnapshotBlock } from "../../chain/rounds.ts";
import type { ChainDeps } from "../../node/chain-parts.ts";
import type { GovernorHistory, GovernorLog } from "../../proposals/chain/governor-log.ts";

/** In units of `pollMs`: the pause between two routine searches, and the first pause while something is missing. */
const ROUTINE_POLLS = 300;
const FIRST_RETRY_POLLS = 10;
const LONGEST_RETRY_MS = 3_600_000;
/** Few proposals take longer from their creation to their execution. */
const DEEP_SECONDS = 14n * 86_400n;
/** The first routine search is a deep one, and then one after this time. The others reach back to the last deep one. */
const DEEP_EVERY_MS = 6 * 3_600_000;

const countEvents = ({ proposals, votes, executed, unknown }: GovernorHistory): readonly number[] => [
  proposals.length,
  votes.length,
  executed.size,
  unknown.length,
];

/** A state of the chain, with the events that are known of it. */
interface Reading {
  readonly block: Block;
  readonly history: GovernorHistory;
}

/**
 * A governor's events, of which the endpoint may have left some out. Nothing need show such a gap, so recent blocks are
 * searched again every few minutes, and all blocks while something is known to be missing. A search can take long, so the
 * events that are known stay in use meanwhile.
 */
export class WatchedEvents {
  readonly #deps: Pick<ChainDeps, "rpc" | "clock" | "pollMs">;
  /** It may rest on a cache, which must not outlive a gap that is found. */
  readonly #first: GovernorLog;
  #log: GovernorLog;
  #routineAt: number;
  #deep: { readonly at: number; readonly head: bigint } | null = null;
  #retries = { count: 0, nextAt: -Infinity };
  #searching: Promise<void> | null = null;
  #isRenewed = false;

  constructor(log: GovernorLog, deps: Pick<ChainDeps, "rpc" | "clock" | "pollMs">) {
    this.#deps = deps;
    this.#first = log;
    this.#log = log;
    this.#routineAt = deps.clock.now();
  }

  /** Whether a search has found more since the last reading, so that the same block now has more events. */
  get isRenewed(): boolean {
    return this.#isRenewed;
  }

  /** Resolves once no search is running. */
  get done(): Promise<void> {
    return this.#searching ?? Promise.resolve();
  }

  read(block: Block, signal: AbortSignal): Promise<GovernorHistory> {
    this.#isRenewed = false;
    return this.#log.read(block, signal);
  }

  /** Begins a search if one is due, and returns at once. */
  searchIfDue(known: Reading, isSomethingMissing: boolean, signal: AbortSignal): void {
    const { clock, pollMs } = this.#deps;
    if (!isSomethingMissing) this.#retries.count = 0;
    if (this.#searching !== null) return;

    const isRetryDue = isSomethingMissing && clock.now() >= this.#retries.nextAt;
    if (!isRetryDue && clock.now() - this.#routineAt < ROUTINE_POLLS * pollMs) return;

    // A search that fails changes nothing. If the endpoint is down, the watch's own reading says so.
    this.#searching = (isRetryDue ? this.#searchAll(known, signal) : this.#searchRecent(known, signal))
      .catch(() => undefined)
      .finally(() => {
        this.#searching = null;
      });
  }

  async #searchAll(known: Reading, signal: AbortSignal): Promise<void> {
    const { clock, pollMs } = this.#deps;
    const { count } = this.#retries;

    try {
      await this.#search(0n, known, signal);
    } finally {
      const pauseMs = Math.min(2 ** count * FIRST_RETRY_POLLS * pollMs, LONGEST_RETRY_MS);
      this.#retries = { count: count + 1, nextAt: clock.now() + pauseMs };
    }
  }

  async #searchRecent(known: Reading, signal: AbortSignal): Promise<void> {
    const { rpc, clock } = this.#deps;
    const { block } = known;

    try {
      if (this.#deep !== null && clock.now() - this.#deep.at < DEEP_EVERY_MS) {
        await this.#search(settledBefore(this.#deep.head), known, signal);
        return;
      }

      const first = await findSnapshotBlock(rpc, block, block.timestamp - DEEP_SECONDS, signal);
      await this.#search(first.number, known, signal);
      this.#deep = { at: clock.now(), head: block.number };
    } finally {
      this.#routineAt = clock.now();
    }
  }

  /** Takes the result only if it has more events of some kind, and fewer of none. */
  async #search(since: bigint, { block, history }: Reading, signal: AbortSignal): Promise<void> {
    const log = this.#log.reopen(since);
    const before = countEvents(history);
    const gains = countEvents(await log.read(block, signal)).map((count, i) => count - (before[i] ?? 0));
    if (Math.min(...gains) < 0 || Math.max(...gains) === 0) return;

    this.#log = log;
    this.#isRenewed = true;
    this.#first.forget?.();
  }
}
