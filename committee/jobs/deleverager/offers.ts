import { MaxUint256 } from "ethers";
import { deleveragerAbi } from "../../lib/abi.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import { readOptionalView, readView } from "../../chain/views.ts";
import { readQuotes } from "./contract.ts";
import type { Quote } from "./contract.ts";
import type { Desk } from "./desk.ts";
import { isOwed, isPledged, readRatioTable } from "./holdings.ts";
import type { Holdings, Ratios } from "./holdings.ts";
import type { Holdup } from "./holdup.ts";
import { choosePairs } from "./pairs.ts";
import { valueInUsd } from "./reserves.ts";
import type { Stock } from "./reserves.ts";
import { repaymentOf } from "./terms.ts";
import type { DueLoan } from "./readings.ts";

export type { Holdings };

/** What the deleverager would exchange of one collateral. */
export interface Leg {
  readonly collateral: Stock;
  readonly ratios: Ratios;
  readonly repaidUsd: number;
  /** As a share of what is repaid. */
  readonly fee: number;
  /** The loan has none of this collateral afterwards. */
  readonly takesAll: boolean;
}

/** One way to repay a part of one debt of a loan. */
export interface Offer {
  readonly loan: Loan;
  readonly debt: Stock;
  /** All that the borrower owes of the asset. */
  readonly owed: bigint;
  /** Collateral with an LTV of 0, which has to go first and whole. */
  readonly clearing: readonly Leg[];
  readonly main: Leg;
}

export type Loan = Pick<DueLoan, "borrower" | "flags" | "debtUsd" | "health" | "trigger"> & {
  readonly terms: Omit<DueLoan["terms"], "expiry">;
};

const ONE_BPS = 10_000;

/** The collaterals and debts of a loan that its terms name. */
export function findNamed({ flags, terms }: Loan, stocks: readonly Stock[]) {
  return {
    collaterals: stocks.filter(({ id, asset }) => isPledged(flags, id) && terms.collaterals.includes(asset)),
    debts: stocks.filter(({ id, asset }) => isOwed(flags, id) && terms.debts.includes(asset)),
  };
}

/** The loan's assets on which a tripwire has tripped, unless they are dust together (K5). */
export async function readAlerted(loan: Loan, { served, reserves, alerted, at }: Desk): Promise<string[]> {
  const held = reserves.filter(
    ({ id, asset }) => alerted.has(asset) && (isOwed(loan.flags, id) || isPledged(loan.flags, id)),
  );
  if (held.length === 0) return [];

  const assets = held.map(({ asset }) => asset);
  const question = deleveragerAbi
    .at(served.deleverager)
    .isDust(loan.borrower, assets, loan.terms.lowTriggerBps);
  return (await readOptionalView(question, at)) === true ? [] : held.map(({ name }) => name);
}

export async function readHoldings(loan: Loan, desk: Desk): Promise<Holdings> {
  const { collaterals, debts } = findNamed(loan, desk.stocks);
  const tokens = [...collaterals.map(({ aToken }) => aToken), ...debts.map(({ debtToken }) => debtToken)];
  const readBalance = async (token: Hex) =>
    [token, await readView(tokenAbi.at(token).balanceOf(loan.borrower), desk.at)] as const;
  const readAllowance = async ({ aToken }: Stock) =>
    [
      aToken,
      await readView(tokenAbi.at(aToken).allowance(loan.borrower, desk.served.deleverager), desk.at),
    ] as const;

  const [findRatios, alerted, balances, allowances] = await Promise.all([
    readRatioTable(desk.served.pool, loan.borrower, desk.at),
    readAlerted(loan, desk),
    Promise.all(tokens.map(readBalance)),
    Promise.all(collaterals.map(readAllowance)),
  ]);
  return { findRatios, alerted, balances: new Map(balances), allowances: new Map(allowances) };
}

interface QuotedPair {
  readonly loan: Loan;
  readonly collateral: Stock;
  readonly debt: Stock;
  readonly quote: Quote | null;
}

/** For each loan the ways in which it can be repaid now, or why there is none. */
export async function readOffers(
  loans: readonly Loan[],
  countAttempts: (borrower: Hex) => number,
  desk: Desk,
): Promise<Map<Hex, readonly Offer[] | Holdup>> {
  const holdings = await Promise.all(loans.map((loan) => readHoldings(loan, desk)));
  const pairs = loans.flatMap((loan, index) =>
    choosePairs(findNamed(loan, desk.stocks), holdings[index] as Holdings, countAttempts(loan.borrower)).map(
      (pair) => ({ loan, ...pair }),
    ),
  );
  const asked = pairs.map(({ loan, collateral, debt }) => ({
    borrower: loan.borrower,
    collateral: collateral.asset,
    debt: debt.asset,
    maxRepay: MaxUint256,
  }));

  const quotes = await readQuotes(desk.served.deleverager, asked, desk.at);
  const quoted = Map.groupBy(
    pairs.map((pair, index): QuotedPair => ({ ...pair, quote: quotes[index] ?? null })),
    ({ loan }) => loan,
  );
  return new Map(
    loans.map((loan, index) => [
      loan.borrower,
      judgeLoan(loan, quoted.get(loan) ?? [], holdings[index] as Holdings, desk),
    ]),
  );
}

function judgeLoan(
  loan: Loan,
  pairs: readonly QuotedPair[],
  holdings: Holdings,
  desk: Desk,
): Offer[] | Holdup {
  const answered = pairs.flatMap(({ quote }) => quote ?? []);
  const isDue = answered.some(({ health, triggerBps }) => health >= 1 && health < triggerBps / ONE_BPS);
  if (answered.length > 0 && !isDue) return { reason: "NotDue", names: [] };
  if (holdings.alerted.length > 0) return { reason: "Alert", names: holdings.alerted };

  const current = { ...loan, health: answered[0]?.health ?? loan.health };
  const byDebt = Map.groupBy(pairs, ({ debt }) => debt);
  const offers = [...byDebt].flatMap(([debt, own]) => listOffers(current, debt, own, holdings, desk));
  return offers.length > 0 ? offers : explain(loan, pairs, holdings, desk);
}

function listOffers(
  loan: Loan,
  debt: Stock,
  pairs: readonly QuotedPair[],
  holdings: Holdings,
  desk: Desk,
): Offer[] {
  if (desk.alerted.has(debt.asset)) return [];

  const offer = { loan, debt, owed: holdings.balances.get(debt.debtToken) ?? 0n };
  const legs = pairs.flatMap(({ collateral, quote }): Leg[] => {
    if (quote?.reason !== "None") return [];

    const ratios = holdings.findRatios(collateral.id, collateral.configuration);
    const takesAll = quote.taken === holdings.balances.get(collateral.aToken);
    return [
      {
        collateral,
        ratios,
        repaidUsd: valueInUsd(quote.repaid, debt),
        fee: quote.feeBps / ONE_BPS,
        takesAll,
      },
    ];
  });
  // Dust under an alert is taken only to get at the other collateral.
  const alone = legs.filter(({ collateral }) => !desk.alerted.has(collateral.asset));
  const offers = alone.map((main): Offer => ({ ...offer, clearing: [], main }));

  const clearing = legs.filter(({ ratios, takesAll }) => ratios.isClosed && takesAll);
  if (clearing.length === 0 || clearing.length < findClosed(loan, holdings, desk).length) return offers;

  const afterClearing = pairs.flatMap(({ collateral, quote }): Offer[] => {
    const isFree = quote?.reason === "LtvZero" || quote?.reason === "None";
    if (
      !isFree ||
      desk.alerted.has(collateral.asset) ||
      clearing.some((leg) => leg.collateral === collateral)
    )
      return [];

    const main = estimateLeg(
      { ...offer, clearing, loan: { ...loan, trigger: quote.triggerBps / ONE_BPS } },
      collateral,
      holdings,
    );
    return main === null ? [] : [{ ...offer, clearing, main }];
  });
  return [...offers, ...afterClearing];
}

/** What the contract would quote for a collateral once the clearing is done; null where the loan is no longer due then. */
export function estimateLeg(
  { loan, debt, owed, clearing }: Omit<Offer, "main">,
  collateral: Stock,
  { findRatios, balances }: Holdings,
): Leg | null {
  let debtUsd = loan.debtUsd;
  let backingUsd = loan.health * debtUsd;
  for (const { repaidUsd, fee, ratios } of clearing) {
    debtUsd -= repaidUsd;
    backingUsd -= (repaidUsd * (1 + fee) * ratios.thresholdBps) / ONE_BPS;
  }

  const health = backingUsd / debtUsd;
  if (!(health < loan.trigger)) return null;

  const ratios = findRatios(collateral.id, collateral.configuration);
  const { feeBps, repaidUsd } = repaymentOf(
    {
      health,
      debtUsd,
      liquidationThreshold: ratios.thresholdBps / ONE_BPS,
      bonus: ratios.bonusBps / ONE_BPS,
    },
    Math.round(loan.trigger * ONE_BPS),
    loan.terms.maxFeeBps,
  );

  const fee = feeBps / ONE_BPS;
  const forAllUsd = valueInUsd(balances.get(collateral.aToken) ?? 0n, collateral) / (1 + fee);
  const mostUsd = Math.min(repaidUsd, valueInUsd(owed, debt) - (loan.debtUsd - debtUsd));
  return { collateral, ratios, fee, repaidUsd: Math.min(mostUsd, forAllUsd), takesAll: forAllUsd <= mostUsd };
}

/** Those that the terms do not name too. */
const findClosed = ({ flags }: Loan, { findRatios }: Holdings, { stocks }: Desk): Stock[] =>
  stocks.filter(({ id, configuration }) => isPledged(flags, id) && findRatios(id, configuration).isClosed);

function explain(loan: Loan, pairs: readonly QuotedPair[], holdings: Holdings, desk: Desk): Holdup {
  const has = (reason: Quote["reason"]): boolean => pairs.some(({ quote }) => quote?.reason === reason);
  const closed = findClosed(loan, holdings, desk);

  if (has("AssetStopped")) return { reason: "AssetStopped", names: [] };
  if (has("GracePeriod")) return { reason: "GracePeriod", names: [] };
  if (pairs.some(({ quote }) => quote === null)) return { reason: "Unread", names: [] };
  if (has("None")) return { reason: "Alert", names: [] };

  // A closed collateral may have a lower trigger than the others, and then it is only a matter of time.
  const isEarly = pairs.some(
    ({ collateral, quote }) => closed.includes(collateral) && quote?.reason === "Healthy",
  );
  if (has("LtvZero") && !isEarly) return { reason: "LtvZero", names: closed.map(({ name }) => name) };
  return { reason: "NotDue", names: [] };
}
