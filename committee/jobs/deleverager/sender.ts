import { MaxUint256 } from "ethers";
import { ChainError } from "../../chain/errors.ts";
import { findLowestCeiling } from "../../chain/fee-cap.ts";
import { findReceipt } from "../../chain/receipts.ts";
import type { Receipt } from "../../chain/receipts.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { sendAndWait } from "../../chain/send.ts";
import type { Outgoing, SendDeps } from "../../chain/send.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Logger } from "../../lib/logger.ts";
import type { Metrics } from "../../lib/metrics.ts";
import { tokenAbi } from "../../lib/token.ts";
import type { Block } from "../../chain/chain-reader.ts";
import { describePlan, lacksApproval, planBatch } from "./batch-plan.ts";
import type { Bookkeeper, Sent } from "./bookkeeper.ts";
import type { Desk } from "./desk.ts";
import { callRepayLoans, createSimulator, encodeCreation, findExecutor } from "./executor.ts";
import type { Failures } from "./failures.ts";
import { estimateGasLimit } from "./gas-needs.ts";
import { isDueToFeeCap } from "./holdup.ts";
import { packBatch } from "./packing.ts";
import type { Batch } from "./packing.ts";
import { recallLosses } from "./past-losses.ts";
import { isPurchase } from "./planner.ts";
import type { Moment } from "./readings.ts";
import type { Stock } from "./reserves.ts";
import type { Survey } from "./survey.ts";
import { Trials } from "./trials.ts";
import type { TriedPlan } from "./trials.ts";
import { WaitRecord } from "./waiting.ts";
import type { Waiting } from "./waiting.ts";

export interface SenderDeps extends SendDeps {
  readonly rpc: Rpc;
  readonly log: Logger;
  readonly metrics: Metrics;
  readonly failures: Failures;
  readonly bookkeeper: Bookkeeper;
  readonly dryRun: boolean;
}

/** `again`: the account has changed since the look's block, so another pass has to plan afresh. `batch`: one was sent, or waits. */
export type Progress = "again" | "batch" | null;

/** What a refusal for the cap on fees has taught. */
interface Refusal {
  readonly fittingGas: number;
  /** The price that did not fit was that of replacing the account's own waiting transaction. */
  readonly isBlocked: boolean;
}

/** A batch that the endpoint refuses for its cap on fees is packed anew, up to so many times in a look. */
const MOST_PACKINGS = 3;

/** Sends the keeper's transactions, each in place of the one that still waits (K2). */
export class Sender {
  /** Null until it is found or created. */
  executor: Hex | null = null;
  readonly waits: WaitRecord;
  readonly #deps: SenderDeps;
  #waiting: Waiting | null = null;
  #hasSearched = false;
  #isFirstReserved = false;
  /** Where this look buys collateral: the account's nonce at the block whose holdings it has counted. */
  #purchaseNonce: number | undefined;

  constructor(deps: SenderDeps) {
    this.#deps = deps;
    this.waits = new WaitRecord(deps.clock);
  }

  /** Books a transaction that was mined after the wait for it had ended. */
  async settle(signal: AbortSignal): Promise<void> {
    if (this.#waiting?.isGivenUp === false) await this.#bookWaiting(signal);
  }

  /** Nothing is left to send. What waits still is harmless, and the next transaction replaces it. */
  giveUp(): void {
    if (this.#waiting !== null) this.#waiting.isGivenUp = true;
    this.waits.noteNothingToSend();
  }

  /** Looks for an executor that this account has created before, and for what its failures have cost. */
  async search({ served, at }: Moment, head: Block): Promise<void> {
    if (this.executor !== null || this.#hasSearched) return;

    const executor = await findExecutor(this.#deps.wallet.address, served, this.#deps.rpc, at);
    if (executor !== null) await recallLosses(executor, head, this.#deps, at.signal);
    this.executor = executor;
    this.#hasSearched = true;
  }

  /** Resolves with whether it was mined. */
  async createExecutor(desk: Desk): Promise<boolean> {
    this.#hasSearched = false;
    return this.#prepare(null, encodeCreation(desk.served), desk);
  }

  /** Sends the batch of a survey, or first an approval that the batch needs. Why loans are left out goes into the survey. */
  async repay(survey: Survey, desk: Desk): Promise<Progress> {
    const { rpc, wallet, log, failures, dryRun } = this.#deps;
    const { executor } = this;
    // A replacement keeps the order of the batch that it replaces.
    if (this.#waiting?.isGivenUp !== false) this.#isFirstReserved = !this.#isFirstReserved;

    const rules = { failures, sellers: this.#listSellers(), isFirstReserved: this.#isFirstReserved };
    const plans = planBatch(survey, desk, new Set(), rules);
    for (const plan of dryRun ? plans : [])
      log.info({ event: "deleverager.skipped", ...describePlan(plan) }, "A dry run: the loan is not repaid.");
    for (const { offer } of executor === null ? plans : [])
      survey.holdups.set(offer.loan.borrower, { reason: "NoExecutor", names: [] });
    if (executor === null || dryRun) return null;

    const unapproved = plans.find(lacksApproval)?.offer.debt;
    if (unapproved !== undefined) return (await this.#approve(unapproved, executor, desk)) ? "again" : null;

    const simulate = createSimulator({ account: wallet.address, executor }, rpc, desk.at);
    const tried = await new Trials(survey, desk, rules).run(plans, simulate);
    this.#tellRefusals(survey);
    if (tried.length > 0 && (await this.#isOutdated(tried, desk))) return "again";

    const pack = (mostGas: number) => packBatch(tried, { survey, desk, failures, mostGas }, simulate);
    const progress = await this.#sendWithinCap(pack, executor, survey, desk);
    if (progress === null) this.giveUp();
    return progress;
  }

  /**
   * A purchase that waits may be mined just before its replacement is signed. So the replacement buys only from the same
   * loans, whose orders the executor then skips (K6).
   */
  #listSellers(): ReadonlySet<Hex> | null {
    if (this.#waiting?.isGivenUp !== false) return null;

    const orders = [...this.#waiting.versions.values()].flatMap((sent) => sent.orders);
    const sellers = orders.filter(({ plan }) => isPurchase(plan)).map(({ order }) => order.borrower);
    return sellers.length === 0 ? null : new Set(sellers);
  }

  /** Whether a transaction was mined that the limits on capital and failures do not count yet (K6, K10). */
  async #isOutdated(tried: readonly TriedPlan[], { at }: Desk): Promise<boolean> {
    if (await this.#bookWaiting(at.signal)) return true;

    this.#purchaseNonce = undefined;
    if (!tried.some(({ plan }) => isPurchase(plan))) return false;

    this.#purchaseNonce = await this.#readNonce({ blockHash: at.blockHash }, at.signal);
    return (await this.#readNonce("latest", at.signal)) > this.#purchaseNonce;
  }

  /** Packs a smaller batch where the endpoint refuses one for its cap on fees (K11). */
  async #sendWithinCap(
    pack: (mostGas: number) => Promise<Batch | null>,
    executor: Hex,
    survey: Survey,
    desk: Desk,
  ): Promise<Progress> {
    const findMostGas = (): number => Number(this.#deps.wallet.findMostGas(desk.cost.fees) ?? Infinity);
    const isOverCap = (): boolean => [...survey.holdups.values()].some(isDueToFeeCap);
    let refusal: Refusal = { fittingGas: Infinity, isBlocked: false };

    for (let packing = 1; ; packing++) {
      let batch = await pack(Math.min(findMostGas(), refusal.fittingGas));
      // Only the endpoint can tell whether its cap has been raised since it last refused.
      if (batch === null && packing === 1 && isOverCap()) batch = await pack(Infinity);
      if (batch === null && refusal.isBlocked) this.waits.noteUnmined();
      if (batch === null) return refusal.isBlocked ? "batch" : null;

      const { orders, gasLimit, mostWeiPerGas } = batch;
      const { data } = callRepayLoans(
        executor,
        orders.map(({ order }) => order),
      );
      try {
        const call = {
          to: executor,
          data,
          gas: BigInt(gasLimit),
          mostWeiPerGas,
          plannedAtNonce: this.#purchaseNonce,
        };
        await this.#send(call, { desk, orders });
        return "batch";
      } catch (error) {
        const isRefused = error instanceof ChainError && error.code === "OVER_FEE_CAP";
        if (!isRefused || packing === MOST_PACKINGS) throw error;

        refusal = readRefusal(error, gasLimit, desk);
      }
    }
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
    const gas = await estimateGasLimit(
      { from: wallet.address, to: to ?? undefined, data },
      rpc,
      desk.at.signal,
    );
    return this.#send({ to, data, gas }, { desk, orders: [] });
  }

  /** It waits for one block. What that block leaves out, the next look plans afresh and sends at a higher tip. */
  async #send(
    call: Pick<Outgoing, "to" | "data" | "gas" | "mostWeiPerGas" | "plannedAtNonce">,
    sent: Sent,
  ): Promise<boolean> {
    const { cost, at } = sent.desk;
    const onSent: Outgoing["onSent"] = ({ hash, nonce }) => {
      this.#noteSent(hash, nonce, sent);
    };

    const outgoing = { ...call, priority: "replace", fees: cost.fees, waitBlocks: 1, onSent } as const;
    const result = await sendAndWait(outgoing, this.#deps, at.signal).catch((error: unknown) => {
      if (!at.signal.aborted) this.waits.noteRefused(error);
      throw error;
    });
    if (result.outcome === "busy" || result.outcome === "pending") this.waits.noteUnmined();
    if (result.outcome === "busy") return false;
    if (result.outcome === "pending") {
      const { versions } = this.#waiting ?? {};
      for (const hash of result.hashes) versions?.set(hash, versions.get(hash) ?? sent);
      return false;
    }

    this.#book(result, this.#waiting?.versions.get(result.txHash) ?? sent);
    return result.outcome === "mined";
  }

  #noteSent(txHash: Hex, nonce: number, sent: Sent): void {
    const earlier = this.#waiting?.nonce === nonce ? this.#waiting : null;
    if (earlier?.isGivenUp === false)
      this.#deps.log.warn(
        { event: "deleverager.replaced", nonce, txHash },
        "A waiting transaction of the keeper is replaced.",
      );

    this.#waiting = { nonce, versions: new Map(earlier?.versions).set(txHash, sent), isGivenUp: false };
  }

  /** Resolves with whether what waited has been mined. It takes one request while it has not. */
  async #bookWaiting(signal: AbortSignal): Promise<boolean> {
    const waiting = this.#waiting;
    if (waiting === null || (await this.#readNonce("latest", signal)) <= waiting.nonce) return false;

    const receipt = await findReceipt([...waiting.versions.keys()], this.#deps.rpc, signal);
    const sent = receipt === null ? undefined : waiting.versions.get(receipt.txHash);
    if (receipt === null || sent === undefined) return false;

    this.#book(receipt, sent);
    return true;
  }

  async #readNonce(block: "latest" | { readonly blockHash: Hex }, signal: AbortSignal): Promise<number> {
    const { rpc, wallet } = this.#deps;
    return Number(await rpc.send("eth_getTransactionCount", [wallet.address, block], signal));
  }

  #book(receipt: Receipt, sent: Sent): void {
    const { outcome, contractAddress: executor, txHash } = receipt;
    this.#waiting = null;
    this.waits.noteMined();

    if (outcome === "mined" && executor !== null) {
      this.executor = executor;
      this.#deps.log.info({ event: "deleverager.created", executor, txHash }, "The keeper has its executor.");
    }
    this.#deps.bookkeeper.book(receipt, sent, this.executor);
  }
}

function readRefusal({ data }: ChainError, gasLimit: number, { cost }: Desk): Refusal {
  const { capWei, ceiling } = data as Readonly<Record<"capWei" | "ceiling", bigint>>;
  const fittingGas = Number(capWei / (ceiling + 1n));

  return {
    fittingGas: fittingGas < gasLimit ? fittingGas : 0.9 * gasLimit,
    isBlocked: ceiling > findLowestCeiling(cost.fees),
  };
}
