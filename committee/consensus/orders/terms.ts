import { printable, trueOf } from "../../lib/words.ts";
import { PROTOCOLS } from "../../pool/protocols.ts";
import type { GuardianView, OrderContracts } from "./guardian.ts";
import { RUNGS } from "./order.ts";
import type { Order, OrderDomain, Rung } from "./order.ts";

/** Why what is called `subject` is for somebody else; none where it is for this node's guardian. */
export const faultsOfDomain = (subject: string, found: OrderDomain, wanted: OrderDomain): string[] =>
  trueOf([
    found.chainId !== wanted.chainId &&
      `${subject} is for chain ${found.chainId}, this node is on chain ${wanted.chainId}.`,
    found.chainId === wanted.chainId &&
      found.guardian !== wanted.guardian &&
      `${subject} is for the guardian ${found.guardian}, the configuration names ${wanted.guardian}.`,
  ]);

/** Why the guardian would not act on an order now, one sentence each; none when it would, given enough signatures. */
export function faultsOf(order: Order, view: GuardianView): readonly string[] {
  const { rung, from, nonce, validUntil } = order;
  const { current, ceiling, authorityUntil, validity } = view;
  if (!view.hasPolicy) return [`The guardian has no policy for market ${order.marketId}.`];
  if (ceiling === "none") return ["The market's policy takes no emergency order at all."];
  const now = view.block.timestamp;
  const height = (one: Rung) => RUNGS.indexOf(one);
  const isReached = rung !== "none" && height(current) >= height(rung);
  return trueOf([
    !view.enabled && "The guardian is disabled on this market until the DAO sets a policy.",
    now > authorityUntil &&
      `The guardian's authority over this market ended ${instant(authorityUntil)}, since no round was counted: only a new policy gives it back.`,
    !view.stands &&
      `The committee has changed since the order was made (${order.committeeDigest}, now ${view.committeeDigest}): make and sign a new one.`,
    nonce !== view.nonce &&
      `The order carries nonce ${nonce} and the market stands at ${view.nonce}: a raise, a new policy or the DAO has voided it since. Make and sign a new one.`,
    view.raisesLeft === 0 &&
      `The budget of ${view.budget} emergency raise(s) in ${hours(view.budgetPeriod)} is spent for this market.`,
    now > validUntil &&
      `The order expired ${instant(validUntil)}; the newest block is of ${instant(now)}. Make and sign a new one.`,
    validUntil > now + validity &&
      `The order is valid until ${instant(validUntil)}, longer than the ${minutes(validity)} that the policy allows: ${instant(now + validity)} at the latest.`,
    rung === "none" && "The order raises nothing: name a rung.",
    height(rung) > height(ceiling) &&
      `The order asks for ${rung}, the policy lets members sign for ${ceiling} at most.`,
    rung !== "none" &&
      !isReached &&
      view.rungs?.includes(rung) === false &&
      `This market's protocol has no ${rung}: order ${view.rungs.join(" or ")}.`,
    isReached && `The market stands at ${current} already: an order for ${rung} would do nothing.`,
    !isReached &&
      from !== current &&
      `The order was made when the market stood at ${from}, and it stands at ${current} now: make and sign a new one.`,
  ]);
}

/** A time of the chain as people write it. */
export function instant(seconds: bigint): string {
  const date = new Date(Number(seconds) * 1_000);
  return Number.isNaN(date.getTime()) ? `second ${seconds}` : date.toISOString();
}

const minutes = (seconds: bigint): string => `${seconds / 60n} min`;
const hours = (seconds: bigint): string => `${seconds / 3_600n} h`;

/** What each rung adds to the ones below it; a protocol may lack some. */
const EFFECTS = {
  none: "nothing",
  "borrow-off": "no new borrowing of the asset, nor of any that the pause adapter ties to it",
  "ltv-zero": "no new borrowing against it either",
  freeze: "no new supply either",
  pause: "nothing moves, on most protocols not even a repayment or a liquidation",
} as const;

/** An order in plain words, a line each. */
export function describeOrder(
  order: Order,
  reason: string,
  assetName: string,
  { chainId, guardian, pools = [] }: Pick<OrderContracts, "chainId" | "guardian" | "pools">,
  { market, block, ...view }: GuardianView,
): readonly string[] {
  const { target, threshold, horizon } = market;
  const left = minutes(order.validUntil - block.timestamp);
  const protocol = pools.find(({ pool }) => pool === target)?.protocol;
  const effects = { ...EFFECTS, ...(protocol && PROTOCOLS[protocol].words.orders) };
  return [
    `An emergency order to raise a market from ${order.from} to ${order.rung} (${effects[order.rung]}).`,
    `  market    ${order.marketId}`,
    `            asset ${assetName} at ${target}; its event is ${threshold / 100} % within ${horizon / 3_600} h`,
    `  guardian  ${guardian} on chain ${chainId}`,
    `  valid     until ${instant(order.validUntil)}, ${left} from block ${block.number}; nonce ${order.nonce}`,
    `  reason    ${printable(JSON.stringify(reason))}`,
    `  needs     ${view.signers} members of ${view.operators} operators; ${view.raisesLeft} of ${view.budget} raise(s) left in ${hours(view.budgetPeriod)}`,
    "  Anyone who holds enough signatures can use it. Only the DAO lowers the ladder again.",
  ];
}
