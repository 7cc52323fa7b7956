import { BreakwaterError } from "../lib/errors.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { Block, ChainReader, PinnedReader } from "../market/chain-reader.ts";
import type { NodeDeps } from "../parts.ts";

type KeepingErrorCode = "NO_ROUND_IN_FORCE" | "REPORT_UNREADABLE" | "DIGESTS_UNKNOWN" | "NO_HOOKS";

/** The ledger cannot be kept for one round; the other rounds, and the node's own, go on. */
export class KeepingError extends BreakwaterError<KeepingErrorCode> {}

export interface KeepingContracts {
  readonly oracle: Hex;
  readonly committee: Hex;
  readonly multicall: Hex;
  readonly ledger: Hex;
  /** ScoreHistory; null where nobody here records. */
  readonly history: Hex | null;
}

type Shared = "domain" | "rpc" | "wallet" | "store" | "log" | "metrics" | "dryRun";
type Waiting = "clock" | "heads" | "pollMs" | "stageMs";

export interface KeepingDeps extends Pick<NodeDeps, Shared | Waiting> {
  readonly contracts: KeepingContracts;
  /** Calls all of it off. */
  readonly signal: AbortSignal;
  /** Bound on one transaction. */
  readonly maxGas: bigint;
  /** Rounds of a feed that one call walks. */
  readonly maxFeedRounds: number;
}

/** One permissionless call that should be made, and the most gas that it takes. */
export interface KeepingCall {
  /** What it is for; a label of the metrics. */
  readonly job:
    "witness" | "suspend" | "settle" | "account" | "close-epoch" | "record" | "record-losses" | "shadow";
  readonly target: Hex;
  readonly data: Hex;
  readonly gas: bigint;
  /** For the log: which round, market or member it is about. */
  readonly about: Readonly<Record<string, string | number>>;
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

/** Bit i for every i given, as the contracts name members and markets. */
export const bitsOf = (indices: readonly number[]): bigint =>
  indices.reduce((bits, index) => bits | (1n << BigInt(index)), 0n);

/** For the log: a market in few characters. */
export const shortId = (id: Hex): string => lowerHex(id).slice(0, 10);
