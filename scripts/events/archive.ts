// The settled events of some contracts. They are searched newest first within a budget, and kept for the next run.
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
import type { Gap, SearchBudget } from "./budget.ts";
import { findCreation, isOutOfQuota, nullIfRefused } from "./creation.ts";
import { KeptEvents } from "./kept.ts";
import type { KeptPlace } from "./kept.ts";
import { countBlocks } from "./ranges.ts";
import type { Range } from "./ranges.ts";

/** For fewer blocks, a shortcut would cost more than it saves. */
const SHORT_SEARCH_BLOCKS = 2_000;
/** An endpoint's logs may trail its head, so each run reads the newest blocks of the last one again. */
const DOUBTED_BLOCKS = 500;
/** A shorter search leaves no file behind, so every run repeats it whole. */
const WORTH_KEEPING = { requests: 25, logs: 1_000 };

export interface ArchiveInput extends Pick<Chain, "rpc" | "signal">, KeptPlace {
  readonly budget: SearchBudget;
}

export interface SettledEvents {
  /** In the order of the chain. */
  readonly logs: readonly RawLog[];
  readonly upTo: { readonly number: bigint; readonly hash: Hex };
  readonly gap: Gap | null;
}

/** One run of a command, or one pass of a watch. */
interface Pass {
  readonly number: number;
  readonly kept: KeptEvents;
  /** The newest block of the last run; Infinity if there was none. */
  readonly resumedAt: number;
  /** Later blocks cost no budget, since their number does not grow with the chain's age. */
  readonly begunAt: number;
  readonly triedShortcuts: Set<Hex>;
  requests: number;
}

export class EventArchive {
  readonly #input: ArchiveInput;
  /** Each request asks for all of these, because it costs no more than one for a single contract. */
  readonly #contracts = new Set<Hex>();
  #pass: Pass | undefined;
  #lastReading: Promise<unknown> = Promise.resolve();

  constructor(input: ArchiveInput) {
    this.#input = input;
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

  /** Adds the events of one settled block to those of the last reading, outside the budget. */
  async fetchBlock(contract: Hex, block: bigint): Promise<readonly RawLog[]> {
    const logs = await this.#readLogs(contract, [Number(block), Number(block)]);

    this.#pass?.kept.add([contract], [Number(block), Number(block)], logs);
    this.#pass?.kept.save();
    return logs;
  }

  listLogs(contract: Hex, range: Range): readonly RawLog[] {
    return this.#pass?.kept.listLogs(contract, range) ?? [];
  }

  /** For an endpoint that has kept events to itself: the next run begins anew. */
  forget(): void {
    this.#pass?.kept.discard();
  }

  async #read(contract: Hex, from: number, head: bigint): Promise<SettledEvents> {
    const { rpc, signal, budget } = this.#input;
    const upTo = await pastBlock(rpc, settledBefore(head), signal);
    const wanted: Range = [from, Number(upTo.number)];
    this.#contracts.add(contract);

    const pass = await this.#enterPass(upTo);
    const { kept } = pass;

    try {
      await this.#tryShortcuts(pass, contract, wanted, head);
      const cause = await this.#search(pass, contract, wanted);

      const missing = kept.listMissing(contract, wanted);
      const gap = cause && { cause, blocks: countBlocks(missing), newestBlock: missing[0]?.[1] ?? from };
      if (gap !== null) budget.noteGap(gap);

      return { logs: kept.listLogs(contract, wanted), upTo, gap };
    } finally {
      if (kept.listMissing(contract, wanted).length > 0) kept.makeLasting();
      kept.save();
    }
  }

  /** A pass begins with what the file holds, so a watch believes no more than a new run would. */
  async #enterPass(settled: SettledEvents["upTo"]): Promise<Pass> {
    const { rpc, signal, budget } = this.#input;
    const running = this.#pass?.number === budget.pass ? this.#pass : undefined;
    const kept = running?.kept ?? new KeptEvents(this.#input);

    const held = await kept.anchorAt(settled, async (number) => (await rpc.block(number, signal))?.hash);
    if (running !== undefined) return running;

    if (held !== null) kept.reopenAfter(held - DOUBTED_BLOCKS);

    this.#pass = {
      number: budget.pass,
      kept,
      resumedAt: held ?? Infinity,
      begunAt: Number(settled.number),
      triedShortcuts: new Set(),
      requests: 0,
    };
    return this.#pass;
  }

  /** Many endpoints give all events of one contract in one answer. For the others, old state shows where these begin. */
  async #tryShortcuts(
    { kept, triedShortcuts }: Pass,
    contract: Hex,
    wanted: Range,
    head: bigint,
  ): Promise<void> {
    const { rpc, signal } = this.#input;
    const missing = kept.listMissing(contract, wanted);
    if (countBlocks(missing) < SHORT_SEARCH_BLOCKS || triedShortcuts.has(contract)) return;

    if (!(await hasCode(rpc, contract, "latest", signal))) {
      kept.add([contract], [0, wanted[1]], []);
      return;
    }
    triedShortcuts.add(contract);

    const whole = {
      ...this.#toQuery(contract),
      fromBlock: quantity(wanted[0]),
      toBlock: quantity(wanted[1]),
    };
    const logs = await rpc.send("eth_getLogs", [whole], signal, undefined, true).catch(nullIfRefused);
    if (Array.isArray(logs) && logs.length > 0) {
      kept.add([contract], wanted, logs as RawLog[]);
      if (logs.length >= WORTH_KEEPING.logs) kept.makeLasting();
      return;
    }

    const oldest = BigInt((missing.at(-1)?.[0] ?? 0) + SHORT_SEARCH_BLOCKS);
    const creation = await findCreation(this.#input, this.#toQuery(contract), oldest, head);
    if (creation !== null) kept.add([contract], [0, Math.min(Number(creation) - 1, wanted[1])], []);
  }

  /** Resolves with what has ended the search early, or with null. */
  async #search(pass: Pass, contract: Hex, wanted: Range): Promise<Gap["cause"] | null> {
    const { rpc, signal, budget } = this.#input;
    const { kept, begunAt, resumedAt } = pass;
    const contracts = [...this.#contracts];
    const countLeft = (): number => countBlocks(kept.listMissing(contract, wanted));
    const tell = startProgress(countLeft());

    for (const [first, last] of kept.listMissing(contract, wanted)) {
      const stretches = readStretchesBack(rpc, this.#toQuery(contracts), BigInt(first), BigInt(last), signal);

      for (let next = last; next >= first;) {
        const isDoubted = next <= resumedAt && next > resumedAt - DOUBTED_BLOCKS;
        const isFree =
          next > begunAt || isDoubted || (next > resumedAt && budget.catchesUp(begunAt - resumedAt));
        if (!isFree && !budget.allowsRequest(countLeft())) return "budget";

        const answer = await stretches
          .next()
          .catch((error: unknown) => this.#requireService(error, wanted[1]));
        if (answer === null || answer.done === true) return "endpoint";

        const from = Number(answer.value.from);
        kept.add(contracts, [from, next], answer.value.logs);
        if (++pass.requests >= WORTH_KEEPING.requests) kept.makeLasting();
        kept.saveNowAndThen();

        if (next <= begunAt) budget.countRequest(next - from + 1, countLeft(), isFree);
        if (budget.willFinish(countLeft()))
          tell(countLeft(), `The events of ${several(countLeft(), "block")} are still to be searched`);
        next = from - 1;
      }
    }

    return null;
  }

  /** An outage is no end of the history, so the endpoint must still give the logs of a recent block. */
  async #requireService(error: unknown, recent: number): Promise<null> {
    if (!isRefused(error) || isOutOfQuota(error)) throw error;

    await this.#readLogs([...this.#contracts], [recent, recent]);
    return null;
  }

  #readLogs(address: LogQuery["address"], [from, to]: Range): Promise<readonly RawLog[]> {
    const { rpc, signal } = this.#input;

    return readAllLogs(rpc, this.#toQuery(address), BigInt(from), BigInt(to), signal);
  }

  #toQuery(address: LogQuery["address"]): LogQuery {
    const { topics } = this.#input;

    return { address, topics: topics.length === 0 ? [] : [topics] };
  }
}
