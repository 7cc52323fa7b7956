import { AbiCoder, MaxUint256, ZeroAddress } from "ethers";
import type { Hex } from "../../lib/hex.ts";
import type { ProposalAction } from "../snapshot.ts";

/** The fields of a Safe's transaction that make the Safe pay for its gas. */
export interface RefundTerms {
  readonly safeTxGas: bigint;
  readonly baseGas: bigint;
  readonly gasPrice: bigint;
  /** The zero address is the chain's currency. */
  readonly gasToken: Hex;
  /** The zero address is whoever executes the transaction. */
  readonly refundReceiver: Hex;
}

/** A Safe also refunds the gas that it spends on making the call. This allows for a payment to a new account. */
const CALL_GAS = 50_000n;
const TRANSFER = "0xa9059cbb";

/** The largest refund that the terms allow, as a call. Whoever writes the transaction chooses its price, so it can be a drain. */
export function refundsOf(terms: RefundTerms): ProposalAction[] {
  const { safeTxGas, baseGas, gasPrice, gasToken, refundReceiver } = terms;
  if (gasPrice === 0n) return [];

  const cost = (safeTxGas + baseGas + CALL_GAS) * gasPrice;
  const amount = cost < MaxUint256 ? cost : MaxUint256;
  const plain = { signature: null, encoding: "selector", delegatecall: false } as const;
  if (gasToken === ZeroAddress) return [{ ...plain, target: refundReceiver, value: amount, calldata: "0x" }];

  const args = AbiCoder.defaultAbiCoder().encode(["address", "uint256"], [refundReceiver, amount]);
  return [{ ...plain, target: gasToken, value: 0n, calldata: `${TRANSFER}${args.slice(2)}` }];
}
