import type { Hex } from "../lib/hex.ts";
import { ChainError } from "./errors.ts";
import { refusalOf } from "./fees.ts";
import { NonceReader, readTransaction, recallNonces } from "./nonces.ts";
import type { SentStore, UsedNonce, Version } from "./nonces.ts";
import { readReceipt } from "./receipts.ts";
import type { Rpc } from "./rpc.ts";

interface WaitingDeps {
  readonly address: Hex;
  readonly rpc: Rpc;
  readonly store: SentStore;
  readonly lane: string;
}

/**
 * A private mempool drops an order that would revert, for example because another member was first. An order that was sent
 * again so often, and that the endpoint does not show, no longer holds up what is behind it.
 */
const MOST_UNSEEN_PUSHES = 20;

/** The transactions of one account that are not known to be mined, by their nonces. */
export class WaitingTransactions {
  /** The tip that the last replaced transaction came to. It fades with each that needs no raise. */
  recentTip = 0n;
  readonly #deps: WaitingDeps;
  readonly #used = new Map<number, UsedNonce>();
  readonly #nonces: NonceReader;
  /** The last one that was lost. It may still be mined, so its versions stay with its nonce. */
  #lost: UsedNonce | undefined;
  #hasRecalled = false;

  constructor(deps: WaitingDeps) {
    this.#deps = deps;
    this.#nonces = new NonceReader(deps.address, deps.rpc);
  }

  find(nonce: number): UsedNonce | undefined {
    return this.#used.get(nonce);
  }

  list(): UsedNonce[] {
    return [...this.#used.values()];
  }

  /** For a transaction that the endpoint has lost. */
  forget(nonce: number): void {
    this.#lost = this.#used.get(nonce);
    this.#used.delete(nonce);
  }

  /** An endpoint has said that a mined transaction has this nonce. */
  noteUsed(nonce: number): void {
    this.#nonces.noteUsed(nonce);
  }

  /** Also forgets the transactions that are mined by now. */
  async readNextNonce(signal: AbortSignal): Promise<number> {
    const next = await this.#nonces.read(signal);

    if (!this.#hasRecalled) {
      const recalled = await recallNonces(next, this.#deps, signal);
      for (const used of recalled) this.#used.set(used.nonce, used);
      this.#hasRecalled = true;
    }

    for (const { nonce, versions, newest } of this.#used.values()) {
      if (nonce >= next) continue;
      this.recentTip = versions.length > 1 ? newest.sent.maxPriorityFeePerGas : (this.recentTip * 15n) / 16n;
      this.#used.delete(nonce);
    }
    return next;
  }

  /** Resolves with the endpoint's error; null where it has taken the transaction. */
  async broadcast(version: Version, signal: AbortSignal): Promise<unknown> {
    const { rpc } = this.#deps;
    try {
      await rpc.send("eth_sendRawTransaction", [version.serialized], signal);
    } catch (error) {
      const code = error instanceof ChainError ? error.code : null;
      // A development chain mines at once, and answers a transaction that reverts with an error.
      const isMined =
        code === "CALL_REVERTED" && (await readReceipt(version.sent.hash, rpc, signal)) !== null;

      if (!isMined && refusalOf(error) !== "known") {
        // Without an answer, it may have arrived.
        if (code !== "RPC_REFUSED" && code !== "CALL_REVERTED") this.#remember(version);
        return error;
      }
    }

    this.#remember(version);
    return null;
  }

  #remember(version: Version): void {
    const { nonce } = version.sent;
    const used = this.#used.get(nonce) ?? {
      nonce,
      versions: this.#lost?.nonce === nonce ? this.#lost.versions : [],
      newest: version,
      pushes: 0,
      leftOut: 0,
      watchers: 0,
    };
    if (used.newest.call !== version.call) used.pushes = 0;

    used.versions.push(version);
    used.newest = version;
    used.leftOut = 0;
    this.#used.set(nonce, used);
    this.#nonces.noteSent(nonce);
  }

  /** Sends the same bytes again, in case they were lost. An endpoint that has them refuses, which does no harm. */
  async repeat({ newest }: UsedNonce, signal: AbortSignal): Promise<void> {
    if (newest.serialized === null) return;
    await this.#deps.rpc.send("eth_sendRawTransaction", [newest.serialized], signal).catch(() => null);
  }

  async isShown({ newest }: UsedNonce, signal: AbortSignal): Promise<boolean> {
    return (await readTransaction(newest.sent.hash, this.#deps.rpc, signal)) !== null;
  }

  async isHeldByOrder(used: UsedNonce, signal: AbortSignal): Promise<boolean> {
    if (used.newest.call?.priority !== "order") return false;
    return used.pushes < MOST_UNSEEN_PUSHES || this.isShown(used, signal);
  }
}
