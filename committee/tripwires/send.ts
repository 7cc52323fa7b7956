import { concat, toUtf8Bytes } from "ethers";
import { waitForReceipt } from "../chain/gas-wallet.ts";
import { revertIn } from "../chain/oracle.ts";
import { turnOf } from "../chain/transmit.ts";
import { guardianAbi } from "../lib/abi.ts";
import { sleepUnlessAborted } from "../lib/clock.ts";
import type { Hex } from "../lib/hex.ts";
import type { Roster } from "../market/roster.ts";
import { orderTuple, refusal, RUNGS } from "../keeping/orders/order.ts";
import type { MemberSignature, SignedOrder } from "../keeping/orders/order.ts";
import { answerIn } from "../market/views.ts";
import type { NodeDeps } from "../parts.ts";

export interface SendDeps extends Pick<
  NodeDeps,
  "rpc" | "wallet" | "clock" | "heads" | "pollMs" | "stageMs" | "log"
> {
  readonly member: number;
  /** The k-th signer waits k of these. */
  readonly turnMs: number;
  readonly signal: AbortSignal;
}

/** The reason follows the arguments, where the guardian ignores it: so the chain keeps the evidence beside its hash. */
export const calldataOf = (
  { domain, order, reason }: SignedOrder,
  signatures: readonly MemberSignature[],
): Hex =>
  concat([
    guardianAbi.at(domain.guardian).emergencyRaise(orderTuple(order), signatures).data,
    toUtf8Bytes(reason),
  ]) as Hex;

/**
 * Waits for this member's turn among the signers, who are known to be up, and sends the order unless the market is frozen
 * by then, or about to be and `trustsPending`. Resolves once the transaction is mined, or has waited two stages.
 */
export async function sendInTurn(
  signed: SignedOrder,
  signatures: readonly MemberSignature[],
  roster: Roster,
  deps: SendDeps & { readonly trustsPending: boolean },
): Promise<void> {
  const { rpc, wallet, clock, log, member, signal } = deps;
  const { order, domain } = signed;
  const rankOf = (one: number) => turnOf(roster, order.nonce, one).rank;
  const rank = signatures.filter((one) => rankOf(one.member) < rankOf(member)).length;
  if (!(await sleepUnlessAborted(clock, rank * deps.turnMs, signal))) return;
  const preview = guardianAbi.at(domain.guardian).preview(order.marketId);
  const asked = [{ to: preview.target, data: preview.data }, deps.trustsPending ? "pending" : "latest"];
  const [current] = answerIn(preview, await rpc.send("eth_call", asked, signal));
  if (Number(current) >= RUNGS.indexOf(order.rung)) return;
  const call = { from: wallet.address, to: domain.guardian, data: calldataOf(signed, signatures) };
  const estimate = await rpc.send("eth_estimateGas", [call, "latest"], signal).catch((error: unknown) => {
    const why = revertIn(error);
    throw why === null ? error : refusal([`The guardian would refuse the order: ${why}.`]);
  });
  const gas = (BigInt(estimate as string) * 5n) / 4n;
  const { hash: txHash } = await wallet.sendOrder(order.marketId, call.to, call.data, gas, signal);
  const members = signatures.map((one) => one.member);
  log.info(
    { event: "tripwire.sent", marketId: order.marketId, members, txHash },
    "The order to freeze is sent.",
  );
  await waitForReceipt(txHash, { ...deps, stageMs: 2 * deps.stageMs }, signal);
}
