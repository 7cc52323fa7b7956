// Jobs keep the addresses with which they start, so a node follows a replacement by starting all its jobs again.
import { setTimeout as delay } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { pinnedAt } from "../chain/chain-reader.ts";
import type { Block } from "../chain/chain-reader.ts";
import type { NodeConfig } from "../config.ts";
import { messageOf } from "../lib/errors.ts";
import type { HealthCheck } from "../lib/http-server.ts";
import type { Logger } from "../lib/logger.ts";
import { toChecks } from "./chain-health.ts";
import type { ChainDeps } from "./chain-parts.ts";
import type { NodeJob, OpenJob } from "./jobs.ts";
import type { RunningNode } from "./running-node.ts";
import { applySuccessors, listReplaceable, readSuccessors } from "./successors.ts";
import type { Successors } from "./successors.ts";

/** By the blocks' time. */
const READ_EVERY_SECONDS = 36n;
const RETRY_MS = 5_000;

export type StartedNode = Pick<RunningNode, "close">;

/** Asks for a restart when the contracts in force are not those with which the node runs. */
class SuccessorWatch<Named extends NodeConfig> implements NodeJob {
  readonly #deps: ChainDeps;
  readonly #named: Named;
  readonly #restart: (config: Named, log: Logger) => void;
  #successors: Successors = new Map();
  #nextReadAt = 0n;
  #reading: Promise<void> | null = null;
  #isOutdated = false;

  constructor(deps: ChainDeps, named: Named, restart: (config: Named, log: Logger) => void) {
    this.#deps = deps;
    this.#named = named;
    this.#restart = restart;
  }

  start(head: Block, signal: AbortSignal): Promise<void> {
    return this.#read(head, signal);
  }

  onHead(head: Block, signal: AbortSignal): void {
    if (this.#isOutdated || head.timestamp < this.#nextReadAt) return;

    this.#reading ??= this.#read(head, signal).finally(() => {
      this.#reading = null;
    });
  }

  checks(): readonly HealthCheck[] {
    const { deleverager } = this.#named;
    if (deleverager === undefined || this.#deps.keeperKey === undefined) return [];

    const successor = this.#successors.get(deleverager.address);
    return toChecks({
      successor:
        successor !== undefined &&
        `The deleverager was replaced by ${successor}: review that contract, and name it in "deleverager.address" or in --deleverager.`,
    });
  }

  async close(): Promise<void> {
    await this.#reading;
  }

  async #read(head: Block, signal: AbortSignal): Promise<void> {
    const { rpc, log, config, keeperKey } = this.#deps;
    try {
      // Always from node.json's own addresses, so that the node also follows a reorganisation back.
      this.#successors = await readSuccessors(
        this.#named,
        pinnedAt({ rpc, contracts: config.chain, signal }, head),
      );
    } catch (error) {
      const about = { event: "successors.unread", reason: messageOf(error) };
      if (!signal.aborted) log.warn(about, "Replacements could not be read; the next block tries again.");
      return;
    }

    this.#nextReadAt = head.timestamp + READ_EVERY_SECONDS;
    const current = applySuccessors(this.#named, this.#successors, keeperKey !== undefined);
    this.#isOutdated = !isDeepStrictEqual(listReplaceable(current), listReplaceable(config));
    if (!this.#isOutdated) return;

    const about = { event: "successors.found", successors: Object.fromEntries(this.#successors) };
    log.info(about, "The DAO has replaced a contract, so the jobs start again.");
    this.#restart(current, log);
  }
}

/** Starts a node with one more job, and starts it again whenever the DAO replaces one of its contracts. */
export async function startFollowing<Named extends NodeConfig>(
  named: Named,
  start: (config: Named, openWatch: OpenJob<ChainDeps>) => Promise<StartedNode>,
): Promise<StartedNode> {
  const stop = new AbortController();
  let running: Promise<StartedNode | null>;

  const openWatch: OpenJob<ChainDeps> = (deps) =>
    listReplaceable(named).length === 0
      ? null
      : new SuccessorWatch(deps, named, (config, log) => {
          running = running.then((node) => startAgain(node, config, log));
        });

  /** The node has run with this node.json, so a failure is taken to be a passing one. */
  async function startAgain(
    node: StartedNode | null,
    config: Named,
    log: Logger,
  ): Promise<StartedNode | null> {
    await node?.close();

    while (!stop.signal.aborted) {
      try {
        return await start(config, openWatch);
      } catch (error) {
        log.error(
          { event: "successors.failed", reason: messageOf(error) },
          "The jobs did not start; trying again.",
        );
        await delay(RETRY_MS);
      }
    }

    return null;
  }

  running = start(named, openWatch);
  await running;

  return {
    close: async () => {
      stop.abort();
      await (await running)?.close();
    },
  };
}
