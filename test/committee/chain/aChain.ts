import { AbiCoder, id } from "ethers";
import { feedAbi, multicallAbi, oracleAbi } from "../../../committee/lib/abi.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import type { Block, ChainReader } from "../../../committee/chain/chain-reader.ts";

const coder = AbiCoder.defaultAbiCoder();

export const NEVER = new AbortController().signal;
export const DIGEST = id("configuration") as Hex;

export interface FakeRound {
  answer: bigint;
  updatedAt: bigint;
}

export const aBlock = (number: number, timestamp: number, fork = ""): Block => ({
  number: BigInt(number),
  hash: id(`block ${number}${fork}`) as Hex,
  parentHash: id(`block ${number - 1}${fork}`) as Hex,
  timestamp: BigInt(timestamp),
});

/** A chain in memory: blocks that a test sets, feeds that it writes; counts the calls that nodes make. */
export class FakeChain implements ChainReader {
  blocks: Block[] = [];
  readonly feeds = new Map<string, FakeRound[]>();
  /** Contracts that answer in their own way: the round of an id, or the newest one where none is given. */
  readonly adapters = new Map<string, (id: bigint | null) => (FakeRound & { readonly id: bigint }) | null>();
  subcalls = 0;

  head(): Promise<Block> {
    return Promise.resolve(this.blocks.at(-1)!);
  }

  block(number: bigint): Promise<Block | null> {
    return Promise.resolve(this.blocks.find((block) => block.number === number) ?? null);
  }

  call(_: Hex, data: Hex): Promise<Hex> {
    const [calls] = multicallAbi.decodeFunctionData("aggregate3", data) as unknown as [
      [string, boolean, Hex][],
    ];
    this.subcalls += calls.length;
    const results = calls.map(([target, , inner]) => this.#answer(target.toLowerCase(), inner));
    const pairs = results.map((result) => [result !== null, result ?? "0x"]);
    return Promise.resolve(multicallAbi.encodeFunctionResult("aggregate3", [pairs]) as Hex);
  }

  #answer(target: string, data: Hex): string | null {
    const adapter = this.adapters.get(target) ?? this.#feed(target);
    if (adapter === null) return oracleAbi.encodeFunctionResult("configDigest", [DIGEST]);
    const name = feedAbi.parseTransaction({ data })!.name;
    if (name === "decimals") return coder.encode(["uint8"], [8]);
    const round = adapter(
      name === "latestRoundData" ? null : (feedAbi.decodeFunctionData(name, data)[0] as bigint),
    );
    if (round === null) return null;
    const { id: roundId, answer, updatedAt } = round;
    return feedAbi.encodeFunctionResult(name, [roundId, answer, updatedAt, updatedAt, roundId]);
  }

  #feed(target: string) {
    const rounds = this.feeds.get(target);
    if (rounds === undefined) return null;
    return (wanted: bigint | null) => {
      const roundId = wanted ?? BigInt(rounds.length);
      const round = rounds[Number(roundId) - 1];
      return round === undefined ? null : { id: roundId, ...round };
    };
  }
}
