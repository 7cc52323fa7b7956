import { deleveragerAbi } from "../../lib/abi.ts";
import type { AnswerOf, View } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { poolAbi } from "../../pool/aave/abi.ts";
import { readApart, termsIn } from "./contract.ts";
import { isOwed, isPledged } from "./holdings.ts";
import { toUsd } from "./reserves.ts";
import type { PricedReserve, Served } from "./reserves.ts";
import { repaymentOf } from "./terms.ts";
import type { Terms } from "./terms.ts";

/** A loan under terms, as it was last read. */
export interface Reading {
  readonly terms: Terms;
  /** Aave's two bits for each reserve id: the lower one if it is owed, the higher one if it is collateral. */
  readonly flags: bigint;
  readonly debtUsd: number;
  readonly health: number;
  readonly liquidationThreshold: number;
  /** The prices of that block. */
  readonly reserves: readonly PricedReserve[];
}

/** A loan below its trigger. Unless it was read at this block, its health is a lower bound. */
export interface DueLoan extends Omit<Reading, "reserves"> {
  readonly borrower: Hex;
  readonly trigger: number;
  /** About what a repayment would come to, and what it would earn before all costs. */
  readonly repaidUsd: number;
  readonly feeUsd: number;
}

/** A loan under terms whose health the pool cannot tell, as when the price of one of its assets reverts. */
export interface UnreadableLoan {
  readonly borrower: Hex;
  /** Null where the debt is unknown too. */
  readonly debtUsd: number | null;
}

export interface Moment {
  readonly served: Served;
  readonly reserves: readonly PricedReserve[];
  /** How many addresses have terms. */
  readonly borrowers: number;
  /** Unix seconds. */
  readonly now: number;
  readonly at: PinnedReader;
}

/** Of one request, which an endpoint gives some 30M gas. */
export const LOANS_AT_ONCE = 100;
/** The fee on less pays for no transaction. */
const LEAST_DEBT_USD = 10;
const ONE_BPS = 10_000;
/** The bits that say which of 128 reserves are owed. */
const OWED_FLAGS = BigInt(`0x${"5".repeat(64)}`);

/** The health falls no further than the weakest collateral has fallen against the strongest debt with its interest. */
export function carryForward(borrower: Hex, reading: Reading, reserves: readonly PricedReserve[]): DueLoan {
  const { terms, flags } = reading;
  let collateralChange = Infinity;
  let debtChange = 0;
  let triggerShare = 0;

  for (const before of reading.reserves) {
    const now = reserves.find(({ id }) => id === before.id) ?? before;
    const change = now.priceUsd === null || before.priceUsd === null ? 1 : now.priceUsd / before.priceUsd;
    const interest = now.debtIndex && before.debtIndex ? now.debtIndex / before.debtIndex : 1;
    if (isOwed(flags, before.id)) debtChange = Math.max(debtChange, change * interest);
    if (!isPledged(flags, before.id)) continue;

    collateralChange = Math.min(collateralChange, change);
    triggerShare = Math.max(triggerShare, now.triggerShare);
  }

  // A loan may be in a reserve that is newer than the listing.
  const debtUsd = reading.debtUsd * (debtChange || 1);
  const health =
    (reading.health * (collateralChange === Infinity ? 1 : collateralChange)) / (debtChange || 1);
  const triggerBps =
    terms.lowTriggerBps + Math.ceil((terms.highTriggerBps - terms.lowTriggerBps) * triggerShare);
  const repayment = repaymentOf(
    { ...reading, debtUsd, health: Math.max(1, health), bonus: Infinity },
    triggerBps,
    terms.maxFeeBps,
  );

  const repaidUsd = Math.min(Math.abs(repayment.repaidUsd), debtUsd);
  const feeUsd = (repaidUsd * repayment.feeBps) / ONE_BPS;
  return { ...reading, borrower, debtUsd, health, trigger: triggerBps / ONE_BPS, repaidUsd, feeUsd };
}

/** Whether `carryForward` knows the price and the interest of all that a loan holds and owes, then and now. */
export function canCarryForward(
  { flags, reserves: before }: Reading,
  now: readonly PricedReserve[],
): boolean {
  const isKnown = (reserve: PricedReserve | undefined): boolean =>
    reserve !== undefined && reserve.priceUsd !== null && reserve.debtIndex !== undefined;
  const listedFlags = before.reduce((mask, { id }) => mask | (3n << BigInt(2 * id)), 0n);

  return (
    (flags & ~listedFlags) === 0n &&
    before.every((reserve) => isKnown(reserve) && isKnown(now.find(({ id }) => id === reserve.id)))
  );
}

/** Whether a loan has one collateral and one debt. Then `carryForward` misses only the collateral's interest. */
export const isPlain = ({ flags, reserves }: Reading): boolean =>
  [isPledged, isOwed].every((isUsed) => reserves.filter(({ id }) => isUsed(flags, id)).length === 1);

/** Addresses without terms or without a debt are in no list. Dust is a debt that is too small at today's prices. */
export async function readLoans(borrowers: readonly Hex[], moment: Moment) {
  const { served, reserves, now, at } = moment;
  const { getUserAccountData, getUserConfiguration } = poolAbi.at(served.pool);
  const { termsOf } = deleveragerAbi.at(served.deleverager);
  const views = borrowers.flatMap((borrower): View[] => [
    termsOf(borrower),
    getUserConfiguration(borrower),
    getUserAccountData(borrower),
  ]);
  const answers = await readApart(views, 3 * LOANS_AT_ONCE, at);

  const readings = new Map<Hex, Reading>();
  const dust = new Set<Hex>();
  const failed: FailedReading[] = [];
  for (const [index, borrower] of borrowers.entries()) {
    const [said, flags, account] = answers.slice(3 * index, 3 * index + 3) as [
      AnswerOf<ReturnType<typeof termsOf>> | null,
      bigint | null,
      AnswerOf<ReturnType<typeof getUserAccountData>> | null,
    ];
    const terms = termsIn(said);
    if (said !== null && (terms === null || terms.expiry < now)) continue;

    if (terms === null || flags === null || account === null) failed.push({ borrower, flags });
    else if (toUsd(account.debt) >= LEAST_DEBT_USD)
      readings.set(borrower, {
        terms,
        flags,
        debtUsd: toUsd(account.debt),
        health: Number(account.health) / 1e18,
        liquidationThreshold: Number(account[3]) / ONE_BPS,
        reserves: reserves.filter(({ id }) => isOwed(flags, id) || isPledged(flags, id)),
      });
    else if ((flags & OWED_FLAGS) !== 0n) dust.add(borrower);
  }

  const unreadable = await readDebts(failed, moment);
  for (const { borrower } of failed) dust.add(borrower);
  for (const { borrower } of unreadable) dust.delete(borrower);

  return { readings, dust, unreadable };
}

interface FailedReading {
  readonly borrower: Hex;
  readonly flags: bigint | null;
}

/** Values debts by their tokens, which needs no price of a collateral. Loans with next to no debt are left out. */
async function readDebts(loans: readonly FailedReading[], moment: Moment): Promise<UnreadableLoan[]> {
  const debts = loans.flatMap(({ borrower, flags }) =>
    moment.reserves
      .filter(({ id }) => flags === null || isOwed(flags, id))
      .map((reserve) => ({ borrower, reserve })),
  );
  const views = debts.map(({ borrower, reserve }) => tokenAbi.at(reserve.debtToken).balanceOf(borrower));
  const balances = await readApart(views, 3 * LOANS_AT_ONCE, moment.at);

  const sums = new Map<Hex, number | null>();
  for (const [index, { borrower, reserve }] of debts.entries()) {
    const balance = balances[index] ?? null;
    const sum = sums.get(borrower);
    if (balance === 0n || sum === null) continue;

    const { priceUsd, decimals } = reserve;
    const isKnown = balance !== null && priceUsd !== null;
    sums.set(borrower, isKnown ? (sum ?? 0) + (Number(balance) / 10 ** decimals) * priceUsd : null);
  }

  return [...sums]
    .map(([borrower, debtUsd]) => ({ borrower, debtUsd }))
    .filter(({ debtUsd }) => debtUsd === null || debtUsd >= LEAST_DEBT_USD);
}
