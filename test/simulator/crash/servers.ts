import { Transaction, id, parseEther, toQuantity } from "ethers";
import { describeOverCap } from "../../committee/chain/aMempool.ts";
import type { Dice } from "../dice.ts";
import { TIP } from "./chain.ts";
import type { CrashChain } from "./chain.ts";
import { BLOCK_SECONDS, findBaseFee, findObstacle, isWithin } from "./plan.ts";
import type { Plan } from "./plan.ts";

/** An error that a server answers with. */
export class Refusal extends Error {
  readonly status: number;

  constructor(message: string, status = 200) {
    super(message);
    this.status = status;
  }
}

/** What stands behind one of a node's endpoints. */
export interface Server {
  readonly host: string;
  answer(method: string, params: readonly unknown[]): Promise<unknown>;
}

export interface ServerDeps {
  readonly plan: Plan;
  readonly chain: CrashChain;
  readonly dice: Dice;
  /** Told of every transaction that a node offers, whatever becomes of it. */
  readonly onOffer: (transaction: Transaction, host: string) => void;
}

const TRAILING_BLOCKS = 4;
const INVENTED_BLOCKS = 1_000;
/** Where a request names its block. */
const BLOCK_PARAMETER: Readonly<Record<string, number>> = {
  eth_call: 1,
  eth_estimateGas: 1,
  eth_getBalance: 1,
  eth_getCode: 1,
  eth_getTransactionCount: 1,
  eth_getStorageAt: 2,
};

/** A geth with its default settings, and with the plan's faults. */
export class PublicServer implements Server {
  readonly host: string;
  readonly #deps: ServerDeps;
  /** Its place among a node's public endpoints; null for the chain behind a private mempool, which has no fault of its own. */
  readonly #place: number | null;

  constructor(place: number | null, deps: ServerDeps, host = `public-${place ?? ""}.org`) {
    this.host = host;
    this.#deps = deps;
    this.#place = place;
  }

  async answer(method: string, params: readonly unknown[]): Promise<unknown> {
    if (this.#findFault() === "is down") throw new Refusal("Bad Gateway", 502);

    const backupFault = this.#place === 1 ? this.#deps.plan.backupFault : null;
    if (backupFault === "gives an old nonce" && method === "eth_getTransactionCount") return "0x0";
    if (backupFault === "takes no transactions" && method === "eth_sendRawTransaction")
      throw new Refusal("the method eth_sendRawTransaction does not exist/is not available");

    const [first] = params;
    switch (method) {
      case "eth_blockNumber":
        return toQuantity(this.#findHead());
      case "eth_getBlockByNumber":
        return this.#findBlock(first as string);
      case "eth_getLogs":
        return this.#findLogs(first as { readonly fromBlock: string; readonly toBlock: string });
      case "eth_getTransactionReceipt":
      case "eth_getTransactionByHash":
        return this.#findTransaction(method, first);
      case "eth_maxPriorityFeePerGas":
        return toQuantity(TIP);
      case "eth_sendRawTransaction":
        return this.#take(Transaction.from(first as string));
      default:
        return this.#deps.chain.request(method, ...(await this.#pinBlock(method, params)));
    }
  }

  #findFault(): string | null {
    const { plan, chain } = this.#deps;
    const fault = plan.endpointFault;
    return fault?.endpoint === this.#place && isWithin(fault, chain.height) ? fault.kind : null;
  }

  /** The block of the story at which it has stalled; null while it moves. */
  #findStall(): number | null {
    const { plan, chain } = this.#deps;
    const stalls = [
      this.#findFault() === "stalls" ? plan.endpointFault!.from : Infinity,
      findObstacle(plan, chain.height) === "every endpoint stalls" ? plan.obstacle!.from : Infinity,
    ];
    return Math.min(...stalls) === Infinity ? null : Math.min(...stalls) - 1;
  }

  /** The number of the newest block that it has. */
  #findHead(): number {
    const { plan, chain } = this.#deps;
    const trailing = Math.max(plan.endpointFault?.from ?? 0, chain.height - TRAILING_BLOCKS);
    const own = this.#findFault() === "trails" ? trailing : chain.height;

    return chain.first + Math.min(own, this.#findStall() ?? Infinity);
  }

  async #findBlock(tag: string): Promise<unknown> {
    const head = this.#findHead();
    const invented = this.#findFault() === "lies" ? INVENTED_BLOCKS : 0;
    const number = tag.startsWith("0x") ? Number(tag) : head + invented;
    if (number > head + invented) return null;

    const block = await this.#deps.chain.request(
      "eth_getBlockByNumber",
      toQuantity(Math.min(number, head)),
      false,
    );
    if (number <= head) return block;

    const { timestamp } = block as { readonly timestamp: string };
    return {
      ...(block as object),
      number: toQuantity(number),
      hash: id(`invented ${number}`),
      parentHash: id(`invented ${number - 1}`),
      timestamp: toQuantity(Number(timestamp) + BLOCK_SECONDS * (number - head)),
    };
  }

  /** As a load balancer does, it leaves out the newest blocks without a word. */
  async #findLogs(filter: { readonly fromBlock: string; readonly toBlock: string }): Promise<unknown> {
    const { plan, chain } = this.#deps;
    const last = Math.min(Number(filter.toBlock), this.#findHead() - plan.logsBehind);

    return Number(filter.fromBlock) > last
      ? []
      : chain.request("eth_getLogs", { ...filter, toBlock: toQuantity(last) });
  }

  async #findTransaction(method: string, hash: unknown): Promise<unknown> {
    const { plan, chain } = this.#deps;
    const mined = (await chain.request(method, hash)) as { readonly blockNumber: string } | null;
    if (mined !== null) return Number(mined.blockNumber) <= this.#findHead() ? mined : null;

    const waiting =
      method === "eth_getTransactionByHash" && !plan.hasPrivateMempool && chain.findWaiting(hash);
    return waiting
      ? { from: waiting.from, to: waiting.to, input: waiting.data, gas: toQuantity(waiting.gasLimit) }
      : null;
  }

  /** A server that is behind answers from its own newest block, and knows none of the later ones. */
  async #pinBlock(method: string, params: readonly unknown[]): Promise<readonly unknown[]> {
    const { chain } = this.#deps;
    const place = BLOCK_PARAMETER[method];
    const head = this.#findHead();
    if (place === undefined) return params;

    const tag = (params[place] ?? "latest") as string | { readonly blockHash: string };
    if (tag === "pending" && head === chain.first + chain.height) return params;
    if (tag === "pending" || tag === "latest") return params.toSpliced(place, 1, toQuantity(head));

    const named =
      typeof tag === "string"
        ? { number: tag }
        : await chain.request("eth_getBlockByHash", tag.blockHash, false);
    if (named === null || Number((named as { readonly number: string }).number) > head)
      throw new Refusal("header not found");
    return params;
  }

  async #take(transaction: Transaction): Promise<unknown> {
    const { plan, chain, dice, onOffer } = this.#deps;
    const obstacle = findObstacle(plan, chain.height);
    onOffer(transaction, this.host);

    // A client that has lost its peers takes any transaction, and passes it to nobody.
    if (this.#findStall() !== null || obstacle === "transactions are dropped") return transaction.hash;

    const mostWei = transaction.gasLimit * transaction.maxFeePerGas!;
    // The low cap is what 100,000 gas cost.
    const capWei =
      obstacle === "the cap is too low" ? 100_000n * findBaseFee(plan, chain.height) : parseEther("1");
    if (mostWei > capWei) throw new Refusal(describeOverCap(mostWei, capWei));

    // Only the tip of a fool is high enough for the endpoint that refuses every tip.
    const isUnderpriced =
      obstacle === "every tip is refused" && transaction.maxPriorityFeePerGas! < 50_000n * TIP;
    if (isUnderpriced || dice.chance(plan.falseUnderpriced)) throw new Refusal("transaction underpriced");

    const refusal = await chain.offer(transaction);
    if (refusal !== null) throw new Refusal(refusal);
    return transaction.hash;
  }
}

export const PRIVATE_HOST = "private.org";
const CALLS_ALLOWED = 200;
const BLOCKS_OF_LIMIT = 25;
const FALSE_NONCES = 4;

/**
 * A private mempool with the rules of Flashbots Protect. It allows 200 calls in five minutes. It drops some transactions, and
 * once it is asked for the receipt of such a one, it answers four requests for a nonce with 1,000,000,001.
 */
export class PrivateServer implements Server {
  readonly host = PRIVATE_HOST;
  readonly #deps: ServerDeps;
  readonly #behind: PublicServer;
  readonly #dropped = new Set<unknown>();
  #calls: number[] = [];
  #falseNonces = 0;

  constructor(deps: ServerDeps) {
    this.#deps = deps;
    this.#behind = new PublicServer(null, deps, PRIVATE_HOST);
  }

  async answer(method: string, params: readonly unknown[]): Promise<unknown> {
    const { chain, dice } = this.#deps;
    if (method === "eth_call") this.#countCall();
    if (method === "eth_getTransactionReceipt" && this.#dropped.delete(params[0]))
      this.#falseNonces = FALSE_NONCES;
    if (method === "eth_getTransactionCount" && this.#falseNonces-- > 0) return toQuantity(1_000_000_001);

    const answer = await this.#behind.answer(method, params);
    if (method === "eth_sendRawTransaction" && dice.chance(0.1)) {
      chain.drop(Transaction.from(params[0] as string));
      this.#dropped.add(answer);
    }
    return answer;
  }

  #countCall(): void {
    const { height } = this.#deps.chain;
    this.#calls = this.#calls.filter((block) => block > height - BLOCKS_OF_LIMIT);
    if (this.#calls.length >= CALLS_ALLOWED) throw new Refusal("Too Many Requests", 429);
    this.#calls.push(height);
  }
}
