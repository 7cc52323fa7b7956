import { id } from "ethers";
import { z } from "zod";
import type { Channels } from "../../../consensus/network/channels.ts";
import type { Transport } from "../../../consensus/network/transport.ts";
import type { MemberSignature } from "../../../consensus/orders/order.ts";
import type { Hex } from "../../../lib/hex.ts";
import { hex } from "../../../lib/schema.ts";

export const HOLDS_SUBJECT = id("Breakwater holds 1") as Hex;

const word = hex(32, "a word");
const messageSchema = z.strictObject({ marketId: word, digest: word, r: word, vs: word });

export type SignedHold = z.infer<typeof messageSchema>;

interface BookDeps {
  readonly member: number;
  readonly isListed: (marketId: Hex) => boolean;
  readonly onHeard: () => void;
  readonly onRefused: () => void;
}

/** Carries the signatures of holds between members, and keeps each member's newest for each market. It verifies none. */
export class HoldBook {
  readonly #deps: BookDeps;
  readonly #channel: Transport;
  readonly #markets = new Map<Hex, Map<number, SignedHold>>();

  constructor(channels: Channels, deps: BookDeps) {
    this.#deps = deps;
    this.#channel = channels.channel(HOLDS_SUBJECT);

    void this.#channel.start({
      onMessage: (from, payload) => {
        if (this.#note(from, payload)) deps.onHeard();
        else deps.onRefused();
      },
      onConnected: () => undefined,
      onDisconnected: () => undefined,
    });
  }

  close(): Promise<void> {
    return this.#channel.close();
  }

  say(signed: SignedHold): void {
    const payload = JSON.stringify(signed);

    this.#note(this.#deps.member, payload);
    this.#channel.broadcast(payload);
  }

  /** Ascending, as the adapter wants them. */
  listSignatures(marketId: Hex, digest: Hex): MemberSignature[] {
    return [...(this.#markets.get(marketId) ?? [])]
      .flatMap(([member, { r, vs, ...said }]) => (said.digest === digest ? { member, r, vs } : []))
      .sort((a, b) => a.member - b.member);
  }

  #note(from: number, payload: string): boolean {
    try {
      const signed = messageSchema.parse(JSON.parse(payload));
      if (!this.#deps.isListed(signed.marketId)) return false;

      const heard = this.#markets.get(signed.marketId) ?? new Map<number, SignedHold>();
      this.#markets.set(signed.marketId, heard.set(from, signed));
      return true;
    } catch {
      return false;
    }
  }
}
