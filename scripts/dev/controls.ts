import { setTimeout as delay } from "node:timers/promises";
import { messageOf } from "../../committee/lib/errors.ts";
import { usd } from "../../committee/lib/words.ts";
import type { PageState, VoteState } from "../../committee/page/types.ts";
import type { LocalChain } from "../local-chain/chain.ts";
import { HOUR_S, awaitScores } from "../deploy/test-chain/hours.ts";
import { COLLATERALS } from "../simulation/price-path.ts";
import type { Collateral } from "../simulation/price-path.ts";
import { readAction } from "./actions.ts";
import type { Action } from "./actions.ts";
import { liquidateBook } from "./book.ts";
import type { Contracts } from "./dao.ts";
import { awaitFollowUp, awaitKeeping } from "./ledger.ts";
import { restartNode } from "./nodes.ts";
import type { RunningNode } from "./nodes.ts";
import type { PanelNews, PanelState } from "./panel-types.ts";
import { DevError } from "../local-chain/errors.ts";
import { Play } from "./play.ts";
import { listLinked } from "./prices.ts";
import type { OutsideMarket } from "./prices.ts";
import { DAY_S, chooseStage, describeArrival } from "./stages.ts";
import { explainDefeatsByGate, findNextScoring, readVotes } from "./votes.ts";

/** The nodes, their hooks and the keeper are done when no block has come for `stillMs`. Their first round is the slowest. */
const WAITING = { stillMs: 2_000, patienceMs: 180_000 };
const POLL_MS = 500;
/** Proposals are scored after the markets, and get 20 s more. */
const PROPOSAL_POLLS = 40;
/** A price moves over several rounds, so that scores, steward and keeper answer while it falls. */
const MOVE_HOURS = 3;
/** As on Ethereum. */
const BLOCK_S = 12;
/** The tripwires take a gap for a stuck feed once they have seen it for 15 minutes. */
const STUCK_LOOKS = { count: 4, everyS: 330, pauseMs: 1_000 };
/** The ledger gets a turn after so long: an hour later, the nodes could report that nobody has closed its epoch. */
const UNKEPT_S = 2 * HOUR_S;

interface System {
  readonly chain: LocalChain;
  readonly contracts: Contracts;
  readonly market: OutsideMarket;
  /** Of the node that serves the page. */
  readonly pageUrl: string;
  /** The clock waits for their work on the ledger. */
  readonly nodes?: RunningNode[];
}

const formatTime = (time: number): string =>
  `${new Date(time * 1_000).toISOString().slice(0, 16).replace("T", " ")} UTC`;

const isFrozen = ({ markets }: PageState, asset: string): boolean =>
  markets.some(({ name, rung }) => name === asset && rung === "frozen");

const hasTripped = ({ tripwires }: PageState, asset: string): boolean =>
  tripwires?.alerts.some(({ name, isActive }) => name === asset && isActive) ?? false;

function mentionLinked(asset: Collateral): string {
  const others = listLinked(asset).filter((linked) => linked !== asset);

  return others.map((other) => ` ${other} is priced in ${asset}, and follows it.`).join("");
}

/** Moves the local chain's prices and its clock, one action at a time. */
export class Controls {
  readonly #system: System;
  readonly #play = new Play();
  #queue: Promise<unknown> = Promise.resolve();
  /** Proposals up to this block have had a round. */
  #scoredBlock = 0;
  #pricedAt = 0;
  #minedAt = 0;
  #keptAt = 0;

  constructor(system: System) {
    this.#system = system;
  }

  get state(): PanelState {
    const { quotes } = this.#system.market;

    return {
      assets: COLLATERALS.map((asset) => ({ symbol: asset, isStuck: quotes[asset].isStuck })),
      play: this.#play.state,
    };
  }

  /** Carries out what the panel has sent, and resolves once the nodes have reacted. Rejects with DevError. */
  async act(json: unknown): Promise<PanelNews> {
    const action = readAction(json, COLLATERALS);
    // It must not wait behind the next hour.
    if (action.action === "stop") this.#play.stop();
    else if (action.action !== "restart" && this.#system.nodes?.[0]?.isAlive() === false)
      throw new DevError("Nothing was done, because node 0 is down: correct its node.json, and restart it.");

    const { governor, deployment } = this.#system.contracts;
    return this.#inTurn(async () => {
      const before = await readVotes(governor);
      const news = await this.#carryOut(action);
      await this.#scoreOpenedVotes();
      const defeats = await explainDefeatsByGate(governor, before);

      return { news: [news, ...defeats].join(" "), block: await deployment.chain.provider.getBlockNumber() };
    });
  }

  /** Keeps blocks and prices coming. A new proposal lets the hour pass, so that the nodes score it at once. */
  keepAlive(): Promise<void> {
    const { chain, contracts } = this.#system;
    const { governor } = contracts;
    if (this.#play.state.isRunning) return this.#inTurn(() => this.#playHour());

    return this.#inTurn(async () => {
      const proposed = await governor.queryFilter(governor.filters.ProposalCreated(), this.#scoredBlock);
      const arePricesDue = (await chain.now()) > this.#pricedAt + HOUR_S - 600;

      if (proposed.length > 0 || arePricesDue) await this.#pass();
      else if (Date.now() > this.#minedAt + BLOCK_S * 1_000) {
        await this.#mine();
        await this.#scoreOpenedVotes();
      }
    });
  }

  /** Waits for the round that began at this time, in which the nodes score the markets and the proposals. */
  async awaitRound(time: number): Promise<void> {
    const { deployment } = this.#system.contracts;
    this.#pricedAt = time;
    this.#scoredBlock = await deployment.chain.provider.getBlockNumber();

    if (!(await awaitScores(deployment, time, WAITING)))
      throw new DevError("No score came within three minutes: read the nodes' logs.");

    const isUnscored = ({ state, score, voters, risk }: VoteState): boolean =>
      (state === "pending" || state === "active") &&
      (score === null || (voters?.asOf ?? 0) < time || (state === "active" && risk?.isFinal === false));

    for (let tries = 0; tries < PROPOSAL_POLLS; tries++) {
      if (!(await this.#readState()).votes.some(isUnscored)) return;

      await delay(POLL_MS);
      // The node reads its state once a block, and a score that has not changed makes no transaction.
      await this.#mine();
    }
    process.stderr.write(
      "A proposal was not scored in this round. The nodes' logs say why, and they try again in the next.\n",
    );
  }

  /** The nodes keep the ledger in the second half of a round, which they never see while days are skipped. */
  async reachHalfHour(): Promise<number> {
    const { chain } = this.#system;
    const time = Math.max(this.#pricedAt + HOUR_S / 2, (await chain.now()) + 1);

    await chain.mineAt(time);
    this.#keptAt = time;
    return time;
  }

  #inTurn<T>(action: () => Promise<T>): Promise<T> {
    const done = this.#queue.then(action);
    this.#queue = done.catch(() => undefined);
    return done;
  }

  #carryOut(action: Action<Collateral>): Promise<string> {
    switch (action.action) {
      case "move":
        return this.#move(action.symbol, action.percent);
      case "stick":
        return this.#stick(action.symbol, action.percent);
      case "release":
        return this.#release(action.symbol);
      case "restart":
        return restartNode(this.#system.nodes ?? [], action.node);
      case "skip-day":
        return this.#skipDay();
      case "skip":
        return this.#skip(action.vote);
      case "play":
        this.#play.start();
        return Promise.resolve("August 2024 is playing, hour by hour.");
      case "stop":
        return Promise.resolve(`August 2024 has stopped after ${this.#play.state.played} hours.`);
    }
  }

  async #playHour(): Promise<void> {
    try {
      await this.#play.step((factors) => {
        this.#system.market.script(factors);
        return this.#pass();
      });
    } catch (error) {
      this.#play.stop(messageOf(error));
    }
  }

  async #move(asset: Collateral, by: number): Promise<string> {
    const { market } = this.#system;
    for (let hour = 0; hour < MOVE_HOURS; hour++) {
      market.move(asset, (1 + by / 100) ** (1 / MOVE_HOURS));
      await this.#pass();
    }

    const feed = market.quotes[asset].isStuck ? " The pool's feed is still stuck." : "";
    const price = usd(market.quotes[asset].price);
    return `${MOVE_HOURS} hours have passed, and ${asset} trades at ${price}.${mentionLinked(asset)}${feed}`;
  }

  async #stick(asset: Collateral, by: number): Promise<string> {
    const { chain, market } = this.#system;
    market.setStuck(asset, true);
    market.move(asset, 1 + by / 100);
    await this.#pass();

    for (let look = 0; look < STUCK_LOOKS.count; look++) {
      const state = await this.#readState();
      // A market may be frozen from an earlier time, before any tripwire has seen this gap.
      if (listLinked(asset).every((linked) => isFrozen(state, linked) && hasTripped(state, linked))) break;

      await chain.mineAt((await chain.now()) + STUCK_LOOKS.everyS);
      await delay(STUCK_LOOKS.pauseMs);
    }
    await this.awaitRound(this.#pricedAt);

    const outcome = isFrozen(await this.#readState(), asset)
      ? "The market is frozen."
      : "The market is not frozen so far.";
    const price = usd(market.quotes[asset].price);
    return `The pool's feed of ${asset} is stuck, while it trades at ${price}. ${outcome}${mentionLinked(asset)}`;
  }

  async #release(asset: Collateral): Promise<string> {
    this.#system.market.setStuck(asset, false);
    await this.#pass();

    return `The pool's feed of ${asset} reports again.${mentionLinked(asset)} Only a vote lifts a freeze.`;
  }

  /** Without a vote that the page shows, it skips to the stage that comes first. */
  async #skip(named: string | undefined): Promise<string> {
    const { chain, contracts } = this.#system;
    const stage = await chooseStage(contracts, named, await chain.now());
    await this.#skipTo(stage.time + 1);

    return `It is ${formatTime(await chain.now())}. ${await describeArrival(contracts, stage)}`;
  }

  async #skipDay(): Promise<string> {
    const { chain } = this.#system;
    await this.#skipTo(this.#pricedAt + DAY_S);

    return `It is ${formatTime(await chain.now())}. The tab Record shows what came of the forecasts.`;
  }

  async #skipTo(until: number): Promise<void> {
    const { contracts, nodes = [] } = this.#system;

    // A vote that gets no score in its window keeps the highest quorum, so the skip stops for a round in each.
    for (let time = 0; time < until;) {
      const scoringAt = findNextScoring(await readVotes(contracts.governor));
      time = await this.#pass(Math.min(scoringAt, until));
    }

    // A forecast in shadow is judged in the round after the ledger has settled its outcome.
    if (this.#isLedgerBehind()) await this.#pass();
    await awaitFollowUp(nodes, this.#pricedAt);
    await this.#scoreOpenedVotes();
  }

  #isLedgerBehind(): boolean {
    return this.#pricedAt - this.#keptAt > UNKEPT_S;
  }

  /** A visitor who voted before the score would be the only voter, which the nodes take for a risk. */
  async #scoreOpenedVotes(): Promise<void> {
    const votes = await readVotes(this.#system.contracts.governor);

    if (votes.some(({ state, awaitsScore }) => state === "active" && awaitsScore)) await this.#pass();
  }

  /** The nodes learn of the new hour only when all its prices stand. */
  async #pass(until?: number): Promise<number> {
    const { chain, market, contracts, nodes = [] } = this.#system;
    await awaitFollowUp(nodes, this.#pricedAt);
    if (this.#isLedgerBehind()) await awaitKeeping(nodes, await this.reachHalfHour());

    const time = await chain.holdHead(async () => {
      const pricedAt = await market.pass(contracts.deployment.chain.provider, until);
      await liquidateBook(contracts);

      return pricedAt;
    });

    await this.#mine();
    await this.awaitRound(time);
    return time;
  }

  async #mine(): Promise<void> {
    this.#minedAt = Date.now();
    await this.#system.chain.connection.provider.request({ method: "evm_mine", params: [] });
  }

  async #readState(): Promise<PageState> {
    const response = await fetch(`${this.#system.pageUrl}/api/state`).catch(() => null);
    if (response?.ok !== true)
      throw new DevError("The node that serves the page does not answer: read its log.");

    return (await response.json()) as PageState;
  }
}
