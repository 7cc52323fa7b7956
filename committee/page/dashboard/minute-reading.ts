import { setTimeout as delay } from "node:timers/promises";
import type { Block } from "../../chain/chain-reader.ts";
import { withSignals } from "../../lib/signals.ts";
import type { Reading } from "./types.ts";

const MINUTE_S = 60;
/** An answer waits no longer for a reading, which then goes on in the background. */
const PATIENCE_MS = 2_000;
/** A long reading ends when nobody has asked for so long. The next one goes on from what it has stored. */
const UNVISITED_MS = 120_000;

/** Figures that cost too much for every block. They are read once a minute, however many visitors ask. */
export class MinuteReading<Figures> {
  readonly #clock: { now(): number };
  readonly #onFailure: (error: unknown) => void;
  readonly #read: (block: Block, signal: AbortSignal) => Promise<Figures>;
  readonly #stop = new AbortController();
  #known: Reading<Figures> = { last: null, hasFailed: false };
  #attempt: { readonly block: Block; readonly startedAtMs: number; readonly wait: Promise<void> } | null =
    null;
  #running: Promise<void> | null = null;
  #unvisitedTimer: NodeJS.Timeout | undefined;

  constructor(
    clock: { now(): number },
    onFailure: (error: unknown) => void,
    read: (block: Block, signal: AbortSignal) => Promise<Figures>,
  ) {
    this.#clock = clock;
    this.#onFailure = onFailure;
    this.#read = read;
  }

  /** Of the latest attempt, which may still be running. */
  get blockNumber(): bigint {
    return this.#attempt?.block.number ?? 0n;
  }

  /** @param notBefore A reading of an older block is due at once, so that two readings keep in step. */
  async ask(head: Block, notBefore = 0n): Promise<Reading<Figures>> {
    this.#unvisitedTimer?.refresh();

    if (this.#isDue(head, notBefore)) {
      this.#running = this.#update(head).finally(() => (this.#running = null));

      const wait = Promise.race([this.#running, delay(PATIENCE_MS, undefined, { ref: false })]);
      this.#attempt = { block: head, startedAtMs: this.#clock.now(), wait };
    }

    await this.#attempt?.wait;
    return this.#known;
  }

  /** Resolves when nothing will touch the store or an endpoint any more. */
  async close(): Promise<void> {
    this.#stop.abort();
    await this.#running;
  }

  /** A test chain's clock can jump or stand still, so a minute of either clock counts. */
  #isDue(head: Block, notBefore: bigint): boolean {
    if (this.#running !== null || this.#stop.signal.aborted) return false;
    if (this.#attempt === null) return true;

    const { block, startedAtMs } = this.#attempt;
    if (block.number < notBefore && notBefore <= head.number) return true;

    return (
      head.timestamp - block.timestamp >= MINUTE_S || this.#clock.now() - startedAtMs >= MINUTE_S * 1_000
    );
  }

  async #update(block: Block): Promise<void> {
    const unvisited = new AbortController();
    this.#unvisitedTimer = setTimeout(() => {
      unvisited.abort();
    }, UNVISITED_MS).unref();

    try {
      const figures = await withSignals([this.#stop.signal, unvisited.signal], (signal) =>
        this.#read(block, signal),
      );
      this.#known = {
        last: { ...figures, block: Number(block.number), time: Number(block.timestamp) },
        hasFailed: false,
      };
    } catch (error) {
      if (this.#stop.signal.aborted || unvisited.signal.aborted) return;

      this.#known = { ...this.#known, hasFailed: true };
      this.#onFailure(error);
    } finally {
      clearTimeout(this.#unvisitedTimer);
    }
  }
}
