import { Transaction, toQuantity } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import { ChainError } from "../../../../committee/chain/errors.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";

export const GWEI = 10n ** 9n;

export interface MempoolRules {
  /** The tip that the endpoint suggests. */
  readonly suggested: bigint;
  /** The least tip that blocks take. */
  readonly taken: bigint;
  /** The endpoint refuses a lower tip instead of keeping it. */
  readonly isRefusing?: boolean;
  /** The endpoint does not show what waits. */
  readonly isPrivate?: boolean;
  /** Blocks that pass before anything is mined at a nonce. */
  readonly delayBlocks?: number;
}

/** One account's place in a mempool. As on geth, a replacement must offer a tenth more. */
export function aMempool({ ethers }: NetworkConnection, rules: MempoolRules) {
  const { suggested, taken, isRefusing = false, isPrivate = false, delayBlocks = 0 } = rules;
  const mined: Transaction[] = [];
  let waiting: Transaction | null = null;
  let waited = 0;

  const accept = (sent: Transaction): string => {
    if (isRefusing && sent.maxPriorityFeePerGas! < taken)
      throw new ChainError("RPC_REFUSED", "transaction underpriced: gas tip cap 0, minimum needed 1");
    const isTooLow = (fee: "maxFeePerGas" | "maxPriorityFeePerGas"): boolean =>
      waiting !== null && 10n * sent[fee]! < 11n * waiting[fee]!;
    if (isTooLow("maxFeePerGas") || isTooLow("maxPriorityFeePerGas"))
      throw new ChainError("RPC_REFUSED", "replacement transaction underpriced");

    waiting = sent;
    return sent.hash!;
  };

  const tamper: Tamper = (method, [first]) => {
    if (method === "eth_maxPriorityFeePerGas") return toQuantity(suggested);
    if (method === "eth_getTransactionByHash" && !isPrivate && first === waiting?.hash)
      return { hash: first };
    return method === "eth_sendRawTransaction" ? accept(Transaction.from(first as string)) : undefined;
  };

  /** Mines a block, with the waiting transaction if the rules take it. The chain must mine each transaction at once. */
  const mine = async (baseFee = 0n): Promise<void> => {
    await ethers.provider.send("hardhat_setNextBlockBaseFeePerGas", [toQuantity(baseFee)]);
    const isTaken =
      waiting !== null && waiting.maxPriorityFeePerGas! >= taken && waiting.maxFeePerGas! >= baseFee + taken;
    if (waiting === null || waited++ < delayBlocks || !isTaken) {
      await ethers.provider.send("evm_mine", []);
      return;
    }

    await ethers.provider.send("eth_sendRawTransaction", [waiting.serialized]);
    mined.push(waiting);
    waiting = null;
    waited = 0;
  };

  return { tamper, mine, mined, isWaiting: (): boolean => waiting !== null };
}
