import { readArguments } from "../../committee/lib/command-line/command.ts";
import { healthOf, usdIn } from "../../committee/pool/loan.ts";
import type { Loan } from "../../committee/pool/loan.ts";
import { fallTable } from "../../committee/scoring/scores/pool/forecast.ts";
import { GAS_USD, UNKNOWN_DEPTHS_USD } from "../../scripts/assess/assessment.ts";
import { readBook } from "../../scripts/assess/book.ts";
import { assessCommand } from "../../scripts/assess/command.ts";
import { run } from "../../scripts/assess/main.ts";
import type { Subject } from "../../scripts/assess/subject.ts";
import { table } from "../../scripts/report/markdown.ts";
import { needFile } from "../../scripts/market-data/file.ts";
import { readRows } from "../../scripts/market-data/table.ts";
import { change, percent, usd } from "../../scripts/evaluation/cells.ts";
import { ResearchError } from "../errors.ts";

/** Morpho's market of cbBTC against USDC on Base, and the fall of 6 and 7 April 2025. */
const CASE = {
  book: "morpho_base_cbbtc_2025-03-23.csv.gz",
  bookAt: "2025-03-23T12",
  liquidations: "morpho_base_liquidations.csv.gz",
  market: "1",
  collateral: "cbBTC",
  series: "BTC",
  from: Date.UTC(2025, 3, 6) / 1_000,
  to: Date.UTC(2025, 3, 8) / 1_000,
};
const LOWS = "prices_hourly_high_low_core.csv.gz";
/** The fall is also tried this much smaller and larger. */
const STEP_BPS = 50;

export interface Liquidation {
  readonly borrower: string;
  readonly repaidUsd: number;
  readonly badDebtUsd: number;
}

const sumOf = <Item>(items: readonly Item[], of: (item: Item) => number): number =>
  items.reduce((sum, item) => sum + of(item), 0);

const borrowersOf = (all: readonly { readonly borrower: string }[]): ReadonlySet<string> =>
  new Set(all.map(({ borrower }) => borrower));

/** A row of the table "If prices fall" for some loans of a market with one collateral and a debt in dollars. */
function fallOf({ assets, calls }: Subject, loans: readonly Loan[], fallBps: number, depthUsd: number) {
  const book = { loans, calls, selling: assets.map(() => ({ depthUsd, gasUsd: GAS_USD })) };
  const falls = fallTable(book, [{ fallBps, falling: assets.map(({ name }) => name === CASE.collateral) }]);
  return {
    liquidatedUsd: sumOf(falls, (fall) => fall.liquidatedUsd),
    badDebtUsd: sumOf(falls, (fall) => fall.badDebtUsd),
  };
}

/** What a fall liquidates in a book as it stands, beside what was liquidated. Amounts are collateral: debt and bonus. */
export function compareOutcome(subject: Subject, fallBps: number, real: readonly Liquidation[]) {
  const { thin, deep } = UNKNOWN_DEPTHS_USD;
  const bonus = subject.loans.flatMap(({ collateral }) => collateral)[0]?.bonus ?? NaN;
  const [hit, known] = [borrowersOf(real), borrowersOf(subject.loans)];
  const isDueAfter = (loan: Loan): boolean => healthOf(loan) * (1 - fallBps / 10_000) < 1;
  const seizedUsd = (isOf: (borrower: string) => boolean): number =>
    bonus * sumOf(real, ({ borrower, repaidUsd }) => (isOf(borrower) ? repaidUsd : 0));
  const groupOf = (isDue: boolean, wasHit: boolean) => {
    const loans = subject.loans.filter(
      (loan) => isDueAfter(loan) === isDue && hit.has(loan.borrower) === wasHit,
    );
    return {
      borrowers: loans.length,
      assessUsd: fallOf(subject, loans, fallBps, deep).liquidatedUsd,
      realUsd: seizedUsd((borrower) => loans.some((loan) => loan.borrower === borrower)),
      owedUsd: sumOf(loans, ({ debt }) => usdIn(debt)),
      largestOwedUsd: Math.max(0, ...loans.map(({ debt }) => usdIn(debt))),
    };
  };
  const isAbsent = (borrower: string): boolean => !known.has(borrower);
  const wholeAt = (bps: number, depthUsd: number) => fallOf(subject, subject.loans, bps, depthUsd);
  return {
    fallBps,
    groups: {
      "due, and liquidated": groupOf(true, true),
      "due, not liquidated": groupOf(true, false),
      "not due, but liquidated": groupOf(false, true),
      "not in the book": {
        borrowers: [...hit].filter(isAbsent).length,
        assessUsd: 0,
        realUsd: seizedUsd(isAbsent),
        owedUsd: 0,
        largestOwedUsd: 0,
      },
    },
    deep: wholeAt(fallBps, deep),
    thin: wholeAt(fallBps, thin),
    nearby: [fallBps - STEP_BPS, fallBps + STEP_BPS].map((bps) => ({ fallBps: bps, ...wholeAt(bps, deep) })),
    real: { liquidatedUsd: seizedUsd(() => true), badDebtUsd: sumOf(real, (one) => one.badDebtUsd) },
  };
}

const isInFall = (moment: number): boolean => moment >= CASE.from && moment < CASE.to;

function readLiquidations(folder: string): Liquidation[] {
  const columns = ["ts", "market", "borrower", "repaid", "bad_debt"];
  return readRows(needFile(folder, CASE.liquidations), columns, [])
    .filter((row) => row.cell("market") === CASE.market && isInFall(row.moment()))
    .map((row) => {
      const [repaidUsd, badDebtUsd] = [row.number("repaid"), row.number("bad_debt")];
      if (repaidUsd === undefined || badDebtUsd === undefined)
        throw row.fault('"repaid" or "bad_debt" is empty; complete the row');
      return { borrower: row.cell("borrower"), repaidUsd, badDebtUsd };
    });
}

function readLow(folder: string): number {
  const path = needFile(folder, LOWS);
  const lows = readRows(path, ["ts", "symbol", "low"], [])
    .filter((row) => row.cell("symbol") === CASE.series && isInFall(row.moment()))
    .flatMap((row) => row.price("low") ?? []);
  if (lows.length > 0) return Math.min(...lows);
  const message = `${path} has no low of ${CASE.series} on 6 and 7 April 2025: name the later prices with --data.`;
  throw new ResearchError("BACKTEST_NO_PRICES", message);
}

/** The fall is that from the book's price to the exchange's low, so nothing is taken from the liquidations. */
export async function studyOutcome(folder: string, data: string) {
  const book = needFile(folder, CASE.book);
  const [subject] = readBook(book, { pool: undefined, rules: "morpho" });
  const priceUsd = subject?.assets.find(({ name }) => name === CASE.collateral)?.priceUsd;
  if (subject === undefined || priceUsd === undefined)
    throw new ResearchError("BACKTEST_USAGE", `${book} has no price of ${CASE.collateral}: add it.`);
  const lowUsd = readLow(data);
  const fallBps = Math.round(10_000 * (1 - lowUsd / priceUsd));
  const compared = compareOutcome(subject, fallBps, readLiquidations(folder));
  const options = ["--at", CASE.bookAt, "--shock", `${CASE.collateral}=-${fallBps / 100}`];
  const assessed = await run(readArguments(assessCommand, ["--book", book, "--data", data, ...options]));
  const shocked = assessed
    .flatMap(({ cases }) => cases)
    .map(({ depth, liquidatedUsd, badDebtUsd }) => ({ depth, liquidatedUsd, badDebtUsd }));
  return { loans: subject.loans.length, priceUsd, lowUsd, ...compared, options, shocked };
}

export function outcomeReport(study: Awaited<ReturnType<typeof studyOutcome>>): string {
  const { loans, priceUsd, lowUsd, fallBps, groups, deep, thin, nearby, real, options, shocked } = study;
  const rows = Object.entries(groups).map(([name, one]) => [
    name,
    ...[one.borrowers, one.assessUsd, one.realUsd, one.owedUsd, one.largestOwedUsd].map(usd),
  ]);
  const row = (name: string, liquidatedUsd: number, badDebtUsd: number) => [
    name,
    usd(liquidatedUsd),
    usd(badDebtUsd),
  ];
  return [
    `${usd(loans)} loans. ${CASE.collateral} falls from ${usd(priceUsd)} to ${usd(lowUsd)} USD, by ${percent(fallBps / 10_000, 2)}.`,
    table(
      ["collateral liquidated, USD", "borrowers", "assess", "real", "debt in the book", "its largest loan"],
      [
        ...rows,
        ["all", "", usd(deep.liquidatedUsd), usd(real.liquidatedUsd)],
        ["bad debt", "", usd(deep.badDebtUsd), usd(real.badDebtUsd)],
      ],
    ),
    `Against what was liquidated, assess is off by ${change(deep.liquidatedUsd / real.liquidatedUsd - 1)}.`,
    table(
      ["assess otherwise", "liquidated", "bad debt"],
      [
        row("in a thin market", thin.liquidatedUsd, thin.badDebtUsd),
        ...nearby.map((one) =>
          row(`a fall of ${percent(one.fallBps / 10_000, 2)}`, one.liquidatedUsd, one.badDebtUsd),
        ),
        ...shocked.map((one) =>
          row(
            `${options.join(" ")}, expected, ${one.depth}`,
            one.liquidatedUsd.expected,
            one.badDebtUsd.expected,
          ),
        ),
      ],
    ),
  ].join("\n\n");
}
