import type { Hex } from "../../../committee/lib/hex.ts";
import type { Transaction } from "../../fork/chain.ts";

/** A value of the pool that Breakwater may change, and the calls with which its owner sets it. */
export interface Setting<Value = never> {
  readonly name: string;
  /** Null where this pool lacks it. */
  readonly read: () => Promise<bigint | boolean | null>;
  readonly write: (value: Value) => readonly Transaction[] | Promise<readonly Transaction[]>;
}

/** How a protocol's users and its owner call it. Amounts are in a token's smallest units. */
export interface Lender {
  /** The contract that takes an asset from a user. */
  readonly spenderOf: (token: Hex) => string;
  /** Supplies an asset as the account's collateral. */
  readonly pledge: (token: Hex, amount: bigint, account: string) => readonly Transaction[];
  /** Null for an asset that the pool never lends. */
  readonly borrow: (token: Hex, amount: bigint, account: string) => Transaction | null;
  readonly repay: (token: Hex, amount: bigint, borrower: string) => Transaction;
  readonly liquidate: (token: Hex, amount: bigint, borrower: string, collateral: Hex) => Transaction;
  /** Set where a call can refuse by returning a number other than 0. */
  readonly hasErrorCodes?: true;
  /** What the owner does first to be allowed to set values. */
  readonly ownersRights: readonly Transaction[];
  /** In the order in which they can be restored. */
  readonly listSettings: () => Promise<readonly Setting[]>;
  /** Where all freezes share the switches of borrowing: those switches. */
  readonly sharedSwitches?: readonly Setting<boolean>[];
}
