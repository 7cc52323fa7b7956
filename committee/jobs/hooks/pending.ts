import { quantity } from "../../chain/rpc.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { decodeResults, encodeAggregate3 } from "../../chain/views.ts";
import type { Answers, CallResult } from "../../chain/views.ts";
import type { Call, View } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";

export interface PendingDeps {
  readonly contracts: { readonly multicall: Hex };
  readonly rpc: Pick<Rpc, "callPending">;
  readonly signal: AbortSignal;
}

/**
 * Most that one transaction may use (EIP-7825), and most that an endpoint which holds to it takes for a call. One market
 * gets at most 8M of it.
 */
const GAS = 1n << 24n;

/** Makes calls one after the other in the next block, where they leave nothing behind. */
export async function simulate(
  calls: readonly Call[],
  { rpc, contracts, signal }: PendingDeps,
): Promise<CallResult[]> {
  const { multicall } = contracts;
  const data = encodeAggregate3(calls);
  const answer = await rpc.callPending({ to: multicall, data, gas: quantity(GAS) }, signal);

  return decodeResults(answer, calls.length, { multicall, blockHash: "0x" });
}

/** Null for a view that is not answered. */
export const decodeAnswers = <Views extends readonly View[] | []>(
  views: Views,
  results: readonly CallResult[],
) => results.map(({ ok, data }, index) => (ok ? views[index]?.decode(data) : null)) as Answers<Views>;

export const readPending = async <Views extends readonly View[] | []>(views: Views, deps: PendingDeps) =>
  decodeAnswers(views, await simulate(views, deps));
