// Whether the guardian would take an order to freeze now.
import { isCallsFault } from "../../chain/meaning.ts";
import type { PinnedRpc } from "../../chain/rpc.ts";
import { readOptionalView, readViews } from "../../chain/views.ts";
import { RUNGS } from "../../consensus/orders/order.ts";
import { guardianAbi } from "../../lib/abi.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { somebody } from "../../pool/protocol.ts";

const FREEZE = RUNGS.indexOf("freeze");
const adapterAbi = new Abi(["function raise(address target, address asset, uint8 rung)"]);

/** Undefined where the DAO lets members order no freeze of the market; null where they could, and otherwise why not. */
export async function explainNoFreeze(
  address: Hex,
  marketId: Hex,
  now: bigint,
  at: PinnedRpc,
): Promise<string | null | undefined> {
  const guardian = guardianAbi.at(address);
  const policy = await readOptionalView(guardian.policyOf(marketId), at);
  if (policy === null || somebody(policy.adapter) === null || policy.emergency.ceiling < FREEZE)
    return undefined;

  const [[isEnabled], until, left] = await readViews(
    [
      guardian.stateOf(marketId),
      guardian.authorityUntil(marketId),
      guardian.ordersLeft(marketId, FREEZE),
    ] as const,
    at,
  );
  if (!isEnabled) return "the guardian is disabled on it";
  if (now > until) return "the guardian's authority has ended, and takes a new policy";
  if (left === 0n) return "the budget of orders is spent";

  const { target: to, data } = adapterAbi.at(policy.adapter).raise(policy.target, policy.asset, FREEZE);
  try {
    await at.reader.send("eth_call", [{ from: address, to, data }, { blockHash: at.blockHash }], at.signal);
    return null;
  } catch (error) {
    if (!isCallsFault(error)) throw error;

    return "the pool refuses the adapter, which may have lost its role";
  }
}
