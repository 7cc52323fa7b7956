import { sleepUnlessAborted } from "../lib/clock.ts";
import type { Clock } from "../lib/clock.ts";
import { withSignals } from "../lib/signals.ts";
import type { Block } from "../chain/chain-reader.ts";

interface TurnsDeps<Reading> {
  readonly read: (block: Block, signal: AbortSignal) => Promise<Reading>;
  readonly head: (signal: AbortSignal) => Promise<Block>;
  readonly clock: Clock;
}

/** Between rounds a slow pool is read after a pause of so many budgets at first, and of so few at least. */
const [LONGEST_PAUSE, SHORTEST_PAUSE] = [8, 1 / 4];

export const isTimeout = ({ reason }: AbortSignal): boolean =>
  (reason as Error | undefined)?.name === "TimeoutError";

/** The readings of one pool, one after the other. A reading outlives a caller who has no more time for it. */
export class Turns<Reading> {
  readonly #deps: TurnsDeps<Reading>;
  readonly #closed = new AbortController();
  #last: Promise<unknown> = Promise.resolve();
  #following: Promise<void> = Promise.resolve();
  #stopFollowing: AbortController | null = null;
  #pauseMs = 0;
  #wasLate = false;
  /** What the readings since the last round took together. */
  #spentMs = 0;

  constructor(deps: TurnsDeps<Reading>) {
    this.#deps = deps;
  }

  /** Rejects as soon as the signal fires. If that is a timeout, a reading that has begun goes on; any other reason ends it. */
  async read(block: Block, signal: AbortSignal): Promise<Reading> {
    signal.throwIfAborted();
    const [calledOff, left] = [new AbortController(), Promise.withResolvers<never>()];
    const leave = (): void => {
      if (!isTimeout(signal)) calledOff.abort(signal.reason);
      left.reject(signal.reason);
    };
    const reading = this.#inTurn(() => {
      signal.throwIfAborted();
      return withSignals([calledOff.signal, this.#closed.signal], (until) => this.#deps.read(block, until));
    });
    signal.addEventListener("abort", leave);
    try {
      return await Promise.race([reading, left.promise]);
    } finally {
      signal.removeEventListener("abort", leave);
    }
  }

  /**
   * Is told after each round whether the reading kept its budget. A pool whose events of one round take longer than that
   * would be late for ever, so a late pool is read between the rounds too, until all that would have fitted a round.
   */
  pace(budgetMs: number, wasLate: boolean): void {
    const [spentMs, wasFollowing] = [this.#spentMs, this.#stopFollowing !== null];
    this.#spentMs = 0;
    if (wasLate && !wasFollowing) this.#pauseMs = LONGEST_PAUSE * budgetMs;
    // A pool that is still in its first search has had no pause yet that could have been too long.
    else if (wasLate && spentMs > 0) this.#pauseMs = Math.max(this.#pauseMs / 2, SHORTEST_PAUSE * budgetMs);
    const fits = !wasLate && !this.#wasLate && spentMs > 0 && spentMs < budgetMs;
    this.#wasLate = wasLate;
    if (!wasLate && !fits) return;
    this.#stopFollowing?.abort();
    this.#stopFollowing = wasLate ? new AbortController() : null;
    if (this.#stopFollowing === null) return;
    const signals = [this.#stopFollowing.signal, this.#closed.signal];
    this.#following = this.#following.then(() => withSignals(signals, (until) => this.#follow(until)));
  }

  /** Ends what is being read; resolves when nothing will touch the store or an endpoint any more. */
  async close(): Promise<void> {
    this.#closed.abort();
    await this.#following;
    await this.#last;
  }

  async #follow(until: AbortSignal): Promise<void> {
    const { clock, head, read } = this.#deps;
    const { signal } = this.#closed;
    const readHead = async (): Promise<void> => {
      until.throwIfAborted();
      const startedAt = clock.now();
      await read(await head(signal), signal);
      this.#spentMs += clock.now() - startedAt;
    };
    // A reading says itself why it failed, and the next one tries again.
    do await this.#inTurn(readHead).catch(() => undefined);
    while (await sleepUnlessAborted(clock, this.#pauseMs, until));
  }

  #inTurn<Result>(action: () => Promise<Result>): Promise<Result> {
    const next = this.#last.then(() => {
      this.#closed.signal.throwIfAborted();
      return action();
    });
    this.#last = next.catch(() => undefined);
    return next;
  }
}
