import { EventFragment, FunctionFragment, ZeroHash, concat, toBeHex, toQuantity } from "ethers";
import type { Block } from "../../../chain/chain-reader.ts";
import { LogCursor } from "../../../chain/log-cursor.ts";
import { readAllLogs } from "../../../chain/logs.ts";
import type { LogQuery, RawLog } from "../../../chain/logs.ts";
import { pastBlock } from "../../../chain/rounds.ts";
import { BreakwaterError } from "../../../lib/errors.ts";
import type { Hex } from "../../../lib/hex.ts";
import type { WatchDeps } from "../watcher.ts";
import { tripsOn } from "./rule.ts";
import type { OwnRule, Terms } from "./rule.ts";

/** The endpoints of a rule's chain. */
export type SourceDeps = Pick<WatchDeps, "rpc" | "signal">;

/** A value at a block of the rule's chain. `at` is that block's time, in unix seconds. */
export interface OwnReading {
  readonly block: number;
  readonly hash: Hex;
  readonly at: number;
  readonly value: Hex;
}

/** The reading on which a rule trips. It is `unconfirmed` while only the newest blocks show the sign. */
export type Verdict = OwnReading | "calm" | "unconfirmed";

export class UnreadSourceError extends BreakwaterError<"UNREAD_SOURCE"> {
  constructor(message: string) {
    super("UNREAD_SOURCE", message, {});
  }
}

const CONFIRMATIONS = 2;
/** An event trips for so long after its block, so a node that starts needs no older logs. */
const EVENT_SECONDS = 86_400n;

export const confirmationsOf = (rule: Pick<OwnRule, "confirmations">): bigint =>
  BigInt(rule.confirmations ?? CONFIRMATIONS);

export const toWord = (value: string | bigint): Hex => toBeHex(BigInt(value), 32) as Hex;

/** Reads one rule's view, slot or event. It stores nothing, so members agree whenever they have started. */
export class OwnSource {
  readonly #rule: OwnRule;
  #cursor: LogCursor | null = null;
  /** The newest event that trips, of the blocks that the cursor has passed. */
  #settled: RawLog | undefined;

  constructor(rule: OwnRule) {
    this.#rule = rule;
  }

  /** Rejects where the source cannot be read. */
  async judge(head: Block, deps: SourceDeps): Promise<Verdict> {
    const rule = this.#rule;
    const confirmed = head.number > confirmationsOf(rule) ? head.number - confirmationsOf(rule) : 0n;

    if (rule.event !== undefined) return this.#findEvent(head, confirmed, deps);
    if (!tripsOn(rule, await readValue(rule, head, deps))) return "calm";

    const block = await pastBlock(deps.rpc, confirmed, deps.signal);
    const value = await readValue(rule, block, deps);
    return tripsOn(rule, value) ? toReading(block, value) : "unconfirmed";
  }

  async #findEvent(head: Block, confirmed: bigint, deps: SourceDeps): Promise<Verdict> {
    const rule = this.#rule;
    // A log without the word is kept, so that the rule stays blind after the cursor has passed it.
    const trips = (log: RawLog): boolean => lacksWord(rule, log) || tripsOn(rule, valueOfLog(rule, log));

    if (this.#cursor === null) await requireCode(rule, head, deps);
    this.#cursor ??= new LogCursor(await findBlockBefore(head, EVENT_SECONDS, deps));

    let recent: RawLog | undefined;
    for await (const { settled, unsettled } of this.#cursor.read(
      deps.rpc,
      queryOf(rule),
      confirmed,
      deps.signal,
    )) {
      this.#settled = settled.findLast(trips) ?? this.#settled;
      recent = unsettled.findLast(trips) ?? recent;
    }

    const log = recent ?? this.#settled;
    if (log === undefined) return "calm";

    const block = await pastBlock(deps.rpc, BigInt(log.blockNumber), deps.signal);
    if (block.hash !== log.blockHash) {
      this.#cursor = null;
      this.#settled = undefined;
      throw new UnreadSourceError(`Block ${block.number}, which had the event, was reorganised away.`);
    }
    if (head.timestamp - block.timestamp <= EVENT_SECONDS) return toReading(block, valueOfLog(rule, log));

    this.#settled = undefined;
    return "calm";
  }
}

/** Reads a cited block, and says how it differs; null if it does not. Rejects where the endpoints lack the block or its state. */
export async function findDifference(
  terms: Terms,
  cited: OwnReading,
  deps: SourceDeps,
): Promise<string | null> {
  const { rpc, signal } = deps;
  const block = await pastBlock(rpc, BigInt(cited.block), signal);
  if (block.hash !== cited.hash) return `Block ${cited.block} is ${block.hash}, not ${cited.hash}.`;
  if (Number(block.timestamp) !== cited.at) return `Block ${cited.block} has another time than ${cited.at}.`;

  if (terms.event === undefined) {
    const value = await readValue(terms, block, deps);
    return value === cited.value
      ? null
      : `At block ${cited.block} the value is ${value}, not ${cited.value}.`;
  }

  const logs = await readAllLogs(rpc, queryOf(terms), block.number, block.number, signal);
  const isThere = logs.some((log) => log.blockHash === block.hash && valueOfLog(terms, log) === cited.value);
  return isThere ? null : `Block ${cited.block} has no such event.`;
}

const toReading = ({ number, hash, timestamp }: Block, value: Hex): OwnReading => ({
  block: Number(number),
  hash,
  at: Number(timestamp),
  value,
});

/** Each view is a call of its own, so that a contract which uses up all gas blinds no other rule. */
async function readValue(terms: Terms, block: Block, deps: SourceDeps): Promise<Hex> {
  const { contract, view = "", slot, args = [] } = terms;
  const { rpc, signal } = deps;

  if (slot === undefined) {
    const data = concat([FunctionFragment.from(view).selector, ...args.map((one) => toWord(one ?? 0n))]);
    return pickWord(terms, await rpc.call(contract, data as Hex, block.hash, signal));
  }

  const asked = [contract, toWord(slot), { blockHash: block.hash }];
  const answer = (await rpc.send("eth_getStorageAt", asked, signal)) as Hex;

  // Every slot of a mistyped address is zero too.
  if (BigInt(answer) === 0n) await requireCode(terms, block, deps);
  return toWord(answer);
}

async function requireCode(
  { contract }: Terms,
  { number }: Block,
  { rpc, signal }: SourceDeps,
): Promise<void> {
  if (((await rpc.send("eth_getCode", [contract, toQuantity(number)], signal)) ?? "0x") === "0x")
    throw new UnreadSourceError(`There is no contract at ${contract}.`);
}

function pickWord({ contract, word = 0 }: Terms, data: string): Hex {
  const digits = data.slice(2 + 64 * word, 2 + 64 * (word + 1));
  if (digits.length < 64)
    throw new UnreadSourceError(`${contract} gives no word ${word}, or is no contract.`);

  return toWord(`0x${digits}`);
}

const lacksWord = ({ word = 0 }: Terms, { data }: RawLog): boolean => data.length < 2 + 64 * (word + 1);

const valueOfLog = (terms: Terms, { data }: RawLog): Hex =>
  (terms.changesFrom ?? terms.above ?? terms.below) === undefined ? (ZeroHash as Hex) : pickWord(terms, data);

export const queryOf = ({ contract, event = "", args = [] }: Terms): LogQuery => ({
  address: contract,
  topics: [EventFragment.from(event).topicHash, ...args.map((one) => (one === null ? null : toWord(one)))],
});

/** A block that is at least so many seconds old, or the first one. */
async function findBlockBefore(head: Block, seconds: bigint, { rpc, signal }: SourceDeps): Promise<bigint> {
  for (let distance = 1_024n; distance < head.number; distance *= 2n) {
    const { number, timestamp } = await pastBlock(rpc, head.number - distance, signal);
    if (head.timestamp - timestamp > seconds) return number;
  }

  return 0n;
}
