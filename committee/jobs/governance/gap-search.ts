import type { Block } from "../../chain/chain-reader.ts";
import { settledBefore } from "../../chain/log-cursor.ts";
import { pastBlock } from "../../chain/rounds.ts";
import { messageOf } from "../../lib/errors.ts";
import type { ChainDeps } from "../../node/chain-parts.ts";
import type { GovernorLog } from "../../proposals/chain/governor-log.ts";

/** In units of `pollMs`: the pause between two routine searches, and the first pause while something is missing. */
const ROUTINE_POLLS = 300;
const FIRST_RETRY_POLLS = 10;
const LONGEST_RETRY_MS = 3_600_000;
/** The first routine search goes deep, and then one after this time. The others reach back to the last deep one. */
const DEEP_EVERY_MS = 6 * 3_600_000;
/** Few proposals take longer from their creation to their execution. */
const DEEP_SECONDS = 14n * 86_400n;
/** The chain's pace is measured over so many blocks, because an endpoint may have dropped older ones. */
const PACE_BLOCKS = 100n;
const LEAST_DEEP_BLOCKS = 10_000n;

type SearchDeps = Pick<ChainDeps, "rpc" | "clock" | "pollMs" | "log">;

/**
 * Searches again for events that the endpoint left out of a governor's log. Nothing need show such a gap, so recent blocks
 * are searched every few minutes, and all blocks while something is known to be missing. Nobody waits for a search.
 */
export class GapSearch {
  readonly #events: GovernorLog;
  readonly #deps: SearchDeps;
  #routineAt: number;
  #deep = { failures: 0, nextAt: -Infinity };
  /** The first block of the next routine search. */
  #since: bigint | null = null;
  #retries = { count: 0, nextAt: -Infinity };
  #searching: Promise<void> | null = null;
  #hasFound = false;

  constructor(events: GovernorLog, deps: SearchDeps) {
    this.#events = events;
    this.#deps = deps;
    this.#routineAt = deps.clock.now();
  }

  /** Resolves once no search is running. */
  get done(): Promise<void> {
    return this.#searching ?? Promise.resolve();
  }

  get hasFound(): boolean {
    return this.#hasFound;
  }

  /** Whether the log has gained events since this was last asked. */
  takeFinding(): boolean {
    const hasFound = this.#hasFound;
    this.#hasFound = false;
    return hasFound;
  }

  /** Begins a search if one is due, and returns at once. */
  beginIfDue(head: Block, isSomethingMissing: boolean, signal: AbortSignal): void {
    const { clock, pollMs } = this.#deps;
    const since = (this.#since ??= settledBefore(head.number));
    if (!isSomethingMissing) this.#retries.count = 0;
    if (this.#searching !== null) return;

    const isRoutineDue = clock.now() - this.#routineAt >= ROUTINE_POLLS * pollMs;
    const isRetryDue = isSomethingMissing && clock.now() >= this.#retries.nextAt;
    if (!isRoutineDue && !isRetryDue) return;

    const search = isRoutineDue ? this.#searchRecent(since, head, signal) : this.#searchAll(signal);
    this.#searching = search.finally(() => {
      this.#searching = null;
    });
  }

  async #searchAll(signal: AbortSignal): Promise<void> {
    const { clock, pollMs } = this.#deps;
    const { count } = this.#retries;
    await this.#search(() => 0n, signal);

    const pauseMs = Math.min(2 ** count * FIRST_RETRY_POLLS * pollMs, LONGEST_RETRY_MS);
    this.#retries = { count: count + 1, nextAt: clock.now() + pauseMs };
  }

  /** The newest blocks come first and by themselves, because the endpoint may refuse older ones. */
  async #searchRecent(since: bigint, head: Block, signal: AbortSignal): Promise<void> {
    const { clock, pollMs } = this.#deps;
    await this.#search(() => since, signal);

    if (clock.now() >= this.#deep.nextAt) {
      // No answer tells a passing failure from logs that are gone for good, so each failure doubles the pause.
      const isDone = await this.#search(() => this.#findDeepStart(head, signal), signal);
      const failures = isDone ? 0 : this.#deep.failures + 1;
      const pauseMs = isDone
        ? DEEP_EVERY_MS
        : Math.min(2 ** (failures - 1) * ROUTINE_POLLS * pollMs, DEEP_EVERY_MS);

      this.#deep = { failures, nextAt: clock.now() + pauseMs };
      if (pauseMs === DEEP_EVERY_MS) this.#since = settledBefore(head.number);
    }
    this.#routineAt = clock.now();
  }

  async #findDeepStart(head: Block, signal: AbortSignal): Promise<bigint> {
    if (head.number <= LEAST_DEEP_BLOCKS) return 0n;

    const earlier = await pastBlock(this.#deps.rpc, head.number - PACE_BLOCKS, signal);
    const blocks = (DEEP_SECONDS * PACE_BLOCKS) / (head.timestamp - earlier.timestamp || 1n);
    return head.number - (blocks > LEAST_DEEP_BLOCKS ? blocks : LEAST_DEEP_BLOCKS);
  }

  /** Resolves with whether the search has reached its first block. Never rejects. */
  async #search(findStart: () => bigint | Promise<bigint>, signal: AbortSignal): Promise<boolean> {
    const onFound = (): void => {
      this.#hasFound = true;
      // The next start must not inherit the gap.
      this.#events.forget?.();
    };

    try {
      await this.#events.searchAgain(await findStart(), onFound, signal);
      return true;
    } catch (error) {
      const fields = { event: "proposals.unsearched", reason: messageOf(error) };
      if (!signal.aborted)
        this.#deps.log.warn(fields, "A search for events that the endpoint left out has failed.");
      return false;
    }
  }
}
