import { Transaction } from "ethers";
import { ChainError } from "../../../../committee/chain/errors.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { describeOverCap } from "../../chain/aMempool.ts";

/** A client that refuses a transaction which could cost more than its cap, in geth's words. A test may change `wei`. */
export function aFeeCap(next?: Tamper) {
  const cap = { wei: 10n ** 18n };

  const tamper: Tamper = (method, params) => {
    if (method === "eth_sendRawTransaction") {
      const { gasLimit, maxFeePerGas } = Transaction.from(params[0] as string);
      const mostWei = gasLimit * maxFeePerGas!;
      if (mostWei > cap.wei) throw new ChainError("RPC_REFUSED", describeOverCap(mostWei, cap.wei));
    }
    return next?.(method, params);
  };

  return Object.assign(cap, { tamper });
}
