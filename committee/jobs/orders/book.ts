import { id } from "ethers";
import { z } from "zod";
import { createTokenBucket } from "../../consensus/network/transport.ts";
import type { Transport } from "../../consensus/network/transport.ts";
import { faultsOfReason, idOfOrder } from "../../consensus/orders/approvals.ts";
import { readOrder, serialiseOrder } from "../../consensus/orders/order.ts";
import type { OrderDomain, SignedOrder } from "../../consensus/orders/order.ts";
import { faultsOfDomain } from "../../consensus/orders/terms.ts";
import type { Clock } from "../../lib/clock.ts";
import type { Hex } from "../../lib/hex.ts";
import { openNotes } from "../../pool/store.ts";
import type { Notes, NoteStore } from "../../pool/store.ts";

/** Not the tripwires' subject: what is said here is never signed by a node, and what is said there is never shown to a person. */
export const ORDERS_SUBJECT = id("Breakwater approvals 1") as Hex;

/** Each new order calls the other operators, so a member may bring up only so many at once, and then one more now and then. */
export const ORDERS_AT_ONCE = 10;
export const SECONDS_PER_ORDER = 300;

/** It holds the whole order, so a node that has missed the proposal learns of it from any approval. */
const messageSchema = z.strictObject({ signed: z.string(), isProposal: z.boolean() });

type Message = z.infer<typeof messageSchema>;

export interface Approval extends SignedOrder {
  readonly isProposal: boolean;
}

export interface HeldOrder {
  readonly id: Hex;
  /** One of each member, in the order of their arrival. The signatures are still to be verified. */
  readonly approvals: [Approval, ...Approval[]];
  /** By the node's clock. */
  readonly heardAt: number;
  /** The first block at which this node found that the guardian would take it. */
  openedIn: number | null;
  /** Set once it has become void after that. Its signers did not approve it for what comes later, so it is never sent. */
  isDropped: boolean;
}

type Progress = Pick<HeldOrder, "openedIn" | "isDropped">;

interface StoredOrder extends Progress {
  readonly messages: readonly Message[];
}

interface BookDeps {
  readonly member: number;
  readonly domain: OrderDomain;
  readonly channel: Transport;
  readonly store: NoteStore;
  readonly clock: Clock;
  readonly onAdded: (held: HeldOrder, signer: number) => void;
  readonly onConnected: () => void;
  readonly onRefused: (reason: "order-malformed" | "order-flood") => void;
}

const SLOT: Hex = "0x00";

const toMessage = (approval: Approval): Message => ({
  signed: serialiseOrder(approval),
  isProposal: approval.isProposal,
});

const toApproval = ({ signed, isProposal }: Message): Approval => ({
  ...readOrder("A message", signed),
  isProposal,
});

/** Carries operators' signatures between members, and keeps them across restarts. A member passes on only its own. */
export class OrderBook {
  readonly #deps: BookDeps;
  readonly #orders = new Map<Hex, HeldOrder>();
  readonly #allowances = new Map<number, () => boolean>();
  /** As JSON in one slot: notes are never removed, and would read a reason such as "1" as a number. */
  readonly #notes: Notes<string>;

  constructor(deps: BookDeps) {
    this.#deps = deps;
    this.#notes = openNotes(deps.store, deps.domain.guardian, "orders to approve");

    for (const { messages, ...progress } of JSON.parse(this.#notes.all.get(SLOT) ?? "[]") as StoredOrder[])
      this.#open(messages.map(toApproval) as HeldOrder["approvals"], progress);

    void deps.channel.start({
      onMessage: (from, payload) => {
        const approval = this.#decode(from, payload);
        if (approval === null) deps.onRefused("order-malformed");
        else if (this.add(approval) === null) deps.onRefused("order-flood");
      },
      onConnected: deps.onConnected,
      onDisconnected: () => undefined,
    });
  }

  get orders(): ReadonlyMap<Hex, HeldOrder> {
    return this.#orders;
  }

  /** Null where the order is new, and its member has brought up too many. */
  add(approval: Approval): HeldOrder | null {
    const { member } = approval.signature;
    const known = this.#orders.get(idOfOrder(approval));
    if (known?.approvals.some(({ signature }) => signature.member === member)) return known;
    if (known === undefined && !this.#mayBringUp(member)) return null;

    known?.approvals.push(approval);
    const held = known ?? this.#open([approval], { openedIn: null, isDropped: false });
    this.save();
    this.#deps.onAdded(held, member);

    return held;
  }

  /** Tells the peers this member's signature, if it has signed. */
  announce({ approvals }: HeldOrder): void {
    const own = approvals.find(({ signature }) => signature.member === this.#deps.member);

    if (own !== undefined) this.#deps.channel.broadcast(JSON.stringify(toMessage(own)));
  }

  forget(held: HeldOrder): void {
    this.#orders.delete(held.id);
    this.save();
  }

  save(): void {
    const stored = [...this.#orders.values()].map(({ approvals, openedIn, isDropped }): StoredOrder => ({
      messages: approvals.map(toMessage),
      openedIn,
      isDropped,
    }));

    this.#notes.put(new Map([[SLOT, JSON.stringify(stored)]]));
  }

  close(): Promise<void> {
    return this.#deps.channel.close();
  }

  #open(approvals: HeldOrder["approvals"], progress: Progress): HeldOrder {
    const held = { id: idOfOrder(approvals[0]), approvals, heardAt: this.#deps.clock.now(), ...progress };
    this.#orders.set(held.id, held);

    return held;
  }

  #mayBringUp(member: number): boolean {
    const mayPass =
      this.#allowances.get(member) ??
      createTokenBucket(1 / SECONDS_PER_ORDER, ORDERS_AT_ONCE, this.#deps.clock);
    this.#allowances.set(member, mayPass);

    return mayPass();
  }

  #decode(from: number, payload: string): Approval | null {
    try {
      const approval = toApproval(messageSchema.parse(JSON.parse(payload)));
      const faults = [
        ...faultsOfDomain("It", approval.domain, this.#deps.domain),
        ...faultsOfReason(approval.reason),
      ];

      return approval.signature.member === from && faults.length === 0 ? approval : null;
    } catch {
      return null;
    }
  }
}
