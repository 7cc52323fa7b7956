// Recognises Breakwater's contracts by their code, because any contract can answer as they do.
import type { Hex } from "../../committee/lib/hex.ts";
import { recognise } from "../../committee/proposals/fingerprint.ts";
import type { Plan } from "./plan.ts";

/** The name of the contract whose code the address has, in any release; undefined for other code. */
export const readOwnName = async ({ provider }: Plan, address: string): Promise<string | undefined> =>
  recognise((await provider.getCode(address)) as Hex)?.name;

/** Whichever governor it serves, such a contract proposes nothing, and cancels only what its rules allow. */
export const hasCancellerCode = async (reader: Plan, address: string): Promise<boolean> =>
  ["RiskCanceller", "SeatCanceller"].includes((await readOwnName(reader, address)) ?? "");
