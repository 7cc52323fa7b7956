import { zeroPadBytes } from "ethers";
import { LogCursor } from "../../chain/log-cursor.ts";
import { readStretches, topicOf } from "../../chain/logs.ts";
import type { RawLog } from "../../chain/logs.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { messageOf } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import { withSignals } from "../../lib/signals.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalViews } from "../../chain/views.ts";
import { vaultAbi } from "./abi.ts";

/** Every raise of a cap that a Vault V2's curator has submitted, whatever came of it. No cap exists without one. */
export interface Raises {
  /** The calls, as they were submitted. */
  readonly calls: readonly Hex[];
  /** Why there may be more; null once every block since the vault's creation has been searched. */
  readonly problem: string | null;
}

type Reader = Pick<Rpc, "send" | "head">;

const [CREATED, SUBMITTED] = [topicOf(vaultAbi, "Constructor"), topicOf(vaultAbi, "Submit")];
const RAISE = zeroPadBytes(vaultAbi.selectorOf("increaseAbsoluteCap"), 32);
/** The search goes back so many blocks at a time: recent raises matter most, and nobody tells how old the vault is. */
const STEP_BLOCKS = 10_000n;
/** One call ends after so many requests or so long, since the watching waits for it. */
const [MOST_REQUESTS, LONGEST_MS] = [200, 5_000];
const GOES_ON = "the search goes on";

class Search {
  readonly #vault: Hex;
  readonly #rpc: Reader;
  readonly #calls = new Set<Hex>();
  /** The blocks from the first to the second are searched, or in `#gaps`. */
  #span: readonly [bigint, bigint] | null = null;
  #gaps: { from: bigint; readonly to: bigint }[] = [];
  #hasSeenCreation = false;
  #last: Promise<unknown> = Promise.resolve();

  constructor(vault: Hex, rpc: Reader) {
    [this.#vault, this.#rpc] = [vault, rpc];
  }

  /** One caller at a time. */
  goOn(signal: AbortSignal): Promise<Raises> {
    const turn = this.#last.then(() => this.#turn(signal));
    this.#last = turn.catch(() => undefined);
    return turn;
  }

  async #turn(signal: AbortSignal): Promise<Raises> {
    const timeout = AbortSignal.timeout(LONGEST_MS);
    const search = withSignals([signal, timeout], (until) => this.#search(until));
    const why = await search.catch((error: unknown) => {
      signal.throwIfAborted();
      return timeout.aborted ? GOES_ON : messageOf(error);
    });
    const problem =
      why && `Not all events of the vault ${this.#vault} are known (${why.replace(/\.$/, "")}).`;

    return { calls: [...this.#calls], problem };
  }

  /** Resolves with why it is not finished. */
  async #search(signal: AbortSignal): Promise<string | null> {
    const { number: head } = await this.#rpc.head(signal);
    const [oldest, newest] = this.#span ?? [head + 1n, head];
    const unsettled = LogCursor.after(newest).next;
    if (this.#span !== null) this.#gaps.unshift({ from: unsettled, to: head });

    this.#span = [oldest, head];
    const query = { address: this.#vault, topics: [[CREATED, SUBMITTED]] };
    let requests = 0;
    for (let gap = this.#nextGap(); gap !== undefined; gap = this.#nextGap()) {
      for await (const { logs, to } of readStretches(this.#rpc, query, gap.from, gap.to, signal)) {
        for (const log of logs) this.#note(log);
        gap.from = to + 1n;
        if (++requests >= MOST_REQUESTS) return GOES_ON;
      }
    }
    if (this.#hasSeenCreation) return null;
    // A pruned node leaves old events out without a word. Another endpoint may have them.
    this.#span = null;
    return "the endpoint has none of its creation: name one that keeps old events";
  }

  #nextGap() {
    this.#gaps = this.#gaps.filter(({ from, to }) => from <= to);
    const [oldest = 0n, newest = 0n] = this.#span ?? [];
    if (this.#gaps.length === 0 && !this.#hasSeenCreation && oldest > 0n) {
      this.#span = [back(oldest, STEP_BLOCKS), newest];
      this.#gaps.push({ from: this.#span[0], to: oldest - 1n });
    }
    return this.#gaps[0];
  }

  #note(log: RawLog): void {
    if (log.topics[0] === CREATED) this.#hasSeenCreation = true;
    if (log.topics[0] === CREATED || log.topics[1] !== RAISE) return;

    this.#calls.add(vaultAbi.decodeEventLog("Submit", log.data)["data"] as Hex);
  }
}

const back = (block: bigint, count: bigint): bigint => (block > count ? block - count : 0n);

/** By reader and vault, for as long as the process runs. */
const searches = new WeakMap<Reader, Map<Hex, Search>>();

/** Searches a vault's events, and goes on where the last call with this reader ended. Rejects only once the signal fires. */
export function readRaises(vault: Hex, rpc: Reader, signal: AbortSignal): Promise<Raises> {
  const own = searches.get(rpc) ?? new Map<Hex, Search>();
  const search = own.get(vault) ?? new Search(vault, rpc);
  searches.set(rpc, own.set(vault, search));
  return search.goOn(signal);
}

/** From when each call may be executed, in unix seconds: 0 once it is executed or revoked, null if the vault does not say. */
export const readExecutableAt = (
  vault: Hex,
  calls: readonly Hex[],
  at: PinnedReader,
): Promise<readonly (bigint | null)[]> =>
  readOptionalViews(
    calls.map((call) => vaultAbi.at(vault).executableAt(call)),
    at,
  );
