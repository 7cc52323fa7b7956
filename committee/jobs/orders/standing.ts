import { toBeHex } from "ethers";
import { readAllLogs, topicOf } from "../../chain/logs.ts";
import type { OrderState, OrderStatus } from "../../consensus/orders/approvals.ts";
import { readGuardian } from "../../consensus/orders/guardian.ts";
import type { GuardianView, OrderDeps } from "../../consensus/orders/guardian.ts";
import { nameAsset } from "../../consensus/orders/markets.ts";
import { RUNGS, serialiseOrder } from "../../consensus/orders/order.ts";
import type { Order } from "../../consensus/orders/order.ts";
import { faultOfSignature, missingOf } from "../../consensus/orders/send.ts";
import { faultsOf, instant } from "../../consensus/orders/terms.ts";
import { guardianAbi } from "../../lib/abi.ts";
import type { Approval, HeldOrder } from "./book.ts";

/** What the chain says about an order at one block. */
export interface Reading {
  readonly view: GuardianView;
  readonly assetName: string;
  /** The transaction in which the guardian acted on it. */
  readonly txHash: string | undefined;
}

export interface Standing extends Reading {
  readonly status: OrderStatus;
  /** Those whose signatures count, in the order of their arrival. */
  readonly counted: readonly Approval[];
}

export async function readChain(
  { approvals: [{ order }], openedIn }: HeldOrder,
  last: Reading | undefined,
  deps: OrderDeps,
): Promise<Reading> {
  const view = await readGuardian(order, deps);
  const assetName = last?.assetName ?? (await nameAsset(view, deps));
  if (openedIn === null || view.nonce <= order.nonce) return { view, assetName, txHash: undefined };

  // An endpoint that refuses the search must not keep the alert open.
  const txHash =
    last?.txHash ?? (await findTransaction(order, BigInt(openedIn), view, deps).catch(() => undefined));
  return { view, assetName, txHash };
}

async function findTransaction(
  order: Order,
  from: bigint,
  { block }: GuardianView,
  { rpc, contracts, signal }: OrderDeps,
) {
  const topics = [topicOf(guardianAbi, "EmergencyRaised"), order.marketId, toBeHex(order.nonce, 32)];
  const logs = await readAllLogs(rpc, { address: contracts.guardian, topics }, from, block.number, signal);

  return logs.find((log) => {
    const args = guardianAbi.parseLog(log)?.args;
    return args?.["reasonHash"] === order.reasonHash && Number(args["to"]) >= RUNGS.indexOf(order.rung);
  })?.transactionHash;
}

/** Until an order is dropped, its state follows from the chain and the signatures, so a restart or a reorganisation needs no case of its own. */
export function judge(
  { id, approvals, isDropped }: HeldOrder,
  reading: Reading,
  { contracts }: OrderDeps,
): Standing {
  const [first] = approvals;
  const counted = approvals.filter(
    ({ signature }) => faultOfSignature({ ...first, signature }, contracts, reading.view) === null,
  );
  const [state, progress] = findState(first.order, counted, reading, isDropped);

  const status = {
    id,
    state,
    signers: counted.map(({ signature }) => signature.member).sort((a, b) => a - b),
    summary: summarise(counted.find(({ isProposal }) => isProposal) ?? counted[0] ?? first, reading),
    progress,
    signed: serialiseOrder(first),
  };
  return { ...reading, status, counted };
}

function findState(
  order: Order,
  counted: readonly Approval[],
  { view, txHash }: Reading,
  isDropped: boolean,
): [OrderState, string] {
  const stands = `The market stands at ${view.current}.`;
  if (txHash !== undefined) return ["mined", `Transaction ${txHash} is mined. ${stands}`];
  if (RUNGS.indexOf(view.current) >= RUNGS.indexOf(order.rung))
    return ["void", `It is not needed any more. ${stands}`];

  const [fault] = faultsOf(order, view);
  if (fault !== undefined)
    return [view.block.timestamp > order.validUntil ? "expired" : "void", `${fault} ${stands}`];
  if (isDropped)
    return ["void", `It has been void, so it is not sent any more: propose a new one. ${stands}`];
  if (counted.length === 0) return ["void", "None of its signatures counts."];

  const missing = missingOf(
    counted.map(({ signature }) => signature),
    view,
  );
  return missing.length > 0 ? ["waiting", missing.join(" ")] : ["approved", "A quorum has signed it."];
}

/** The reason is another operator's text, so it stays within its quotation marks. */
function summarise({ order, reason, signature, isProposal }: Approval, { view, assetName }: Reading): string {
  const who = `Member ${signature.member} ${isProposal ? "proposes" : "has approved"}`;
  const what = `to raise ${assetName} at ${view.market.target} from ${order.from} to ${order.rung}`;

  return `${who} an emergency order ${what}, valid until ${instant(order.validUntil)}. Its reason, which no node has checked: ${JSON.stringify(reason)}.`;
}
