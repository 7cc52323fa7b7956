import { setImmediate } from "node:timers/promises";
import { toJson } from "../../../committee/lib/json.ts";
import { KEEPER } from "../../committee/jobs/deleverager/aKeeper.ts";
import { VirtualClock } from "../clock.ts";
import { createDice } from "../dice.ts";
import { isDeath } from "../disk.ts";
import { Network } from "../network.ts";
import { CrashChain } from "./chain.ts";
import { Duties } from "./duties.ts";
import { Judge } from "./judge.ts";
import type { Alert } from "./judge.ts";
import type { Market } from "./market.ts";
import { CrashNode, WEBHOOK } from "./node.ts";
import type { NodeCode } from "./node.ts";
import { BLOCKS, BLOCK_SECONDS, NODES, ROUND_BLOCKS, findBaseFee, findObstacle } from "./plan.ts";
import type { Plan } from "./plan.ts";
import { Others } from "./traffic.ts";

export interface StoryInput {
  readonly plan: Plan;
  readonly market: Market;
  readonly code: NodeCode;
  /** Takes every event and every line that a node logs. */
  readonly write?: ((line: string) => void) | undefined;
}

/** Plays one crash from the market's start. Resolves with its judge. */
export async function playCrash(input: StoryInput): Promise<Judge> {
  const { plan, market } = input;
  const { provider, networkHelpers } = market.connection;
  await market.start.restore();
  await provider.request({ method: "evm_setAutomine", params: [true] });

  const others = new Others(market, plan);
  await others.prepare();

  const roundSeconds = ROUND_BLOCKS * BLOCK_SECONDS;
  const startedAt = (Math.floor((await networkHelpers.time.latest()) / roundSeconds) + 2) * roundSeconds;
  const story = new Story(input, await CrashChain.open(provider, startedAt), others);
  await story.play();
  return story.judge;
}

class Story {
  readonly judge: Judge;
  readonly #plan: Plan;
  readonly #chain: CrashChain;
  readonly #others: Others;
  readonly #loser: string;
  readonly #clock = new VirtualClock();
  readonly #nodes: readonly CrashNode[];
  readonly #duties: Duties;
  readonly #tell: (who: string, what: string, details?: object) => void;

  constructor({ plan, market, code, write }: StoryInput, chain: CrashChain, others: Others) {
    const clock = this.#clock;
    const dice = createDice(plan.seed + 2);
    const judge = new Judge(plan);
    const network = new Network(clock, dice, this.#noteThrown);
    const tell = (who: string, what: string, details: object = {}): void => {
      write?.(
        `${chain.height} +${clock.now() % (1_000 * BLOCK_SECONDS)} ms ${who} ${what} ${toJson(details)}`,
      );
    };

    const world = {
      plan,
      market,
      code,
      chain,
      clock,
      dice,
      network,
      tell,
      onOffer: judge.seeOffer.bind(judge),
    };
    this.judge = judge;
    this.#plan = plan;
    this.#chain = chain;
    this.#others = others;
    this.#loser = market.stranger.address.toLowerCase();
    this.#tell = tell;
    this.#nodes = Array.from({ length: NODES }, (_, index) => new CrashNode(index, world));
    this.#duties = new Duties({ plan, market, chain, judge, nodes: this.#nodes, keeper: KEEPER });
  }

  async play(): Promise<void> {
    const realFetch = globalThis.fetch;
    globalThis.fetch = (url, request) =>
      (url as URL).href === WEBHOOK ? this.#receive(request) : realFetch(url, request);
    process.on("unhandledRejection", this.#noteThrown);

    try {
      for (let block = 0; block < BLOCKS; block++) await this.#playBlock(block);
      await this.#duties.checkLimits();
    } finally {
      await this.#drive(Promise.all(this.#nodes.map((node) => node.end())));
      process.off("unhandledRejection", this.#noteThrown);
      globalThis.fetch = realFetch;
    }
  }

  async #playBlock(block: number): Promise<void> {
    const depth = this.#plan.reorgs.get(block);
    if (depth !== undefined) await this.#chain.reorganise(depth, this.#loser);
    await this.#chain.mine(
      findBaseFee(this.#plan, block),
      this.#others.plan(this.#chain, this.#duties.healths),
    );

    const duties = await this.#duties.list();
    this.judge.see(block, duties);
    this.#tell("chain", "block", { due: duties.map(({ name }) => name), reorganised: depth });

    const killed = this.#plan.restarts.get(block);
    for (const node of this.#nodes) {
      node.disk.isFull = findObstacle(this.#plan, block) === "disks are full";
      if (node.index === killed) node.kill();
      else await node.start();
    }

    await this.#clock.runUntil((block + 1) * BLOCK_SECONDS * 1_000);
    await this.#duties.checkPage();
  }

  /** Lets time pass until nodes that are closing have ended. */
  async #drive(work: Promise<unknown>): Promise<void> {
    const state = { isDone: false };
    const done = work.finally(() => (state.isDone = true));

    while (!state.isDone) {
      await this.#clock.runUntil(this.#clock.now() + 1_000);
      await setImmediate();
    }
    await done;
  }

  #receive(request: RequestInit | undefined): Promise<Response> {
    const alert = JSON.parse(request?.body as string) as Alert;
    this.judge.alerts.push(alert);
    this.#tell(alert.node, "alerts", { text: alert.text });

    return Promise.resolve(new Response(null, { status: 204 }));
  }

  readonly #noteThrown = (error: unknown): void => {
    const sentence = `Nobody caught: ${(error as Error).stack ?? String(error)}`;
    if (!isDeath(error)) this.judge.note("crash", String(error), sentence);
  };
}
