import { setTimeout as delay } from "node:timers/promises";
import { openKey } from "../../chain/open-key.ts";
import type { Config } from "../../config.ts";
import { faultsOfReason, idOfOrder, isOpen } from "../../consensus/orders/approvals.ts";
import type { OrderList, OrderStatus } from "../../consensus/orders/approvals.ts";
import { findMarketId } from "../../consensus/orders/markets.ts";
import { OrderError, readOrder, refusal, refuse, serialiseOrder } from "../../consensus/orders/order.ts";
import type { SignedOrder } from "../../consensus/orders/order.ts";
import { signPause } from "../../consensus/orders/sign.ts";
import type { SignRequest } from "../../consensus/orders/sign.ts";
import { messageOf } from "../../lib/errors.ts";
import type { InputOf } from "../arguments.ts";
import { NODE } from "../options.ts";
import { confirmUnless, sayTo, withOrders } from "./commands.ts";

const ANSWER_MS = 60_000;
const POLL_MS = 250;

const say = sayTo("stdout");

const orderOf = ({ id, signed }: OrderStatus): SignedOrder => readOrder(`The node's order ${id}`, signed);

const describe = ({ id, signers, progress }: OrderStatus): string =>
  `Order ${id} is signed by member(s) ${signers.join(", ") || "none"}. ${progress}`;

const commandFor = (id: string): string => `${NODE} approve-pause --config node.json ${id}`;

export async function runProposePause(
  config: Config,
  { market, rung, reason, yes }: InputOf<"propose-pause">,
): Promise<void> {
  refuse(faultsOfReason(reason));
  const { orders } = await askNode(config);
  const marketId = await withOrders(config, say, (deps) => findMarketId(market, rung, deps));

  // Signatures on two orders do not add up, so a command that is typed again makes no second one.
  const same = orders
    .filter(isOpen)
    .map(orderOf)
    .find((one) => one.order.marketId === marketId && one.order.rung === rung && one.reason === reason);

  await signAndHandOver(config, same ? { other: same } : { marketId, rung, reason, validUntil: null }, yes);
}

export async function runApprovePause(config: Config, { id, yes }: InputOf<"approve-pause">): Promise<void> {
  const { orders } = await askNode(config);
  if (id === undefined) {
    const open = orders.filter(isOpen);
    const listed = open.map(
      (status) => `${status.summary}\n  ${describe(status)}\n  ${commandFor(status.id)}`,
    );

    say(listed.join("\n\n") || "No order waits.");
    return;
  }

  const status = orders.find((one) => one.id === id && idOfOrder(orderOf(one)) === id);
  if (status === undefined)
    throw refusal([`The node knows no order ${id}. Leave the id out to see what waits.`]);
  if (status.state === "void" || status.state === "expired") throw refusal([describe(status)]);

  if (status.state === "mined" || status.signers.includes(config.member)) say(describe(status));
  else await signAndHandOver(config, { other: orderOf(status) }, yes);
}

async function signAndHandOver(config: Config, request: SignRequest, yes: boolean): Promise<void> {
  const { keys, member, timing } = config;
  const key = await openKey("report key", keys.report, config);
  const confirm = confirmUnless(yes);
  const signed = await withOrders(config, say, (deps) =>
    signPause(request, { ...deps, member, key, confirm }),
  );

  const id = idOfOrder(signed);
  const findOwn = ({ orders }: OrderList) => orders.find((status) => status.id === id);
  const deadline = performance.now() + 4 * timing.stageMs;

  let list = await askNode(config, signed);
  while (findOwn(list)?.state === "approved" && performance.now() < deadline) {
    await delay(POLL_MS);
    list = await askNode(config);
  }

  const own = findOwn(list);
  if (own !== undefined && !isOpen(own) && own.state !== "mined") throw refusal([describe(own)]);

  say(own === undefined ? `The node has order ${id}, but cannot read the chain now.` : describe(own));
  if (own?.state === "waiting") adviseOn(signed, list, member);
}

function adviseOn(signed: SignedOrder, { orders, connectedPeers }: OrderList, member: number): void {
  say(
    `This node is connected to ${connectedPeers} other member(s). Their operators approve with: ${commandFor(idOfOrder(signed))}`,
  );

  for (const other of orders.filter((one) => isOpen(one) && !one.signers.includes(member)))
    if (orderOf(other).order.marketId === signed.order.marketId)
      say(
        `Another order waits for this market. You may approve both, and the first that is mined voids the other.\n  ${other.summary}\n  ${commandFor(other.id)}`,
      );
}

/** Asks the operator's own node for its orders, after handing it a signature if one is given. */
async function askNode({ http }: Config, signed?: SignedOrder): Promise<OrderList> {
  const address = http.listen.replace(/^0\.0\.0\.0:/, "127.0.0.1:").replace(/^\[::\]:/, "[::1]:");
  const request = signed && { method: "POST", body: serialiseOrder(signed) };
  const unreachable = (error: unknown): never => {
    throw new OrderError(
      "ORDER_NO_NODE",
      `No member's node takes orders at ${address} (${messageOf(error)}). Start it, or pass the order on in files: see ${NODE} sign-pause --help.`,
    );
  };

  const response = await fetch(`http://${address}/orders`, {
    ...request,
    signal: AbortSignal.timeout(ANSWER_MS),
  }).catch(unreachable);
  if (!response.ok && response.status !== 400) unreachable(`status ${response.status}`);

  const answer = (await response.json().catch(unreachable)) as OrderList | { readonly error: string };
  if ("error" in answer) throw refusal([`The node did not take the signature. ${answer.error}`]);

  return answer;
}
