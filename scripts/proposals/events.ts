import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { z } from "zod";
import { ChainError } from "../../committee/chain/errors.ts";
import { readStretches } from "../../committee/chain/logs.ts";
import type { RawLog } from "../../committee/chain/logs.ts";
import { quantity } from "../../committee/chain/rpc.ts";
import { UNSETTLED_BLOCKS } from "../../committee/chain/log-cursor.ts";
import { createGovernorLog } from "../../committee/proposals/chain/governor-log.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { pastBlock } from "../../committee/chain/rounds.ts";
import { hasCode } from "../command-line/chain.ts";
import type { Chain } from "../command-line/chain.ts";
import { say, startProgress } from "../command-line/terminal.ts";
import type { ReadingOptions } from "./commands.ts";

/** A chain of so few blocks is searched whole without asking. */
export const SHORT_CHAIN = 100_000n;
const SAVE_EVERY_MS = 2_000;

const text = z.string();
const searchSchema = z.object({
  /** The logs of the blocks `from` to `to` are complete, as long as the anchor's block stands. */
  from: z.int(),
  to: z.int(),
  /** Whether `from` is the governor's first block. */
  isFirst: z.boolean(),
  anchor: z.object({ number: z.int(), hash: text }),
  logs: z.array(
    z.object({
      topics: z.array(text),
      data: text,
      blockNumber: text,
      blockHash: text,
      logIndex: text,
      transactionHash: text,
    }),
  ),
});
type Search = Omit<z.output<typeof searchSchema>, "logs"> & { readonly logs: RawLog[] };

/** The governor's events. On a long chain the search tells its progress, and is kept in the cache folder as it goes. */
export async function openLog(
  chain: Chain,
  governor: Hex,
  options: Pick<ReadingOptions, "from-block" | "cache">,
) {
  const { chainId, rpc, signal } = chain;
  const named = options["from-block"];
  const file = join(options.cache, `governor-${chainId}-${governor}.json`);
  const forget = (): void => {
    rmSync(file, { force: true });
  };
  const { number: head } = await rpc.head(signal);
  if (head - BigInt(named ?? 0) < SHORT_CHAIN)
    return { ...createGovernorLog(rpc, governor, BigInt(named ?? 0)), forget };
  const upTo = await pastBlock(rpc, head - UNSETTLED_BLOCKS, signal);
  const anchor = { number: Number(upTo.number), hash: upTo.hash };
  const search = {
    ...((await load(file, named, chain)) ?? (await begin(governor, named, anchor, chain))),
    anchor,
  };
  await finish(search, governor, chain, () => {
    save(file, search);
  });
  const from = named ?? search.from;
  const logs = search.logs.filter(
    ({ blockNumber }) => Number(blockNumber) >= from && Number(blockNumber) <= anchor.number,
  );
  return { ...createGovernorLog(rpc, governor, BigInt(from), { logs, upTo }), forget };
}

/** Null if there is none, or it is damaged, begins too late, or is of a chain that was reorganised or made anew. */
async function load(file: string, named: number | undefined, { rpc, signal }: Chain): Promise<Search | null> {
  let search: Search;
  try {
    search = searchSchema.parse(JSON.parse(readFileSync(file, "utf8")));
  } catch {
    return null;
  }
  const isWide = search.isFirst || (named !== undefined && search.from <= named);
  const block = isWide ? await rpc.block(BigInt(search.anchor.number), signal) : null;
  return block?.hash === search.anchor.hash ? search : null;
}

function save(file: string, search: Search): void {
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(`${file}.${process.pid}`, JSON.stringify(search));
    renameSync(`${file}.${process.pid}`, file);
  } catch {
    // A folder that cannot be written costs the next run its head start, and no more.
  }
}

/** Many endpoints give all events of one contract in one answer. For the others this finds the block to start from. */
async function begin(
  governor: Hex,
  named: number | undefined,
  anchor: Search["anchor"],
  chain: Chain,
): Promise<Search> {
  const whole = { address: governor, fromBlock: quantity(named ?? 0), toBlock: quantity(anchor.number) };
  const logs = await chain.rpc
    .send("eth_getLogs", [whole], chain.signal, undefined, true)
    .catch(nullIfRefused);
  const start = { anchor, isFirst: named === undefined };
  if (Array.isArray(logs) && logs.length > 0)
    return { ...start, from: named ?? 0, to: anchor.number, logs: logs as RawLog[] };
  const from =
    named ?? Number((await firstBlockOf(governor, BigInt(anchor.number), chain).catch(nullIfRefused)) ?? 0);
  say(
    `Searching blocks ${from} to ${anchor.number} for proposals. A later --from-block is quicker, and knows fewer of them.`,
  );
  return { ...start, from, to: from - 1, logs: [] };
}

async function finish(
  search: Search,
  governor: Hex,
  { rpc, signal }: Chain,
  keep: () => void,
): Promise<void> {
  const last = search.anchor.number;
  const tell = startProgress(last - search.to);
  const query = { address: governor, topics: [] };
  let keptAt = performance.now();
  try {
    for await (const { logs, to } of readStretches(rpc, query, BigInt(search.to + 1), BigInt(last), signal)) {
      for (const log of logs) search.logs.push(log);
      search.to = Number(to);
      tell(
        last - search.to,
        `Read the governor's events up to block ${to} of ${last}, and kept them for the next run`,
      );
      if (performance.now() - keptAt < SAVE_EVERY_MS) continue;
      keep();
      keptAt = performance.now();
    }
  } finally {
    keep();
  }
}

function nullIfRefused(error: unknown): null {
  if (error instanceof ChainError) return null;
  throw error;
}

/** The block in which a contract got its code. Null where the endpoint has no old state, and may say "no code" for it. */
async function firstBlockOf(contract: Hex, head: bigint, { rpc, signal }: Chain): Promise<bigint | null> {
  let [without, within] = [-1n, head];
  while (within - without > 1n) {
    const middle = (without + within) / 2n;
    if (await hasCode(rpc, contract, quantity(middle), signal)) within = middle;
    else without = middle;
  }
  return head - within < 1_000n ? null : within;
}
