// The settled events of some contracts. They are searched newest first within a budget, and kept for the next run.
import { rmSync } from "node:fs";
import { ChainError } from "../../committee/chain/errors.ts";
import { settledBefore } from "../../committee/chain/log-cursor.ts";
import { isRefused, readAllLogs, readStretchesBack } from "../../committee/chain/logs.ts";
import type { LogQuery, RawLog } from "../../committee/chain/logs.ts";
import { pastBlock } from "../../committee/chain/rounds.ts";
import { quantity } from "../../committee/chain/rpc.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { hasCode } from "../command-line/chain.ts";
import type { Chain } from "../command-line/chain.ts";
import { startProgress } from "../command-line/terminal.ts";
import { several } from "../report/words.ts";
import { findFirstBlockWhere } from "./bisect.ts";
import type { Gap, SearchBudget } from "./budget.ts";
import { loadEvents, saveEvents } from "./file.ts";
import type { StoredContract, StoredEvents, StoredLog } from "./file.ts";
import { addRange, countBlocks, includes, listMissing } from "./ranges.ts";
import type { Range } from "./ranges.ts";

/** A chain of so few blocks is a local one, and is searched whole without asking. */
export const SHORT_CHAIN = 100_000n;
/** A search of fewer requests leaves no file behind. */
const WORTH_SAVING = 3;
const SAVE_EVERY_MS = 2_000;

export interface ArchiveInput extends Pick<Chain, "rpc" | "signal"> {
  readonly file: string;
  /** The first topics of the events that are kept; none means all. */
  readonly topics: readonly string[];
  readonly budget: SearchBudget;
}

export interface SettledEvents {
  /** In the order of the chain. */
  readonly logs: readonly RawLog[];
  readonly upTo: { readonly number: bigint; readonly hash: Hex };
  readonly gap: Gap | null;
}

const isOutOfQuota = (error: unknown): boolean =>
  error instanceof ChainError && error.data["pauseMs"] !== undefined;

export function nullIfRefused(error: unknown): null {
  if (error instanceof ChainError && !isOutOfQuota(error)) return null;
  throw error;
}

export class EventArchive {
  readonly #input: ArchiveInput;
  /** Each request asks for all of these, because it costs no more than one for a single contract. */
  readonly #contracts = new Set<Hex>();
  readonly #triedShortcuts = new Set<Hex>();
  #stored: StoredEvents;
  #requests = 0;
  #savedAt = performance.now();
  /** Blocks that come while the command runs cost no budget, since their number does not grow with the chain's age. */
  #begunAt: number | undefined;
  #lastReading: Promise<unknown> = Promise.resolve();

  constructor(input: ArchiveInput) {
    const loaded = loadEvents(input.file, input.topics);

    this.#input = input;
    this.#stored = loaded ?? { topics: input.topics, anchor: null, contracts: {} };
    if (loaded !== null) this.#requests = WORTH_SAVING;
  }

  /** Names contracts whose events will be asked for later. */
  searchAlong(contracts: readonly string[]): void {
    for (const contract of contracts) this.#contracts.add(lowerHex(contract));
  }

  /** The events from a block up to the one that is settled at `head`. The budget hears of a gap. */
  read(contract: string, from: number, head: bigint): Promise<SettledEvents> {
    const reading = this.#lastReading.then(() => this.#read(lowerHex(contract), from, head));
    this.#lastReading = reading.catch(() => undefined);

    return reading;
  }

  /** Adds the events of one settled block, outside the budget. */
  async fetchBlock(contract: Hex, block: bigint): Promise<readonly RawLog[]> {
    const { rpc, signal } = this.#input;
    const logs = await readAllLogs(rpc, this.#toQuery(contract), block, block, signal);

    this.#add([contract], [Number(block), Number(block)], logs);
    this.#save();
    return logs;
  }

  listLogs(contract: Hex, [from, to]: Range): readonly RawLog[] {
    return this.#find(contract)
      .logs.filter(({ blockNumber }) => includes([[from, to]], Number(blockNumber)))
      .sort(
        (a, b) => Number(a.blockNumber) - Number(b.blockNumber) || Number(a.logIndex) - Number(b.logIndex),
      );
  }

  /** For an endpoint that has kept events to itself: another one should not inherit the gap. */
  forget(): void {
    rmSync(this.#input.file, { force: true });
    this.#requests = -Infinity;
  }

  async #read(contract: Hex, from: number, head: bigint): Promise<SettledEvents> {
    const upTo = await this.#anchorAt(settledBefore(head));
    const wanted: Range = [from, Number(upTo.number)];
    this.#contracts.add(contract);
    this.#begunAt ??= wanted[1];

    try {
      await this.#tryShortcuts(contract, wanted);
      const cause = await this.#search(contract, wanted);

      const missing = this.#listMissing(contract, wanted);
      const gap = cause && { cause, blocks: countBlocks(missing), newestBlock: missing[0]?.[1] ?? from };
      if (gap !== null) this.#input.budget.noteGap(gap);

      return { logs: this.listLogs(contract, wanted), upTo, gap };
    } finally {
      this.#save();
    }
  }

  /** Drops all that is stored if the chain was reorganised or made anew. */
  async #anchorAt(settled: bigint): Promise<SettledEvents["upTo"]> {
    const { rpc, signal } = this.#input;
    const { anchor } = this.#stored;
    const block = await pastBlock(rpc, settled, signal);

    const isSame = anchor === null || BigInt(anchor.number) === settled;
    const then = isSame ? block : await rpc.block(BigInt(anchor.number), signal);
    const holds = anchor !== null && then?.hash === anchor.hash;
    if (!holds) this.#stored.contracts = {};
    if (!holds || anchor.number < settled)
      this.#stored.anchor = { number: Number(settled), hash: block.hash };

    return block;
  }

  /** Many endpoints give all events of one contract in one answer. For the others, old state shows where these begin. */
  async #tryShortcuts(contract: Hex, wanted: Range): Promise<void> {
    const { rpc, signal } = this.#input;
    const missing = this.#listMissing(contract, wanted);
    if (countBlocks(missing) < SHORT_CHAIN || this.#triedShortcuts.has(contract)) return;
    this.#triedShortcuts.add(contract);

    const whole = {
      ...this.#toQuery(contract),
      fromBlock: quantity(wanted[0]),
      toBlock: quantity(wanted[1]),
    };
    const logs = await rpc.send("eth_getLogs", [whole], signal, undefined, true).catch(nullIfRefused);
    if (Array.isArray(logs) && logs.length > 0) {
      this.#add([contract], wanted, logs as RawLog[]);
      return;
    }
    if (!includes(missing, 0)) return;

    const existsAt = (block: bigint) => hasCode(rpc, contract, quantity(block), signal);
    const first = (await findFirstBlockWhere(existsAt, BigInt(wanted[1])).catch(nullIfRefused)) ?? 0n;
    if (first === 0n) return;

    // Some endpoints say "no code" where they have no state, so the block must have the creation's events too.
    const ofCreation = (await this.fetchBlock(contract, first).catch(nullIfRefused)) ?? [];
    if (ofCreation.length > 0) this.#add([contract], [0, Number(first) - 1], []);
  }

  /** Resolves with what has ended the search early, or with null. */
  async #search(contract: Hex, wanted: Range): Promise<Gap["cause"] | null> {
    const { rpc, signal, budget } = this.#input;
    const contracts = [...this.#contracts];
    const query = this.#toQuery(contracts.length === 1 ? contract : contracts);
    const countLeft = (): number => countBlocks(this.#listMissing(contract, wanted));
    const isNew = (block: number): boolean => block > (this.#begunAt ?? Infinity);
    const tell = startProgress(countLeft());

    for (const [first, last] of this.#listMissing(contract, wanted)) {
      const stretches = readStretchesBack(rpc, query, BigInt(first), BigInt(last), signal);

      for (let next = last; next >= first;) {
        if (!isNew(next) && !budget.allowsRequest(countLeft())) return "budget";

        const answer = await stretches
          .next()
          .catch((error: unknown) => this.#requireService(error, wanted[1]));
        if (answer === null || answer.done === true) return "endpoint";

        const from = Number(answer.value.from);
        this.#add(contracts, [from, next], answer.value.logs);
        this.#requests += 1;
        if (performance.now() - this.#savedAt > SAVE_EVERY_MS) this.#save();

        if (!isNew(next)) budget.countRequest(next - from + 1, countLeft());
        if (budget.willFinish(countLeft()))
          tell(countLeft(), `The events of ${several(countLeft(), "block")} are still to be searched`);
        next = from - 1;
      }
    }

    return null;
  }

  /** An outage is no end of the history, so the endpoint must still give the logs of a recent block. */
  async #requireService(error: unknown, recent: number): Promise<null> {
    const { rpc, signal } = this.#input;
    if (!isRefused(error) || isOutOfQuota(error)) throw error;

    await readAllLogs(rpc, this.#toQuery([...this.#contracts]), BigInt(recent), BigInt(recent), signal);
    return null;
  }

  #toQuery(address: LogQuery["address"]): LogQuery {
    const { topics } = this.#input;

    return { address, topics: topics.length === 0 ? [] : [topics] };
  }

  #find(contract: Hex): StoredContract {
    return (this.#stored.contracts[contract] ??= { searched: [], logs: [] });
  }

  #listMissing(contract: Hex, wanted: Range): Range[] {
    return listMissing(this.#find(contract).searched, wanted);
  }

  #add(contracts: readonly Hex[], range: Range, logs: readonly RawLog[]): void {
    for (const contract of contracts) {
      const known = this.#find(contract);

      for (const log of logs as readonly StoredLog[])
        if (lowerHex(log.address) === contract && !includes(known.searched, Number(log.blockNumber)))
          known.logs.push(log);
      known.searched = addRange(known.searched, range);
    }
  }

  #save(): void {
    if (this.#requests >= WORTH_SAVING) saveEvents(this.#input.file, this.#stored);
    this.#savedAt = performance.now();
  }
}
