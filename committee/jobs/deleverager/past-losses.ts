import { ChainError } from "../../chain/errors.ts";
import { readAllLogs, topicOf } from "../../chain/logs.ts";
import { readReceipt } from "../../chain/receipts.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { executorAbi } from "../../lib/abi.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Block } from "../../chain/chain-reader.ts";
import { findFailed, findRepaid } from "./executor.ts";
import { HOUR_MS } from "./failures.ts";
import type { Failures } from "./failures.ts";

/** Gas that a transaction spent on orders that failed. */
interface Loss {
  readonly gas: number;
  readonly ageMs: number;
}

const ORDER_FAILED = topicOf(executorAbi, "OrderFailed");
/** A little more than an hour of Ethereum's blocks. */
const FIRST_SPAN = 320n;

/**
 * Counts what failed orders have cost in the hour before a block, so that a restart does not renew the budget (K10). Where
 * the endpoint does not tell, half of the budget counts as spent.
 */
export async function recallLosses(
  executor: Hex,
  head: Block,
  { rpc, failures }: { readonly rpc: Rpc; readonly failures: Failures },
  signal: AbortSignal,
): Promise<void> {
  const losses = await readPastLosses(executor, head, rpc, signal).catch((error: unknown) => {
    if (error instanceof ChainError) return [{ gas: failures.budgetGas / 2, ageMs: 0 }];
    throw error;
  });

  for (const { gas, ageMs } of losses) failures.noteLoss(gas, ageMs);
}

/** From the executor's events. A skipped order leaves none, and is not found. */
async function readPastLosses(executor: Hex, head: Block, rpc: Rpc, signal: AbortSignal): Promise<Loss[]> {
  const readAgeMs = async (number: bigint): Promise<number> => {
    const block = await rpc.block(number, signal);
    return 1_000 * Number(head.timestamp - (block ?? head).timestamp);
  };

  let span = FIRST_SPAN;
  while (span < head.number && (await readAgeMs(head.number - span)) < HOUR_MS) span *= 4n;

  const from = span < head.number ? head.number - span : 0n;
  const logs = await readAllLogs(
    rpc,
    { address: executor, topics: [ORDER_FAILED] },
    from,
    head.number,
    signal,
  );
  const blocks = new Map(logs.map((log) => [log.transactionHash as Hex, BigInt(log.blockNumber)]));

  const losses: Loss[] = [];
  for (const [txHash, number] of [...blocks].reverse()) {
    const ageMs = await readAgeMs(number);
    if (ageMs >= HOUR_MS) break;

    const receipt = await readReceipt(txHash, rpc, signal);
    if (receipt === null) throw new ChainError("NO_ENDPOINT", `The endpoint has no receipt of ${txHash}.`);

    const failed = findFailed(receipt.logs, executor).length;
    const repaid = findRepaid(receipt.logs, executor).length;
    losses.push({ gas: (Number(receipt.gasUsed) * failed) / Math.max(1, failed + repaid), ageMs });
  }
  return losses;
}
