import type { Block, ChainReader } from "../../chain/chain-reader.ts";
import { pastBlock } from "../../chain/rounds.ts";

/**
 * Where blocks come faster than one a second, the looks are at most this many seconds apart. It is a little above two, so
 * that members who measure Arbitrum at just below and just above four blocks a second agree.
 */
const FAST_SECONDS = 2.25;
const SAMPLE_BLOCKS = 1_024n;

/** The blocks from one look to the next: a power of two, by the chain's pace. */
export async function measureStride(head: Block, rpc: ChainReader, signal: AbortSignal): Promise<bigint> {
  if (head.number <= SAMPLE_BLOCKS) return 1n;

  const before = await pastBlock(rpc, head.number - SAMPLE_BLOCKS, signal);
  const perSecond = Number(SAMPLE_BLOCKS) / Math.max(1, Number(head.timestamp - before.timestamp));
  return perSecond <= 1 ? 1n : 2n ** BigInt(Math.min(5, Math.floor(Math.log2(FAST_SECONDS * perSecond))));
}
