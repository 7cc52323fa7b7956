import { readAllLogs, topicOf } from "../chain/logs.ts";
import type { Rpc } from "../chain/rpc.ts";
import { Abi } from "../lib/calls.ts";
import type { Clock } from "../lib/clock.ts";
import { messageOf } from "../lib/errors.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { Logger } from "../lib/logger.ts";
import type { Metrics } from "../lib/metrics.ts";
import { trueOf } from "../lib/words.ts";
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
/** Otherwise they are searched this often, because a price can fall and come back between two looks. */
const CALM_MS = 60_000;

/** Finds the loans that were liquidated although they had terms (K7). */
export class LiquidationWatch {
  /** Since the start, small loans too. */
  count = 0;
  readonly #deps: LiquidationDeps;
  #searchedTo: bigint | null = null;
  #searchedAt = -Infinity;
  #wasNear = false;
  /** The largest debt that each loan had since the last search, because a liquidated loan may have none any more. */
  #debtsUsd = new Map<Hex, number>();
  #recent: { readonly borrower: Hex; readonly at: number }[] = [];
  #unreadAt = -Infinity;

  constructor(deps: LiquidationDeps) {
    this.#deps = deps;
    // Prometheus sees no increase in a counter that first appears at 1.
    deps.metrics.count("breakwater_deleverager_total", { outcome: "liquidated" }, 0);
  }

  /** Takes the loans that the watchlist has just read. */
  noteDebts({ debtsUsd }: Watchlist): void {
    for (const [borrower, debtUsd] of debtsUsd)
      this.#debtsUsd.set(borrower, Math.max(debtUsd, this.#debtsUsd.get(borrower) ?? 0));
  }

  /** Call it before the watchlist reads the block, because a liquidated loan may be healthy again. */
  async search(block: bigint, moment: Moment, watchlist: Watchlist): Promise<void> {
    const { rpc, clock, log } = this.#deps;
    const isNear = watchlist
      .estimateDue(moment)
      .some((loan) => loan.debtUsd >= LEAST_SERIOUS_USD && measureFall(loan) >= NEAR_FALL);
    const isTime = isNear || this.#wasNear || clock.now() - this.#searchedAt >= CALM_MS;
    this.#wasNear = isNear;
    if (!isTime && this.#debtsUsd.size > 0) return;

    const from = (this.#searchedTo ?? block) + 1n;
    const debtsUsd = this.#debtsUsd;
    this.#debtsUsd = new Map();
    this.#searchedTo = block;
    this.#searchedAt = clock.now();
    if (debtsUsd.size === 0 || from > block) return;

    try {
      const query = { address: moment.served.pool, topics: [LIQUIDATION] };
      const logs = await readAllLogs(rpc, query, from, block, moment.at.signal);
      for (const borrower of new Set(logs.map(({ topics }) => lowerHex(`0x${(topics[3] ?? "").slice(-40)}`))))
        this.#note(borrower, debtsUsd.get(borrower) ?? null);
    } catch (error) {
      // An endpoint that refuses logs must not stop the repayments.
      this.#unreadAt = clock.now();
      log.warn(
        { event: "deleverager.unread", reason: messageOf(error) },
        "The pool's liquidations are unknown.",
      );
    }
  }

  describe(): string[] {
    const now = this.#deps.clock.now();
    this.#recent = this.#recent.filter(({ at }) => now - at < TOLD_MS);
    const borrowers = [...new Set(this.#recent.map(({ borrower }) => borrower))];

    return trueOf([
      borrowers.length > 0 &&
        `Loans that were liquidated under terms in the last hour: ${borrowers.length}, the last that of ${borrowers.at(-1) ?? ""}.`,
      now - this.#unreadAt < TOLD_MS &&
        `The pool's logs could not be read in the last hour, so liquidations may have been missed: check "chain.rpcUrls".`,
    ]);
  }

  /** @param debtUsd null for a loan without terms */
  #note(borrower: Hex, debtUsd: number | null): void {
    const { clock, log, metrics } = this.#deps;
    if (debtUsd === null) return;

    this.count += 1;
    log.warn({ event: "deleverager.liquidated", borrower }, "A loan under terms was liquidated.");
    if (debtUsd < LEAST_SERIOUS_USD) return;

    this.#recent.push({ borrower, at: clock.now() });
    metrics.count("breakwater_deleverager_total", { outcome: "liquidated" });
  }
}
