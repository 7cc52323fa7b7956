import type { Clock } from "../lib/clock.ts";
import type { Block } from "./chain-reader.ts";

/** Hardhat's and geth's development chains, whose time need not be the machine's. */
export const LOCAL_CHAINS: ReadonlySet<number> = new Set([31_337, 1_337]);
/** Endpoints that stand at different blocks may take turns, so a head is new only if it is none of the last ones. */
const KEPT_HASHES = 64;

/** Five of Ethereum's blocks. */
const STALL_MS = 60_000;

interface ProgressDeps {
  readonly chainId: number;
  readonly clock: Pick<Clock, "now">;
  /** The machine's time in unix seconds. */
  readonly readTime: () => number;
  readonly stallMs?: number | undefined;
  /** For so long the node may not have asked for a block. */
  readonly pauseMs?: number;
}

/** Tells whether the heads that a node follows keep up with time. That an endpoint answers says nothing about it. */
export class Progress {
  readonly #deps: ProgressDeps;
  #hashes: readonly string[] = [];
  #head: Block | null = null;
  #movedAt = 0;
  /** The least that the node's clock has been ahead of a head's time: its offset while the node was up to date. */
  #leastOffsetMs = Infinity;

  constructor(deps: ProgressDeps) {
    this.#deps = deps;
  }

  note(head: Block): void {
    if (this.#hashes.includes(head.hash)) return;

    this.#hashes = [...this.#hashes, head.hash].slice(-KEPT_HASHES);
    this.#movedAt = this.#deps.clock.now();
    // Time goes back where a development chain is reset, or where the head before was a lie.
    const isReset = this.#head !== null && this.#head.timestamp - head.timestamp > 3_600n;
    this.#leastOffsetMs = Math.min(isReset ? Infinity : this.#leastOffsetMs, this.#measureOffsetMs(head));
    this.#head = head;
  }

  /** Why the node's view of the chain is stale, with what to do about it; false where it is fresh. */
  describe(): string | false {
    const { chainId, clock, readTime, stallMs = STALL_MS, pauseMs = 0 } = this.#deps;
    const head = this.#head;
    if (head === null) return false;

    const stillMs = clock.now() - this.#movedAt;
    if (stillMs > stallMs + pauseMs)
      return `No block has followed block ${head.number} for ${Math.round(stillMs / 1_000)} seconds: the chain has halted, or the endpoints have stalled. Check "chain.rpcUrls", and add an endpoint of another provider.`;

    const lagMs = LOCAL_CHAINS.has(chainId)
      ? this.#measureOffsetMs(head) - this.#leastOffsetMs
      : 1_000 * (readTime() - Number(head.timestamp));
    return (
      lagMs > 2 * stallMs + pauseMs &&
      `The newest block, ${head.number}, is ${Math.round(lagMs / 1_000)} seconds old: the endpoints trail the chain, or this machine's clock is wrong. Check both, and add an endpoint of another provider to "chain.rpcUrls".`
    );
  }

  #measureOffsetMs({ timestamp }: Block): number {
    return this.#deps.clock.now() - 1_000 * Number(timestamp);
  }
}
