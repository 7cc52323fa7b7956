import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { z } from "zod";
import { ChainError } from "../../committee/chain/errors.ts";
import type { RawLog } from "../../committee/chain/logs.ts";
import { quantity } from "../../committee/chain/rpc.ts";
import { createGovernorLog } from "../../committee/governance/governor-log.ts";
import type { FunctionCache } from "../../committee/governance/published.ts";
import type { BookReader } from "../../committee/governance/simulation/loans.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import type { AaveBook } from "../../committee/pool/aave.ts";
import { readLoans } from "../assess/chain/loans.ts";
import { hasCode } from "../assess/chain/open.ts";
import type { Chain } from "../assess/chain/open.ts";
import { findProtocol } from "../assess/chain/protocol.ts";
import { say } from "../assess/progress.ts";
import type { ReadingOptions } from "./commands.ts";

/** A chain of so few blocks is searched whole without asking. */
const SHORT_CHAIN = 100_000n;

/** The governor's events. Many endpoints give all of one contract in one answer; others are asked stretch by stretch. */
export async function openLog(chain: Chain, governor: Hex, named: number | undefined) {
  const { rpc, signal } = chain;
  const { number: head } = await rpc.head(signal);
  if (head < SHORT_CHAIN || named !== undefined) return createGovernorLog(rpc, governor, BigInt(named ?? 0));
  const whole = { address: governor, fromBlock: "0x0", toBlock: quantity(head) };
  const logs = (await rpc.send("eth_getLogs", [whole], signal, undefined, true).catch(nullIfRefused)) as
    RawLog[] | null;
  if (logs === null || logs.length === 0) {
    const first = await firstBlockOf(governor, head, chain).catch(nullIfRefused);
    say(
      `Searching blocks ${first ?? 0} to ${head} for proposals. A later --from-block is quicker, and knows fewer of them.`,
    );
    return createGovernorLog(rpc, governor, first ?? 0n);
  }
  const send: typeof rpc.send = (method, params, ...rest) => {
    const { fromBlock, toBlock } = params[0] as typeof whole;
    if (BigInt(toBlock) > head) return rpc.send(method, params, ...rest);
    const isAsked = ({ blockNumber }: RawLog) =>
      BigInt(blockNumber) >= BigInt(fromBlock) && BigInt(blockNumber) <= BigInt(toBlock);
    return Promise.resolve(logs.filter(isAsked));
  };
  return createGovernorLog(
    { send, block: (...asked) => rpc.block(...asked) },
    governor,
    BigInt(logs[0]?.blockNumber ?? 0),
  );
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

/** Finds the borrowers as `assess` does, once for each pool and block. */
export function bookReaderOf(chain: Chain, { loans, cache }: ReadingOptions): BookReader {
  const known = new Map<string, Promise<AaveBook | null>>();
  const read = async (pool: Hex, head: bigint): Promise<AaveBook | null> => {
    const protocol = await findProtocol(pool, (await chain.pin()).at).catch(() => null);
    if (protocol?.name !== "aave") return null;
    if (!loans && head >= SHORT_CHAIN) {
      say(
        `Add --loans to see what becomes of the loans of ${pool}. The first search for its borrowers can take an hour.`,
      );
      return null;
    }
    const { book } = await readLoans({ pool, assets: {} }, protocol, chain, {
      cache,
      "from-block": undefined,
    });
    return book.sources.get(pool) as AaveBook;
  };
  return (pool, { hash, number }) => {
    const book = known.get(`${pool} ${hash}`) ?? read(pool, number);
    known.set(`${pool} ${hash}`, book);
    return book;
  };
}

/** A file that cannot be read counts as empty. What nobody has published yet is not kept. */
export function cacheIn(file: string): FunctionCache {
  const read = (): Record<string, string[]> => {
    try {
      return z.record(z.string(), z.array(z.string())).parse(JSON.parse(readFileSync(file, "utf8")));
    } catch {
      return {};
    }
  };
  return {
    get: (key) => read()[key],
    set: (key, functions) => {
      if (functions.length === 0) return;
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, JSON.stringify({ ...read(), [key]: functions }));
    },
  };
}
