import { readAllLogs } from "../../../chain/logs.ts";
import type { Rpc } from "../../../chain/rpc.ts";
import type { Cash } from "../../../pool/cash.ts";

/** A reserve's cash, and the price at which its flows count. */
export interface PricedCash {
  readonly cash: Cash;
  readonly price: number;
}

export interface Withdrawal {
  readonly hash: string;
  /** What the transaction took out of the reserves, less what it put in. */
  readonly usd: number;
}

/** The transactions that took money out of some reserves between two blocks, both included. The largest comes first. */
export async function findWithdrawals(
  reserves: readonly PricedCash[],
  [from, to]: readonly [bigint, bigint],
  rpc: Pick<Rpc, "send">,
  signal: AbortSignal,
): Promise<Withdrawal[]> {
  const taken = new Map<string, number>();

  // One request at a time, so that a freeze which is under way does not wait for the endpoint.
  for (const { cash, price } of reserves) {
    for (const { query, outflowOf } of cash.moves) {
      for (const log of await readAllLogs(rpc, query, from, to, signal))
        taken.set(log.transactionHash, (taken.get(log.transactionHash) ?? 0) + outflowOf(log) * price);
    }
  }

  return [...taken]
    .map(([hash, usd]) => ({ hash, usd }))
    .filter(({ usd }) => usd >= 1)
    .sort((a, b) => b.usd - a.usd);
}
