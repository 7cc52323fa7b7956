import { createDice } from "./dice.ts";
import type { Dice } from "./dice.ts";
import type { Member } from "./member.ts";
import { ROUND_SECONDS, SECOND_FEEDS } from "./state.ts";
import type { Change } from "./state.ts";
import type { World } from "./world.ts";

const ROUND_MS = ROUND_SECONDS * 1_000;
/** Processes, lines and endpoints fail and recover within this first part of a round, or stay down for all of it. */
const TROUBLE_MS = 30_000;
/** From then on only liars and reorganisations trouble the members that are well. */
const CALM_MS = 50_000;
const LAST_REORGANISATION_MS = 125_000;
/** The rounds between two wrong prices: the freeze is lifted by then, and the rule has been quiet. */
const QUIET_ROUNDS = 8;
/** A lasting gap outlives its freeze, and may widen in the last of these rounds. */
const LASTING_ROUNDS = 10;

/** Decides what befalls a committee, round by round. */
export class Story {
  readonly #world: World;
  /** Apart from the world's, so that a seed keeps its troubles when the node comes to ask or say more. */
  readonly #dice: Dice;
  /** Ends what was left broken for a whole round. */
  #repairs: (() => void)[] = [];
  #roundsSinceMispriced = 0;
  #lastingRounds = 0;

  constructor(world: World, seed: number) {
    this.#dice = createDice(~seed);
    this.#world = world;
  }

  /** The members start in a round of their own, which is not judged. */
  async begin(): Promise<void> {
    for (const member of this.#world.honest) member.start();
    await this.#world.clock.runUntil(ROUND_MS);
  }

  async playRound(): Promise<{ accepted: boolean; owed: boolean }> {
    const { clock, chain, judge, honest, liars, round } = this.#world;
    const start = clock.now();
    for (const repair of this.#repairs.splice(0)) this.#within(TROUBLE_MS, repair);
    if (--this.#lastingRounds <= 0) chain.mispricedBlocks = 0;
    chain.feedFaults = {};
    const isTroubled = this.#planTroubles();
    chain.mine();
    // A quiet round has no blocks but those that carry something: each block costs every node a look.
    for (let ms = 15_000; ms < ROUND_MS - 10_000; ms += 25_000) {
      clock.after(ms, () => {
        const { scores, setup } = chain.head.state;
        if (isTroubled || setup.markets.some(({ id }) => scores[id]?.round !== round)) chain.mine();
      });
    }
    for (const liar of liars) liar.beginRound();
    await clock.runUntil(start + TROUBLE_MS);
    for (const { disk } of honest) disk.edgesLeft = Infinity;
    await clock.runUntil(start + CALM_MS);
    const well = this.#well();
    await clock.runUntil(start + ROUND_MS - 1);
    const verdict = judge.endRound(round, well);
    await clock.runUntil(start + ROUND_MS);
    return verdict;
  }

  async end(): Promise<void> {
    const { honest, clock } = this.#world;
    for (const member of honest) member.kill();
    await clock.runUntil(clock.now() + 4_000);
    for (const { disk } of honest) disk.discard();
  }

  /** The largest group of honest members that run, reach the chain and reach each other. */
  #well(): readonly Member[] {
    const { honest, network } = this.#world;
    const up = honest.filter(({ node, hasEndpoint }) => node !== null && hasEndpoint);
    const groups = up.map((one) =>
      up.filter((other) => other === one || network.areConnected(one.index, other.index)),
    );
    return groups.sort((a, b) => b.length - a.length)[0] ?? [];
  }

  /** Troubles come in clusters: most faults need two of them at once. */
  #planTroubles(): boolean {
    const [{ chain }, dice] = [this.#world, this.#dice];
    const isSuspended = chain.head.state.setup.members.some(({ suspended }) => suspended);
    if (this.#lastingRounds > 0) this.#roundsSinceMispriced = 0;
    const widens = this.#lastingRounds === 1 && chain.head.state.accepted < 1 && dice.chance(0.6);
    const isMispriced = widens || (++this.#roundsSinceMispriced > QUIET_ROUNDS && dice.chance(0.025));
    if (isMispriced) this.#misprice(widens);
    const hasGap = isMispriced || this.#lastingRounds > 0;
    const isFeedWrong = dice.chance(hasGap ? 0.5 : 0.03);
    if (isFeedWrong) this.#breakFeeds();
    if (isSuspended || dice.chance(0.01)) this.#changeRoster();
    if (!dice.chance(hasGap ? 0.7 : 0.12)) return hasGap || isFeedWrong;
    const troubles = [
      [0.15, this.#kill],
      [0.2, this.#dieAtWrite],
      [0.25, this.#partition],
      [0.25, this.#worsenWeather],
      [0.2, this.#cutEndpoint],
      [0.45, this.#reorganise],
      [0.15, this.#reorganise],
    ] as const;
    for (const [share, plan] of troubles) if (dice.chance(share)) plan.call(this);
    return true;
  }

  /** Often in the first seconds, in which members sign, share and send. */
  #within(mostMs: number, action: () => void): void {
    const [{ clock }, dice] = [this.#world, this.#dice];
    clock.after(dice.between(0, dice.pick([Math.min(1_000, mostMs), 4_000, mostMs])), action);
  }

  /** Breaks something, and repairs it in this round or the next. */
  #breakFor(what: string, details: object, cut: () => void, repair: () => void): void {
    const dice = this.#dice;
    this.#within(TROUBLE_MS / 2, () => {
      this.#world.count(what, details);
      cut();
      if (dice.chance(0.15)) this.#repairs.push(repair);
      else this.#within(TROUBLE_MS / 2, repair);
    });
  }

  #kill(): void {
    const member = this.#dice.pick(this.#world.honest);
    this.#breakFor("kills", { member: member.index }, member.kill.bind(member), member.start.bind(member));
  }

  #dieAtWrite(): void {
    const [{ honest }, dice] = [this.#world, this.#dice];
    dice.pick(honest).disk.edgesLeft = dice.between(0, 2 * (honest.length + 5));
  }

  #partition(): void {
    const [{ network, honest, liars }, dice] = [this.#world, this.#dice];
    const apart = dice.some([...honest, ...liars].map(({ index }) => index));
    const split = (some: readonly number[]) => () => {
      network.partition(some);
    };
    this.#breakFor("partitions", { apart }, split(apart), split([]));
  }

  #worsenWeather(): void {
    const [{ network }, dice] = [this.#world, this.#dice];
    const weather = (network.weather = dice.pick(["slow", "storm"] as const));
    this.#world.count(weather === "slow" ? "slow networks" : "networks that reorder and lose");
    this.#within(TROUBLE_MS, () => {
      network.weather = "calm";
      if (weather === "storm") network.reconnect();
    });
  }

  #cutEndpoint(): void {
    const member = this.#dice.pick(this.#world.honest);
    const set = (isUp: boolean) => () => (member.hasEndpoint = isUp);
    this.#breakFor("endpoints down", { member: member.index }, set(false), set(true));
  }

  /** Mostly it takes what the round has sent and leaves its snapshot's block; else it goes as deep as chance has it. */
  #reorganise(): void {
    const [{ chain }, dice] = [this.#world, this.#dice];
    const snapshot = chain.head.number + 1;
    this.#within(LAST_REORGANISATION_MS, () => {
      const afterSnapshot = dice.between(1, Math.max(1, chain.head.number - snapshot));
      const depth = dice.pick([chain.head.number - snapshot || 1, afterSnapshot, dice.between(1, 3)]);
      const keepsTransactions = dice.chance(0.3);
      this.#world.count("reorganisations", { depth, keepsTransactions });
      chain.reorganise(Math.max(1, depth), keepsTransactions);
    });
  }

  /** One second feed of the three is wrong for the round, or all are down. */
  #breakFeeds(): void {
    const [{ chain }, dice] = [this.#world, this.#dice];
    const fault = dice.pick(["down", "low", "echo"] as const);
    const feeds = fault === "down" && dice.chance(0.5) ? SECOND_FEEDS : [dice.pick(SECOND_FEEDS)];
    this.#world.count(feeds.length > 1 ? "all second feeds down" : "one second feed wrong", { fault });
    chain.feedFaults = Object.fromEntries(feeds.map((feed) => [feed, fault]));
  }

  /** For one block, which must freeze nothing, for the rest of the round, or until after the DAO has lifted the freeze. */
  #misprice(widens: boolean): void {
    const [{ chain, clock }, dice] = [this.#world, this.#dice];
    const how = widens
      ? "more than accepted"
      : dice.pick(["for one block", "for a round", "beyond a lifting"]);
    this.#roundsSinceMispriced = 0;
    if (how === "beyond a lifting") this.#lastingRounds = LASTING_ROUNDS;
    this.#world.count(`prices wrong ${how}`);
    this.#within(TROUBLE_MS, () => {
      chain.priced = widens ? 0.1 : 0.3;
      chain.mispricedBlocks = how === "for one block" ? 1 : Infinity;
      chain.mine();
      clock.after(dice.between(1_000, 12_000), chain.mine.bind(chain));
    });
  }

  #changeRoster(): void {
    const [{ chain }, dice] = [this.#world, this.#dice];
    this.#within(TROUBLE_MS, () => {
      const { members, markets } = chain.head.state.setup;
      const [suspended, member] = [members.find((one) => one.suspended), dice.pick(members).index];
      const changes: readonly Change[] = [
        { kind: "weights", heaviest: member },
        { kind: "suspend", member },
        { kind: "markets", count: 5 - markets.length },
      ];
      if (suspended !== undefined && dice.chance(0.4)) return;
      const change = suspended
        ? ({ kind: "reinstate", member: suspended.index } as const)
        : dice.pick(changes);
      this.#world.count("changes of the roster", change);
      chain.mine(change);
    });
  }
}
