import type { Interface } from "ethers";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import { ChainError } from "./errors.ts";
import { quantity } from "./rpc.ts";
import type { Rpc } from "./rpc.ts";
import { hasTooManyAddresses, isTooMuch } from "./slot.ts";

export interface RawLog {
  readonly topics: readonly string[];
  readonly data: string;
  readonly blockNumber: string;
  readonly blockHash: string;
  readonly logIndex: string;
  readonly transactionHash: string;
}

export interface LogQuery {
  /** One contract, or several. */
  readonly address: string | readonly string[];
  readonly topics: readonly (string | readonly string[] | null)[];
}

/** What an event's logs begin with. */
export const topicOf = (abi: Interface, event: string): string => abi.getEvent(event)?.topicHash ?? "";

export const NOBODY = "0x0000000000000000000000000000000000000000";

/** Every address that a log indexes; some are no accounts. */
export const indexedIn = ({ topics }: RawLog): Hex[] =>
  topics
    .slice(1)
    .map((word) => lowerHex(`0x${word.slice(-40)}`))
    .filter((account) => account !== NOBODY);

interface LogStretch {
  readonly logs: readonly RawLog[];
  readonly to: bigint;
}

/** Blocks whose logs are asked for at once: what public endpoints take is a round number, and 10,000 at most. */
const SPANS = [10_000, 5_000, 2_000, 1_000, 500, 200, 100, 50, 20, 10, 5, 2, 1];

/** Contracts that one filter names. Some providers take nine. */
const WIDTHS = [Infinity, 1_000, 100, 50, 20, 10, 9, 5, 2, 1];

/** Successes after which the next larger request is tried again: the smaller one may have been for a busy stretch alone. */
const PATIENCE = 32;

/** What a reader's endpoints take, by its places in the two lists. */
interface Limits {
  span: number;
  width: number;
  successes: number;
}

/** Learned in one reading, used in the next. */
const learned = new WeakMap<object, Limits>();

/**
 * The events of contracts between two blocks, both included, in the order of the chain and as many blocks at a time as the
 * endpoints take: so whoever reads a long history keeps what came before it ended.
 */
export async function* readStretches(
  rpc: Pick<Rpc, "send">,
  query: LogQuery,
  from: bigint,
  to: bigint,
  signal: AbortSignal,
): AsyncGenerator<LogStretch> {
  const limits = learned.get(rpc) ?? { span: 0, width: 0, successes: 0 };
  learned.set(rpc, limits);
  for (let start = from; start <= to;) {
    const stretch = await readStretch(rpc, query, [start, to], limits, signal);
    limits.successes += 1;
    if (limits.successes % PATIENCE === 0) {
      limits.span = Math.max(0, limits.span - 1);
      limits.width = Math.max(0, limits.width - 1);
    }
    yield stretch;
    start = stretch.to + 1n;
  }
}

/** The longest stretch from a block on that the endpoints take. */
async function readStretch(
  rpc: Pick<Rpc, "send">,
  query: LogQuery,
  [start, to]: readonly [bigint, bigint],
  limits: Limits,
  signal: AbortSignal,
): Promise<LogStretch> {
  const spanBefore = limits.span;
  let [width, isGuess] = [limits.width, false];
  for (;;) {
    const last = start + BigInt(SPANS[limits.span] ?? 1) - 1n;
    const end = last < to ? last : to;
    const groups = groupsOf(query.address, WIDTHS[width] ?? 1);
    try {
      const filter = { ...query, fromBlock: quantity(start), toBlock: quantity(end) };
      const logs = await readGroups(rpc, filter, groups, signal);
      limits.width = Math.max(limits.width, width);
      // The addresses were at fault, so the blocks may not have been.
      if (isGuess) limits.span = spanBefore;
      return { logs, to: end };
    } catch (error) {
      if (signal.aborted || !isTooMuch(error)) throw error;
      const named = [groups[0] ?? []].flat().length;
      // An endpoint that refuses a single block may mean the addresses without saying so.
      const mayMeanThem = start === end && (error as ChainError).code === "RPC_REFUSED";
      if (named > 1 && (hasTooManyAddresses(error) || mayMeanThem)) {
        width = WIDTHS.findIndex((most) => most < named);
        isGuess ||= !hasTooManyAddresses(error);
      } else if (start === end) throw error;
      else limits.span = SPANS.findIndex((blocks) => blocks <= end - start);
    }
  }
}

/** An empty list gives no group: an endpoint would take it for every contract. */
function groupsOf(address: LogQuery["address"], most: number): readonly LogQuery["address"][] {
  if (typeof address === "string") return [address];
  const all = [...new Set(address)];
  const size = Math.max(1, Math.min(most, all.length));
  return Array.from({ length: Math.ceil(all.length / size) }, (_, i) => all.slice(i * size, (i + 1) * size));
}

async function readGroups(
  rpc: Pick<Rpc, "send">,
  filter: object,
  groups: readonly LogQuery["address"][],
  signal: AbortSignal,
): Promise<readonly RawLog[]> {
  const found: (readonly RawLog[])[] = [];
  for (const address of groups) {
    const logs = await rpc.send("eth_getLogs", [{ ...filter, address }], signal);
    if (!Array.isArray(logs))
      throw new ChainError("NO_ENDPOINT", "An endpoint answers eth_getLogs without a list.");
    found.push(logs as readonly RawLog[]);
  }
  return groups.length > 1 ? found.flat().sort(inOrderOfChain) : found.flat();
}

const inOrderOfChain = (a: RawLog, b: RawLog): number =>
  Number(a.blockNumber) - Number(b.blockNumber) || Number(a.logIndex) - Number(b.logIndex);

/** The same events all at once. */
export async function readAllLogs(
  rpc: Pick<Rpc, "send">,
  query: LogQuery,
  from: bigint,
  to: bigint,
  signal: AbortSignal,
): Promise<readonly RawLog[]> {
  const all: (readonly RawLog[])[] = [];
  for await (const { logs } of readStretches(rpc, query, from, to, signal)) all.push(logs);
  return all.flat();
}
