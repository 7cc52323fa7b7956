// How bad a payment is where the treasury's value cannot measure it.
import type { Hex } from "../../lib/hex.ts";
import type { DecodedCall } from "../decode/calls.ts";
import type { ProposalSnapshot } from "../snapshot.ts";
import { larger, logRamp, ratio } from "../tally.ts";
import { ETHER } from "./called.ts";
import { GRAVE, NOTABLE, SERIOUS } from "./parameters.ts";
import { purseOf } from "./precedent.ts";
import { ALL, inWords, isContradicted, pursesOf, saidOf, shareOf, total } from "./purses.ts";
import type { Payment, Purse } from "./purses.ts";

/** Elevated at most: nobody knows how much of such a token the payer has. */
const UNPRICED = 0.6;
const ONE_ETHER = 10n ** 18n;

export const UNMEASURED = "nothing says how much of the DAO's money that is";

type Weight = readonly [severity: number, why: string];

interface Context {
  readonly snapshot: ProposalSnapshot;
  readonly calls: readonly DecodedCall[];
  readonly inflows: readonly Payment[];
}

/** An empty purse counts like one with dust in it, which anybody can give. */
const weighShare = (amount: bigint, balance: bigint): number =>
  logRamp(shareOf(amount, larger(1n, balance)), 0.03, 1);

/** A token without a price is measured by what the payer holds of it. */
export function weighUnpriced(purse: Purse, context: Context): Weight {
  const { snapshot } = context;
  const { token, balance, seen } = purse;
  const amount = larger(saidOf(purse), seen);
  if (amount <= 0n || (token === ETHER && amount < ONE_ETHER)) return [0, ""];

  const unmeasured = weighWithoutBalance(amount, purse, snapshot);
  // Whoever executes the proposal brings the ether that the DAO lacks.
  if (balance === null || (token === ETHER && balance < ONE_ETHER)) return unmeasured;

  const severity = weighShare(amount, balance);
  if (severity > unmeasured[0] && isPassedOn(purse, context)) {
    const ofSources = Math.max(weighShare(seen, balance), weighSources(amount, token, context));
    return ofSources > unmeasured[0] ? [ofSources, ""] : unmeasured;
  }

  return [severity, balance === 0n ? "the payer holds none of it now, so that may be all that it gets" : ""];
}

/** Money that only passes through the treasury weighs as much as if the accounts that it comes from paid it. */
function weighSources(amount: bigint, token: Hex, { snapshot, inflows }: Context): number {
  const sources = pursesOf(inflows, snapshot, [token]).filter(
    (one) => one.token === token && one.payer !== null,
  );
  const weights = sources.map((one) => {
    const fetched = saidOf(one);
    return one.balance === null ? 0 : weighShare(amount < fetched ? amount : fetched, one.balance);
  });

  return Math.max(0, ...weights);
}

/** The simulation is sure to watch the targets of so many calls. */
const MOST_WATCHED_CALLS = 32;

/**
 * Whether the DAO pays out of what the same proposal has fetched for it. Only its own contracts are believed, because other
 * code can tell that it is simulated.
 */
function isPassedOn(purse: Purse, { snapshot, calls }: Context): boolean {
  const { token, payments } = purse;

  return (
    isContradicted(purse, snapshot) &&
    payments.every(
      ({ kind, call, target }) => kind === "outflow" && call?.when === "now" && target === token,
    ) &&
    calls.length <= MOST_WATCHED_CALLS &&
    calls.every(({ target }) => target === token || snapshot.contracts[target]?.established === true)
  );
}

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
