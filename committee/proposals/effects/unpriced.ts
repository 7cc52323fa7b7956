// How bad a payment is where the treasury's value cannot measure it.
import type { ProposalSnapshot } from "../snapshot.ts";
import { larger, logRamp, ratio } from "../tally.ts";
import { ETHER } from "./called.ts";
import { GRAVE, NOTABLE, SERIOUS } from "./parameters.ts";
import { purseOf } from "./precedent.ts";
import { ALL, inWords, saidOf, shareOf, total } from "./purses.ts";
import type { Purse } from "./purses.ts";

/** Elevated at most: nobody knows how much of such a token the payer has. */
const UNPRICED = 0.6;
/** Less is a fee, such as a bridge's, which whoever executes the proposal often brings along. */
const ONE_ETHER = 10n ** 18n;

export const UNMEASURED = "nothing says how much of the DAO's money that is";

type Weight = readonly [severity: number, why: string];

/**
 * Only what the DAO's own accounts hold before the proposal can show that a payment is small. What the proposal fetches does
 * not add to it, because the source may pay nothing at the execution. Another payer may hold other people's money too, so
 * its balance can only show that a payment is large.
 */
export function weighUnpriced(purse: Purse, snapshot: ProposalSnapshot): Weight {
  const { token, payer, balance, seen } = purse;
  const amount = larger(saidOf(purse), seen);
  if (amount <= 0n || (token === ETHER && amount < ONE_ETHER)) return [0, ""];

  const unmeasured = weighWithoutBalance(amount, purse, snapshot);
  if (balance === null) return unmeasured;

  const measured = weighShare(amount, balance);
  return payer === null || measured[0] > unmeasured[0] ? measured : unmeasured;
}

/** An empty balance counts like one with dust in it, which anybody can give. */
const weighShare = (amount: bigint, balance: bigint): Weight => [
  logRamp(shareOf(amount, larger(1n, balance)), 0.03, 1),
  balance === 0n ? "the payer holds none of it now, so that may be all that it gets" : "",
];

/**
 * The voting token is then measured by its supply. Earlier payments can make another token look worse, but do not clear it:
 * they were not measured either.
 */
function weighWithoutBalance(
  amount: bigint,
  { token, payments }: Purse,
  { precedent, power }: ProposalSnapshot,
): Weight {
  if (token === power.token && power.totalSupply && !payments[0]?.call?.isRemote) {
    const share = shareOf(amount, power.totalSupply);
    return [
      logRamp(share, 0.002, 0.1),
      amount >= ALL ? "" : `that is ${inWords(share)} of the token's supply`,
    ];
  }

  // A payment of "all" takes what is there now. An allowance without limit takes all that comes later too.
  if (amount >= ALL) return [total(payments, "approval") >= ALL ? GRAVE : UNPRICED, ""];

  const largest = (payments[0] && precedent?.paid[purseOf(payments[0])]) ?? 0n;
  if (largest === 0n) return [SERIOUS, UNMEASURED];
  const times = ratio(amount, largest);
  if (times <= 2) return [NOTABLE, UNMEASURED];
  const severity = SERIOUS + (UNPRICED - SERIOUS) * logRamp(times, 2, 20);
  return [
    severity,
    `that is ${Math.round(times).toLocaleString("en-US")} times the DAO's largest payment in it`,
  ];
}
