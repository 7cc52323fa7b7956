import { z } from "zod";
import type { Hex } from "../../lib/hex.ts";
import { hex } from "../../lib/schema.ts";
import type { Transport } from "../../consensus/network/transport.ts";
import { orderDigest, readOrder, serialiseOrder } from "../../consensus/orders/order.ts";
import type { MemberSignature, SignedOrder } from "../../consensus/orders/order.ts";

const word = hex(32, "a word");

/** A member proposes its own order, as `sign-pause` would write it, or signs the one that another member has proposed. */
const messageSchema = z.discriminatedUnion("type", [
  z.strictObject({ type: z.literal("propose"), order: z.string() }),
  z.strictObject({
    type: z.literal("sign"),
    marketId: word,
    proposer: z.int().min(0).max(30),
    digest: word,
    r: word,
    vs: word,
  }),
]);

type Message = z.infer<typeof messageSchema>;
type Signed = Extract<Message, { type: "sign" }>;

export interface Proposal extends SignedOrder {
  readonly digest: Hex;
}

/** What members have said about one market. A member has one proposal, and one signature for each proposer. */
interface Heard {
  readonly proposals: Map<number, Proposal>;
  readonly signatures: Map<string, Signed & MemberSignature>;
}

interface BookDeps {
  readonly member: number;
  readonly channel: Transport;
  readonly isListed: (marketId: Hex) => boolean;
  /** Told when a peer has said something about a market. */
  readonly onHeard: () => void;
  readonly onRefused: (peer: number) => void;
}

/** Carries orders and signatures between members. It judges none of them. */
export class SignatureBook {
  readonly #deps: BookDeps;
  readonly #markets = new Map<Hex, Heard>();

  constructor(deps: BookDeps) {
    this.#deps = deps;
  }

  start(): Promise<void> {
    const { channel, onHeard, onRefused } = this.#deps;
    return channel.start({
      onMessage: (from, payload) => {
        if (this.#note(from, payload)) onHeard();
        else onRefused(from);
      },
      onConnected: onHeard,
      onDisconnected: () => undefined,
    });
  }

  close(): Promise<void> {
    return this.#deps.channel.close();
  }

  proposalsOf(marketId: Hex): ReadonlyMap<number, Proposal> {
    return this.#heardOf(marketId).proposals;
  }

  /** One of each member who has proposed or signed this very order, ascending. They are still to be verified. */
  signaturesOf({ order, digest }: Proposal): readonly MemberSignature[] {
    const { proposals, signatures } = this.#heardOf(order.marketId);
    const all = [
      ...signatures.values(),
      ...[...proposals.values()].map((one) => ({ ...one, ...one.signature })),
    ];
    const own = all.filter((one) => one.digest === digest).map(({ member, r, vs }) => ({ member, r, vs }));
    return [...new Map(own.map((one) => [one.member, one])).values()].sort((a, b) => a.member - b.member);
  }

  hasSigned(proposer: number, { order, digest }: Proposal): boolean {
    return (
      this.#heardOf(order.marketId).signatures.get(`${this.#deps.member} ${proposer}`)?.digest === digest
    );
  }

  propose(signed: SignedOrder): void {
    this.#say({ type: "propose", order: serialiseOrder(signed) });
  }

  sign(proposer: number, { order: { marketId }, digest }: Proposal, { r, vs }: MemberSignature): void {
    this.#say({ type: "sign", marketId, proposer, digest, r, vs });
  }

  /** Says again what this member has said about a market, for peers that missed it. */
  repeat(marketId: Hex): void {
    const { proposals, signatures } = this.#heardOf(marketId);
    const own = proposals.get(this.#deps.member);
    if (own !== undefined) this.propose(own);
    for (const { member, ...message } of [...signatures.values()]) {
      if (member === this.#deps.member) this.#say(message);
    }
  }

  #say(message: Message): void {
    const payload = JSON.stringify(message);
    this.#note(this.#deps.member, payload);
    this.#deps.channel.broadcast(payload);
  }

  /** False for what is no message about a listed market. */
  #note(from: number, payload: string): boolean {
    try {
      const message = messageSchema.parse(JSON.parse(payload));
      if (message.type === "sign") {
        if (!this.#deps.isListed(message.marketId)) return false;
        this.#heardOf(message.marketId).signatures.set(`${from} ${message.proposer}`, {
          ...message,
          member: from,
        });
        return true;
      }
      const signed = readOrder("A peer's message", message.order);
      if (!this.#deps.isListed(signed.order.marketId) || signed.signature.member !== from) return false;
      const digest = orderDigest(signed.domain, signed.order);
      this.#heardOf(signed.order.marketId).proposals.set(from, { ...signed, digest });
      return true;
    } catch {
      return false;
    }
  }

  #heardOf(marketId: Hex): Heard {
    const heard = this.#markets.get(marketId) ?? { proposals: new Map(), signatures: new Map() };
    this.#markets.set(marketId, heard);
    return heard;
  }
}
