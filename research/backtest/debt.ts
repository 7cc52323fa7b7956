import { table } from "../../scripts/report/markdown.ts";
import { needFile } from "../../scripts/market-data/file.ts";
import { DAY_HOURS, HOUR_S } from "../../scripts/market-data/hours.ts";
import { readRows } from "../../scripts/market-data/table.ts";
import { BOOK } from "../../scripts/simulation/book.ts";
import { change, percent } from "../../scripts/evaluation/cells.ts";
import { ResearchError } from "../errors.ts";
import { hourIndex } from "../../scripts/evaluation/forecast/history.ts";
import type { History } from "../../scripts/evaluation/forecast/history.ts";
import type { Crisis } from "./crises.ts";

const FILE = "aave_reserves_hourly.csv.gz";
const STABLE_RESERVE = /_(usdc|usdt|dai)$/;
const BEFORE_S = 6 * DAY_HOURS * HOUR_S;

/** USD owed, by reserve and hour. */
export type Debts = readonly ReadonlyMap<number, number>[];

/** Aave's stablecoin reserves in a data folder. Throws MarketDataError and ResearchError. */
export function readDebts(folder: string): Debts {
  const path = needFile(folder, FILE);
  const rows = readRows(path, ["ts", "market", "borrowed_usd"], ["ts", "market"]);
  const known = rows.filter(
    (row) => STABLE_RESERVE.test(row.cell("market")) && row.cell("borrowed_usd") !== "",
  );
  if (known.length === 0) {
    const message = `${path} has no debt of a market whose name ends in _usdc, _usdt or _dai: add such rows.`;
    throw new ResearchError("BACKTEST_USAGE", message);
  }
  return Array.from(
    Map.groupBy(known, (row) => row.cell("market")).values(),
    (own) => new Map(own.map((row) => [row.moment(), row.number("borrowed_usd") ?? NaN])),
  );
}

/**
 * The share of the debt that came and went a day, in the hours that `counts`. Borrowing and repaying within one hour of one
 * reserve cancel out, so both are lower bounds. Liquidations count as repaid.
 */
export function turnoverOf(debts: Debts, counts: (hour: number) => boolean = () => true) {
  let [owed, up, down] = [0, 0, 0];
  for (const reserve of debts) {
    for (const [hour, usd] of reserve) {
      const before = reserve.get(hour - HOUR_S);
      if (before === undefined || !counts(hour)) continue;
      owed += before;
      up += Math.max(0, usd - before);
      down += Math.max(0, before - usd);
    }
  }
  return { borrowed: (DAY_HOURS * up) / owed, repaid: (DAY_HOURS * down) / owed };
}

/** How the debt changed in the six days before a moment; undefined where no reserve is known at both ends. */
export function growthBefore(debts: Debts, at: number): number | undefined {
  const known = debts.filter((reserve) => reserve.has(at) && reserve.has(at - BEFORE_S));
  const sumAt = (hour: number): number => known.reduce((sum, reserve) => sum + (reserve.get(hour) ?? 0), 0);
  return sumAt(at - BEFORE_S) > 0 ? sumAt(at) / sumAt(at - BEFORE_S) - 1 : undefined;
}

/** What the simulated borrowers are measured against. */
export function studyDebt(debts: Debts, history: History, crises: readonly Crisis[]) {
  const closes = history.assets.find(({ symbol }) => symbol === "ETH")?.closes ?? new Float64Array();
  const isDip = (hour: number): boolean => {
    const index = hourIndex(history, hour);
    const high = Math.max(...closes.subarray(Math.max(0, index - DAY_HOURS), index + 1));
    return 1 - (closes[index] ?? NaN) / high >= BOOK.dip.drawdown;
  };
  return {
    perDay: turnoverOf(debts),
    perDayInDips: turnoverOf(debts, isDip),
    before: crises.flatMap(({ name, from }) => {
      const growth = growthBefore(debts, from);
      return growth === undefined ? [] : { name, growth };
    }),
  };
}

export function debtReport({ perDay, perDayInDips, before }: ReturnType<typeof studyDebt>): string {
  const row = (name: string, { borrowed, repaid }: typeof perDay) => [
    name,
    percent(borrowed),
    percent(repaid),
  ];
  const dips = `ether ${percent(BOOK.dip.drawdown, 0)} below its high of the day`;
  const growths = before.map(({ name, growth }) => [name, change(growth)]);
  return [
    "Aave's stablecoin debt. Borrowing and repaying within one hour cancel out, so real turnover is higher.",
    table(["hours", "borrowed a day", "repaid a day"], [row("all", perDay), row(dips, perDayInDips)]),
    table(["crisis", "debt in the six days before"], growths),
  ].join("\n\n");
}
