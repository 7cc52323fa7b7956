// What an operator's commands and its node agree on about orders that people approve.
import type { Hex } from "../../lib/hex.ts";
import { printable, trueOf } from "../../lib/words.ts";
import { orderDigest } from "./order.ts";
import type { SignedOrder } from "./order.ts";

/** An alert with the reason and the command must fit PagerDuty's summary. */
const LONGEST_REASON = 280;

/** The first eight bytes of the digest: too many to forge an order with the id of another. */
export const idOfOrder = ({ domain, order }: SignedOrder): Hex =>
  orderDigest(domain, order).slice(0, 18) as Hex;

/** Why nodes do not pass a reason on. A tripwire's reason is JSON, and no person is asked to vouch for that. */
export const faultsOfReason = (reason: string): string[] =>
  trueOf([
    reason.length > LONGEST_REASON &&
      `The reason has ${reason.length} characters: keep it to ${LONGEST_REASON}.`,
    printable(reason) !== reason && "The reason must be one line without control characters.",
    /^\s*\{/.test(reason) &&
      "The reason must be a sentence: one that begins with { is a tripwire's evidence.",
  ]);

/** An order waits for approvals, is approved by a quorum and being sent, or has ended in one of three ways. */
export type OrderState = "waiting" | "approved" | "mined" | "void" | "expired";

export const isOpen = ({ state }: { readonly state: OrderState }): boolean =>
  state === "waiting" || state === "approved";

export interface OrderStatus {
  readonly id: Hex;
  readonly state: OrderState;
  /** The members whose signatures count. */
  readonly signers: readonly number[];
  /** Who asks for what, by when and why. */
  readonly summary: string;
  /** What is still missing, or what has become of it. */
  readonly progress: string;
  /** One member's signed order, as `sign-pause` writes it. */
  readonly signed: string;
}

/** What a node answers at /orders. */
export interface OrderList {
  readonly connectedPeers: number;
  readonly orders: readonly OrderStatus[];
}
