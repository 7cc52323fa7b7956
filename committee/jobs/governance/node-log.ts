import type { Block } from "../../chain/chain-reader.ts";
import { isRefused } from "../../chain/logs.ts";
import type { GovernorConfig } from "../../config.ts";
import { sleepUnlessAborted } from "../../lib/clock.ts";
import { messageOf } from "../../lib/errors.ts";
import type { ChainDeps } from "../../node/chain-parts.ts";
import { createGovernorLog } from "../../proposals/chain/governor-log.ts";
import type { GovernorHistory, GovernorLog } from "../../proposals/chain/governor-log.ts";

const FIRST_BLOCKS = 500n;
/** A reading waits for so many requests of a search, which is a minute at a free key's pace. Most histories take fewer. */
const AWAITED_REQUESTS = 250;
/** In units of `pollMs`. */
const FIRST_RETRY_POLLS = 10;
const LONGEST_RETRY_MS = 600_000;

type Deps = Pick<ChainDeps, "clock" | "pollMs"> & { readonly rpc: Parameters<typeof createGovernorLog>[0] };

interface Search {
  readonly begunAt: number;
  requests: number;
  /** The last request's, if it has failed. */
  failure: { readonly error: unknown; readonly count: number } | null;
}

/** A governor's log as a node keeps it. The old events are searched newest first, beside the node's other work. */
export class NodeLog implements GovernorLog {
  readonly #deps: Deps;
  readonly #name: string;
  readonly #stop: AbortSignal;
  readonly #log: ReturnType<typeof createGovernorLog>;
  #search: Search | null = null;

  constructor(
    deps: Deps,
    { name, governor, fromBlock }: Pick<GovernorConfig, "name" | "governor" | "fromBlock">,
    stop: AbortSignal,
  ) {
    this.#deps = deps;
    this.#name = name;
    this.#stop = stop;
    this.#log = createGovernorLog(deps.rpc, governor, BigInt(fromBlock), undefined, FIRST_BLOCKS);
  }

  /** Of a long history, it gives the newest part. */
  async read(block: Block, signal: AbortSignal): Promise<GovernorHistory> {
    const { clock, pollMs } = this.#deps;
    const history = await this.#log.read(block, signal);
    if (history.searchedFrom === undefined) return history;

    this.#stop.throwIfAborted();
    const search = this.#search ?? this.#beginSearch();
    const isAwaited = (): boolean =>
      this.#search === search && search.requests < AWAITED_REQUESTS && search.failure === null;
    if (!isAwaited()) return history;

    while (isAwaited()) await clock.sleep(pollMs, signal);
    return this.#log.read(block, signal);
  }

  searchAgain(since: bigint, onFound: () => void, signal: AbortSignal): Promise<void> {
    return this.#log.searchAgain(since, onFound, signal);
  }

  findDelay(patienceMs: number): string | null {
    if (this.#search === null) return null;

    const { begunAt, failure } = this.#search;
    const subject = `The old events of ${this.#name}`;
    const harm = "Without them, the node may miss a proposal, and flags its scores of proposals as degraded.";
    const laterBlock = 'or a later "fromBlock"';
    const cause = failure === null ? "" : ` ${messageOf(failure.error)}`;

    if (isRefused(failure?.error))
      return `${subject} cannot be read: name an endpoint that keeps old logs, ${laterBlock}. ${harm}${cause}`;
    if (this.#deps.clock.now() - begunAt < patienceMs) return null;

    return `${subject} are still being searched: wait, or name an endpoint that gives more blocks of logs at a time, ${laterBlock}. ${harm}${cause}`;
  }

  #beginSearch(): Search {
    const search = { begunAt: this.#deps.clock.now(), requests: 0, failure: null };

    this.#search = search;
    void this.#searchToEnd(search).finally(() => {
      this.#search = null;
    });
    return search;
  }

  /** Never rejects. */
  async #searchToEnd(search: Search): Promise<void> {
    const { clock, pollMs } = this.#deps;
    const onAnswer = (): void => {
      search.failure = null;
      search.requests += 1;
    };

    for (;;) {
      try {
        await this.#log.searchOn(onAnswer, this.#stop);
        return;
      } catch (error) {
        const count = search.failure?.count ?? 0;
        const pauseMs = Math.min(2 ** count * FIRST_RETRY_POLLS * pollMs, LONGEST_RETRY_MS);

        search.failure = { error, count: count + 1 };
        if (!(await sleepUnlessAborted(clock, pauseMs, this.#stop))) return;
      }
    }
  }
}
