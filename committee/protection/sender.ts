import { readFees, refusalOf } from "../chain/fees.ts";
import { waitForReceipt } from "../chain/gas-wallet.ts";
import type { GasWallet, ReceiptDeps } from "../chain/gas-wallet.ts";
import type { Rpc } from "../chain/rpc.ts";
import type { Call } from "../lib/calls.ts";
import type { Hex } from "../lib/hex.ts";
import type { Logger } from "../lib/logger.ts";
import type { Store } from "../store/sqlite.ts";
import { ProtectionError } from "./purse.ts";

/** The keeper's account in the store. */
export const LANE = "deleverager";

export interface SenderDeps extends ReceiptDeps {
  readonly chainId: number;
  readonly rpc: Rpc;
  readonly wallet: GasWallet;
  readonly store: Pick<Store, "lastSent">;
  readonly log: Logger;
}

/** A transaction of the account waits to be mined, and nothing is sent behind it. */
export class Waiting extends Error {}

/** A transaction is called off after so many stages, and for at most this multiple of the market's fee. */
const [PATIENCE_STAGES, MOST_TIMES_MARKET] = [2, 4n];

/** Sends one transaction at a time. All that it needs after a restart is on the chain or in the wallet's record. */
export class Sender {
  readonly #deps: SenderDeps;
  /** Since when a transaction is known to wait, and its nonce. */
  #waiting: { readonly nonce: number; readonly since: number } | null = null;
  /** Since when an endpoint refuses the keeper's transactions for one that it does not show. */
  #blockedAt: number | null = null;

  constructor(deps: SenderDeps) {
    this.#deps = deps;
  }

  /** Simulates on the newest block. Resolves with the gas that the call takes; rejects where it reverts. */
  async estimate({ target, data }: Call, signal: AbortSignal): Promise<bigint> {
    const { rpc, wallet } = this.#deps;
    const call = { from: wallet.address, to: target, data };
    return BigInt((await rpc.send("eth_estimateGas", [call, "latest"], signal)) as string);
  }

  /** Resolves once the call has succeeded on chain. Rejects with `Waiting` where it, or one before it, is not mined yet. */
  async send({ target, data }: Call, gas: bigint, signal: AbortSignal): Promise<Hex> {
    const sent = await this.#deps.wallet
      .sendWhenIdle(0n, target, data, (gas * 5n) / 4n, signal)
      .catch((error: unknown) => {
        if (refusalOf(error) !== "too low") throw error;
        this.#blockedAt = this.#deps.clock.now();
        return null;
      });
    if (sent === null) throw new Waiting();
    this.#waiting = { nonce: sent.nonce, since: this.#deps.clock.now() };
    const went = await waitForReceipt(sent.hash, this.#deps, signal);
    if (went === null) throw new Waiting();
    if (went) return sent.hash;
    throw new ProtectionError(
      "NOT_REPAID",
      `The transaction ${sent.hash} failed: another keeper or a new price came first.`,
    );
  }

  /**
   * Rejects with `Waiting` while a transaction waits. One that has waited too long is called off by an empty one at its
   * nonce, so that at most one of the two is mined, and the loan is looked at afresh.
   */
  async clear(signal: AbortSignal): Promise<void> {
    const { rpc, wallet, store, clock, stageMs } = this.#deps;
    const count = async (tag: string) =>
      Number(await rpc.send("eth_getTransactionCount", [wallet.address, tag], signal));
    const pending = await count("pending");
    const nonce = await count("latest");
    const last = store.lastSent(LANE);
    const isOwn =
      last?.nonce === nonce && (await rpc.send("eth_getTransactionByHash", [last.hash], signal)) !== null;
    if (this.#waiting !== null && this.#waiting.nonce !== nonce) this.#waiting = null;
    const blockedAt = this.#blockedAt;
    this.#blockedAt = null;
    if (pending <= nonce && !isOwn && blockedAt === null) return;
    this.#waiting ??= { nonce, since: blockedAt ?? clock.now() };
    if (clock.now() - this.#waiting.since >= PATIENCE_STAGES * stageMs)
      await this.#callOff(nonce, isOwn ? last.maxFeePerGas : 0n, signal);
    throw new Waiting();
  }

  async #callOff(nonce: number, offered: bigint, signal: AbortSignal): Promise<void> {
    const { rpc, wallet, clock, chainId, log } = this.#deps;
    if (offered > MOST_TIMES_MARKET * (await readFees(chainId, rpc, signal)).maxFeePerGas)
      throw new ProtectionError(
        "NOT_REPAID",
        `The keeper's transaction with the nonce ${nonce} is not mined, though it offers more than the chain asks: check "chain.rpcUrls".`,
      );
    const gas = await this.estimate({ target: wallet.address, data: "0x" }, signal);
    const { hash: txHash } = await wallet.send(0n, wallet.address, "0x", gas, signal);
    this.#waiting = { nonce, since: clock.now() };
    log.warn(
      { event: "deleverager.replaced", nonce, txHash },
      "A transaction of the keeper waited too long and is called off.",
    );
  }
}
