import { SigningKey, Transaction, id } from "ethers";
import { ChainError } from "../../../committee/chain/errors.ts";
import { createGasWallet } from "../../../committee/chain/gas-wallet.ts";
import { quantity } from "../../../committee/chain/rpc.ts";
import type { Rpc } from "../../../committee/chain/rpc.ts";
import type { SendDeps } from "../../../committee/chain/send.ts";
import { createPulse, systemClock } from "../../../committee/lib/clock.ts";
import type { Block } from "../../../committee/chain/chain-reader.ts";
import { openSqliteStore } from "../../../committee/store/sqlite.ts";
import type { Store } from "../../../committee/store/sqlite.ts";

export const GWEI = 10n ** 9n;

const refuse = (message: string): never => {
  throw new ChainError("RPC_REFUSED", message);
};

const inEther = (wei: bigint): string => `${(Number(wei) / 1e18).toFixed(2)} ether`;

export const describeOverCap = (wei: bigint, capWei: bigint): string =>
  `tx fee (${inEther(wei)}) exceeds the configured cap (${inEther(capWei)})`;

/** One account's part of a chain, with a mempool that replaces as geth's does. A test sets the market by its fields. */
export class Mempool {
  baseFee = 5n * GWEI;
  suggestedTip = GWEI;
  /** A lower tip waits. */
  minedTip = GWEI;
  /** A lower tip is refused. */
  acceptedTip = 0n;
  /** A transaction that could cost more wei is refused, in geth's words. */
  feeCap: bigint | null = null;
  balance: bigint | null = null;
  isPrivate = false;
  reverts = false;
  readonly heads = createPulse<Block>();
  readonly waiting = new Map<number, Transaction>();
  readonly accepted: Transaction[] = [];
  readonly mined: Transaction[] = [];
  readonly requests: string[] = [];

  readonly rpc = {
    send: (method: string, params: readonly unknown[]) =>
      Promise.resolve().then(() => this.#answer(method, String(params[0]))),
  } as unknown as Rpc;

  /** A process that has just started, with the store of the one before or a new one. */
  start(store: Store = openSqliteStore(":memory:")): SendDeps {
    const wallet = createGasWallet(new SigningKey(id("gas")), 1, this.rpc, store);
    return { wallet, rpc: this.rpc, clock: systemClock, heads: this.heads, pollMs: 60_000, stageMs: 60_000 };
  }

  mine(): void {
    for (let next = this.waiting.get(this.mined.length); next; next = this.waiting.get(this.mined.length)) {
      if (next.maxPriorityFeePerGas! < this.minedTip || next.maxFeePerGas! < this.baseFee) break;
      this.include(next);
    }
    this.heads.fire({ number: BigInt(this.heads.count()), hash: "0x", parentHash: "0x", timestamp: 0n });
  }

  include(transaction: Transaction): void {
    this.waiting.delete(transaction.nonce);
    this.mined.push(transaction);
  }

  /** Mines a block whenever the sender has come to rest, until it has its result. */
  async mineUntil<T>(result: Promise<T>): Promise<T> {
    const sender = { isDone: false };
    const done = result.finally(() => (sender.isDone = true));
    done.catch(() => undefined);

    await settle();
    while (!sender.isDone) {
      this.mine();
      await settle();
    }
    return done;
  }

  #answer(method: string, first: string): unknown {
    this.requests.push(method);
    if (method === "eth_getTransactionCount") return quantity(this.mined.length);
    if (method === "eth_getBlockByNumber") return { baseFeePerGas: quantity(this.baseFee) };
    if (method === "eth_maxPriorityFeePerGas") return quantity(this.suggestedTip);
    if (method === "eth_sendRawTransaction") return this.#accept(Transaction.from(first));

    if (method === "eth_getTransactionByHash") {
      const shown = this.isPrivate
        ? undefined
        : [...this.waiting.values()].find(({ hash }) => hash === first);
      return shown
        ? { from: shown.from, to: shown.to, input: shown.data, gas: quantity(shown.gasLimit) }
        : null;
    }

    const mined = this.mined.find(({ hash }) => hash === first);
    if (mined === undefined) return null;
    const effectiveGasPrice = quantity(this.baseFee + mined.maxPriorityFeePerGas!);
    return { status: this.reverts ? "0x0" : "0x1", gasUsed: quantity(21_000), effectiveGasPrice, logs: [] };
  }

  #accept(offer: Transaction): string {
    const before = this.waiting.get(offer.nonce);
    const exceeds = (fee: "maxFeePerGas" | "maxPriorityFeePerGas"): boolean =>
      before === undefined || (offer[fee]! > before[fee]! && 10n * offer[fee]! >= 11n * before[fee]!);

    const mostWei = offer.gasLimit * offer.maxFeePerGas!;
    if (this.feeCap !== null && mostWei > this.feeCap) refuse(describeOverCap(mostWei, this.feeCap));
    if (this.balance !== null && mostWei > this.balance) refuse("insufficient funds for gas * price + value");
    if (offer.nonce < this.mined.length) refuse("nonce too low");
    if (offer.hash === before?.hash) refuse("already known");
    if (offer.maxPriorityFeePerGas! < this.acceptedTip) refuse("transaction underpriced");
    if (!exceeds("maxFeePerGas") || !exceeds("maxPriorityFeePerGas"))
      refuse("replacement transaction underpriced");

    this.waiting.set(offer.nonce, offer);
    this.accepted.push(offer);
    return offer.hash!;
  }
}

/** Every request is answered without a timer, so one turn of the event loop brings a sender to its next wait. */
export const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
