import { formatEther, Transaction } from "ethers";
import { keccakOf } from "../lib/abi-words.ts";
import { messageOf } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import { signTransaction } from "../lib/keys/keys.ts";
import type { Key } from "../lib/keys/keys.ts";
import type { SentTransaction } from "../store/sqlite.ts";
import { findPrice, findTipCap } from "./bids.ts";
import { ChainError } from "./errors.ts";
import { describeMisfit, findLowestCeiling, findNeededCeiling, formatGwei, readFeeCap } from "./fee-cap.ts";
import { findBaseFee, refusalOf } from "./fees.ts";
import type { Fees, Refusal } from "./fees.ts";
import type { SentStore, Version, WalletCall } from "./nonces.ts";

/** The cap on fees that the last refusal named. It is forgotten once an endpoint takes a transaction above it. */
export interface FeeCap {
  wei: bigint | null;
}

interface Subject {
  readonly call: WalletCall;
  readonly nonce: number;
  readonly gasLimit: bigint;
  readonly market: Fees;
  /** The price of the transaction that is known to wait at the nonce. */
  readonly waiting: Fees | null;
}

interface SubmissionDeps {
  readonly key: Key;
  readonly address: Hex;
  readonly chainId: number;
  readonly store: SentStore;
  readonly lane: string;
  readonly feeCap: FeeCap;
  /** Resolves with the endpoint's error; null where it has taken the transaction. */
  readonly broadcast: (version: Version) => Promise<unknown>;
  readonly signal: AbortSignal;
}

/**
 * One call at one nonce, offered at one price after another until an endpoint takes it. No other code of a node signs a
 * transaction.
 *
 * Guarantees
 * - N1 No tip above `findTipCap` is signed.
 * - N2 A transaction that exceeds the endpoint's cap on fees is offered again with a lower price ceiling, down to the
 *   lowest that the next block takes. If that does not fit either, the error is OVER_FEE_CAP.
 */
export class Submission {
  readonly #subject: Subject;
  readonly #deps: SubmissionDeps;
  readonly #errors = new Map<Refusal, unknown>();
  #last: SentTransaction | null = null;

  constructor(subject: Subject, deps: SubmissionDeps) {
    this.#subject = subject;
    this.#deps = deps;
  }

  /** Rejects with a sentence that names why no price was taken. */
  async send(first: Fees): Promise<SentTransaction> {
    const { call, market } = this.#subject;
    const search = { market, mostWeiPerGas: call.mostWeiPerGas, mayDisplace: call.priority !== "idle" };

    const refusal = await findPrice(first, (fees) => this.#offerFitted(fees), search);
    if (refusal === null && this.#last !== null) return this.#last;

    throw this.#explain(refusal ?? "other");
  }

  /** The usual ceiling has room for the base fee to double. That room is given up where the cap or the balance lacks it. */
  async #offerFitted(fees: Fees): Promise<Refusal | null> {
    const { gasLimit, market, waiting } = this.#subject;
    const isFirst = this.#last === null;
    const refusal = await this.#offer(fees);
    if (refusal !== "over a cap" && !(refusal === "no money" && isFirst)) return refusal;

    const capWei = refusal === "over a cap" ? this.#deps.feeCap.wei : null;
    const highest = capWei === null ? fees.maxFeePerGas - 1n : capWei / gasLimit;
    if (findLowestCeiling(market) > highest) return refusal;

    // A low ceiling leaves room under the cap for replacements, each of which must offer a tenth more.
    const needed = findNeededCeiling(market, waiting);
    const wanted = needed + fees.maxPriorityFeePerGas;
    let lowered = await this.#offer(withCeiling(fees, wanted < highest ? wanted : highest));
    if (lowered === "too low" && capWei !== null && wanted < highest)
      lowered = await this.#offer(withCeiling(fees, highest));

    // What waits was offered for in vain, in case it was lost. It stands, and the cap leaves no room to outbid it.
    return lowered === "too low" && needed > highest ? refusal : lowered;
  }

  async #offer(fees: Fees): Promise<Refusal | null> {
    const { gasLimit } = this.#subject;
    const { feeCap, broadcast } = this.#deps;

    const version = await this.#sign(fees);
    const error = await broadcast(version);
    const mostWei = gasLimit * fees.maxFeePerGas;
    if (error === null) {
      if (feeCap.wei !== null && mostWei > feeCap.wei) feeCap.wei = null;
      return null;
    }

    const refusal = refusalOf(error) ?? "other";
    if (refusal === "over a cap") feeCap.wei = readFeeCap(error, mostWei);
    this.#errors.set(refusal, error);
    return refusal;
  }

  async #sign(fees: Fees): Promise<Version> {
    const { call, nonce, gasLimit, market } = this.#subject;
    const { key, chainId, store, lane, signal } = this.#deps;
    const { round, to, data, gas, priority, marketId } = call;
    if (fees.maxPriorityFeePerGas > findTipCap(market))
      throw this.#describeTipLimit(
        "Its last transaction waits at a tip that cannot be outbid, and no block takes it",
      );

    const transaction = Transaction.from({ type: 2, chainId, nonce, to, data, gasLimit, ...fees });
    transaction.signature = await signTransaction(key, transaction, signal);
    const { serialized } = transaction;

    const isOrder = priority === "order" && marketId !== undefined && to !== null;
    const order = isOrder ? { order: { marketId, to, data, gas } } : {};
    this.#last = { round, nonce, hash: keccakOf(serialized), ...fees, ...order };
    store.recordSent(this.#last, lane);
    return { sent: this.#last, call, serialized };
  }

  #explain(refusal: Refusal): unknown {
    const { gasLimit } = this.#subject;
    const { address, chainId, feeCap } = this.#deps;
    const error = this.#errors.get(refusal);

    if (refusal === "no money")
      return describeLackOfMoney(address, gasLimit * (this.#last?.maxFeePerGas ?? 0n), error);
    if (refusal === "over a cap" && feeCap.wei !== null)
      return describeMisfit(
        { chainId, gasLimit, ceiling: this.#findMisfit(feeCap.wei), capWei: feeCap.wei },
        error,
      );
    if (refusal === "tip too low")
      return this.#describeTipLimit(`The endpoint refuses every tip as too low (${messageOf(error)})`, error);
    return error;
  }

  /** The lowest ceiling that was needed and does not fit: the next block's, or else the one that replaces what waits. */
  #findMisfit(capWei: bigint): bigint {
    const { gasLimit, market, waiting } = this.#subject;
    const lowest = findLowestCeiling(market);

    return gasLimit * lowest > capWei ? lowest : findNeededCeiling(market, waiting);
  }

  #describeTipLimit(why: string, cause?: unknown): ChainError {
    const { market } = this.#subject;
    const { address } = this.#deps;
    const cap = `${formatGwei(findTipCap(market))} at a base fee of ${formatGwei(findBaseFee(market))}`;

    return new ChainError(
      "TIP_LIMIT",
      `The account ${address} cannot send. ${why}. The node's cap on tips is ${cap}: send through another endpoint.`,
      { address },
      cause,
    );
  }
}

/** Whether `Submission` failed because the price is beyond the account's means or the cap on tips. */
export const isTooDear = (error: unknown): boolean =>
  error instanceof ChainError && (error.code === "NO_GAS_MONEY" || error.code === "TIP_LIMIT");

const withCeiling = ({ maxPriorityFeePerGas: tip }: Fees, ceiling: bigint): Fees => ({
  maxFeePerGas: ceiling,
  maxPriorityFeePerGas: tip < ceiling ? tip : ceiling,
});

function describeLackOfMoney(address: Hex, most: bigint, cause: unknown): ChainError {
  return new ChainError(
    "NO_GAS_MONEY",
    `The gas account ${address} cannot pay for a transaction, which may cost ${formatEther(most)}: send it some of the chain's currency.`,
    { address },
    cause,
  );
}
