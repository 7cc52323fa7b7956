import { capsAbi, guardianAbi, stewardAbi } from "../../lib/abi.ts";
import type { Call } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";

/** What anyone may call, in the order in which one pass calls it: what protects first, what gives back last. */
export const ACTS = [
  "tighten",
  "trigger",
  "lowerThreshold",
  "update",
  "queueLoosening",
  "executeLoosening",
] as const;
export type Act = (typeof ACTS)[number];

export interface HookContracts {
  /** CollateralSteward and PauseGuardian; null where nobody here calls it. */
  readonly steward: Hex | null;
  readonly guardian: Hex | null;
  /** TrailingCaps; absent or null where nobody here calls it. */
  readonly caps?: Hex | null;
  readonly oracle: Hex;
  readonly multicall: Hex;
}

/** The call of an act for some markets. */
export function callOf(act: Act, marketIds: readonly Hex[], contracts: HookContracts): Call {
  const { target } = contractOf(act, contracts);
  if (act === "trigger") return guardianAbi.at(target).trigger(marketIds);
  return act === "update" ? capsAbi.at(target).update(marketIds) : stewardAbi.at(target)[act](marketIds);
}

/** Whom an act is asked of. */
export function contractOf(act: Act, { steward, guardian, caps = null }: HookContracts) {
  const [by, abi, target] =
    act === "trigger"
      ? (["guardian", guardianAbi, guardian] as const)
      : act === "update"
        ? (["caps", capsAbi, caps] as const)
        : (["steward", stewardAbi, steward] as const);
  if (target === null) throw new RangeError(`No contract is configured for ${act}.`);
  return { by, abi, target };
}
