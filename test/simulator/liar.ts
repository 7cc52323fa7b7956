import { encodeSubmit } from "../../committee/consensus/oracle.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { encodeMessage } from "../../committee/consensus/network/messages.ts";
import type { Transport } from "../../committee/consensus/network/transport.ts";
import { commitmentOf, observationDigest } from "../../committee/consensus/report/observation.ts";
import type { RoundHeader, SignedObservation } from "../../committee/consensus/report/observation.ts";
import { packScores } from "../../committee/consensus/report/scores.ts";
import type { Call } from "./contracts.ts";
import { FalseOrders } from "./false-orders.ts";
import { reportKeyOf } from "./keys.ts";
import { messageIn } from "./network.ts";
import { AT, DOMAIN, modelHashOf } from "./state.ts";
import type { World } from "./world.ts";

const LIES = [
  "lies about prices",
  "withholds",
  "delays",
  "equivocates",
  "copies",
  "reveals first",
  "replays",
  "forges",
  "babbles",
  "sends its own choice",
] as const;

/** A faulty member. It is no node: it hears all that anybody sends, and picks a lie for each round. */
export class Liar {
  readonly index: number;
  readonly transport: Transport;
  readonly #world: World;
  readonly #orders: FalseOrders;
  #header: RoundHeader | null = null;
  /** The observations of this round, by member. */
  #heard = new Map<number, SignedObservation>();
  #onHeard: ((signed: SignedObservation) => void) | null = null;
  /** What anybody has sent lately. */
  readonly #payloads: string[] = [];

  constructor(index: number, world: World) {
    this.index = index;
    this.#world = world;
    this.transport = world.network.transport(index);
    this.#orders = new FalseOrders(this, world);
    const nothing = () => undefined;
    void this.transport.start({ onMessage: nothing, onConnected: nothing, onDisconnected: nothing });
    world.network.onSent.add((_, payload) => {
      if (this.#payloads.push(payload) > 60) this.#payloads.shift();
      const message = payload.startsWith('{"type":"reveal"') ? messageIn(payload) : null;
      if (message?.type === "reveal") this.#hear(message.signed);
    });
  }

  /** The newest block has begun a round. */
  beginRound(): void {
    const { chain, dice, round } = this.#world;
    const { number, hash: blockHash, time, state } = chain.head;
    const { configDigest } = state.setup;
    this.#header = { configDigest, round, observedAt: BigInt(time), blockNumber: BigInt(number), blockHash };
    [this.#heard, this.#onHeard] = [new Map<number, SignedObservation>(), null];
    const lie = dice.pick(LIES);
    this.#world.count(`a member ${lie}`, { member: this.index });
    this.#tell(lie);
    if (dice.chance(0.03)) this.#orders.makeUp();
  }

  submit(call: Call): void {
    const { chain, dice } = this.#world;
    chain.offer({
      ...call,
      hash: dice.hex(32),
      member: this.index,
      nonce: chain.nonceOf(this.index),
      tip: 1n,
    });
  }

  #tell(lie: (typeof LIES)[number]): void {
    const { dice, clock, judge, round, honest } = this.#world;
    const peers = this.transport.connected();
    const later = (mostMs: number, action: () => void) => clock.after(dice.between(0, mostMs), action);
    const own = this.#sign();
    switch (lie) {
      case "lies about prices":
        this.#commit(own, peers);
        this.#onceHeard(() => {
          this.#reveal(own, peers);
        });
        return;
      case "withholds":
        this.#commit(own, dice.some(peers));
        this.#onceHeard(() => {
          this.#reveal(own, dice.some(dice.some(peers)));
        });
        return;
      case "delays":
        later(4_000, () => {
          this.#commit(own, peers);
        });
        later(12_000, () => {
          this.#reveal(own, peers);
        });
        return;
      case "equivocates":
        for (const one of [own, this.#sign(), this.#sign()])
          later(900, () => {
            this.#say(one, dice.some(peers));
          });
        return;
      case "copies":
        this.#onceHeard(({ observation }) => {
          this.#say(this.#sign(observation.scores), peers);
        });
        return;
      case "reveals first": {
        // Models are public, so it can know what an honest member is going to say.
        const known = dice.pick([undefined, ...judge.observationsOf(round - 1n)]);
        this.#say(
          known === undefined ? own : this.#sign(known.scores),
          dice.chance(0.5) ? peers : dice.some(peers),
        );
        return;
      }
      case "replays":
        for (const old of dice.some(dice.some(this.#payloads)))
          later(1_500, () => {
            this.transport.broadcast(old);
          });
        return;
      case "forges":
        this.#say({ ...own, vs: this.#sign(undefined, 30).vs }, peers);
        later(900, () => {
          this.#reveal(this.#sign(undefined, dice.pick(honest).index), peers);
        });
        return;
      case "babbles":
        this.transport.broadcast(
          encodeMessage({ type: "request", round: round + BigInt(dice.between(-2, 3)) }),
        );
        this.transport.broadcast(
          (dice.pick(this.#payloads) as string | undefined)?.slice(0, dice.between(0, 400)) ?? "",
        );
        this.#say(this.#sign(dice.hex(2 * dice.between(4, 5))), peers);
        return;
      case "sends its own choice":
        this.#onHeard = () => {
          this.#sendChoice(own);
        };
    }
  }

  /** The fewest observations that make a report, or one fewer, with its own among them, for some of the markets. */
  #sendChoice(own: SignedObservation): void {
    const { dice, chain, liars } = this.#world;
    const { quorum, markets } = chain.head.state.setup;
    const allied = liars.map((liar) =>
      liar === this || liar.#header?.round !== own.observation.round ? own : liar.#sign(),
    );
    const honest = [...this.#heard.values()].filter(({ member }) =>
      liars.every(({ index }) => index !== member),
    );
    if (allied.length + honest.length < quorum) return;
    this.#onHeard = null;
    const chosen = [...allied, ...honest].slice(0, dice.chance(0.1) ? quorum - 1 : quorum);
    const report = { header: own.observation, observations: chosen.sort((a, b) => a.member - b.member) };
    this.submit({
      to: AT.oracle,
      data: encodeSubmit(report, BigInt(dice.between(1, 2 ** markets.length - 1))),
    });
  }

  #hear(signed: SignedObservation): void {
    if (signed.observation.round !== this.#header?.round || this.#heard.has(signed.member)) return;
    this.#heard.set(signed.member, signed);
    this.#world.clock.after(1, () => this.#onHeard?.(signed));
  }

  #onceHeard(action: (signed: SignedObservation) => void): void {
    this.#onHeard = (signed) => {
      this.#onHeard = null;
      action(signed);
    };
  }

  /** Under its own key, in anybody's name: wild scores and abstentions, on prices that no feed has. */
  #sign(scores?: Hex, member = this.index): SignedObservation {
    const { dice, chain } = this.#world;
    const wild = chain.head.state.setup.markets.map(() => ({
      scoreBps: dice.pick([null, 0, 10_000, dice.between(0, 10_000)]),
      outOfDistribution: dice.chance(0.2),
      degraded: dice.chance(0.2),
    }));
    const root = dice.hex(32);
    const said = { snapshotRoot: root, explanationRoot: root, modelHash: modelHashOf(member) };
    const observation = { ...this.#header!, ...said, scores: scores ?? packScores(wild) };
    const { r, yParityAndS } = reportKeyOf(this.index).sign(observationDigest(DOMAIN, observation));
    return { member, observation, r: r as Hex, vs: yParityAndS as Hex };
  }

  #commit(signed: SignedObservation, peers: readonly number[]): void {
    const commitment = commitmentOf(observationDigest(DOMAIN, signed.observation), signed);
    const payload = encodeMessage({ type: "commit", round: signed.observation.round, commitment });
    for (const peer of peers) this.transport.send(peer, payload);
  }

  #reveal(signed: SignedObservation, peers: readonly number[]): void {
    const payload = encodeMessage({ type: "reveal", signed, seen: [] });
    for (const peer of peers) this.transport.send(peer, payload);
  }

  #say(signed: SignedObservation, peers: readonly number[]): void {
    this.#commit(signed, peers);
    this.#reveal(signed, peers);
  }
}
