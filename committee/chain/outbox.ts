import type { Hex } from "../lib/hex.ts";
import { addressOfKey } from "../lib/keys/keys.ts";
import type { Key } from "../lib/keys/keys.ts";
import { NO_HASH } from "../lib/hex.ts";
import type { SentTransaction } from "../store/sqlite.ts";
import { bidAgain, bidFirst, findTipLimit } from "./bids.ts";
import { findLowestCeiling, isOverFeeCap, isPricedOut } from "./fee-cap.ts";
import { above, findBaseFee, higher, postingGas, readFees, refusalOf } from "./fees.ts";
import type { Fees } from "./fees.ts";
import { isNonceUsed, NO_FEES } from "./nonces.ts";
import type { SentStore, UsedNonce, Version, WalletCall } from "./nonces.ts";
import type { Rpc } from "./rpc.ts";
import { isTooDear, Submission } from "./submission.ts";
import type { FeeCap } from "./submission.ts";
import { WaitingTransactions } from "./waiting.ts";

export interface OutboxDeps {
  readonly key: Key;
  readonly chainId: number;
  readonly rpc: Rpc;
  readonly store: SentStore;
  readonly lane: string;
}

interface Attempt {
  readonly nonce: number;
  /** Whether a transaction of this process waited at the nonce. */
  readonly isReplacing: boolean;
  readonly call: WalletCall;
  readonly market: Fees;
}

/**
 * Chooses the nonce and the price of each transaction of one account. Its methods must not overlap.
 *
 * - A transaction that the cap on fees keeps out of every block holds its nonce against no other.
 * - Otherwise no transaction takes the nonce of a waiting order, except a later order for the same market.
 * - With `mostWeiPerGas`, base fee and tip together never exceed it when the transaction is signed.
 * - Every version goes through `Submission`, which enforces the cap on tips and fits the endpoint's cap on fees.
 */
export class Outbox {
  readonly address: Hex;
  /** The highest gas limit that it has wanted to pay for. */
  largestGas = 0n;
  readonly #deps: OutboxDeps;
  readonly #waiting: WaitingTransactions;
  readonly #feeCap: FeeCap = { wei: null };

  constructor(deps: OutboxDeps) {
    this.address = addressOfKey(deps.key);
    this.#deps = deps;
    this.#waiting = new WaitingTransactions({ ...deps, address: this.address });
  }

  find(nonce: number): UsedNonce | undefined {
    return this.#waiting.find(nonce);
  }

  /** The largest gas limit that fits the endpoint's cap on fees at a free nonce. Null while no cap is known. */
  findMostGas(market: Fees): bigint | null {
    return this.#feeCap.wei === null ? null : this.#feeCap.wei / (findLowestCeiling(market) + 1n);
  }

  /** Resolves with null, and sends nothing, where the call's priority or worth says so. */
  async send(
    call: WalletCall,
    known: Fees | undefined,
    signal: AbortSignal,
  ): Promise<SentTransaction | null> {
    const { chainId, rpc } = this.#deps;
    const nonce = await this.#chooseNonce(call, signal);
    if (nonce === null) return null;

    const market = known ?? (await readFees(chainId, rpc, signal));
    const isReplacing = this.#waiting.find(nonce) !== undefined;
    try {
      return await this.#sendAt(nonce, call, market, signal);
    } catch (error) {
      const other = await this.#findOtherNonce({ nonce, isReplacing, call, market }, error, signal);
      if (other === null) throw error;

      return this.#sendAt(other, call, market, signal);
    }
  }

  async #sendAt(
    nonce: number,
    call: WalletCall,
    market: Fees,
    signal: AbortSignal,
  ): Promise<SentTransaction | null> {
    if (nonce > (call.plannedAtNonce ?? nonce)) return null;

    const fees = await this.#choosePrice(call, this.#waiting.find(nonce), market, signal);
    if (fees === null) return null;

    try {
      return await this.#submit(call, nonce, fees, market, signal);
    } catch (error) {
      const waiting = this.#waiting.find(nonce);
      if (waiting !== undefined && isTooDear(error)) {
        // A lost transaction must not keep the price beyond the account's means, or beyond the cap on tips.
        if (await this.#waiting.isShown(waiting, signal)) await this.#waiting.repeat(waiting, signal);
        else this.#waiting.forget(nonce);
      }

      const isOvertaken = isNonceUsed(error);
      if (isOvertaken) this.#waiting.noteUsed(nonce);
      if (call.priority === "replace" && (refusalOf(error) === "too low" || isOvertaken)) return null;
      throw error;
    }
  }

  /** Where a refused call has a second chance: at the nonce of another endpoint, or behind what it cannot afford to replace. */
  async #findOtherNonce(
    { nonce, isReplacing, call, market }: Attempt,
    error: unknown,
    signal: AbortSignal,
  ): Promise<number | null> {
    if (isNonceUsed(error) && !isReplacing) {
      const next = await this.#chooseNonce(call, signal);
      return next === nonce ? null : next;
    }

    const fitsAlone = call.gas <= (this.findMostGas(market) ?? 0n);
    const mayGoBehind =
      call.priority === "order" && this.#waiting.find(nonce)?.newest.call?.priority !== "order";
    return isOverFeeCap(error) && isReplacing && fitsAlone && mayGoBehind
      ? this.#chooseNonce(call, signal, nonce + 1)
      : null;
  }

  /** Sends again, for more, `own` and what waits ahead of it unwatched; without `own`, all that is unwatched. */
  async push(own: UsedNonce | null, signal: AbortSignal): Promise<void> {
    const { chainId, rpc } = this.#deps;
    const stuck = this.#waiting
      .list()
      .filter((used) => used === own || (used.watchers === 0 && used.nonce < (own?.nonce ?? Infinity)));
    if (stuck.length === 0) return;

    const market = await readFees(chainId, rpc, signal);
    for (const used of stuck) {
      const { call, sent } = used.newest;
      const fees = call && bidAgain(sent, market, call.mostWeiPerGas);
      used.pushes += 1;
      // Only a sender that waits pushes once in each block.
      if (own !== null) used.leftOut += 1;

      // The refusal of a raise changes nothing: the version before waits still, or has just been mined.
      const raised =
        call && fees && (await this.#submit(call, used.nonce, fees, market, signal).catch(() => null));
      if (raised === null) await this.#waiting.repeat(used, signal);
      signal.throwIfAborted();
    }
  }

  async #chooseNonce(call: WalletCall, signal: AbortSignal, first?: number): Promise<number | null> {
    for (let nonce = first ?? (await this.#waiting.readNextNonce(signal)); ; nonce++) {
      const used = this.#waiting.find(nonce);
      if (used === undefined || !(await this.#isInTheWay(used, call, signal))) return nonce;
      if (await this.#isPricedOut(used, signal)) return nonce;
      if (call.priority === "idle") return null;
    }
  }

  async #isInTheWay(used: UsedNonce, call: WalletCall, signal: AbortSignal): Promise<boolean> {
    const isHeld = await this.#waiting.isHeldByOrder(used, signal);
    if (call.priority === "idle") return isHeld || used.watchers > 0 || this.#waiting.isShown(used, signal);

    const isSameOrder = call.priority === "order" && call.marketId === used.newest.call?.marketId;
    return isHeld && !isSameOrder;
  }

  async #choosePrice(
    { priority, mostWeiPerGas }: WalletCall,
    used: UsedNonce | undefined,
    market: Fees,
    signal: AbortSignal,
  ): Promise<Fees | null> {
    const first = bidFirst(market, priority === "replace" ? this.#waiting.recentTip : 0n, mostWeiPerGas);
    if (used === undefined || first === null) return first;

    const { sent, serialized } = used.newest;
    if (priority === "replace") {
      const raised = bidAgain(sent, market, mostWeiPerGas);
      if (raised !== null) return raised;

      const isWorthRepeating = serialized !== null && sent.maxFeePerGas >= findBaseFee(market);
      if (!isWorthRepeating) return (await this.#waiting.isShown(used, signal)) ? null : first;

      await this.#waiting.repeat(used, signal);
      return null;
    }

    const replacing = higher(first, above(sent));
    if (replacing.maxPriorityFeePerGas <= findTipLimit(market, mostWeiPerGas)) return replacing;
    // What is lost sets no price beyond the limit.
    if (!(await this.#waiting.isShown(used, signal))) return first;
    return mostWeiPerGas === undefined ? replacing : null;
  }

  async #submit(
    call: WalletCall,
    nonce: number,
    first: Fees,
    market: Fees,
    signal: AbortSignal,
  ): Promise<SentTransaction> {
    const { chainId, rpc, store, lane } = this.#deps;
    const posting =
      call.hasPostingGas === true ? 0n : await postingGas(chainId, call.to, call.data, rpc, signal);
    const gasLimit = call.gas + posting;
    if (gasLimit > this.largestGas) this.largestGas = gasLimit;

    const broadcast = (version: Version): Promise<unknown> => this.#waiting.broadcast(version, signal);
    const waiting = this.#waiting.find(nonce)?.newest.sent ?? null;
    const submission = new Submission(
      { call, nonce, gasLimit, market, waiting },
      { ...this.#deps, address: this.address, feeCap: this.#feeCap, broadcast, signal },
    );

    try {
      return await submission.send(first);
    } catch (error) {
      const refused = { round: call.round, nonce, hash: NO_HASH, ...NO_FEES } as const;
      if (!signal.aborted) store.recordSent(this.#waiting.find(nonce)?.newest.sent ?? refused, lane);
      throw error;
    }
  }

  async #isPricedOut({ newest, leftOut }: UsedNonce, signal: AbortSignal): Promise<boolean> {
    const { chainId, rpc } = this.#deps;
    const { call, sent } = newest;
    const { wei } = this.#feeCap;
    if (call === null || wei === null) return false;

    return isPricedOut({ gasLimit: call.gas, sent, leftOut }, await readFees(chainId, rpc, signal), wei);
  }
}
