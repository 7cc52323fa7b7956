import { topicOf } from "../../chain/logs.ts";
import type { Receipt } from "../../chain/receipts.ts";
import { deleveragerAbi } from "../../lib/abi.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Logger } from "../../lib/logger.ts";
import type { Metrics } from "../../lib/metrics.ts";
import { tokenAbi } from "../../lib/token.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { readOptionalViews } from "../../chain/views.ts";
import type { Desk } from "./desk.ts";
import { findFailed, findRepaid } from "./executor.ts";
import type { Failures } from "./failures.ts";
import type { PackedOrder } from "./packing.ts";
import { isOnDeepest, listPlannedRoutes } from "./planner.ts";
import { amountInWords, valueInUsd } from "./reserves.ts";
import type { Stock } from "./reserves.ts";

/** What the keeper's transactions have come to since it was started. */
export interface Takings {
  readonly repayments: number;
  /** Transactions that were mined and reverted. */
  readonly reverted: number;
  /** What sales left over, at the prices of their time. Collateral that was bought and kept is not counted. */
  readonly gainUsd: number;
  readonly gasUsd: number;
}

/** A transaction as the keeper has sent it. */
export interface Sent {
  readonly desk: Desk;
  /** Empty for a creation or an approval. */
  readonly orders: readonly PackedOrder[];
}

/** The loans of the transactions that were mined. */
export interface Mined {
  readonly repaid: Hex[];
  /** Their orders failed or were skipped. */
  readonly missed: Hex[];
}

interface BookDeps {
  readonly log: Logger;
  readonly metrics: Metrics;
  readonly failures: Failures;
}

const DELEVERAGED = topicOf(deleveragerAbi, "Deleveraged");

/** Counts what the keeper's mined transactions brought and cost, and learns from the orders that repaid nothing. */
export class Bookkeeper {
  takings: Takings = { repayments: 0, reverted: 0, gainUsd: 0, gasUsd: 0 };
  readonly #deps: BookDeps;
  #mined: Mined | null = null;
  /** The orders of mined batches, until the chain has told whether a rival was first at the missed ones. */
  #unjudged: Record<keyof Mined, PackedOrder[]> = { repaid: [], missed: [] };

  constructor(deps: BookDeps) {
    this.#deps = deps;
  }

  /** The loans that were repaid since the last `takeMined`. */
  peekRepaid(): readonly Hex[] {
    return this.#mined?.repaid ?? [];
  }

  /** Null where no transaction was mined since the last call. */
  takeMined(): Mined | null {
    const mined = this.#mined;
    this.#mined = null;
    return mined;
  }

  book(receipt: Receipt, { desk, orders }: Sent, executor: Hex | null): void {
    const { log, metrics } = this.#deps;
    const { outcome, txHash, paidWei, logs } = receipt;
    const { repayments, reverted, gainUsd, gasUsd } = this.takings;
    const repaid = executor === null ? [] : findRepaid(logs, executor);

    if (outcome === "reverted") {
      metrics.count("breakwater_deleverager_total", { outcome: "reverted" });
      log.warn({ event: "deleverager.reverted", txHash }, "A transaction of the keeper reverted.");
    }

    let gainedUsd = 0;
    for (const { borrower, debt, gain } of repaid) {
      const stock = desk.stocks.find(({ asset }) => asset === debt);
      gainedUsd += stock !== undefined && gain > 0n ? valueInUsd(gain, stock) : 0;

      metrics.count("breakwater_deleverager_total", { outcome: "repaid" });
      const fields = {
        event: "deleverager.repaid",
        borrower,
        ...describeTrades(logs, borrower, desk.stocks),
        txHash,
      };
      log.info({ ...fields, gain: stock && amountInWords(gain, stock) }, "A part of a loan is repaid.");
    }

    for (const failure of executor === null ? [] : findFailed(logs, executor))
      log.warn({ event: "deleverager.undone", ...failure, txHash }, "A repayment failed in its block.");

    const borrowers = repaid.map(({ borrower }) => borrower);
    this.#noteOrders(orders, borrowers, receipt);
    this.takings = {
      repayments: repayments + repaid.length,
      reverted: reverted + (outcome === "reverted" ? 1 : 0),
      gainUsd: gainUsd + gainedUsd,
      gasUsd: gasUsd + Number(paidWei) * desk.cost.usdPerWei,
    };
  }

  /** Blames the routes and loans of the orders that missed (K9). A rival that was merely first is nobody's fault. */
  async judgeMisses(at: PinnedReader): Promise<void> {
    const { failures } = this.#deps;
    const { repaid, missed } = this.#unjudged;
    const views = missed.map(({ plan, order }) =>
      tokenAbi.at(plan.offer.debt.debtToken).balanceOf(order.borrower),
    );
    const owed = missed.length === 0 ? [] : await readOptionalViews(views, at);

    const failed = missed.filter(({ order }, index) => (owed[index] ?? order.minDebt) >= order.minDebt);
    const listAllRoutes = (orders: readonly PackedOrder[]) =>
      orders.flatMap(({ plan }) => listPlannedRoutes(plan));
    failures.noteRoutes(listAllRoutes(failed), listAllRoutes(repaid));

    const misses = failed
      .filter(({ plan }) => isOnDeepest(plan))
      .map(({ plan, order }) => ({ borrower: order.borrower, routes: listPlannedRoutes(plan) }));
    failures.noteMisses(misses, listAllRoutes(repaid));
    for (const { order } of repaid) failures.noteRepaid(order.borrower);
    this.#unjudged = { repaid: [], missed: [] };
  }

  #noteOrders(orders: readonly PackedOrder[], borrowers: readonly Hex[], { gasUsed }: Receipt): void {
    const repaid = orders.filter(({ order }) => borrowers.includes(order.borrower));
    const missed = orders.filter((order) => !repaid.includes(order));
    this.#unjudged.repaid.push(...repaid);
    this.#unjudged.missed.push(...missed);

    this.#mined ??= { repaid: [], missed: [] };
    this.#mined.repaid.push(...borrowers);
    this.#mined.missed.push(...missed.map(({ order }) => order.borrower));

    // A receipt tells only the sum, so the orders that succeeded are taken to have cost what they did in the simulation.
    const earnedGas = repaid.reduce((sum, order) => sum + order.gasUsed, 0);
    if (missed.length > 0) this.#deps.failures.noteLoss(Math.max(0, Number(gasUsed) - earnedGas));
  }
}

/** What the deleverager's events say was repaid and taken of one loan. */
function describeTrades(logs: Receipt["logs"], borrower: Hex, stocks: readonly Stock[]) {
  const describe = (amount: unknown, asset: unknown): string => {
    const stock = stocks.find((known) => known.asset === lowerHex(String(asset)));
    return stock === undefined
      ? `${String(amount)} of ${String(asset)}`
      : amountInWords(amount as bigint, stock);
  };

  const trades = logs
    .flatMap((log) => (log.topics[0] === DELEVERAGED ? (deleveragerAbi.parseLog(log) ?? []) : []))
    .filter(({ args }) => lowerHex(String(args["borrower"])) === borrower);
  return {
    repaid: trades.map(({ args }) => describe(args["repaid"], args["debt"])).join(", "),
    taken: trades.map(({ args }) => describe(args["taken"], args["collateral"])).join(", "),
  };
}
