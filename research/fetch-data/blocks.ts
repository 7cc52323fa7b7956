import { FetchDataError } from "./errors.ts";
import type { Block, Rpc } from "./rpc.ts";

/** Guesses on the line between two known blocks; the block time may have changed there, so that later ones halve. */
const GUESSES = 8;

/** The last block at or before a moment, found between the nearest blocks that are known. */
export class BlockFinder {
  readonly #rpc: Rpc;
  /** In order. */
  readonly #known: Block[] = [];

  constructor(rpc: Rpc) {
    this.#rpc = rpc;
  }

  /** Throws FetchDataError where the chain is not there yet. */
  async at(moment: number): Promise<Block> {
    const isAfter = ({ timestamp }: Block): boolean => timestamp > moment;
    let high = this.#known.find(isAfter) ?? (await this.#ask("latest"));
    if (!isAfter(high)) {
      const message = `The node's newest block is of ${high.timestamp}, before ${moment}: wait until it is synchronised`;
      throw new FetchDataError("FETCH_BAD_ANSWER", message);
    }
    let low = this.#known.findLast((block) => !isAfter(block)) ?? (await this.#ask(1));
    if (isAfter(low)) {
      const message = `The chain has no block before ${moment}: name a later --from`;
      throw new FetchDataError("FETCH_BAD_ANSWER", message);
    }
    for (let guess = 0; high.number - low.number > 1; guess++) {
      const line = (moment - low.timestamp) / (high.timestamp - low.timestamp);
      const share = guess < GUESSES ? line : 0.5;
      const between = low.number + Math.round(share * (high.number - low.number));
      const asked = await this.#ask(Math.min(high.number - 1, Math.max(low.number + 1, between)));
      if (isAfter(asked)) high = asked;
      else low = asked;
    }
    return low;
  }

  async #ask(number: number | "latest"): Promise<Block> {
    const block = await this.#rpc.block(number);
    const place = this.#known.findIndex((known) => known.number >= block.number);
    this.#known.splice(place < 0 ? this.#known.length : place, 0, block);
    return block;
  }
}
