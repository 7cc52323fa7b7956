import { id } from "ethers";
import { LogCursor } from "../chain/log-cursor.ts";
import type { LogQuery, RawLog } from "../chain/logs.ts";
import type { Rpc } from "../chain/rpc.ts";
import type { Block, PinnedReader } from "../chain/chain-reader.ts";
import { Past, recentBlocks } from "./past.ts";

/** Liquidity counts if it stood for most of this time. */
const SECONDS = 10_800;
/** The time is cut into so many parts, and one moment of each is looked at. */
const MOMENTS = 7;

export interface BlockReader {
  readonly number: bigint;
  readonly at: PinnedReader;
}

/** The last three hours, as the depth of an exchange pool needs them. */
export interface Window {
  /** Drawn by the hash of the round's block: until then nobody knows them. The median of what stood in them counts. */
  readonly moments: readonly BlockReader[];
  /** The round's block, then those just before it. The median of their prices counts. */
  readonly recent: readonly [BlockReader, ...BlockReader[]];
  /** Events of these hours. */
  readonly logsOf: (query: LogQuery) => Promise<readonly RawLog[]>;
}

/** By query, the events of settled blocks that earlier windows have read. */
export type KeptLogs = Map<
  string,
  { readonly from: bigint; readonly to: bigint; readonly logs: readonly RawLog[] }
>;

export async function openWindow(
  rpc: Pick<Rpc, "send" | "block">,
  block: Block,
  at: PinnedReader,
  kept: KeptLogs,
): Promise<Window> {
  const past = new Past(rpc, block, at);
  const readerOf = (number: bigint): BlockReader => ({ number, at: past.at(number) });
  const from = await past.blockBefore(SECONDS);
  const moments: BlockReader[] = [];
  for (let part = 0; part < MOMENTS; part++) {
    const drawn = Number(id(`${block.hash}${part}`).slice(0, 10)) / 2 ** 32;
    moments.push(readerOf(await past.blockBefore(1 + Math.floor(((part + drawn) * SECONDS) / MOMENTS))));
  }
  const asked = new Map<string, Promise<readonly RawLog[]>>();
  const logsOf = (query: LogQuery) => {
    const key = JSON.stringify(query);
    const logs = asked.get(key) ?? readLogs(rpc, query, [from, block.number], kept, at.signal);
    asked.set(key, logs);
    return logs;
  };
  return { moments, recent: [readerOf(block.number), ...recentBlocks(block).slice(1).map(readerOf)], logsOf };
}

async function readLogs(
  rpc: Pick<Rpc, "send">,
  query: LogQuery,
  [from, to]: readonly [bigint, bigint],
  kept: KeptLogs,
  signal: AbortSignal,
): Promise<readonly RawLog[]> {
  const key = JSON.stringify(query);
  const found = kept.get(key);
  const known =
    found !== undefined && found.from <= from && found.to >= from ? found : { to: from - 1n, logs: [] };
  const stretches = [known.logs];
  const cursor = new LogCursor(known.to + 1n);
  for await (const { settled, unsettled } of cursor.read(rpc, query, to, signal))
    stretches.push(settled, unsettled);
  const within = (first: bigint, last: bigint) =>
    stretches.flat().filter(({ blockNumber }) => BigInt(blockNumber) >= first && BigInt(blockNumber) <= last);
  // A round may ask for a block shortly before the one that was read last, so its window may begin earlier.
  const first = known === found ? max(found.from, 2n * from - to) : from;
  const last = cursor.next - 1n;
  kept.set(key, { from: first, to: last, logs: within(first, last) });
  return within(from, to);
}

const max = (a: bigint, b: bigint): bigint => (a > b ? a : b);
