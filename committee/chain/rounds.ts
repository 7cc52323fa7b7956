import { sleepUnlessAborted } from "../lib/clock.ts";
import type { Clock } from "../lib/clock.ts";
import { MarketError } from "./chain-reader.ts";
import type { Block, ChainReader } from "./chain-reader.ts";

/** `floor(timestamp / roundLength)`. */
export function roundAt(timestamp: bigint, roundLength: bigint): bigint {
  return timestamp / roundLength;
}

/**
 * The snapshot block of a round: the first block whose timestamp is at least the round's start. Usually `head` or its
 * parent; a node that comes late searches back with doubling steps, then halves the interval.
 */
export async function findSnapshotBlock(
  reader: Pick<ChainReader, "block">,
  head: Block,
  roundStart: bigint,
  signal: AbortSignal,
): Promise<Block> {
  if (head.timestamp < roundStart) {
    throw new MarketError(
      "BLOCK_MISSING",
      `No block has reached ${roundStart} yet: the newest, ${head.number}, is of ${head.timestamp}.`,
      { head: head.number, roundStart },
    );
  }
  let [before, found]: [Block | null, Block] = [null, head];
  for (let step = 1n; found.number > 0n && found.number - 1n !== before?.number; step *= 2n) {
    const back = found.number > step ? found.number - step : 0n;
    const number: bigint = before === null ? back : (before.number + found.number) / 2n;
    const block = await pastBlock(reader, number, signal);
    if (block.timestamp < roundStart) before = block;
    else found = block;
  }
  return found;
}

/** A block that the chain has; rejects with BLOCK_MISSING where the endpoint lags, or has pruned it. */
export async function pastBlock(
  reader: Pick<ChainReader, "block">,
  number: bigint,
  signal: AbortSignal,
): Promise<Block> {
  const block = await reader.block(number, signal);
  if (block !== null) return block;
  const message = `The endpoint does not know block ${number}, though it is past.`;
  throw new MarketError("BLOCK_MISSING", message, { number });
}

/** Waits until so many blocks stand on a block; `seen` is the newest one that is known. */
export async function waitForConfirmations(
  reader: Pick<ChainReader, "head">,
  block: Block,
  seen: Block,
  { confirmations, pollMs, clock }: ConfirmationDeps,
  signal: AbortSignal,
): Promise<void> {
  const needed = block.number + BigInt(confirmations);
  let head = seen;
  while (head.number < needed) {
    if (!(await sleepUnlessAborted(clock, pollMs, signal))) signal.throwIfAborted();
    head = await reader.head(signal);
  }
}

interface ConfirmationDeps {
  readonly confirmations: number;
  readonly pollMs: number;
  readonly clock: Clock;
}

/** Refuses a round whose snapshot block is no longer part of the chain. */
export async function assertCanonical(
  reader: Pick<ChainReader, "block">,
  snapshotBlock: Block,
  signal: AbortSignal,
): Promise<void> {
  const now = await reader.block(snapshotBlock.number, signal);
  if (now?.hash === snapshotBlock.hash) return;
  throw new MarketError(
    "ROUND_REORGED",
    `Block ${snapshotBlock.number} is now ${now?.hash ?? "gone"} instead of ${snapshotBlock.hash}: the round is dropped.`,
    { number: snapshotBlock.number, expected: snapshotBlock.hash, found: now?.hash ?? null },
  );
}
