import { ChainError } from "../../chain/errors.ts";
import type { Rpc } from "../../chain/rpc.ts";
import type { Clock } from "../../lib/clock.ts";
import { messageOf } from "../../lib/errors.ts";
import type { Logger } from "../../lib/logger.ts";
import type { Metrics } from "../../lib/metrics.ts";
import type { Block, PinnedReader } from "../../chain/chain-reader.ts";
import type { Problem } from "./service.ts";

/** One look may fail. So many in a row are told. */
const BLIND_AFTER = 3;
/** A look is old after this time, unless the chain has at most one newer block. */
const OLD_MS = 120_000;

/** Refusals that the next look would meet again. */
const REFUSALS: Partial<Record<ChainError["code"], Problem["stoppage"]>> = {
  NO_GAS_MONEY: "NoGasMoney",
  OVER_FEE_CAP: "FeeCap",
  TIP_LIMIT: "TipLimit",
};

interface LookDeps {
  readonly clock: Pick<Clock, "now">;
  readonly log: Logger;
  readonly metrics: Metrics;
}

type BlockTime = Pick<Block, "number" | "timestamp">;

/** Null where the endpoint does not know the reader's block. */
export async function readBlockOf({ blockHash, signal }: PinnedReader, rpc: Rpc): Promise<BlockTime | null> {
  const answer = await rpc.send("eth_getBlockByHash", [blockHash, false], signal, null);
  const block = answer as Readonly<Record<keyof BlockTime, string>> | null;
  return block && { number: BigInt(block.number), timestamp: BigInt(block.timestamp) };
}

/** Whether a keeper's looks succeed, and keep up with the chain. */
export class LookRecord {
  /** The last look's block. */
  seen: Block | null = null;
  /** Why looks end early; null when they do not. */
  failure: Problem | null = null;
  readonly #deps: LookDeps;
  #endedAt = -Infinity;
  #startedAt: number | null = null;
  #failures = 0;

  constructor(deps: LookDeps) {
    this.#deps = deps;
  }

  get isHanging(): boolean {
    return this.#startedAt !== null && this.#deps.clock.now() - this.#startedAt >= OLD_MS;
  }

  /** Whether the last look is too old to say anything of this block, by the node's clock or by the chain's. */
  isBehind(block: BlockTime): boolean {
    if (this.seen === null || block.number <= this.seen.number + 1n) return false;

    const chainMs = 1_000 * Number(block.timestamp - this.seen.timestamp);
    return Math.max(chainMs, this.#deps.clock.now() - this.#endedAt) >= OLD_MS;
  }

  noteStart(): void {
    this.#startedAt = this.#deps.clock.now();
  }

  noteSuccess(): void {
    this.#noteEnd();
    this.#failures = 0;
    this.failure = null;
  }

  noteFailure(error: unknown): void {
    const { log, metrics } = this.#deps;
    const reason = messageOf(error);
    this.#noteEnd();
    metrics.count("breakwater_deleverager_total", { outcome: "look-failed" });
    log.debug(
      { event: "deleverager.missed", block: this.seen && Number(this.seen.number), reason },
      "A look has failed.",
    );

    const refusal = error instanceof ChainError ? REFUSALS[error.code] : undefined;
    const isPassing = error instanceof ChainError && refusal === undefined;
    if (++this.#failures < BLIND_AFTER && isPassing) return;

    if (this.failure === null) log.warn({ event: "deleverager.failed", reason }, "The keeper cannot work.");
    this.failure = { stoppage: refusal ?? "Failing", sentence: reason };
  }

  #noteEnd(): void {
    this.#startedAt = null;
    this.#endedAt = this.#deps.clock.now();
  }
}
