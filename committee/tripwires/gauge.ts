import { id } from "ethers";
import { ChainError } from "../chain/errors.ts";
import type { Hex } from "../lib/hex.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import { decodeResults, encodeAggregate3, readMany, wordsOf } from "../market/views.ts";
import type { Call } from "../market/views.ts";

/** One word of what a call answered at a block; NaN where it failed, or the word is below 0. */
export type Answers = (call: Call, word?: number) => number;

/** One figure of the chain: the calls that it takes, prepared once, and how it follows from their answers. */
export interface Gauge {
  readonly calls: readonly Call[];
  readonly read: (answers: Answers) => number;
}

/** A call of a function whose arguments are a word each. */
export function callOf(target: Hex, signature: string, ...words: readonly (bigint | Hex)[]): Call {
  const args = words.map((word) => BigInt(word).toString(16).padStart(64, "0"));
  return { target, data: `${id(signature).slice(0, 10)}${args.join("")}` as Hex };
}

/** A call's first word, divided by a unit. */
export const gaugeOf = (call: Call, unit: number): Gauge => ({
  calls: [call],
  read: (answers) => answers(call) / unit,
});

/** Whether an endpoint has answered that a request fails, as it does when one of its calls has used up all gas. */
export const isRefusal = (error: unknown): boolean =>
  error instanceof ChainError && ["CALL_REVERTED", "RPC_REFUSED"].includes(error.code);

/** Null where the call fails. Old contracts use up all gas when they fail, so a request that fails is split. */
export async function answerAt(call: Call, at: PinnedReader): Promise<Hex | null> {
  const [answer = null] = await readMany([call], at).catch((error: unknown) => {
    if (!isRefusal(error)) throw error;
    return readMany([call], { ...at });
  });
  return answer;
}

/** The words that a call answers; none where it fails. */
export async function wordsAt(call: Call, at: PinnedReader): Promise<readonly bigint[]> {
  const answer = await answerAt(call, at);
  return answer === null || (answer.length - 2) % 64 !== 0 ? [] : wordsOf(answer);
}

export const toAddress = (word: bigint): Hex =>
  `0x${BigInt.asUintN(160, word).toString(16).padStart(40, "0")}`;

/** The address that a call answers; null where it fails, or answers the zero address. */
export async function addressAt(call: Call, at: PinnedReader): Promise<Hex | null> {
  const [word = 0n] = await wordsAt(call, at);
  return word === 0n ? null : toAddress(word);
}

/** What a whole token, or a feed's dollar, is in its smallest unit; NaN where the contract does not say. */
export async function unitOf(contract: Hex, at: PinnedReader): Promise<number> {
  const [decimals = 99n] = await wordsAt(callOf(contract, "decimals()"), at);
  return decimals > 36n ? NaN : Number(10n ** decimals);
}

/** An AggregatorV3 feed. */
export interface FeedGauge extends Gauge {
  readonly source: Hex;
  /** Unix seconds. */
  readonly updatedAt: (answers: Answers) => number;
}

export async function openFeed(source: Hex, at: PinnedReader): Promise<FeedGauge> {
  const [unit, call] = [await unitOf(source, at), callOf(source, "latestRoundData()")];
  return {
    source,
    calls: [call],
    read: (answers) => answers(call, 1) / unit,
    updatedAt: (answers) => answers(call, 3),
  };
}

/** Sends each request as one call of Multicall3. Only the first must go through. */
export async function ask(requests: readonly (readonly Call[])[], at: PinnedReader): Promise<Answers> {
  const answered = new Map<Call, Hex>();
  const send = async (calls: readonly Call[]) => {
    if (calls.length === 0) return;
    const answer = await at.reader.call(at.multicall, encodeAggregate3(calls), at.blockHash, at.signal);
    for (const [i, { ok, data }] of decodeResults(answer, calls.length, at).entries()) {
      if (ok) answered.set(calls[i] as Call, data);
    }
  };
  const forgive = (error: unknown) => {
    if (!isRefusal(error)) throw error;
  };
  await Promise.all(requests.map((calls, i) => (i === 0 ? send(calls) : send(calls).catch(forgive))));
  return (call, word = 0) => {
    const digits = answered.get(call)?.slice(2 + 64 * word, 66 + 64 * word) ?? "";
    return digits.length === 64 && digits < "8" ? Number(BigInt(`0x${digits}`)) : NaN;
  };
}
