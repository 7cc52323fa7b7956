import { id, toQuantity } from "ethers";
import type { Transaction } from "ethers";
import type { EthereumProvider } from "hardhat/types/providers";
import { sharingAnswers } from "../../../scripts/local-chain/rpc.ts";
import { BLOCK_SECONDS } from "./plan.ts";

export const GWEI = 10n ** 9n;
/** What the endpoints suggest, and the least that a block takes. */
export const TIP = GWEI;

/** What others than the nodes do in a block, before the nodes' transactions and after them. */
export interface Traffic {
  readonly before: () => Promise<void>;
  readonly after: () => Promise<void>;
}

interface MinedBlock {
  /** Of the state before it. */
  readonly snapshot: string;
  readonly baseFee: bigint;
  readonly ofNodes: readonly Transaction[];
}

type Request = Readonly<Record<"from" | "to" | "input" | "gas", string>>;

/** Hardhat's chain with a mempool that judges as geth's does, and blocks that come only when told. Blocks count from the story's start. */
export class CrashChain {
  /** The number that block 0 of the story has on the chain. */
  readonly first: number;
  readonly #shared: ReturnType<typeof sharingAnswers>;
  readonly #startedAt: number;
  readonly #blocks: MinedBlock[] = [];
  /** By account and nonce. */
  readonly #waiting = new Map<string, Transaction>();
  #reorgs = 0;

  private constructor(provider: EthereumProvider, first: number, startedAt: number) {
    this.first = first;
    this.#shared = sharingAnswers(provider);
    this.#startedAt = startedAt;
  }

  /** Block 0 will have this time. */
  static async open(provider: EthereumProvider, startedAt: number): Promise<CrashChain> {
    await provider.request({ method: "evm_setAutomine", params: [false] });
    const newest = Number(await provider.request({ method: "eth_blockNumber" }));
    return new CrashChain(provider, newest + 1, startedAt);
  }

  /** The newest block of the story. */
  get height(): number {
    return this.#blocks.length - 1;
  }

  findTime(block: number): number {
    return this.#startedAt + BLOCK_SECONDS * block;
  }

  request(method: string, ...params: unknown[]): Promise<unknown> {
    return this.#shared.request({ method, params });
  }

  /** Null where the mempool takes it, or else geth's words. */
  async offer(transaction: Transaction): Promise<string | null> {
    const { from, nonce, hash } = transaction;
    const before = this.#waiting.get(`${from!} ${nonce}`);
    const exceeds = (fee: "maxFeePerGas" | "maxPriorityFeePerGas"): boolean =>
      before === undefined || 10n * transaction[fee]! >= 11n * before[fee]!;

    if (before?.hash === hash) return "already known";
    if (nonce < (await this.#readNonce(from!))) return "nonce too low";
    if (!exceeds("maxFeePerGas") || !exceeds("maxPriorityFeePerGas"))
      return "replacement transaction underpriced";

    this.#waiting.set(`${from!} ${nonce}`, transaction);
    return null;
  }

  findWaiting(hash: unknown): Transaction | undefined {
    return [...this.#waiting.values()].find((transaction) => transaction.hash === hash);
  }

  listMined(account: string): Transaction[] {
    return this.#blocks.flatMap(({ ofNodes }) => ofNodes.filter(({ from }) => from === account));
  }

  drop({ from, nonce }: Transaction): void {
    this.#waiting.delete(`${from!} ${nonce}`);
  }

  async mine(baseFee: bigint, traffic: Traffic): Promise<void> {
    const snapshot = await this.#begin(baseFee);
    await traffic.before();
    const ofNodes = await this.#takeWaiting(baseFee);
    await traffic.after();

    await this.#end({ snapshot, baseFee, ofNodes });
  }

  /** Replaces the newest blocks by ones without the nodes' transactions, which wait again. Those of `loser` are lost. */
  async reorganise(depth: number, loser: string): Promise<void> {
    const gone = [];
    for (let block = this.height - depth + 1; block <= this.height; block++)
      gone.push({ ...this.#blocks[block]!, requests: await this.#listRequests(block) });

    await this.request("evm_revert", gone[0]!.snapshot);
    this.#blocks.length -= depth;
    this.#reorgs += 1;

    for (const { baseFee, ofNodes, requests } of gone) {
      for (const transaction of ofNodes)
        this.#waiting.set(`${transaction.from!} ${transaction.nonce}`, transaction);

      const snapshot = await this.#begin(baseFee);
      const isOfNode = ({ from }: Request): boolean =>
        ofNodes.some((one) => one.from!.toLowerCase() === from);
      for (const { from, to, input: data, gas } of requests.filter(
        (request) => !isOfNode(request) && request.from !== loser,
      ))
        await this.request("eth_sendTransaction", { from, to, data, gas });
      await this.#end({ snapshot, baseFee, ofNodes: [] });
    }
  }

  async #listRequests(block: number): Promise<readonly Request[]> {
    const found = await this.request("eth_getBlockByNumber", toQuantity(this.first + block), true);
    return (found as { readonly transactions: readonly Request[] }).transactions;
  }

  async #begin(baseFee: bigint): Promise<string> {
    const snapshot = (await this.request("evm_snapshot")) as string;
    await this.request("hardhat_setNextBlockBaseFeePerGas", toQuantity(baseFee));
    await this.request("hardhat_setPrevRandao", id(`${this.height} ${this.#reorgs}`));
    await this.request("evm_setNextBlockTimestamp", this.findTime(this.height + 1));
    return snapshot;
  }

  /** The pending block, on which nodes simulate, has the next block's time. */
  async #end(block: MinedBlock): Promise<void> {
    await this.request("evm_mine");
    this.#blocks.push(block);
    await this.request("evm_setNextBlockTimestamp", this.findTime(this.height + 1));
  }

  async #takeWaiting(baseFee: bigint): Promise<Transaction[]> {
    const taken: Transaction[] = [];
    const next = new Map<string, number>();

    for (const transaction of [...this.#waiting.values()].sort((a, b) => a.nonce - b.nonce)) {
      const { from, nonce, maxFeePerGas, maxPriorityFeePerGas, serialized } = transaction;
      const due = next.get(from!) ?? (await this.#readNonce(from!));
      if (nonce < due) this.drop(transaction);
      if (nonce !== due || maxPriorityFeePerGas! < TIP || maxFeePerGas! < baseFee + TIP) continue;

      await this.request("eth_sendRawTransaction", serialized);
      this.drop(transaction);
      next.set(from!, nonce + 1);
      taken.push(transaction);
    }
    return taken;
  }

  async #readNonce(account: string): Promise<number> {
    return Number(await this.request("eth_getTransactionCount", account, "latest"));
  }
}
