import { BURST_REQUESTS } from "../access.ts";
import { BusyError, QueryError } from "../replies.ts";
import { ORDINARY_REQUESTS } from "./form.ts";

/** A preview is admitted if its requests, and those of all before it, take no longer. */
const LONGEST_BACKLOG_MS = 65_000;
/** Reading a proposal is work too, even if it is at fault, called off, or answered without a request. */
const LEAST_REQUESTS = 4;

/** Admits previews by their cost in requests. It reckons as their slow reader paces them, but ahead of time. */
export class PreviewBudget {
  readonly #clock: { now(): number };
  readonly #spacingMs: number;
  /** When the requests of all admitted previews will have been sent. It lies in the past while some are saved up. */
  #doneAt = -Infinity;

  constructor(clock: { now(): number }, spacingMs: number) {
    this.#clock = clock;
    this.#spacingMs = spacingMs;
  }

  /** Whether a whole burst of requests is saved up. */
  get isRested(): boolean {
    return this.#doneAt <= this.#restedAt;
  }

  /** Comes before a proposal is read. Throws BusyError unless there is room for an ordinary one. */
  enter(): void {
    this.#assertRoom(ORDINARY_REQUESTS);
    this.#add(LEAST_REQUESTS);
  }

  /**
   * Books the cost of a proposal that has entered. Throws QueryError if it could never finish, and BusyError if it cannot now.
   * In that case it is charged nothing, or else trying again would keep it out for ever.
   * @returns a function that replaces the estimate with the requests that were sent
   */
  admit(cost: number): (sent: number) => void {
    const most = Math.floor(LONGEST_BACKLOG_MS / this.#spacingMs);
    if (cost > most)
      throw new QueryError(
        "BAD_QUERY",
        `This proposal needs about ${cost} requests to the chain, and a preview may have ${most}: split it, or use the command propose.`,
      );

    this.#doneAt -= LEAST_REQUESTS * this.#spacingMs;
    this.#assertRoom(cost);
    this.#add(cost);

    return (sent) => {
      this.#doneAt += (Math.max(sent, LEAST_REQUESTS) - cost) * this.#spacingMs;
    };
  }

  get #restedAt(): number {
    return this.#clock.now() - BURST_REQUESTS * this.#spacingMs;
  }

  #add(requests: number): void {
    this.#doneAt = Math.max(this.#doneAt, this.#restedAt) + requests * this.#spacingMs;
  }

  #assertRoom(requests: number): void {
    const excessMs = this.#doneAt + requests * this.#spacingMs - this.#clock.now() - LONGEST_BACKLOG_MS;
    if (excessMs <= 0) return;

    throw new BusyError(
      "BUSY",
      `This node is busy with other previews: try again in ${Math.ceil(excessMs / 1_000)} s, or use the command propose.`,
    );
  }
}
