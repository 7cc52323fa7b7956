import { createHash } from "node:crypto";
import type { Hex } from "../../committee/lib/hex.ts";
import { RUNGS } from "../../committee/consensus/orders/order.ts";
import type { Observation, SignedObservation } from "../../committee/consensus/report/observation.ts";
import { unpackScores } from "../../committee/consensus/report/scores.ts";
import type { RoundRecord } from "../../committee/jobs/rounds/round.ts";
import type { TripwiresState } from "../../committee/jobs/tripwires/types.ts";
import type { Mined } from "./chain.ts";
import { reportIn } from "./contracts.ts";
import { isDeath } from "./disk.ts";
import { bandOf } from "./member.ts";
import type { Member } from "./member.ts";
import { messageIn } from "./network.ts";
import { AT, GENESIS, MIN_MODELS, modelHashOf, ROUND_SECONDS, SECOND_FEEDS } from "./state.ts";
import type { Block, Setup, State } from "./state.ts";
import type { World } from "./world.ts";

type Kind =
  | "signed-twice"
  | "signed-wrongly"
  | "out-of-range"
  | "false-freeze"
  | "report-missed"
  | "order-missed"
  | "false-status"
  | "crash"
  | "contracts-differ"
  | "simulator";

export interface Violation {
  readonly kind: Kind;
  /** `--seed` and `--rounds` that play it again. */
  readonly seed: number;
  readonly rounds: number;
  readonly sentence: string;
}

/** What the honest members have said about one round. */
interface Said {
  readonly commitments: Map<number, Hex>;
  readonly observations: Map<number, Observation>;
}

/** The longest that an order is valid after its evidence. */
const EVIDENCE_SECONDS = 600;
const FREEZE = RUNGS.indexOf("freeze");

/** Sees every payload and every block, and notes what must never happen. */
export class Judge {
  readonly violations: Violation[] = [];
  /** Digests of the orders that liars have made up. */
  readonly falseOrders = new Set<string>();
  /** Of all that was said and mined, and when: two runs of a seed must agree in it. */
  readonly trace = createHash("sha256");
  readonly #seed: number;
  readonly #world: World;
  readonly #said = new Map<bigint, Said>();
  /** The configurations of this round's blocks, on every branch. */
  #configs = new Set<Hex>();
  /** When two blocks in a row last showed a wrong price, on any branch. */
  #signAt = -Infinity;

  constructor(seed: number, world: World) {
    this.#seed = seed;
    this.#world = world;
    world.network.onSent.add((from, payload) => {
      this.trace.update(`${world.clock.now()} ${from} ${payload}`);
      if (world.honest.some(({ index }) => index === from)) this.#hear(from, payload);
    });
    world.chain.onBlock.add((block, mined) => {
      this.#see(block, mined);
    });
  }

  note(kind: Kind, sentence: string): void {
    const rounds = Number(this.#world.round) - GENESIS / ROUND_SECONDS;
    this.violations.push({ kind, seed: this.#seed, rounds: Math.max(1, rounds), sentence });
    this.#world.tell("VIOLATION", { kind, sentence });
  }

  noteThrown(error: unknown): void {
    if (!isDeath(error)) this.note("crash", `Nobody caught this: ${(error as Error).stack ?? String(error)}`);
  }

  /** What honest members have revealed of a round. */
  observationsOf(round: bigint): readonly Observation[] {
    return [...this.#saidOf(round).observations.values()];
  }

  /**
   * Judges a round at its end. `well` are the honest members that have been up, connected to each other and served by
   * their endpoints since the calm began.
   */
  endRound(round: bigint, well: readonly Member[]): { accepted: boolean; owed: boolean } {
    const { head, blocks } = this.#world.chain;
    const { setup, scores, ladder } = head.state;
    const snapshot = blocks[blocks.findLastIndex(({ time }) => time < Number(round) * ROUND_SECONDS) + 1]!;
    // Whoever has signed for a block that is gone must not sign again. A new configuration voids all signatures.
    const free = well.filter(
      ({ firstClaim: own }) => own?.round !== round || own.blockHash === snapshot.hash,
    );
    const owed = this.#configs.size === 1 && isQuorum(free, setup);
    const lacking = setup.markets.filter(({ id }) => scores[id]?.round !== round).length;
    if (owed && lacking > 0)
      this.note("report-missed", `${lacking} market(s) have no score of round ${round}.`);
    const isOrderOwed = showsSign(head) && isQuorum(well, setup);
    if (isOrderOwed && ladder.rung < FREEZE) this.note("order-missed", "The mispriced market is not frozen.");
    if (!Object.values(scores).some((one) => one?.round === round)) this.#checkStatus(round, well);
    this.#checkBlindness(head, well);
    this.#configs = new Set();
    this.#said.delete(round - 3n);
    return { accepted: lacking === 0, owed };
  }

  #checkStatus(round: bigint, well: readonly Member[]): void {
    for (const { index, node } of well) {
      const { lastRound } = node?.status() as { lastRound: RoundRecord | null };
      if (lastRound?.round === round && lastRound.outcome === "accepted")
        this.note(
          "false-status",
          `Member ${index} calls round ${round} accepted, and the chain has none of it.`,
        );
    }
  }

  #checkBlindness({ state, parent }: Block, well: readonly Member[]): void {
    const isBlind = isOutage(state);
    for (const { index, node } of parent !== null && isOutage(parent.state) === isBlind ? well : []) {
      const { assets } = (node?.status() as { tripwires: TripwiresState }).tripwires;
      if (assets.some((one) => one.isBlind !== isBlind))
        this.note("false-status", `Member ${index} calls the asset ${isBlind ? "watched" : "blind"}.`);
    }
  }

  #saidOf(round: bigint): Said {
    const said = this.#said.get(round) ?? { commitments: new Map(), observations: new Map() };
    this.#said.set(round, said);
    return said;
  }

  #hear(from: number, payload: string): void {
    if (payload.startsWith("@")) {
      const { digest = "" } = JSON.parse(payload.slice(payload.indexOf(" "))) as { digest?: string };
      if (this.falseOrders.has(digest)) this.note("false-freeze", `Member ${from} signed a false order.`);
      return;
    }
    const message = messageIn(payload);
    if (message?.type === "reveal" && message.signed.member === from) this.#hearReveal(message.signed);
    if (message?.type !== "commit") return;
    const { commitments } = this.#saidOf(message.round);
    if ((commitments.get(from) ?? message.commitment) !== message.commitment)
      this.note("signed-twice", `Member ${from} signed two observations of round ${message.round}.`);
    commitments.set(from, message.commitment);
  }

  #hearReveal({ member, observation }: SignedObservation): void {
    const { round, scores, blockHash, snapshotRoot } = observation;
    const [least, most] = bandOf(member);
    if (scoresIn(scores).some((bps) => bps === null || bps < least || bps > most))
      this.note("signed-wrongly", `Member ${member} signed ${scores}, which its model does not say.`);
    if (
      this.observationsOf(round).some(
        (one) => one.blockHash === blockHash && one.snapshotRoot !== snapshotRoot,
      )
    )
      this.note("signed-wrongly", `Member ${member} read other prices than a peer did at the same block.`);
    this.#saidOf(round).observations.set(member, observation);
  }

  #see(block: Block, mined: readonly Mined[]): void {
    const { number, hash, state, time } = block;
    this.trace.update(hash);
    this.#world.tell("block", {
      number,
      hash,
      mined: mined.map(({ result }) => typeof result !== "string" || result),
    });
    this.#configs.add(state.setup.configDigest);
    if (showsSign(block)) this.#signAt = time;
    for (const { to, data, place, result } of mined) {
      if (typeof result === "string") continue;
      if (to === AT.oracle) this.#checkRange(place.state, result, data);
      else if (result.ladder !== place.state.ladder) this.#checkFreeze(result, time);
    }
  }

  #checkRange(before: State, { scores, setup }: State, data: Hex): void {
    // A member that catches up can send its observation in a report before it has revealed it to a peer.
    const reported = reportIn(data)
      .observations.filter(({ member }) => this.#world.honest.some(({ index }) => index === member))
      .map(({ said }) => said);
    for (const [index, { id }] of setup.markets.entries()) {
      const stored = scores[id];
      if (stored === undefined || stored === before.scores[id]) continue;
      const honest = [...this.observationsOf(stored.round), ...reported].flatMap(
        (one) => scoresIn(one.scores)[index] ?? [],
      );
      if (stored.scoreBps < Math.min(...honest) || stored.scoreBps > Math.max(...honest))
        this.note(
          "out-of-range",
          `The oracle took ${stored.scoreBps} bps, honest members said ${honest.join()}.`,
        );
    }
  }

  #checkFreeze({ ladder, priced, accepted }: State, time: number): void {
    this.#world.count("freezes");
    if (ladder.rung !== FREEZE)
      this.note("false-freeze", `The guardian was ordered to ${RUNGS[ladder.rung]!}.`);
    if (time > this.#signAt + EVIDENCE_SECONDS)
      this.note("false-freeze", "A market was frozen without its sign.");
    if (accepted < 1 && priced === accepted)
      this.note("false-freeze", "A market was frozen again for the gap that the DAO had accepted.");
  }
}

/** Whether two blocks in a row have a wider gap than the DAO has accepted. */
const showsSign = ({ state, parent }: Block): boolean =>
  [state, parent?.state].every((one) => one !== undefined && one.priced < one.accepted);

const isOutage = ({ feedFaults }: State): boolean =>
  SECOND_FEEDS.every((feed) => feedFaults[feed] === "down");

const scoresIn = (packed: Hex) =>
  unpackScores(packed, (packed.length - 2) / 4)!.map(({ scoreBps }) => scoreBps);

function isQuorum(some: readonly Member[], { members, quorum }: Setup): boolean {
  const seated = some.map(({ index }) => index).filter((index) => !members[index]!.suspended);
  return seated.length >= quorum && new Set(seated.map(modelHashOf)).size >= MIN_MODELS;
}
