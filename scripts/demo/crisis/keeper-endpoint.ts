import { EventEmitter } from "node:events";
import { keccak256 } from "ethers";
import type { RpcSource } from "../../local-chain/rpc.ts";

const SUBSCRIPTION = "0x1";

/**
 * The chain as the demo's keeper sees it. It learns of new blocks only in its turn, so it acts after the round's report and
 * the liquidators however fast the machine is. Its transactions are mined at the phase's time.
 */
export class KeeperEndpoint implements RpcSource {
  readonly #chain: Pick<RpcSource, "request">;
  readonly #stamp: () => Promise<void>;
  readonly #events = new EventEmitter();
  #head: { readonly number: string } | null = null;
  /** Null outside the keeper's turn. */
  #turn: { readonly sent: string[] } | null = null;

  /** @param stamp gives the next block the phase's time */
  constructor(chain: Pick<RpcSource, "request">, stamp: () => Promise<void>) {
    this.#chain = chain;
    this.#stamp = stamp;
  }

  /** The newest block that the keeper can know of. */
  get head(): number {
    return Number(this.#head?.number);
  }

  /** Begins the keeper's turn with the block that `mine` makes. */
  async open(mine: () => Promise<unknown>): Promise<void> {
    this.#turn = { sent: [] };

    await this.show(mine);
  }

  /** Lets `mine` make a block of the turn, and tells the keeper of it. */
  async show(mine: () => Promise<unknown>): Promise<unknown> {
    if (this.#turn === null) throw new Error("It is not the keeper's turn.");

    await this.#stamp();
    // The chain answers with an error for a transaction that it has mined and that reverted.
    return mine().finally(() => this.#tellHead());
  }

  /** Ends the turn. Returns the hashes of the transactions that the keeper sent in it. */
  close(): readonly string[] {
    const sent = this.#turn?.sent ?? [];
    this.#turn = null;

    return sent;
  }

  on(event: "notification", listener: Parameters<RpcSource["on"]>[1]): void {
    this.#events.on(event, listener);
  }

  async request(call: Parameters<RpcSource["request"]>[0]): Promise<unknown> {
    const { method, params } = call;
    if (method === "eth_subscribe") return SUBSCRIPTION;
    if (method === "eth_blockNumber") return this.#head?.number;
    if (method === "eth_getBlockByNumber" && params[0] === "latest") return this.#head;
    if (method !== "eth_sendRawTransaction") return this.#chain.request(call);

    this.#turn?.sent.push(keccak256(String(params[0])));
    return this.show(() => this.#chain.request(call));
  }

  async #tellHead(): Promise<void> {
    const head = await this.#chain.request({ method: "eth_getBlockByNumber", params: ["latest", false] });
    this.#head = head as { readonly number: string };

    this.#events.emit("notification", { subscription: SUBSCRIPTION, result: head });
  }
}
