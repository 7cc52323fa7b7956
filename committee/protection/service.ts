import type { Hex } from "../lib/hex.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import type { Terms } from "./terms.ts";

/** Why a keeper would not repay a loan. */
export interface ServiceGap {
  /**
   * NoRoute: the collateral cannot be sold at a price that the fee covers. NoLiquidity: the pool cannot lend the debt asset
   * or pay out the collateral. TooSmall: the fee does not pay for the gas. Alert: a tripwire of this node has tripped.
   */
  readonly reason: "NoRoute" | "NoLiquidity" | "TooSmall" | "Alert";
  /** The assets that it concerns; empty where it is the whole loan. */
  readonly names: readonly string[];
}

/** What a keeper would do for one loan if its health fell. */
export interface KeeperService {
  /** Its looks succeed, it has gas money, and it is no dry run. */
  readonly isWorking: boolean;
  /** The smallest debt whose fee pays for gas and selling under these terms, at today's price of gas; null if unknown. */
  readonly leastDebtUsd: number | null;
  readonly gaps: readonly ServiceGap[];
}

/** A keeper as the page asks it. */
export interface LoanKeeper {
  readService(borrower: Hex, terms: Omit<Terms, "expiry">, at: PinnedReader): Promise<KeeperService>;
}
