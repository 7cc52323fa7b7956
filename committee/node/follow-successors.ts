// Jobs keep the addresses with which they start, so a node follows a replacement, or a change of its committee, by
// starting all its jobs again.
import { setTimeout as delay } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { pinnedAt } from "../chain/chain-reader.ts";
import type { Block, PinnedReader } from "../chain/chain-reader.ts";
import type { Member } from "../chain/roster.ts";
import type { NodeConfig } from "../config.ts";
import { messageOf } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import type { HealthCheck } from "../lib/http-server.ts";
import type { Logger } from "../lib/logger.ts";
import { toChecks } from "./chain-health.ts";
import type { ChainDeps } from "./chain-parts.ts";
import type { NodeJob, OpenJob } from "./jobs.ts";
import type { RunningNode } from "./running-node.ts";
import { applySeats, followMembers, isWaiting } from "./seats.ts";
import type { FoundSeats } from "./seats.ts";
import { applySuccessors, listReplaceable, readSuccessors } from "./successors.ts";
import type { Successors } from "./successors.ts";
import { startWaitingNode } from "./waiting.ts";

/** By the blocks' time. */
const READ_EVERY_SECONDS = 36n;
const RETRY_MS = 5_000;

export type StartedNode = Pick<RunningNode, "close">;

/** Of a member that finds its seat by itself. */
interface Seeker {
  readonly signer: Hex;
  readonly readMembers: (at: PinnedReader) => Promise<readonly Member[]>;
  /** Set until it first has a seat. One that loses its seat goes on running, and its check `membership` fails. */
  isWaiting: boolean;
}

/** What a restart must bring up to date. */
const describeRun = (config: NodeConfig): unknown[] => [
  listReplaceable(config),
  "member" in config && [
    config.member,
    config.transport.peers.map(({ member, address, publicKey }) => [member, address, publicKey]),
  ],
];

/** Asks for a restart when the contracts and seats in force are not those with which the node runs. */
class SuccessorWatch<Named extends NodeConfig> implements NodeJob {
  readonly #deps: ChainDeps;
  readonly #named: Named;
  readonly #seeker: Seeker | undefined;
  readonly #restart: (config: Named, log: Logger) => void;
  #successors: Successors = new Map();
  #nextReadAt = 0n;
  #reading: Promise<void> | null = null;
  #isOutdated = false;

  constructor(
    deps: ChainDeps,
    named: Named,
    seeker: Seeker | undefined,
    restart: (config: Named, log: Logger) => void,
  ) {
    this.#deps = deps;
    this.#named = named;
    this.#seeker = seeker;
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
    const seeker = this.#seeker;
    const at = pinnedAt({ rpc, contracts: config.chain, signal }, head);
    let members: readonly Member[] | undefined;

    try {
      // Always from node.json's own addresses, so that the node also follows a reorganisation back.
      [this.#successors, members] = await Promise.all([
        readSuccessors(this.#named, at),
        seeker?.readMembers(at),
      ]);
    } catch (error) {
      const about = { event: "successors.unread", reason: messageOf(error) };
      if (!signal.aborted) log.warn(about, "Replacements could not be read; the next block tries again.");
      return;
    }

    const hasNoSeat = seeker !== undefined && isWaiting(this.#named, members ?? [], seeker.signer);
    if (seeker?.isWaiting === true && hasNoSeat) return;

    this.#nextReadAt = head.timestamp + READ_EVERY_SECONDS;
    const followed = applySuccessors(this.#named, this.#successors, keeperKey !== undefined);
    const current = seeker && members ? applySeats(followed, members, seeker.signer) : followed;
    this.#isOutdated =
      seeker?.isWaiting === true || !isDeepStrictEqual(describeRun(current), describeRun(config));
    if (!this.#isOutdated) return;

    if (seeker?.isWaiting === true) {
      seeker.isWaiting = false;
      log.info({ event: "seat.taken" }, "This node has its seat.");
    } else if (isDeepStrictEqual(listReplaceable(current), listReplaceable(config))) {
      log.info({ event: "seats.changed" }, "The DAO has changed the committee, so the jobs start again.");
    } else {
      const about = { event: "successors.found", successors: Object.fromEntries(this.#successors) };
      log.info(about, "The DAO has replaced a contract, so the jobs start again.");
    }
    this.#restart(current, log);
  }
}

/** Starts a node with one more job, and starts it again whenever the DAO replaces one of its contracts or peers. */
export async function startFollowing<Named extends NodeConfig>(
  named: Named,
  start: (config: Named, openWatch: OpenJob<ChainDeps>) => Promise<StartedNode>,
  seats?: FoundSeats,
): Promise<StartedNode> {
  const stop = new AbortController();
  const first = seats ? applySeats(named, seats.members, seats.signer) : named;
  const seeker = seats && {
    signer: seats.signer,
    readMembers: followMembers(seats.committee),
    isWaiting: isWaiting(named, seats.members, seats.signer),
  };
  let running: Promise<StartedNode | null>;

  const openWatch: OpenJob<ChainDeps> = (deps) =>
    listReplaceable(named).length === 0 && seeker === undefined
      ? null
      : new SuccessorWatch(deps, named, seeker, (config, log) => {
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

  running = seeker?.isWaiting === true ? startWaitingNode(first, openWatch) : start(first, openWatch);
  await running;

  return {
    close: async () => {
      stop.abort();
      await (await running)?.close();
    },
  };
}
