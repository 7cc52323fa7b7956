import { MaxUint256 } from "ethers";
import { topicOf } from "../chain/logs.ts";
import { findReceipt } from "../chain/receipts.ts";
import type { Receipt } from "../chain/receipts.ts";
import type { Rpc } from "../chain/rpc.ts";
import { sendAndWait } from "../chain/send.ts";
import type { Outgoing, SendDeps } from "../chain/send.ts";
import { deleveragerAbi } from "../lib/abi.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { Logger } from "../lib/logger.ts";
import type { Metrics } from "../lib/metrics.ts";
import { tokenAbi } from "../lib/token.ts";
import { buildBatch, planBatch } from "./batch.ts";
import type { Desk } from "./desk.ts";
import { callRepayLoans, encodeCreation, findExecutor, findFailed, findRepaid } from "./executor.ts";
import type { Plan } from "./planner.ts";
import { amountInWords, unitsForUsd, valueInUsd } from "./reserves.ts";
import type { Stock } from "./reserves.ts";
import type { Survey } from "./survey.ts";
import type { Moment } from "./readings.ts";

export interface SenderDeps extends SendDeps {
  readonly rpc: Rpc;
  readonly log: Logger;
  readonly metrics: Metrics;
  readonly dryRun: boolean;
}

/** What the keeper's transactions have come to since it was started. */
export interface Takings {
  readonly repayments: number;
  /** Transactions that were mined and reverted. */
  readonly reverted: number;
  /** What sales left over, at the prices of their time. Collateral that was bought and kept is not counted. */
  readonly gainUsd: number;
  readonly gasUsd: number;
}

/** Versions of a waiting transaction whose receipts a look asks for. */
const HASHES_ASKED = 2;
const DELEVERAGED = topicOf(deleveragerAbi, "Deleveraged");

/** Sends the keeper's transactions, each in place of the one that still waits (K2), and counts what they bring. */
export class Sender {
  takings: Takings = { repayments: 0, reverted: 0, gainUsd: 0, gasUsd: 0 };
  /** Null until it is found or created. */
  executor: Hex | null = null;
  readonly #deps: SenderDeps;
  #waiting: { readonly hashes: readonly Hex[]; readonly desk: Desk } | null = null;
  #mined: Hex[] | null = null;
  #hasSearched = false;

  constructor(deps: SenderDeps) {
    this.#deps = deps;
  }

  /** The loans that were repaid since the last `takeMined`. */
  peekMined(): readonly Hex[] {
    return this.#mined ?? [];
  }

  /** The loans that were repaid since the last call; null where no transaction was mined. */
  takeMined(): readonly Hex[] | null {
    const mined = this.#mined;
    this.#mined = null;
    return mined;
  }

  /** Books a transaction that was mined after the wait for it had ended. */
  async settle(signal: AbortSignal): Promise<void> {
    if (this.#waiting === null) return;

    const { hashes, desk } = this.#waiting;
    const receipt = await findReceipt(hashes.slice(-HASHES_ASKED), this.#deps.rpc, signal);
    if (receipt !== null) this.#book(receipt, desk);
  }

  /** Nothing is left to send. What waits still is harmless, and the next transaction replaces it. */
  giveUp(): void {
    this.#waiting = null;
  }

  /** Looks for an executor that this account has created before. */
  async search({ served, at }: Moment): Promise<void> {
    if (this.executor !== null || this.#hasSearched) return;

    this.executor = await findExecutor(this.#deps.wallet.address, served, this.#deps.rpc, at);
    this.#hasSearched = true;
  }

  /** Resolves with whether it was mined. */
  async createExecutor(desk: Desk): Promise<boolean> {
    this.#hasSearched = false;
    return this.#prepare(null, encodeCreation(desk.served), desk);
  }

  /**
   * Sends the batch of a survey, or first an approval that the batch needs. Resolves with `approval` only once that is mined.
   * Loans whose repayment fails in the simulation are added to the survey's holdups.
   */
  async repay(survey: Survey, desk: Desk): Promise<"approval" | "batch" | null> {
    const { rpc, wallet, log, dryRun } = this.#deps;
    const { executor } = this;
    const plans = planBatch(survey, desk);
    for (const plan of dryRun ? plans : [])
      log.info({ event: "deleverager.skipped", ...describePlan(plan) }, "A dry run: the loan is not repaid.");
    if (executor === null || dryRun) return null;

    const unapproved = plans.find(lacksApproval)?.offer.debt;
    if (unapproved !== undefined)
      return (await this.#approve(unapproved, executor, desk)) ? "approval" : null;

    const batch = await buildBatch(survey, desk, { account: wallet.address, executor }, rpc);
    this.#tellRefusals(survey);
    if (batch === null) {
      this.giveUp();
      return null;
    }

    const { data } = callRepayLoans(executor, batch.orders);
    await this.#send({ to: executor, data, gas: batch.gasLimit, mostWeiPerGas: batch.mostWeiPerGas }, desk);
    return "batch";
  }

  #tellRefusals({ holdups }: Survey): void {
    const { log, metrics } = this.#deps;
    for (const [about, { reason, names }] of holdups) {
      if (reason !== "Failed") continue;

      metrics.count("breakwater_deleverager_total", { outcome: "refused" });
      log.warn(
        { event: "deleverager.refused", about, reason: names.join() },
        "A call of the keeper was refused.",
      );
    }
  }

  /** Only the keeper's own orders can spend the allowance. USDT takes a new one only in place of none. */
  #approve({ asset, allowance }: Stock, executor: Hex, desk: Desk): Promise<boolean> {
    const { data } = tokenAbi.at(asset).approve(executor, allowance === 0n ? MaxUint256 : 0n);
    return this.#prepare(asset, data, desk);
  }

  async #prepare(to: Hex | null, data: Hex, desk: Desk): Promise<boolean> {
    const { rpc, wallet } = this.#deps;
    const call = { from: wallet.address, to: to ?? undefined, data };
    const gas = BigInt((await rpc.send("eth_estimateGas", [call, "latest"], desk.at.signal)) as string);
    return this.#send({ to, data, gas: (5n * gas) / 4n }, desk);
  }

  /** It waits for one block. What that block leaves out, the next look plans afresh and sends at a higher tip. */
  async #send(call: Pick<Outgoing, "to" | "data" | "gas" | "mostWeiPerGas">, desk: Desk): Promise<boolean> {
    const { log } = this.#deps;
    const isReplacing = this.#waiting !== null;
    const onSent: Outgoing["onSent"] = ({ hash: txHash, nonce }) => {
      if (isReplacing)
        log.warn(
          { event: "deleverager.replaced", nonce, txHash },
          "A waiting transaction of the keeper is replaced.",
        );
    };

    const outgoing = { ...call, priority: "replace", fees: desk.cost.fees, waitBlocks: 1, onSent } as const;
    const result = await sendAndWait(outgoing, this.#deps, desk.at.signal);
    if (result.outcome === "busy") return false;
    if (result.outcome === "pending") {
      this.#waiting = { hashes: result.hashes, desk };
      return false;
    }

    this.#book(result, desk);
    return result.outcome === "mined";
  }

  #book({ outcome, txHash, paidWei, logs, contractAddress }: Receipt, { cost, stocks }: Desk): void {
    const { log, metrics } = this.#deps;
    let { repayments, reverted, gainUsd } = this.takings;
    this.#waiting = null;
    this.#mined ??= [];

    if (outcome === "reverted") {
      reverted += 1;
      metrics.count("breakwater_deleverager_total", { outcome: "reverted" });
      log.warn({ event: "deleverager.reverted", txHash }, "A transaction of the keeper reverted.");
    } else if (contractAddress !== null) {
      this.executor = contractAddress;
      log.info(
        { event: "deleverager.created", executor: contractAddress, txHash },
        "The keeper has its executor.",
      );
    }

    for (const { borrower, debt, gain } of this.executor === null ? [] : findRepaid(logs, this.executor)) {
      const stock = stocks.find(({ asset }) => asset === debt);
      repayments += 1;
      gainUsd += stock !== undefined && gain > 0n ? valueInUsd(gain, stock) : 0;
      this.#mined.push(borrower);

      metrics.count("breakwater_deleverager_total", { outcome: "repaid" });
      const fields = {
        event: "deleverager.repaid",
        borrower,
        ...describeTrades(logs, borrower, stocks),
        txHash,
      };
      log.info({ ...fields, gain: stock && amountInWords(gain, stock) }, "A part of a loan is repaid.");
    }

    for (const failure of this.executor === null ? [] : findFailed(logs, this.executor))
      log.warn({ event: "deleverager.undone", ...failure, txHash }, "A repayment failed in its block.");

    this.takings = {
      repayments,
      reverted,
      gainUsd,
      gasUsd: this.takings.gasUsd + Number(paidWei) * cost.usdPerWei,
    };
  }
}

/** Whether a plan would advance more of the keeper's tokens than the executor may take, with room to spare. */
function lacksApproval({ usesCapital, offer, trades }: Plan): boolean {
  const advanceUsd = trades.reduce((sum, { repaidUsd }) => sum + repaidUsd, 0);
  return usesCapital && valueInUsd(offer.debt.allowance, offer.debt) < 2 * advanceUsd;
}

/** What a plan would repay and take. */
function describePlan({ offer, trades }: Plan) {
  const describe = (usd: number, stock: Stock): string =>
    amountInWords(BigInt(Math.round(unitsForUsd(usd, stock))), stock);

  return {
    borrower: offer.loan.borrower,
    repaid: trades.map(({ repaidUsd }) => describe(repaidUsd, offer.debt)).join(", "),
    taken: trades.map(({ repaidUsd, leg }) => describe(repaidUsd * (1 + leg.fee), leg.collateral)).join(", "),
  };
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
