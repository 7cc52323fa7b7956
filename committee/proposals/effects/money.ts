import type { Hex } from "../../lib/hex.ts";
import { usd } from "../../lib/words.ts";
import type { DecodedCall } from "../decode/calls.ts";
import type { Holding, ProposalSnapshot } from "../snapshot.ts";
import { larger, logRamp, ratio, sum } from "../tally.ts";
import { ETHER } from "./called.ts";
import type { Effect, Money, Weighed } from "./called.ts";
import { GRAVE, NOTABLE, SERIOUS } from "./parameters.ts";
import { purseOf } from "./precedent.ts";
import { WHEN, amountOf, describeEffect } from "./sentences.ts";

type Payment = Effect & { readonly money: Money };

/** Whether an address is the DAO's; null stands for its executor. */
export const isOwn = (address: Hex | null, { accounts }: Pick<ProposalSnapshot, "accounts">): boolean =>
  address === null ||
  (accounts !== null && [accounts.governor, accounts.executor, ...accounts.treasury].includes(address));

/** A function that names no receiver pays its caller. */
const comesIn = ({ kind, call, to }: Effect, snapshot: ProposalSnapshot): boolean =>
  kind === "outflow" &&
  (call === null || (!call.isRemote && (to !== null || call.args !== null))) &&
  isOwn(to ?? call?.caller ?? null, snapshot);

/** What leaves of one token, out of the treasury or out of another contract. */
interface Purse {
  readonly token: Hex;
  /** Null for the DAO's own accounts. */
  readonly payer: Hex | null;
  readonly payments: readonly Payment[];
  /** Where the treasury has a price for it. */
  readonly holding: Holding | undefined;
  /** Null where it was not read. */
  readonly balance: bigint | null;
  /** What a simulation took from the DAO's accounts together; all of a balance that its token no longer tells. */
  readonly seen: bigint;
}

function pursesOf(payments: readonly Payment[], snapshot: ProposalSnapshot): Purse[] {
  const { treasury, assets, simulation } = snapshot;
  const balances = simulation?.balances ?? [];
  const keyOf = ({ money: { token: named, from }, call }: Payment): string => {
    const token = assets[named]?.pays ?? named;
    if (call?.isRemote) return `${token} remote`;
    // What a contract that obeys the DAO pays of a valued token counts against the treasury.
    return isOwn(from, snapshot) || treasury?.some((one) => one.token === token)
      ? token
      : `${token} ${from ?? ""}`;
  };
  const groups = Map.groupBy(payments, keyOf);
  return [...new Set([...groups.keys(), ...balances.map(({ token }) => token)])].map((key) => {
    const [token, payer = null] = key.split(" ") as [Hex, (Hex | "remote")?];
    const holding = payer === null ? treasury?.find((one) => one.token === token) : undefined;
    const held = Object.entries(assets[token]?.balances ?? {}).filter(([holder]) =>
      payer === null ? isOwn(holder as Hex, snapshot) : holder === payer,
    );
    const moved = balances.filter((one) => payer === null && one.token === token);
    const read = [
      ...held.map(([, amount]) => amount),
      ...(held.length > 0 ? [] : moved.map(({ before }) => before)),
    ];
    return {
      token,
      payer: payer === "remote" ? null : payer,
      payments: groups.get(key) ?? [],
      holding,
      balance: holding?.balance ?? (read.length === 0 ? null : sum(read)),
      seen: sum(moved.map(({ before, after }) => before - (after ?? 0n))),
    };
  });
}

/** Stands for an amount without limit. */
export const ALL = 2n ** 256n;
const total = (payments: readonly Payment[], ...kinds: readonly string[]): bigint =>
  sum(payments.flatMap(({ kind, money }) => (kinds.includes(kind) ? (money.amount ?? ALL) : [])));

/** What may leave by the calls. An allowance that a later call spends counts once. */
function saidOf({ payments }: Purse): bigint {
  const bySpender = Map.groupBy(payments, ({ kind, to, target }) => (kind === "deposit" ? target : to));
  const allowed = [...bySpender.values()].map((own) => larger(total(own, "approval"), total(own, "deposit")));
  return total(payments, "outflow") + sum(allowed);
}

/** How much of one token may leave the DAO's accounts and other payers, by the calls or by the simulation. */
export function countLeaving(token: Hex, effects: readonly Effect[], snapshot: ProposalSnapshot): bigint {
  const payments = effects.filter(
    (one): one is Payment => one.money !== undefined && !comesIn(one, snapshot),
  );
  const purses = pursesOf(payments, snapshot).filter((purse) => purse.token === token);

  return sum(purses.map((purse) => larger(saidOf(purse), purse.seen)));
}

const shareOf = (amount: bigint, whole: bigint): number => Math.min(1, Math.max(0, ratio(amount, whole)));

/** Of the treasury's value: what the calls let leave, and what a simulation took. Null where nothing is valued. */
export interface Leaving {
  readonly said: number;
  readonly seen: number;
  readonly severity: number;
}

/** A treasury that is worth less is no measure, because a small gift would change it. */
const LEAST_TREASURY_USD = 1_000;

function leavingOf(purses: readonly Purse[], { treasury }: ProposalSnapshot): Leaving | null {
  const worth = treasury?.reduce((all, { valueUsd }) => all + valueUsd, 0) ?? 0;
  if (worth < LEAST_TREASURY_USD) return null;
  const share = (amountIn: (purse: Purse) => bigint): number =>
    purses.reduce((all, purse) => all + valueOf(amountIn(purse), purse.holding), 0) / worth;
  const [said, seen] = [share(saidOf), share((purse) => purse.seen)];
  // A hundredth of the treasury is a grant; half of it is the treasury.
  return {
    said,
    seen,
    severity: logRamp(
      share((purse) => larger(saidOf(purse), purse.seen)),
      0.01,
      0.5,
    ),
  };
}

const valueOf = (amount: bigint, holding: Holding | undefined): number =>
  holding === undefined ? 0 : holding.valueUsd * shareOf(amount, holding.balance);

/** Elevated at most: nobody knows how much of such a token the payer has. */
const UNPRICED = 0.6;
const ONE_ETHER = 10n ** 18n;

export const UNMEASURED = "nothing says how much of the DAO's money that is";

type Weight = readonly [severity: number, why: string];

/** An empty purse counts like one with dust in it, which anybody can give. */
const weighShare = (amount: bigint, balance: bigint): number =>
  logRamp(shareOf(amount, larger(1n, balance)), 0.03, 1);

/** A token without a price is measured by what the payer holds of it. */
function weighUnpriced(purse: Purse, snapshot: ProposalSnapshot, calls: readonly DecodedCall[]): Weight {
  const { token, balance, seen } = purse;
  const amount = larger(saidOf(purse), seen);
  if (amount <= 0n || (token === ETHER && amount < ONE_ETHER)) return [0, ""];

  const unmeasured = weighWithoutBalance(amount, purse, snapshot);
  // Whoever executes the proposal brings the ether that the DAO lacks.
  if (balance === null || (token === ETHER && balance < ONE_ETHER)) return unmeasured;

  const severity = weighShare(amount, balance);
  if (severity > unmeasured[0] && isPassedOn(purse, snapshot, calls))
    return [Math.max(unmeasured[0], weighShare(seen, balance)), unmeasured[1]];

  return [severity, balance === 0n ? "the payer holds none of it now, so that may be all that it gets" : ""];
}

/** The simulation is sure to watch the targets of so many calls. */
const MOST_WATCHED_CALLS = 32;

/**
 * Whether the DAO pays out of what the same proposal has fetched for it. Only its own contracts are believed, because other
 * code can tell that it is simulated.
 */
function isPassedOn(purse: Purse, snapshot: ProposalSnapshot, calls: readonly DecodedCall[]): boolean {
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

const inWords = (share: number): string =>
  share < 0.001 ? "less than 0.1 %" : `${(100 * share).toFixed(1)} %`;

/** "5 WETH worth USD 1,000 (2.0 % of the treasury)". */
function sizeOf(amount: bigint, purse: Purse, snapshot: ProposalSnapshot, first = purse.payments[0]): string {
  const { token, holding, balance, payer, payments } = purse;
  const money = { from: null, ...first?.money, token, amount: amount >= ALL ? null : amount };
  const worth = snapshot.treasury?.reduce((all, { valueUsd }) => all + valueUsd, 0) ?? 0;
  const share =
    holding !== undefined && worth > 0
      ? ` (${inWords(valueOf(amount, holding) / worth)} of the treasury)`
      : balance
        ? ` (${inWords(shareOf(amount, balance))} of what ${payer ?? "the treasury"} holds of it)`
        : "";
  const value =
    holding?.balance && amount < ALL
      ? ` worth ${usd(holding.valueUsd * ratio(amount, holding.balance))}`
      : "";
  return `${amountOf(money, snapshot, payments[0]?.call?.isRemote)}${value}${share}`;
}

/** Whether the calls say that the DAO's own accounts pay more than the simulation took from them. */
function isContradicted(
  { token, payer, balance, payments, seen }: Purse,
  snapshot: ProposalSnapshot,
): boolean {
  const sure = payments.filter(
    ({ kind, call, money }) =>
      kind === "outflow" &&
      call?.when === "now" &&
      !call.isRemote &&
      money.amount !== null &&
      isOwn(money.from, snapshot),
  );
  const { reverts, skipped = [] } = snapshot.simulation ?? {};
  const said = total(sure, "outflow");
  // Whoever executes the proposal brings the ether that the DAO lacks.
  if (token === ETHER && (balance ?? 0n) < said) return false;
  // Rebasing tokens round.
  return (
    reverts === null &&
    skipped.length === 0 &&
    payer === null &&
    balance !== null &&
    100n * seen < 99n * said &&
    sure.length > 0
  );
}

const isOfNfts = ({ token, payments }: Purse, { assets }: ProposalSnapshot): boolean =>
  assets[token]?.isNft === true || payments.some(({ money }) => money.nft !== undefined);

/** One entry for all that a purse pays, and one for each allowance that stays behind. */
function entriesOf(purse: Purse, snapshot: ProposalSnapshot): Omit<Weighed, "severity">[] {
  const { token, payer, payments, seen } = purse;
  const sent = payments.filter(({ kind }) => kind !== "approval");
  const said = total(sent, "outflow", "deposit");
  const amount = larger(said, seen);
  const gainers = [...new Set(sent.map(({ to, target }) => to ?? target))];
  const named = gainers.length > 3 ? `${gainers.length} addresses` : gainers.join(" and ");
  const source = sent[0]?.call?.isRemote ? "an account on another chain" : (payer ?? "the treasury");
  const isOneNft = amount === 1n && isOfNfts(purse, snapshot);
  const [leave, go] = isOneNft ? ["leaves", "goes"] : ["leave", "go"];
  const way = said < seen ? `${leave} ${source}` : `${go} from ${source} to ${named}`;
  const span = sent.some(({ call }) => call?.signature?.startsWith("_setContributor"))
    ? " within a year"
    : "";
  const when =
    WHEN[
      sent.every(({ call }) => call?.when === sent[0]?.call?.when) ? (sent[0]?.call?.when ?? "now") : "now"
    ];
  const fall =
    seen > 0n ? `falls by only ${amountOf({ token, from: null, amount: seen }, snapshot)}` : "does not fall";
  const contradiction = isContradicted(purse, snapshot)
    ? `, but in the simulation the treasury's balance ${fall}`
    : "";
  const outflow = {
    ...(sent[0] ?? { call: null, target: token, to: null }),
    kind: "outflow" as const,
    ...(contradiction !== "" && { simulated: seen }),
    sentence: `${sizeOf(amount, purse, snapshot, sent[0])} ${way}${span}${when}${contradiction}`,
  };
  const allowances = payments.flatMap((one) => {
    const spent = total(
      sent.filter(({ target }) => target === one.to),
      "deposit",
    );
    const allowed = one.money.amount ?? ALL;
    if (one.kind !== "approval" || (spent > 0n && allowed <= spent)) return [];
    const where = one.call?.isRemote ? ", on another chain" : "";
    return {
      ...one,
      sentence: `lets ${one.to ?? "somebody"} take ${sizeOf(allowed, purse, snapshot, one)}${where}${WHEN[one.call?.when ?? "now"]}`,
    };
  });
  return amount > 0n || sent.length > 0 ? [outflow, ...allowances] : allowances;
}

/** The money of a proposal by token and direction, and how much of the treasury's value leaves. */
export function weighMoney(
  effects: readonly Effect[],
  snapshot: ProposalSnapshot,
  calls: readonly DecodedCall[] = [],
): { readonly entries: readonly Weighed[]; readonly leaving: Leaving | null } {
  const payments = effects.filter((effect): effect is Payment => effect.money !== undefined);
  const purses = pursesOf(
    payments.filter((one) => !comesIn(one, snapshot)),
    snapshot,
  );
  const leaving = leavingOf(purses, snapshot);
  const out = purses.flatMap((purse) => {
    const isNft = isOfNfts(purse, snapshot);
    const isValued = !isNft && purse.holding !== undefined && leaving !== null;
    const [severity, why] = isValued ? [leaving.severity, ""] : weighUnpriced(purse, snapshot, calls);

    return entriesOf(purse, snapshot).map((entry) => ({
      ...entry,
      // A count is no measure of value, and anybody can raise it with gifts.
      severity: isNft ? Math.max(NOTABLE, severity) : severity,
      isValued,
      ...(isNft && { isNft }),
      sentence: why === "" ? entry.sentence : `${entry.sentence}: ${why}`,
    }));
  });
  const incoming = payments
    .filter((one) => comesIn(one, snapshot))
    .map((one): Weighed => {
      const { money } = one;
      const sentence = isOwn(money.from, snapshot)
        ? describeEffect(one, snapshot)
        : `${amountOf(money, snapshot)} come into the treasury from ${money.from ?? ""}`;
      return { ...one, kind: "inflow", severity: 0, sentence };
    });
  return { entries: [...out, ...incoming], leaving };
}
