// How bad a payment is where the treasury's value cannot measure it.
import type { ProposalSnapshot } from "../snapshot.ts";
import { larger, logRamp, ratio, smaller, sum } from "../tally.ts";
import { ETHER } from "./called.ts";
import { GRAVE, NOTABLE, SERIOUS } from "./parameters.ts";
import { purseOf } from "./precedent.ts";
import { ALL, inWords, pursesOf, saidOf, shareOf, total } from "./purses.ts";
import type { Payment, Purse } from "./purses.ts";

/** Elevated at most: nobody knows how much of such a token the payer has. */
const UNPRICED = 0.6;
const ONE_ETHER = 10n ** 18n;

export const UNMEASURED = "nothing says how much of the DAO's money that is";

type Weight = readonly [severity: number, why: string, isFetched?: true];

/** An empty purse counts like one with dust in it, which anybody can give. */
const weighShare = (amount: bigint, balance: bigint): number =>
  logRamp(shareOf(amount, larger(1n, balance)), 0.03, 1);

/** A token without a price is measured by what the payer holds of it. */
export function weighUnpriced(purse: Purse, inflows: readonly Payment[], snapshot: ProposalSnapshot): Weight {
  const { token, balance, seen } = purse;
  const amount = larger(saidOf(purse), seen);
  if (amount <= 0n || (token === ETHER && amount < ONE_ETHER)) return [0, ""];

  // Whoever executes the proposal brings the ether that the DAO lacks.
  if (balance === null || (token === ETHER && balance < ONE_ETHER))
    return weighWithoutBalance(amount, purse, snapshot);

  const severity = weighShare(amount, balance);
  const traced = weighBySources(amount, purse, listSources(purse, inflows, snapshot));
  if (traced !== null && traced[0] <= severity) return traced;

  return [severity, balance === 0n ? "the payer holds none of it now, so that may be all that it gets" : ""];
}

/**
 * The accounts from which the proposal fetches the token into the treasury. Only the token itself and contracts that the DAO has
 * used before are believed, because other code can tell that it is simulated.
 */
function listSources(
  { token, payer }: Purse,
  inflows: readonly Payment[],
  snapshot: ProposalSnapshot,
): Purse[] {
  if (payer !== null || snapshot.simulation?.reverts !== null) return [];

  const believed = inflows.filter(
    ({ call, target }) =>
      call?.when === "now" &&
      !call.path.includes(".") &&
      (target === token || snapshot.contracts[target]?.established === true),
  );
  return pursesOf(believed, snapshot).filter(
    (one) => one.token === token && one.payer !== null && one.balance !== null,
  );
}

/** What the simulation saw arrive weighs as if its source paid it. The rest is the treasury's own. Null if nothing arrived. */
function weighBySources(
  amount: bigint,
  { payments, seen, balance }: Purse,
  sources: readonly Purse[],
): Weight | null {
  const sent = total(
    payments.filter(({ call }) => call?.when === "now"),
    "outflow",
    "deposit",
  );
  const fetched = smaller(
    smaller(amount, sent - seen),
    sum(sources.map((one) => smaller(saidOf(one), one.balance ?? 0n))),
  );
  if (fetched <= 0n) return null;

  const own = { payer: "the treasury", part: larger(amount - fetched, seen), held: balance ?? 0n };
  const parts = [
    ...sources.map((one) => ({
      payer: one.payer,
      part: smaller(amount, saidOf(one)),
      held: one.balance ?? 0n,
    })),
    ...(own.part > 0n ? [own] : []),
  ];
  const shares = parts.map(
    ({ payer, part, held }) =>
      `${inWords(shareOf(part, larger(1n, held)))} of what ${payer ?? ""} holds of it`,
  );

  return [
    Math.max(...parts.map(({ part, held }) => weighShare(part, held))),
    `that takes ${shares.join(" and ")}`,
    true,
  ];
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
