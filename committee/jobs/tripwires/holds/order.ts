import { TypedDataEncoder } from "ethers";
import type { Hex } from "../../../lib/hex.ts";
import type { TypedData } from "../../../lib/keys/keys.ts";

/** IPriceHolds.Action. */
export const ACTION = { end: 0, holdTooHigh: 1, holdTooLow: 2, keep: 3 } as const;

/** IPriceHolds.HoldOrder. Members who read the same write the same order, so none has to propose it. */
export interface HoldOrder {
  readonly marketId: Hex;
  readonly action: (typeof ACTION)[keyof typeof ACTION];
  readonly isOwed: boolean;
  readonly nonce: bigint;
  readonly validUntil: bigint;
  readonly committeeDigest: Hex;
  readonly kept: readonly bigint[];
}

const TYPES = {
  HoldOrder: [
    { name: "marketId", type: "bytes32" },
    { name: "action", type: "uint8" },
    { name: "isOwed", type: "bool" },
    { name: "nonce", type: "uint64" },
    { name: "validUntil", type: "uint64" },
    { name: "committeeDigest", type: "bytes32" },
    { name: "kept", type: "uint256[]" },
  ],
};

export function toTypedData(chainId: number, adapter: Hex, order: HoldOrder): TypedData {
  const domain = { name: "Breakwater PriceHolds", version: "1", chainId, verifyingContract: adapter };

  return {
    domain,
    types: TYPES,
    value: { ...order },
    digest: TypedDataEncoder.hash(domain, TYPES, order) as Hex,
  };
}

const LONGEST_STEP_SECONDS = 300n;

/** The same for all blocks of some minutes, so that members agree although their endpoints are a block apart. */
export function chooseValidUntil(now: bigint, validity: bigint): bigint {
  const step = validity / 2n < LONGEST_STEP_SECONDS ? validity / 2n : LONGEST_STEP_SECONDS;

  return (now / step + 2n) * step;
}
