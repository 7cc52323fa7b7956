import { LogCursor, UNSETTLED_BLOCKS } from "../../chain/log-cursor.ts";
import { topicOf } from "../../chain/logs.ts";
import type { RawLog } from "../../chain/logs.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { Abi } from "../../lib/calls.ts";
import type { Clock } from "../../lib/clock.ts";
import { messageOf } from "../../lib/errors.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Logger } from "../../lib/logger.ts";
import type { Metrics } from "../../lib/metrics.ts";
import { trueOf } from "../../lib/words.ts";
import { LEAST_SERIOUS_USD, measureFall } from "./backlog.ts";
import type { Moment } from "./readings.ts";
import type { Watchlist } from "./watchlist.ts";

interface LiquidationDeps {
  readonly rpc: Rpc;
  readonly clock: Pick<Clock, "now">;
  readonly log: Logger;
  readonly metrics: Metrics;
}

const liquidationAbi = new Abi([
  "event LiquidationCall(address indexed collateral, address indexed debt, address indexed user, uint256 debtToCover, uint256 seized, address liquidator, bool receiveAToken)",
]);
const LIQUIDATION = topicOf(liquidationAbi, "LiquidationCall");

/** How long the check tells of a liquidation, or of blocks whose liquidations could not be read. */
const TOLD_MS = 3_600_000;
/** Every look searches the new blocks while some loan has fallen this far from its trigger towards liquidation. */
const NEAR_FALL = 0.5;
/** It does so for so many blocks afterwards too, because the logs may trail the head. */
const NEAR_BLOCKS = 8n;
/** Otherwise they are searched this often, because a price can fall and come back between two looks. */
const CALM_MS = 60_000;
/** Blocks whose logs no endpoint gives are left out once there are so many, so that no look has to catch up for long. */
const MOST_UNREAD_BLOCKS = 16n * UNSETTLED_BLOCKS;

/** A loan with terms in the blocks that are still to be searched. */
interface WatchedLoan {
  /** The largest, because a liquidated loan may have none any more. */
  readonly debtUsd: number;
  /** The first block at which it had terms, and the first at which it had no terms or no debt any more. */
  readonly from: bigint;
  readonly until?: bigint;
}

/** Finds the loans that were liquidated although they had terms (K7). */
export class LiquidationWatch {
  /** Since the start, small loans too. */
  count = 0;
  readonly #deps: LiquidationDeps;
  #cursor: LogCursor | null = null;
  #block = 0n;
  #searchedAt = -Infinity;
  #nearUntil = -1n;
  readonly #loans = new Map<Hex, WatchedLoan>();
  /** By transaction and borrower, the block of each liquidation that was counted and may be read again. */
  readonly #counted = new Map<string, bigint>();
  /** Why the last search failed; null if it did not. */
  #failure: string | null = null;
  #recent: { readonly borrower: Hex; readonly at: number }[] = [];
  #unreadAt = -Infinity;

  constructor(deps: LiquidationDeps) {
    this.#deps = deps;
    // Prometheus sees no increase in a counter that first appears at 1.
    deps.metrics.count("breakwater_deleverager_total", { outcome: "liquidated" }, 0);
  }

  /** Takes the loans that the watchlist has just read. */
  noteDebts({ debtsUsd }: Watchlist): void {
    const present = new Map(debtsUsd);
    for (const [borrower, loan] of this.#loans)
      if (!present.has(borrower)) this.#loans.set(borrower, { until: this.#block, ...loan });

    for (const [borrower, debtUsd] of present) {
      const { from = this.#block, debtUsd: beforeUsd = 0 } = this.#loans.get(borrower) ?? {};
      this.#loans.set(borrower, { debtUsd: Math.max(debtUsd, beforeUsd), from });
    }
  }

  /** Call it before the watchlist reads the block, because a liquidated loan may be healthy again. */
  async search(block: bigint, moment: Moment, watchlist: Watchlist): Promise<void> {
    const { clock } = this.#deps;
    const isNear = watchlist
      .estimateDue(moment)
      .some((loan) => loan.debtUsd >= LEAST_SERIOUS_USD && measureFall(loan) >= NEAR_FALL);
    if (isNear) this.#nearUntil = block + NEAR_BLOCKS;

    const lastBlock = this.#block;
    this.#block = block;
    if (this.#cursor === null || this.#cursor.next > block + 1n || this.#loans.size === 0) {
      this.#cursor = new LogCursor(block + 1n);
      this.#searchedAt = clock.now();
      return;
    }

    const isTime = isNear || lastBlock < this.#nearUntil || clock.now() - this.#searchedAt >= CALM_MS;
    if (!isTime) return;

    this.#searchedAt = clock.now();
    await this.#read(this.#cursor, block, moment);
    this.#forget(this.#cursor.next);
  }

  async #read(cursor: LogCursor, block: bigint, { served, at }: Moment): Promise<void> {
    const { rpc, clock, log } = this.#deps;
    const query = { address: served.pool, topics: [LIQUIDATION] };

    try {
      for await (const { settled, unsettled } of cursor.read(rpc, query, block, at.signal))
        for (const liquidation of [...settled, ...unsettled]) this.#note(liquidation);
      this.#failure = null;
    } catch (error) {
      // An endpoint that refuses logs must not stop the repayments. The next search reads the same blocks again.
      this.#failure = messageOf(error);
      log.warn(
        { event: "deleverager.unread", reason: this.#failure },
        "The pool's liquidations are unknown.",
      );
      if (block - cursor.next < MOST_UNREAD_BLOCKS) return;

      this.#unreadAt = clock.now();
      this.#cursor = LogCursor.after(block);
    }
  }

  /** Drops what concerns only blocks that are not read again. */
  #forget(next: bigint): void {
    for (const [key, block] of this.#counted) if (block < next) this.#counted.delete(key);
    for (const [borrower, { until = next }] of this.#loans) if (until < next) this.#loans.delete(borrower);
  }

  describe(): string[] {
    const now = this.#deps.clock.now();
    this.#recent = this.#recent.filter(({ at }) => now - at < TOLD_MS);
    const borrowers = [...new Set(this.#recent.map(({ borrower }) => borrower))];

    return trueOf([
      borrowers.length > 0 &&
        `Loans that were liquidated under terms in the last hour: ${borrowers.length}, the last that of ${borrowers.at(-1) ?? ""}.`,
      (this.#failure !== null || now - this.#unreadAt < TOLD_MS) &&
        `The pool's logs could not be read in the last hour, so liquidations may have been missed: check "chain.rpcUrls".`,
    ]);
  }

  #note({ topics, transactionHash, blockNumber }: RawLog): void {
    const { clock, log, metrics } = this.#deps;
    const borrower = lowerHex(`0x${(topics[3] ?? "").slice(-40)}`);
    const loan = this.#loans.get(borrower);
    const block = BigInt(blockNumber);
    const key = `${transactionHash} ${borrower}`;
    const hadTerms = loan !== undefined && block > loan.from && block <= (loan.until ?? block);
    if (!hadTerms || this.#counted.has(key)) return;

    const { debtUsd } = loan;
    this.#counted.set(key, block);
    this.count += 1;
    log.warn({ event: "deleverager.liquidated", borrower }, "A loan under terms was liquidated.");
    if (debtUsd < LEAST_SERIOUS_USD) return;

    this.#recent.push({ borrower, at: clock.now() });
    metrics.count("breakwater_deleverager_total", { outcome: "liquidated" });
  }
}
