import type { ChainError } from "../../chain/errors.ts";
import { findLowestCeiling } from "../../chain/fee-cap.ts";
import type { Desk } from "./desk.ts";

/** What a refusal for the cap on fees has taught. */
export interface Refusal {
  readonly fittingGas: number;
  /** The price that did not fit was that of replacing the account's own waiting transaction. */
  readonly isBlocked: boolean;
}

export function readRefusal({ data }: ChainError, gasLimit: number, { cost }: Desk): Refusal {
  const { capWei, ceiling } = data as Readonly<Record<"capWei" | "ceiling", bigint>>;
  const fittingGas = Number(capWei / (ceiling + 1n));

  return {
    fittingGas: fittingGas < gasLimit ? fittingGas : 0.9 * gasLimit,
    isBlocked: ceiling > findLowestCeiling(cost.fees),
  };
}
