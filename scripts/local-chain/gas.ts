import { Transaction, formatEther, parseEther, parseUnits, toQuantity } from "ethers";
import { DEFAULT_FEE_CAP } from "../../committee/chain/fee-cap.ts";
import type { RpcSource } from "./rpc.ts";

type Provider = Pick<RpcSource, "request">;

/** What each account of a node starts with. A run at 800 gwei takes less than a tenth of it. */
export const GAS_MONEY = parseEther("10000");

/** The tip that Hardhat suggests to everybody. The rest of a price of gas is the base fee. */
const TIP = parseUnits("1", "gwei");
/** The requests that can make a block. */
export const MINING = new Set(["eth_sendTransaction", "eth_sendRawTransaction", "evm_mine", "hardhat_mine"]);

/**
 * Holds a chain's base fee, which would otherwise fall by an eighth with each of its nearly empty blocks. Returns the function
 * that sets the price of gas in gwei, from the next block on. Until it is called, the chain is left alone.
 * @param prepareBlock runs before each block, and no other block comes between the two
 */
export function holdGasPrice(
  provider: Provider,
  prepareBlock?: () => Promise<void>,
): (gwei: number) => Promise<void> {
  const request = provider.request.bind(provider);
  let baseFee: bigint | null = null;
  let last: Promise<unknown> = Promise.resolve();

  const setBaseFee = (): Promise<unknown> =>
    request({ method: "hardhat_setNextBlockBaseFeePerGas", params: [toQuantity(baseFee ?? 0n)] });

  /** No block may come between another block and the setting of the base fee that follows it. */
  const inTurn = (action: () => Promise<unknown>): Promise<unknown> => {
    const turn = last.then(action).finally(setBaseFee);
    last = turn.catch(() => undefined);
    return turn;
  };

  const mine: Provider["request"] = async (call) => {
    await prepareBlock?.();
    return request(call);
  };

  provider.request = (call) =>
    baseFee !== null && MINING.has(call.method) ? inTurn(() => mine(call)) : request(call);

  return async (gwei) => {
    const price = BigInt(Math.round(gwei * 1e9));
    baseFee = price > TIP ? price - TIP : 0n;

    await inTurn(() => Promise.resolve());
  };
}

const formatFee = (wei: bigint): string => `${Number(formatEther(wei)).toFixed(2)} ether`;

/** Refuses a signed transaction that could cost more than 1 ether, as geth does by default, and in its words. */
export function applyFeeCap(source: RpcSource): RpcSource {
  return {
    on: (event, listener) => source.on(event, listener),
    request: async (call) => {
      if (call.method !== "eth_sendRawTransaction") return source.request(call);

      const { gasLimit, maxFeePerGas, gasPrice } = Transaction.from(String(call.params[0]));
      const mostWei = gasLimit * (maxFeePerGas ?? gasPrice ?? 0n);
      if (mostWei <= DEFAULT_FEE_CAP) return source.request(call);

      const words = `tx fee (${formatFee(mostWei)}) exceeds the configured cap (${formatFee(DEFAULT_FEE_CAP)})`;
      throw Object.assign(new Error(words), { code: -32_000 });
    },
  };
}
