import type { Config } from "../../committee/config.ts";
import { WARMUP_HOURS } from "../../committee/scoring/features/engine.ts";
import { FEATURE_COUNT } from "../../committee/scoring/features/schema.ts";
import type { Model } from "../../committee/scoring/inference/model.ts";
import type { Logger } from "../../committee/lib/logger.ts";
import { createMetrics } from "../../committee/lib/metrics.ts";
import { startNode } from "../../committee/node/node.ts";
import type { RunningNode } from "../../committee/node/node.ts";
import type { Observation } from "../../committee/consensus/report/observation.ts";
import { aConfig } from "../fixtures/committee/aConfig.ts";
import { aManifest } from "../fixtures/committee/aModel.ts";
import { Disk } from "./disk.ts";
import { endpointOf } from "./endpoint.ts";
import { gasKeyOf, reportKeyOf } from "./keys.ts";
import { AT, CHAIN_ID, modelHashOf, MODELS, SECOND_FEEDS } from "./state.ts";
import type { World } from "./world.ts";

/** The least and the most that a member's model says, in bps. */
export const bandOf = (member: number) =>
  [500 + 100 * (member % MODELS), 590 + 100 * (member % MODELS)] as const;

/** Its forecast follows the newest return. Members of the same model say the same, as real ones do. */
function modelOf(member: number): Model {
  const sha256 = modelHashOf(member);
  const manifest = aManifest({ sha256, steps: 1, gridBps: [300, 3_000] });
  const [least, most] = bandOf(member);
  const rowOf = (window: Float32Array) => {
    const share = Math.min(1, Math.abs(window.at(1 - FEATURE_COUNT)!) / 2);
    return Float64Array.of((least + share * (most - least)) / 10_000, 0.001);
  };
  return {
    id: `simulated-${member % MODELS}`,
    sha256,
    manifest,
    probabilities: (windows) => Promise.resolve(windows.map(rowOf)),
    horizons: (windows) => Promise.resolve(windows.map((window) => ({ near: rowOf(window), far: null }))),
    close: () => Promise.resolve(),
  };
}

function configOf(member: number): Config {
  const { oracle, committee, multicall, guardian, BTC, ETH } = AT;
  return aConfig({
    name: `member-${member}`,
    member,
    chain: { chainId: CHAIN_ID, oracle, committee, multicall, guardian },
    feeds: { panel: { BTC, ETH }, historyHours: WARMUP_HOURS + 1 },
    transport: { listen: "127.0.0.1:0", peers: [] },
    http: { listen: "127.0.0.1:0" },
    timing: { pollMs: 10_000, stageMs: 4_000 },
    pools: [],
    tripwires: {
      rules: { "price-gap": "act" },
      thresholds: { reboundSeconds: 300, jumpSeconds: 300 },
      assets: { [AT.asset]: { feeds: [...SECOND_FEEDS, AT.ownFeed] } },
    },
  });
}

interface Process {
  /** Null while it starts. */
  node: RunningNode | null;
  readonly stop: () => void;
}

/** An honest member: the real node, one process after another on the same disk. */
export class Member {
  readonly index: number;
  readonly disk = new Disk();
  hasEndpoint = true;
  /** What it set out to sign first in its newest round. */
  firstClaim: Observation | null = null;
  readonly #world: World;
  readonly #config: Config;
  #process: Process | null = null;

  constructor(index: number, world: World) {
    this.index = index;
    this.#world = world;
    this.#config = configOf(index);
  }

  /** Null unless it has started and runs. */
  get node(): RunningNode | null {
    return this.#process?.node ?? null;
  }

  start(): void {
    if (this.#process !== null) return;
    const [world, member] = [this.#world, this.index];
    const transport = world.network.transport(member);
    const own: Process = { node: null, stop: () => void transport.close().then(() => own.node?.close()) };
    const isAlive = () => this.#process === own;
    this.#process = own;
    const store = this.disk.open(isAlive, () => {
      world.count("deaths at a write");
      this.kill();
      world.clock.after(world.dice.between(100, 8_000), this.start.bind(this));
    });
    const claim: typeof store.claim = (entry) => {
      const { writes } = this.disk;
      try {
        return store.claim(entry);
      } finally {
        if (this.disk.writes > writes && this.firstClaim?.round !== entry.round)
          this.firstClaim = entry.observation as Observation;
      }
    };
    // Nothing here reads them, and to compress them would take a tenth of the time.
    const keepGrounds = (round: bigint) => {
      store.keepGrounds(round, "{}");
    };
    const parts = {
      clock: world.clock,
      log: this.#logger(isAlive),
      metrics: createMetrics(this.#config.name),
      endpoints: [endpointOf(world, member, () => isAlive() && this.hasEndpoint)],
      transport,
      store: { ...store, claim, keepGrounds },
      model: modelOf(member),
      reportKey: reportKeyOf(member),
      gasKey: gasKeyOf(member),
      hooksKey: null,
      mirrors: [],
    };
    startNode(this.#config, parts).then(
      (node) => {
        own.node = node;
        if (!isAlive()) own.stop();
      },
      (error: unknown) => {
        if (isAlive()) this.#startAgain(error);
      },
    );
  }

  /** At once: nothing that the process does from now on reaches disk, peers or chain. */
  kill(): void {
    const own = this.#process;
    this.#process = null;
    own?.stop();
  }

  /** A node ends if it cannot read the chain when it starts, and its supervisor starts it again. */
  #startAgain(error: unknown): void {
    const { code } = error as { readonly code?: string };
    if (code !== "NO_ENDPOINT")
      this.#world.judge.note("crash", `Member ${this.index} does not start: ${String(error)}`);
    this.kill();
    this.#world.clock.after(5_000, this.start.bind(this));
  }

  #logger(isAlive: () => boolean): Logger {
    const write: Logger["info"] = (fields) => {
      if (isAlive()) this.#world.tell(`member ${this.index}`, fields);
    };
    return { debug: write, info: write, warn: write, error: write };
  }
}
