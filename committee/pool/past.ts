import { readStretches } from "../chain/logs.ts";
import { quantity } from "../chain/rpc.ts";
import type { Rpc } from "../chain/rpc.ts";
import type { Hex } from "../lib/hex.ts";
import { MarketError } from "../chain/chain-reader.ts";
import type { Block, PinnedReader } from "../chain/chain-reader.ts";
import { pastBlock } from "../chain/rounds.ts";

/** What somebody does for a block or two is outvoted among so many blocks, the round's own and those before it. */
const RECENT_BLOCKS = 5;

/** The recent blocks, the newest first. */
export const recentBlocks = ({ number }: Block): readonly bigint[] =>
  Array.from({ length: RECENT_BLOCKS }, (_, back) => number - BigInt(back)).filter((one) => one >= 0n);

/** Of an even count the lower of the two in the middle; 0 of none. */
export const medianOf = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) / 2)] ?? 0;

/** Steps of a search that trust blocks to come evenly; from then on every other step halves what is left. */
const TRUSTING_STEPS = 4;

/**
 * The chain before the block of one reading. Endpoints may have forgotten its state: then calls reject, and no endpoint is
 * put into quarantine for it.
 */
export class Past {
  readonly #rpc: Pick<Rpc, "send" | "block">;
  readonly #now: PinnedReader;
  readonly #head: Block;
  readonly #blocks: Block[];
  readonly #readers = new Map<bigint, PinnedReader>();
  readonly #codes = new Map<string, Promise<unknown>>();

  constructor(rpc: Pick<Rpc, "send" | "block">, block: Block, at: PinnedReader) {
    this.#rpc = rpc;
    this.#now = at;
    this.#head = block;
    this.#blocks = [block];
    this.#readers.set(block.number, at);
  }

  /** The block whose state held so many seconds before; the first block where the chain is younger. */
  async blockBefore(seconds: number): Promise<bigint> {
    const time = this.#head.timestamp - BigInt(seconds);
    for (let step = 0; ; step++) {
      const before = this.#blocks.findLast(({ timestamp }) => timestamp <= time);
      const after = this.#blocks.find(({ timestamp }) => timestamp > time);
      if (after === undefined || after.number === 0n) return after?.number ?? this.#head.number;
      if (before?.number === after.number - 1n) return before.number;
      const isTrusting = step < TRUSTING_STEPS || step % 2 === 1;
      const next =
        before === undefined ? this.#wellBefore(after) : between(before, after, isTrusting ? time : null);
      this.#blocks.push(await pastBlock(this.#rpc, next, this.#now.signal));
      this.#blocks.sort((a, b) => Number(a.number - b.number));
    }
  }

  /** Reads at a block. What is asked side by side shares its requests, as at the present one. */
  at(number: bigint): PinnedReader {
    const known = this.#readers.get(number) ?? this.#pin(number);
    this.#readers.set(number, known);
    return known;
  }

  /**
   * Whether a contract stood at a block. Some endpoints show no code where they have forgotten the state, so this rejects with
   * BLOCK_MISSING if the contract has an event between `fromBlock` and that block all the same.
   */
  async existed(contract: Hex, number: bigint, fromBlock: bigint, signal: AbortSignal): Promise<boolean> {
    if ((await this.#codeOf(contract, quantity(number), signal)) !== "0x") return true;
    const events = { address: [contract], topics: [] };
    for await (const { logs } of readStretches(this.#rpc, events, fromBlock, number, signal)) {
      if (logs.length > 0)
        throw new MarketError("BLOCK_MISSING", `The endpoint has no state of block ${number}.`, { number });
    }
    return false;
  }

  #pin(number: bigint): PinnedReader {
    const call = async (to: Hex, data: Hex, _: Hex, signal: AbortSignal): Promise<Hex> => {
      const params = [{ to, data }, quantity(number)];
      const answer = await this.#ask("eth_call", params, signal);
      if (answer !== "0x") return answer as Hex;
      // Multicall3 is younger than the block, as on a chain for which the committee has deployed it.
      const code = await this.#codeOf(to, "latest", signal);
      return (await this.#ask("eth_call", [...params, { [to]: { code } }], signal)) as Hex;
    };
    const { reader } = this.#now;
    return {
      ...this.#now,
      reader: {
        head: (signal) => reader.head(signal),
        block: (one, signal) => reader.block(one, signal),
        call,
      },
    };
  }

  /** A failure is kept too, so that a vault's many markets wait for it once. */
  #codeOf(contract: Hex, block: string, signal: AbortSignal): Promise<unknown> {
    const key = `${contract} ${block}`;
    const code = this.#codes.get(key) ?? this.#ask("eth_getCode", [contract, block], signal);
    this.#codes.set(key, code);
    return code;
  }

  #ask(method: string, params: readonly unknown[], signal: AbortSignal): Promise<unknown> {
    return this.#rpc.send(method, params, signal, "0x", true);
  }

  #wellBefore({ number }: Block): bigint {
    const back = 8n * (this.#head.number - number) + 1_000n;
    return number > back ? number - back : 0n;
  }
}

/** A block between two: where the time would be if they came evenly, or without a time the middle one. */
function between(before: Block, after: Block, time: bigint | null): bigint {
  const blocks = after.number - before.number;
  const step =
    time === null ? blocks / 2n : (blocks * (time - before.timestamp)) / (after.timestamp - before.timestamp);
  return before.number + (step > 0n ? step : 1n);
}
