// How bad a payment is where the treasury's value cannot measure it.
import type { ProposalSnapshot } from "../snapshot.ts";
import { larger, logRamp, ratio, smaller, sum } from "../tally.ts";
import { ETHER } from "./called.ts";
import { GRAVE, NOTABLE, SERIOUS } from "./parameters.ts";
import { purseOf } from "./precedent.ts";
import { ALL, inWords, pursesOf, saidOf, shareOf, sumAllowancesLeft, total } from "./purses.ts";
import type { Payment, Purse } from "./purses.ts";

/** Elevated at most: nobody knows how much of such a token the payer has. */
const UNPRICED = 0.6;
const ONE_ETHER = 10n ** 18n;

export const UNMEASURED = "nothing says how much of the DAO's money that is";

type Weight = readonly [severity: number, why: string, isFetched?: true];

/** An empty purse counts like one with dust in it, which anybody can give. */
const weighShare = (amount: bigint, balance: bigint): number =>
  logRamp(shareOf(amount, larger(1n, balance)), 0.03, 1);

interface Flows {
  /** All that the proposal pays out. */
  readonly purses: readonly Purse[];
  readonly inflows: readonly Payment[];
  readonly snapshot: ProposalSnapshot;
}

/** A token without a price is measured by what the payer holds of it. */
export function weighUnpriced(purse: Purse, flows: Flows): Weight {
  const { token, balance, seen } = purse;
  const amount = larger(saidOf(purse), seen);
  if (amount <= 0n || (token === ETHER && amount < ONE_ETHER)) return [0, ""];
  if (balance === null || isPaidByOthers(purse, flows))
    return weighWithoutBalance(amount, purse, flows.snapshot);

  const severity = weighShare(amount, balance);
  const traced = weighBySources(amount, purse, flows);
  if (traced !== null && traced[0] <= severity) return traced;

  return [severity, balance === 0n ? "the payer holds none of it now, so that may be all that it gets" : ""];
}

/** Whoever executes a proposal brings the ether that the DAO lacks, and Compound v3 pays its reserves in another token. */
function isPaidByOthers({ token, balance, payments, seen }: Purse, { inflows }: Flows): boolean {
  if (token === ETHER)
    return (balance ?? 0n) < ONE_ETHER && inflows.every(({ money }) => money.token !== ETHER);

  return seen <= 0n && payments.every(({ call }) => call?.signature === "withdrawReserves(address,uint256)");
}

/**
 * The accounts from which the proposal fetches the token into the treasury. Only the token itself is believed, and a contract that
 * the DAO has used before about its own money. Other code can tell that it is simulated.
 */
function listSources({ token, payer }: Purse, { inflows, snapshot }: Flows): Purse[] {
  if (payer !== null || snapshot.simulation?.reverts !== null) return [];

  const believed = inflows.filter(({ call, target, money }) => {
    const isOfToken = target === token && call?.signature === "transferFrom(address,address,uint256)";
    const isOfPayer = target === money.from && snapshot.contracts[target]?.established === true;

    return call?.when === "now" && !call.path.includes(".") && (isOfToken || isOfPayer);
  });
  return pursesOf(believed, snapshot).filter(
    (one) => one.token === token && one.payer !== null && one.balance !== null,
  );
}

/** What is fetched weighs as if its source paid it. The rest is the treasury's own. Null if the treasury's balance shows no arrival. */
function weighBySources(amount: bigint, purse: Purse, flows: Flows): Weight | null {
  const { token, payments, seen, balance } = purse;
  const sources = listSources(purse, flows);
  const sent = total(
    payments.filter(({ call }) => call?.when === "now"),
    "outflow",
    "deposit",
  );
  const offered = sum(sources.map((one) => smaller(saidOf(one), one.balance ?? 0n)));
  const fetched = smaller(smaller(amount, sent - seen), offered);
  if (fetched <= 0n) return null;

  // A deposit may only claim to spend its allowance.
  const exposed = seen + sumAllowancesLeft(token, flows.snapshot);
  const own = { payer: "the treasury", part: larger(amount - fetched, exposed), held: balance ?? 0n };

  const ofSources = sources.map((source) => {
    const { payer } = source;
    const direct = flows.purses.filter((one) => one.token === token && one.payer === payer);

    return {
      payer,
      part: smaller(amount, saidOf(source)) + sum(direct.map(saidOf)),
      held: source.balance ?? 0n,
    };
  });

  const parts = [...ofSources, own].filter(({ part }) => part > 0n);
  const shares = parts.map(
    ({ payer, part, held }) =>
      `${inWords(shareOf(part, larger(1n, held)))} of what ${payer ?? ""} holds of it`,
  );

  return [
    Math.max(...parts.map(({ part, held }) => weighShare(part, held))),
    `in all, the proposal takes ${shares.join(" and ")}`,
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
