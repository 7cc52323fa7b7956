// Members tell each other on which rules they would freeze each asset. That is only shown: no order rests on it.
import { id } from "ethers";
import { z } from "zod";
import type { Config } from "../config.ts";
import type { Channels } from "../consensus/network/channels.ts";
import type { Transport } from "../consensus/network/transport.ts";
import { termsOf } from "../jobs/tripwires/own-rules/rule.ts";
import type { OwnRule } from "../jobs/tripwires/own-rules/rule.ts";
import { RULE_NAMES } from "../jobs/tripwires/rules.ts";
import type { WatchedState } from "../jobs/tripwires/types.ts";
import type { Hex } from "../lib/hex.ts";
import type { NetworkStatus } from "../page/status/types.ts";
import type { NodeJob, NodeView } from "./jobs.ts";

const SUBJECT = id("Breakwater stances 1") as Hex;

/** By a short name of pool and asset, bit i stands for rule i. An own rule that acts has an entry of its own. 500 assets fit a message. */
const stanceSchema = z.record(z.string(), z.number().int());

type Stance = z.infer<typeof stanceSchema>;

const NOTHING = "{}";

const keyOf = ({ pool, asset }: WatchedState): string => id(pool + asset).slice(2, 18);

/** Members count each other only for a rule with the same terms. */
const keyOfRule = (rule: OwnRule): string => id(JSON.stringify([termsOf(rule), rule.assets])).slice(2, 18);

export class Stances implements NodeJob {
  readonly #member: number;
  readonly #committee: Hex;
  readonly #node: NodeView;
  readonly #acting: readonly OwnRule[];
  readonly #channel: Transport;
  readonly #heard = new Map<number, Stance>();
  #said = NOTHING;

  constructor({ member, chain, tripwires }: Config, channels: Channels, node: NodeView) {
    this.#member = member;
    this.#committee = chain.committee;
    this.#node = node;
    this.#acting = tripwires?.own?.filter(({ mode }) => mode === "act") ?? [];
    node.running.stances = this;
    this.#channel = channels.channel(SUBJECT);

    void this.#channel.start({
      onMessage: (from, payload) => {
        this.#note(from, payload);
      },
      onConnected: (peer) => {
        if (this.#said !== NOTHING) this.#channel.send(peer, this.#said);
      },
      onDisconnected: (peer) => this.#heard.delete(peer),
    });
  }

  /** A member that has said nothing counts as one that would not freeze. */
  get network(): NetworkStatus {
    const stances = [this.#readOwn(), ...this.#heard.values()];
    const count = (key: string, place: number): number =>
      stances.filter((one) => ((one[key] ?? 0) >> place) & 1).length;

    return {
      connected: [this.#member, ...this.#channel.connected()].toSorted((a, b) => a - b),
      assets: this.#listAssets().map((one) => {
        const key = keyOf(one);
        const own = this.#acting.filter(({ assets }) => assets.includes(one.asset));
        const wouldFreeze = Object.fromEntries([
          ...RULE_NAMES.map((rule, place) => [rule, count(key, place)] as const),
          ...own.map((rule) => [`own:${rule.name}`, count(keyOfRule(rule), 0)] as const),
        ]);

        return { pool: one.pool, asset: one.asset, name: one.name, wouldFreeze };
      }),
    };
  }

  onHead(): void {
    const payload = JSON.stringify(this.#readOwn());
    if (payload === this.#said) return;

    this.#said = payload;
    this.#channel.broadcast(payload);
  }

  start(): Promise<void> {
    void this.#node.running.tripwires?.started.then(() => {
      this.onHead();
    });

    return Promise.resolve();
  }

  status(): object {
    return { committee: this.#committee, network: this.network };
  }

  close(): Promise<void> {
    return this.#channel.close();
  }

  #listAssets(): readonly WatchedState[] {
    return this.#node.running.tripwires?.state.assets ?? [];
  }

  #readOwn(): Stance {
    const toBits = ({ acting }: WatchedState): number =>
      (acting ?? []).reduce((bits, rule) => bits | (1 << RULE_NAMES.indexOf(rule)), 0);

    const states = this.#node.running.tripwires?.state.ownRules ?? [];
    const isRead = (rule: OwnRule): boolean =>
      states.some(({ name, fault }) => name === rule.name && fault === null);

    return Object.fromEntries([
      ...this.#listAssets().map((one) => [keyOf(one), toBits(one)] as const),
      ...this.#acting.map((rule) => [keyOfRule(rule), Number(isRead(rule))] as const),
    ]);
  }

  #note(from: number, payload: string): void {
    try {
      this.#heard.set(from, stanceSchema.parse(JSON.parse(payload)));
    } catch {
      this.#heard.delete(from);
    }
  }
}
