// Reads a DAO as a node with the default settings does.
import type { Block } from "../../../../../committee/chain/chain-reader.ts";
import { MULTICALL } from "../../../../../committee/chain/multicall.ts";
import type { PinnedRpc } from "../../../../../committee/chain/rpc.ts";
import type { GovernorConfig } from "../../../../../committee/config.ts";
import { MULTICALL_CODE } from "../../../../../committee/lib/bytecode.ts";
import { BreakwaterError } from "../../../../../committee/lib/errors.ts";
import { lowerHex } from "../../../../../committee/lib/hex.ts";
import type { Hex } from "../../../../../committee/lib/hex.ts";
import { readDao } from "../../../../../committee/proposals/chain/dao.ts";
import type { Dao } from "../../../../../committee/proposals/chain/dao.ts";
import { historyOf } from "../../../../../committee/proposals/chain/governor-log.ts";
import type { GovernorHistory } from "../../../../../committee/proposals/chain/governor-log.ts";
import type { ExistingDao } from "./check-governor.ts";

export const SIGNAL = new AbortController().signal;

/** A node's default. */
const FRESH_BLOCKS = 7_200n;

/** What was found of a governor's events. Members will search from the same block. */
export interface SearchedPast {
  readonly history: GovernorHistory;
  readonly fromBlock: number;
  /** Set where our search stopped before that block, which its report says. Only then does the past need no proof. */
  readonly isCutShort: boolean;
}

/** For a reader to whom earlier proposals do not matter, so that nobody searches for them. */
const NO_PAST: SearchedPast = {
  history: { ...historyOf([]), isWhole: true },
  fromBlock: 0,
  isCutShort: false,
};

export type Reader = PinnedRpc["reader"];

export interface DaoSource {
  readonly chainId: number;
  readonly rpc: Reader;
}

/** Lends the chain Multicall3 by a state override. */
function lendMulticall(rpc: Reader): Reader {
  const overrides = { [MULTICALL]: { code: MULTICALL_CODE } };

  return {
    head: (signal) => rpc.head(signal),
    block: (number, signal) => rpc.block(number, signal),
    send: (...request) => rpc.send(...request),
    call: async (to, data, blockHash, signal) =>
      (await rpc.send("eth_call", [{ to, data }, { blockHash }, overrides], signal)) as Hex,
  };
}

export const hasCodeAt = async (rpc: Reader, address: string, block?: Block): Promise<boolean> =>
  (await rpc.send(
    "eth_getCode",
    [address, block === undefined ? "latest" : { blockHash: block.hash }],
    SIGNAL,
    undefined,
    true,
  )) !== "0x";

/** @param wanted By default the newest. */
export async function pinBlock(rpc: Reader, wanted?: Block): Promise<{ block: Block; at: PinnedRpc }> {
  const reader = (await hasCodeAt(rpc, MULTICALL, wanted)) ? rpc : lendMulticall(rpc);
  const block = wanted ?? (await rpc.head(SIGNAL));

  return { block, at: { reader, multicall: lowerHex(MULTICALL), blockHash: block.hash, signal: SIGNAL } };
}

/** @param wanted By default the newest block. */
export async function readDaoAt(
  { chainId, rpc }: DaoSource,
  { governor, name, pools = [] }: Pick<ExistingDao, "governor" | "name" | "pools">,
  wanted?: Block,
  { history, fromBlock, isCutShort } = NO_PAST,
): Promise<Dao> {
  const { block, at } = await pinBlock(rpc, wanted);

  const config: GovernorConfig = {
    governor: lowerHex(governor),
    name,
    fromBlock,
    ignoreOlderEvents: isCutShort,
    treasury: [],
    tokens: [],
    pools: pools.map(lowerHex),
    verified: [],
    established: [],
    functions: [],
  };
  return readDao({ config, chainId, freshBlocks: FRESH_BLOCKS, history, block, at });
}

/** For `catch`: null if the chain could not be read. Any other error is thrown again. */
export function nullIfUnread(error: unknown): null {
  if (error instanceof BreakwaterError) return null;
  throw error;
}
