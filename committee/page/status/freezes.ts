// Whether the guardian would take an order to freeze now.
import type { Block } from "../../chain/chain-reader.ts";
import { isCallsFault } from "../../chain/meaning.ts";
import type { Seats } from "../../chain/roster.ts";
import type { PinnedRpc } from "../../chain/rpc.ts";
import { readOptionalView, readViews } from "../../chain/views.ts";
import { RUNGS } from "../../consensus/orders/order.ts";
import type { SignersNeeded } from "../../consensus/quorum/shortage.ts";
import { guardianAbi } from "../../lib/abi.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { somebody } from "../../pool/protocol.ts";

export interface CommitteeAt {
  readonly head: Block;
  readonly at: PinnedRpc;
  readonly seats: Seats;
}

const FREEZE = RUNGS.indexOf("freeze");
const adapterAbi = new Abi(["function raise(address target, address asset, uint8 rung)"]);

/** Undefined where the DAO lets members order no freeze of the market; else who must sign one, or why nobody could. */
export async function readFreezeTerms(
  address: Hex,
  marketId: Hex,
  { head, at, seats }: CommitteeAt,
): Promise<SignersNeeded | string | undefined> {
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
  if (head.timestamp > until) return "the guardian's authority has ended, and takes a new policy";
  if (left === 0n) return "the budget of orders is spent";

  const { target: to, data } = adapterAbi.at(policy.adapter).raise(policy.target, policy.asset, FREEZE);
  try {
    await at.reader.send("eth_call", [{ from: address, to, data }, { blockHash: at.blockHash }], at.signal);
  } catch (error) {
    if (!isCallsFault(error)) throw error;

    return "the pool refuses the adapter, which may have lost its role";
  }

  // As the guardian has it: a committee with fewer members than the policy asks for is held to its own minimums.
  const { signers, operators } = policy.emergency;
  const hasShrunk = signers > seats.members.length;

  return {
    members: Math.max(hasShrunk ? 0 : Number(signers), seats.quorum),
    models: 1,
    operators: Math.max(hasShrunk ? 0 : Number(operators), seats.minOperators),
  };
}
