import { BreakwaterError } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";

/** A block as the pipeline knows it. */
export interface Block {
  readonly number: bigint;
  readonly hash: Hex;
  readonly parentHash: Hex;
  /** Unix seconds. */
  readonly timestamp: bigint;
}

/** What the pipeline reads from the chain; chain/ implements it with failover. */
export interface ChainReader {
  /** The newest block. */
  head(signal: AbortSignal): Promise<Block>;
  /** A canonical block by number; null when there is none yet. */
  block(number: bigint, signal: AbortSignal): Promise<Block | null>;
  /** `eth_call` on the state after exactly that block; rejects when the call reverts or the block is unknown. */
  call(to: Hex, data: Hex, blockHash: Hex, signal: AbortSignal): Promise<Hex>;
}

/** A reader, the multicall contract and the block that every read is pinned to, until the signal calls the reads off. */
export interface PinnedReader {
  readonly signal: AbortSignal;
  readonly reader: ChainReader;
  readonly multicall: Hex;
  readonly blockHash: Hex;
}

interface PinDeps extends Pick<PinnedReader, "signal"> {
  readonly rpc: ChainReader;
  readonly contracts: Pick<PinnedReader, "multicall">;
}

/** Every read of a step is of this block. */
export function pinnedAt(
  { rpc, contracts, signal }: PinDeps,
  { hash: blockHash }: Pick<Block, "hash">,
): PinnedReader {
  return { reader: rpc, multicall: contracts.multicall, blockHash, signal };
}

type MarketErrorCode =
  "BEFORE_DEPLOYMENT" | "BLOCK_MISSING" | "CALL_FAILED" | "FEED_UNUSABLE" | "NO_MARKETS" | "ROUND_REORGED";

/** Failures of endpoints, which another attempt may mend. */
export const PASSING = [
  "NO_ENDPOINT",
  "RPC_TIMEOUT",
  "RPC_REFUSED",
  "NO_AGREEMENT",
  "BLOCK_MISSING",
] as const;

/** The snapshot of a round cannot be taken. */
export class MarketError extends BreakwaterError<MarketErrorCode> {}
