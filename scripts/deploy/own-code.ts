// Recognises Breakwater's contracts by their code, because any contract can answer as they do.
import type { Hex } from "../../committee/lib/hex.ts";
import { recognise } from "../../committee/proposals/fingerprint.ts";
import type { Plan } from "./plan.ts";

/** Whether the address has the code of one of these contracts, in any release, and serves this governor. */
export async function isOwnContract(
  reader: Plan,
  address: string,
  names: readonly string[],
  governor: string,
): Promise<boolean> {
  const { name = "" } = recognise((await reader.provider.getCode(address)) as Hex) ?? {};

  return names.includes(name) && (await reader.at("RiskCanceller", address).governor()) === governor;
}

export const isCancellerOf = (reader: Plan, address: string, governor: string): Promise<boolean> =>
  isOwnContract(reader, address, ["RiskCanceller", "SeatCanceller"], governor);
