import { sendAndWait } from "../../chain/send.ts";
import type { Outgoing, SendDeps } from "../../chain/send.ts";
import type { OrderDeps } from "../../consensus/orders/guardian.ts";
import { orderDigest, refusal, RUNGS } from "../../consensus/orders/order.ts";
import type { Order } from "../../consensus/orders/order.ts";
import { prepareRaise } from "../../consensus/orders/send.ts";
import type { Approval } from "./book.ts";

/** How many turns a member waits before it sends: the last signer none, then the signers before it, then all others. */
export function rankOf(member: number, counted: readonly Approval[]): number {
  const place = counted.toReversed().findIndex(({ signature }) => signature.member === member);

  return place < 0 ? counted.length + member : place;
}

/** Sends an order with the node's wallet, and waits one stage for it. Rejects where it is refused or reverts. */
export async function sendApproved(
  order: Order,
  counted: readonly Approval[],
  onSent: NonNullable<Outgoing["onSent"]>,
  deps: OrderDeps & SendDeps,
): Promise<void> {
  const { contracts, wallet, signal } = deps;
  const signatures = counted.map(({ signature }) => signature).sort((a, b) => a.member - b.member);
  const call = await prepareRaise(order, signatures, wallet.address, deps);

  // The wallet replaces a pending order of the same market, which may be a tripwire's freeze. A lower rung goes behind it.
  const mayReplace = RUNGS.indexOf(order.rung) >= RUNGS.indexOf("freeze");
  const marketId = mayReplace ? order.marketId : orderDigest(contracts, order);

  const result = await sendAndWait(
    { ...call, to: contracts.guardian, priority: "order", marketId, onSent },
    deps,
    signal,
  );
  if (result.outcome === "reverted") throw refusal([`Transaction ${result.txHash} was mined and reverted.`]);
}
