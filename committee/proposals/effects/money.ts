import { usd } from "../../lib/words.ts";
import type { Holding, ProposalSnapshot } from "../snapshot.ts";
import { larger, logRamp, ratio } from "../tally.ts";
import type { Effect, Weighed } from "./called.ts";
import { NOTABLE } from "./parameters.ts";
import {
  ALL,
  comesIn,
  inWords,
  isContradicted,
  isOwn,
  listPriced,
  pursesOf,
  saidOf,
  shareOf,
  total,
} from "./purses.ts";
import type { Payment, Purse } from "./purses.ts";
import { WHEN, amountOf, describeEffect } from "./sentences.ts";
import { weighUnpriced } from "./unpriced.ts";

/** Of the treasury's value: what the calls let leave, and what a simulation took. Null where nothing is valued. */
export interface Leaving {
  readonly said: number;
  readonly seen: number;
  readonly severity: number;
}

/** A poorer treasury counts as worth this much, so that a small gift changes no measure. */
const LEAST_TREASURY_USD = 1_000;

const sumWorth = ({ treasury }: ProposalSnapshot): number =>
  Math.max(LEAST_TREASURY_USD, treasury?.reduce((all, { valueUsd }) => all + valueUsd, 0) ?? 0);

function leavingOf(purses: readonly Purse[], snapshot: ProposalSnapshot): Leaving | null {
  if (listPriced(snapshot).length === 0) return null;

  const worth = sumWorth(snapshot);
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

/** Not capped at what the treasury holds, because another account may pay. An amount without limit shows as the holding. */
function valueOf(amount: bigint, holding: Holding | undefined): number {
  if (holding === undefined || amount <= 0n) return 0;

  const { balance, decimals, valueUsd, priceUsd } = holding;
  if (amount >= ALL) return valueUsd;

  return priceUsd === undefined
    ? valueUsd * ratio(amount, balance)
    : (priceUsd * Number(amount)) / 10 ** decimals;
}

/** "5 WETH worth USD 1,000 (2.0 % of the treasury)". */
function sizeOf(amount: bigint, purse: Purse, snapshot: ProposalSnapshot, first = purse.payments[0]): string {
  const { token, holding, balance, payer, payments } = purse;
  const money = { from: null, ...first?.money, token, amount: amount >= ALL ? null : amount };
  const worth = sumWorth(snapshot);
  const share =
    holding !== undefined
      ? ` (${inWords(valueOf(amount, holding) / worth)} of the treasury)`
      : balance
        ? ` (${inWords(shareOf(amount, balance))} of what ${payer ?? "the treasury"} holds of it)`
        : "";
  const value = holding && amount < ALL ? ` worth ${usd(valueOf(amount, holding))}` : "";
  return `${amountOf(money, snapshot, payments[0]?.call?.isRemote)}${value}${share}`;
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
  const [largest] = sent.toSorted((a, b) => Number((b.money.amount ?? ALL) - (a.money.amount ?? ALL)));
  const outflow = {
    ...(sent[0] ?? { call: null, target: token, to: null }),
    kind: "outflow" as const,
    ...(contradiction !== "" && { simulated: seen }),
    sentence: `${sizeOf(amount, purse, snapshot, largest)} ${way}${span}${when}${contradiction}`,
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
): { readonly entries: readonly Weighed[]; readonly leaving: Leaving | null } {
  const payments = effects.filter((effect): effect is Payment => effect.money !== undefined);
  const outgoing = payments.filter((one) => !comesIn(one, snapshot));
  const inflows = payments.filter((one) => comesIn(one, snapshot));
  const purses = pursesOf(outgoing, snapshot);
  const leaving = leavingOf(purses, snapshot);

  const out = purses.flatMap((purse) => {
    const isNft = isOfNfts(purse, snapshot);
    const isPriced = !isNft && purse.holding !== undefined && leaving !== null;

    // An amount without limit weighs more than any other, however little the treasury holds today.
    const isValued = isPriced && saidOf(purse) < ALL;
    const [severity, why] = isPriced ? [isValued ? leaving.severity : 1, ""] : weighUnpriced(purse, snapshot);

    return entriesOf(purse, snapshot).map((entry) => ({
      ...entry,
      // A count is no measure of value, and anybody can raise it with gifts.
      severity: isNft ? Math.max(NOTABLE, severity) : severity,
      isValued,
      ...(isNft && { isNft }),
      sentence: why === "" ? entry.sentence : `${entry.sentence}: ${why}`,
    }));
  });
  const incoming = inflows.map((one): Weighed => {
    const { money } = one;
    const sentence = isOwn(money.from, snapshot)
      ? describeEffect(one, snapshot)
      : `${amountOf(money, snapshot)} come into the treasury from ${money.from ?? ""}`;
    return { ...one, kind: "inflow", severity: 0, sentence };
  });
  return { entries: [...out, ...incoming], leaving };
}
