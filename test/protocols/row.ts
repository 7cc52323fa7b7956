// What the suite needs of a protocol. Amounts are in dollars at the opening prices, whatever the pool's oracle says later.
import type { HardhatEthersSigner } from "@nomicfoundation/hardhat-ethers/types";
import { MaxUint256, parseUnits } from "ethers";
import type { AddressLike, BaseContract } from "ethers";
import type { NetworkConnection } from "hardhat/types/network";
import type { DemoToken } from "../../types/ethers-contracts/index.ts";

export type Account = HardhatEthersSigner;

/** Rejects if the pool refuses. */
export type UserCall = (account: Account, usd: number) => Promise<unknown>;

export interface Collateral {
  readonly asset: string;
  /** Its opening price. */
  readonly usd: number;
  /** Sets the price of the pool's oracle. */
  readonly setPrice: (usd: number) => Promise<unknown>;
  readonly supply: UserCall;
  readonly withdraw: UserCall;
  /** Borrows dollars; against this collateral, where a loan has only one. */
  readonly borrow: UserCall;
  readonly repay: UserCall;
  readonly liquidate: (borrower: Account) => Promise<unknown>;
  /** Where the pool lends the collateral itself. */
  readonly borrowItself?: UserCall;
  /** The pool's other calls that free this collateral or borrow against it. */
  readonly otherExits: readonly UserCall[];
  /** What the owner writes for each word in capitals in a call that lifts a freeze: one call for each value. A function gives its value when the call is made. */
  readonly blanks: Readonly<Record<string, readonly unknown[]>>;
}

/** A pool with two collaterals, a million dollars to lend, and no loan that matters. Accounts 10 to 19 are unused. */
export interface Pool {
  readonly address: string;
  readonly owner: Account;
  /** The first is the one whose price goes wrong first. */
  readonly collaterals: readonly [Collateral, Collateral];
  /** Whether one loan can rest on both. */
  readonly hasSharedLoans: boolean;
  /** Deploys the adapters that `deploy` takes, and gives them their roles. */
  readonly addAdapters: (steward: string, guardian: string) => Promise<Adapters>;
  /** Withdraws dollars as the pool's lender. */
  readonly withdrawLent: ((usd: number) => Promise<unknown>) | null;
  readonly enterEMode?: (account: Account) => Promise<unknown>;
  /** Prepares an attack that only this protocol allows. What it resolves with carries it out during a freeze, and gives the gain. */
  readonly prepareOtherAttack?: (account: Account) => Promise<() => Promise<number>>;
  /** Where anybody can lend beside the pool: lets the account borrow its own money back, and gives what the pool has lost. */
  readonly spreadBadDebt?: (account: Account) => Promise<number>;
  /** Where the adapter holds: as the owner, sets or opens a switch that every hold on the first collateral for a high price sets. */
  readonly setHeldSwitch?: (isSet: boolean) => Promise<unknown>;
  /** The contracts that the owner calls. */
  readonly governed: readonly Pick<BaseContract, "target" | "interface">[];
  /** Gives a timelock the owner's powers. Null where the pool has a timelock of its own. */
  readonly handOver: ((timelock: string) => Promise<unknown>) | null;
  /** Every setting that a rung may change, as the protocol itself gives it. */
  readonly readSettings: () => Promise<unknown>;
}

export interface Adapters {
  readonly pause: AddressLike;
  /** Null where the protocol has no steward. */
  readonly collateral: AddressLike | null;
}

/** `world` is the protocol's own fixture. */
export type Row<World = unknown> = (
  connection: NetworkConnection,
) => Promise<Pool & { readonly world: World }>;

export const LENT_USD = 1_000_000;

export const toUnits = (tokens: number, decimals: number): bigint =>
  parseUnits(tokens.toFixed(Math.min(decimals, 8)), decimals);

/** Gives an account tokens, and lets the spender take them. */
export async function fund(token: BaseContract, account: Account, amount: bigint, spender: AddressLike) {
  await (token as DemoToken).mint(account, amount);
  await (token as DemoToken).connect(account).approve(spender, MaxUint256);
}

export const succeeds = (call: Promise<unknown>): Promise<boolean> =>
  call.then(
    () => true,
    () => false,
  );

/** Compound v3 lends no less. */
export const LEAST_USD = 100;

/** Takes all that one call gives, in halving amounts. */
export async function exhaust(call: UserCall, account: Account): Promise<number> {
  if (!(await succeeds(call(account, LEAST_USD)))) return 0;

  let takenUsd = LEAST_USD;
  for (let usd = LEAST_USD * 2 ** 11; usd >= LEAST_USD; usd /= 2)
    if (await succeeds(call(account, usd))) takenUsd += usd;

  return takenUsd;
}
