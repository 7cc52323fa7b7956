import type { Block } from "../../chain/chain-reader.ts";
import type { GovernorConfig } from "../../config.ts";
import { sleepUnlessAborted } from "../../lib/clock.ts";
import { messageOf } from "../../lib/errors.ts";
import type { ChainDeps } from "../../node/chain-parts.ts";
import { createGovernorLog } from "../../proposals/chain/governor-log.ts";
import type { GovernorHistory, GovernorLog } from "../../proposals/chain/governor-log.ts";

const FIRST_BLOCKS = 500n;
/** A reading waits for so many requests of a search, which is a minute at a free key's pace. Most histories take fewer. */
const AWAITED_REQUESTS = 250;
/** A search that lasts longer is a problem. */
const PATIENCE_MS = 600_000;
/** In units of `pollMs`. */
const FIRST_RETRY_POLLS = 10;
const LONGEST_RETRY_MS = 600_000;

type Deps = Pick<ChainDeps, "clock" | "pollMs"> & { readonly rpc: Parameters<typeof createGovernorLog>[0] };

interface Search {
  readonly begunAt: number;
  failure: string | null;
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

  async read(block: Block, signal: AbortSignal): Promise<GovernorHistory> {
    const history = await this.#log.read(block, signal);
    if (history.searchedFrom === undefined || this.#search !== null) return history;

    await new Promise<void>((endWait) => void this.#searchToEnd(endWait));
    return this.#log.read(block, signal);
  }

  searchAgain(since: bigint, onFound: () => void, signal: AbortSignal): Promise<void> {
    return this.#log.searchAgain(since, onFound, signal);
  }

  findDelay(): string | null {
    if (this.#search === null) return null;

    const { begunAt, failure } = this.#search;
    const subject = `The old events of ${this.#name}`;
    const harm = "Until then, a proposal may be missed, and a member's score fixes no class.";
    const laterBlock = 'or a later "fromBlock"';

    if (failure !== null)
      return `${subject} cannot be read: name an endpoint that keeps old logs, ${laterBlock}. ${harm} ${failure}`;
    if (this.#deps.clock.now() - begunAt > PATIENCE_MS)
      return `${subject} are still being searched: wait, or name an endpoint that gives more blocks of logs at a time, ${laterBlock}. ${harm}`;
    return null;
  }

  /** Never rejects. */
  async #searchToEnd(endWait: () => void): Promise<void> {
    const { clock, pollMs } = this.#deps;
    const search: Search = { begunAt: clock.now(), failure: null };
    let requests = 0;
    let failures = 0;

    const onAnswer = (): void => {
      search.failure = null;
      failures = 0;
      if (++requests === AWAITED_REQUESTS) endWait();
    };

    this.#search = search;
    for (;;) {
      try {
        await this.#log.searchOn(onAnswer, this.#stop);
        break;
      } catch (error) {
        search.failure = messageOf(error);
        endWait();
      }

      const pauseMs = Math.min(2 ** failures++ * FIRST_RETRY_POLLS * pollMs, LONGEST_RETRY_MS);
      if (!(await sleepUnlessAborted(clock, pauseMs, this.#stop))) break;
    }

    this.#search = null;
    endWait();
  }
}
