import { sha256, toUtf8Bytes } from "ethers";
import type { ChainHealth } from "./chain-health.ts";
import type { ChainDeps } from "./chain-parts.ts";
import { followHeads, pollHeads } from "../chain/heads.ts";
import { Progress } from "../chain/progress.ts";
import { redactConfig } from "../config.ts";
import type { NodeJob, NodeView } from "./jobs.ts";
import { messageOf } from "../lib/errors.ts";
import { startStatusServer } from "../lib/http-server.ts";
import type { HealthCheck, StatusServer } from "../lib/http-server.ts";
import type { Block } from "../chain/chain-reader.ts";
import { SLOW_PAUSE_MS } from "../chain/pace.ts";
import type { RoundRecord } from "../jobs/rounds/round.ts";
import { refuseOldConfig } from "./refuse-old.ts";

export interface NodePlan {
  readonly deps: ChainDeps;
  /** The node's jobs, in their order; null for one that it does not have. */
  readonly openJobs: (node: NodeView) => readonly (NodeJob | null)[];
  /** Closes what the jobs ran on, besides the store and the home chain's endpoints. */
  readonly release?: () => Promise<void>;
}

/** Follows the chain and runs its jobs until it is closed. */
export class RunningNode implements NodeView {
  readonly running: NodeView["running"] = {};
  readonly #plan: NodePlan;
  readonly #stop = new AbortController();
  readonly #startedAt: number;
  readonly #progress: Progress;
  /** The longest time for which it chooses not to read the chain. */
  readonly #pauseMs: number;
  #jobs: readonly NodeJob[] = [];
  #server: StatusServer | null = null;
  #following: Promise<void> = Promise.resolve();
  #head: Block | null = null;
  #headAt: number;
  #started = false;
  #closing: Promise<void> | null = null;

  private constructor(plan: NodePlan) {
    this.#plan = plan;
    this.#startedAt = plan.deps.clock.now();
    this.#headAt = this.#startedAt;

    const { config, clock, pace } = plan.deps;
    this.#pauseMs = pace === undefined ? 0 : SLOW_PAUSE_MS;
    this.#progress = new Progress({
      ...config.chain,
      ...config.timing,
      clock,
      pauseMs: this.#pauseMs,
      readTime: () => Date.now() / 1_000,
    });
  }

  /** Rejects with a sentence when the node may not run, and closes all that it was given then. */
  static async start(plan: NodePlan): Promise<RunningNode> {
    const node = new RunningNode(plan);
    try {
      node.#jobs = plan.openJobs(node).filter((job) => job !== null);
      await node.#start();
      return node;
    } catch (error) {
      await node.close();
      throw error;
    }
  }

  get httpAddress(): string {
    return this.#server?.address ?? this.#plan.deps.config.http.listen;
  }

  /** Of the public page; null where there is none. */
  get pageAddress(): string | null {
    const { page } = this.#describe();
    return typeof page === "string" ? page : null;
  }

  get head(): Block | null {
    return this.#head;
  }

  get chainHealth(): ChainHealth {
    const { rpc, endpoints, describeStoreFailure, sending, clock, config } = this.#plan.deps;
    const { pollMs, rpcTimeoutMs } = config.timing;

    return {
      started: this.#started,
      healthyEndpoints: rpc.healthy,
      endpoints: endpoints.length,
      headAgeMs: clock.now() - this.#headAt,
      headMaxAgeMs: 3 * (rpcTimeoutMs + pollMs * 20) + this.#pauseMs,
      endpointFaults: rpc.faults,
      staleness: this.#progress.describe(),
      storeFailure: describeStoreFailure(),
      sendingFailure: sending.describe(),
    };
  }

  checks(): readonly HealthCheck[] {
    return this.#jobs.flatMap((job) => job.checks?.() ?? []);
  }

  status(): object {
    const { config, clock } = this.#plan.deps;
    const head = this.#head;
    const shown = redactConfig(config);
    const own = {
      name: config.name,
      uptimeMs: Math.round(clock.now() - this.#startedAt),
      rssBytes: process.memoryUsage.rss(),
      configHash: sha256(toUtf8Bytes(JSON.stringify(shown))),
      config: shown,
      head: head && { number: Number(head.number), timestamp: Number(head.timestamp) },
    };

    return this.#jobs.reduce<object>((status, job) => ({ ...status, ...job.status?.() }), own);
  }

  endRound(record: RoundRecord): void {
    for (const job of this.#jobs) job.onRound?.(record);
  }

  /** Ends every wait, closes what is open; resolves when nothing of the node is left. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #start(): Promise<void> {
    const { signal } = this.#stop;
    const { config, rpc, log } = this.#plan.deps;
    this.#server = await startStatusServer(config.http.listen, {
      checks: () => this.checks(),
      status: () => this.status(),
      metrics: () => this.#measure(),
      orders: () => this.running.orders,
    });
    for (const job of this.#jobs) await job.listen?.();

    await rpc.assertChain(signal);
    await refuseOldConfig(config, rpc, signal);
    const head = await rpc.head(signal);
    for (const job of this.#jobs) await job.start?.(head, signal);

    this.#noteHead(head);
    this.#started = true;
    this.#following = this.#follow();
    log.info({ event: "node.ready", http: this.httpAddress, ...this.#describe() }, "Node ready.");
  }

  async #close(): Promise<void> {
    const { rpc, store, log } = this.#plan.deps;
    this.#stop.abort();
    await Promise.all([
      ...this.#jobs.map(async (job) => job.close?.()),
      this.#following,
      this.#server?.close(),
    ]);

    rpc.close();
    await this.#plan.release?.();
    store.close();
    if (this.#started) log.info({ event: "node.stopped" }, "Node stopped.");
  }

  #describe(): Readonly<Record<string, unknown>> {
    return this.#jobs.reduce<Readonly<Record<string, unknown>>>(
      (fields, job) => ({ ...fields, ...job.describe?.() }),
      {},
    );
  }

  #measure(): Promise<string> {
    const { metrics } = this.#plan.deps;
    metrics.set("breakwater_resident_bytes", process.memoryUsage.rss());
    for (const job of this.#jobs) job.measure?.();

    return metrics.text();
  }

  #noteHead(head: Block): void {
    this.#head = head;
    this.#progress.note(head);
    this.#headAt = this.#plan.deps.clock.now();
  }

  async #follow(): Promise<void> {
    const { signal } = this.#stop;
    const { deps } = this.#plan;
    const onPoll = (): void => {
      this.#headAt = deps.clock.now();
    };

    const following = { ...deps, onPoll };
    const heads = deps.pace ? pollHeads(following, deps.pace, signal) : followHeads(following, signal);

    for await (const head of heads) {
      this.#noteHead(head);
      deps.heads.fire(head);
      for (const job of this.#jobs) {
        try {
          await job.onHead?.(head, signal);
        } catch (error) {
          if (signal.aborted) break;
          deps.log.error({ event: "head.failed", reason: messageOf(error) }, "A job has lost a head.");
        }
      }
    }
  }
}
