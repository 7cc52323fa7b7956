// What the panel of `dev --fork` does.
import { percent } from "../../committee/lib/words.ts";
import { listed, moment } from "../report/words.ts";
import { readAction } from "./actions.ts";
import type { Action } from "./actions.ts";
import type { PanelNews, PanelState } from "./panel-types.ts";
import { DevError } from "../local-chain/errors.ts";
import { DAY_HOURS, HOUR_S } from "../market-data/hours.ts";
import type { Clock } from "../fork/clock.ts";
import { awaitFreeze } from "../fork/freeze.ts";
import type { Asset } from "../fork/links.ts";
import type { System } from "../fork/system.ts";

/** A price moves over several rounds, so that scores and steward answer while it falls. */
const MOVE_HOURS = 3;
const BLOCK_MS = 12_000;
/** The next hour is begun before the chain's own clock gets there, so that it begins with prices. */
const EARLY_S = 600;

/** Moves the fork's prices and its clock, one action at a time. */
export class ForkControls {
  readonly #system: System;
  readonly #clock: Clock;
  #queue: Promise<unknown> = Promise.resolve();
  #minedAt = Date.now();

  constructor(system: System, clock: Clock) {
    this.#system = system;
    this.#clock = clock;
  }

  get state(): PanelState {
    const { market, gaps } = this.#system;
    const movable = market.assets.filter(({ lever }) => lever !== null);

    return {
      assets: movable.map((asset) => ({ symbol: asset.symbol, isStuck: market.isWrong(asset) })),
      gaps,
    };
  }

  /** Carries out what the panel has sent, and resolves once the nodes have reacted. Rejects with DevError. */
  async act(json: unknown): Promise<PanelNews> {
    const action = readAction(
      json,
      this.state.assets.map(({ symbol }) => symbol),
    );

    return this.#inTurn(async () => ({
      news: await this.#carryOut(action),
      block: await this.#clock.mine(),
    }));
  }

  /** Keeps blocks and prices coming. */
  keepAlive(): Promise<void> {
    const { fork } = this.#system;

    return this.#inTurn(async () => {
      if (Date.now() < this.#minedAt + BLOCK_MS) return;

      this.#minedAt = Date.now();
      if ((await fork.now()) % HOUR_S > HOUR_S - EARLY_S) await this.#clock.passHour();
      else await this.#clock.mine();
    });
  }

  #inTurn<Result>(action: () => Promise<Result>): Promise<Result> {
    const done = this.#queue.then(action);
    this.#queue = done.catch(() => undefined);
    return done;
  }

  async #carryOut(action: Action): Promise<string> {
    const { fork, market } = this.#system;

    if (action.action === "restart")
      throw new DevError("On a fork the nodes share one process, so none restarts alone.");
    if (action.action === "play" || action.action === "stop")
      throw new DevError("A fork plays no past crash: run the drill crash of the command rehearse.");
    if (action.action === "skip") return this.#skip(action.vote);
    if (action.action === "skip-day") {
      await this.#clock.skipTo(market.pricedAt + DAY_HOURS * HOUR_S);
      await this.#clock.keepLedger();
      return `It is ${moment(await fork.now())}.`;
    }

    const asset = market.assets.find(({ symbol }) => symbol === action.symbol) as Asset;
    const followers = market.listLinked(asset).flatMap((one) => (one === asset ? [] : one.symbol));
    const linked = followers.length === 0 ? "" : ` The same feed prices ${listed(followers)}.`;

    if (action.action === "release") {
      market.setWrong(asset, null);
      await this.#clock.passHour();
      return `The pool's feed of ${asset.symbol} reports again.${linked} Only the pool's owner lifts a freeze.`;
    }

    const factor = 1 + action.percent / 100;
    const forms = market
      .listForms(asset)
      .flatMap((one) => (market.listLinked(asset).includes(one) ? [] : one.symbol));
    const moved = forms.length === 0 ? "" : ` ${listed(forms)} moved with it.`;

    return `${await (action.action === "move" ? this.#move(asset, factor) : this.#stick(asset, factor))}${linked}${moved}`;
  }

  async #move(asset: Asset, factor: number): Promise<string> {
    const { market } = this.#system;

    for (let hour = 0; hour < MOVE_HOURS; hour++) {
      market.move(market.listForms(asset), factor ** (1 / MOVE_HOURS));
      await this.#clock.passHour();
    }

    const feed = market.isWrong(asset) ? " The pool's feed is still stuck." : "";
    return `${MOVE_HOURS} hours have passed, and ${this.#describePrice(asset)}.${feed}`;
  }

  async #stick(asset: Asset, factor: number): Promise<string> {
    const { market, pool, deployment } = this.#system;
    if (!market.canStick(asset))
      throw new DevError(
        `The pool prices ${asset.symbol} by a rate to the coin that the models read, so a stuck feed would stay right. Give it a dollar feed of its own in the parameters.`,
      );

    await this.#clock.passHour();

    if (!market.isWrong(asset)) market.setWrong(asset, 1);
    market.move(market.listForms(asset), factor);
    const stuck = `The pool's feed is stuck, while ${this.#describePrice(asset)}.`;

    if (pool === null || !market.hasSecondPrice(asset)) {
      await this.#clock.mine();
      return `${stuck} ${asset.symbol} is blind, because no reference price is watched, so no tripwire notices.`;
    }

    const linked = market.listLinked(asset);
    const guarded = linked.filter(({ symbol }) =>
      deployment?.breakwater.guarded.some((one) => one.symbol === symbol && one.guardian !== null),
    );
    const { frozen, tripped } = await awaitFreeze(this.#system, this.#clock, guarded);
    const describeEnd = (one: Asset): string =>
      frozen.has(one)
        ? `${one.symbol} is frozen.`
        : `${one.symbol} stays open. ${tripped.get(one) ?? (one.references.length === 0 ? "It has no reference price." : "No rule has tripped on it.")}`;

    return [
      stuck,
      ...linked.map((one) =>
        guarded.includes(one) ? describeEnd(one) : `${one.symbol} has no policy of the guardian.`,
      ),
    ].join(" ");
  }

  #describePrice({ symbol, lever }: Asset): string {
    const level = lever === null ? 1 : this.#system.market.levelOf(lever);

    return `${symbol} trades ${percent(10_000 * Math.abs(level - 1))} ${level < 1 ? "below" : "above"} its price at the fork`;
  }

  /** To the next stage of the vote that the page shows, or else of the first one that waits. */
  async #skip(named: string | undefined): Promise<string> {
    const { fork, dao } = this.#system;
    if (dao === null) throw new DevError("No governor is gated on this fork: start it with --governor.");

    const votes = await this.#clock.readVotes();
    const chosen = votes.filter(({ id, marketId }) => [id, marketId].includes(named ?? ""));

    for (const vote of chosen.length > 0 ? chosen : votes) {
      const id = BigInt(vote.id);
      const state = await dao.readState(id);
      const { opensAfter, closesAfter, eta } = await dao.readStages(id);

      if (state === "pending" || state === "active")
        await this.#clock.reach((state === "pending" ? opensAfter : closesAfter) + 1n);
      else if (state === "queued" && eta > (await fork.now())) await this.#clock.skipTo(Number(eta));
      else continue;

      return `It is ${moment(await fork.now())}, and the proposal is ${(await dao.readState(id)) ?? "in an unknown state"}.`;
    }

    await this.#clock.skipTo();
    return "The nodes knew no vote that waits for the clock. A round has passed, in which they found any new proposal.";
  }
}
