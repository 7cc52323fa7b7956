import { table } from "../../../scripts/report/markdown.ts";
import { DASH, changeWithin, num, usd } from "../../../scripts/evaluation/cells.ts";
import type { Interval } from "../../../scripts/evaluation/metrics/bootstrap.ts";
import { changeOf, differenceOf } from "./judge.ts";
import { sumOf } from "./outcome.ts";
import type { Measure, Outcome } from "./outcome.ts";

/** A policy, and its outcome in each crisis. */
export type Named = readonly [name: string, outcomes: readonly Outcome[]];

export const TITLES: Readonly<Record<Measure, string>> = {
  paidUsd: "fees and penalties",
  paidBeforeUsd: "of those before the crisis",
  ownUsd: "borrowers own",
  badDebtUsd: "bad debt",
  worstBadDebtUsd: "at its worst",
  usersLiquidated: "users liquidated",
  newLoansUsd: "new loans",
  soldUsd: "sold",
  heldHours: "hours held",
};

const ALL = Object.keys(TITLES) as Measure[];
const COMPARED = ALL.filter((key) => key !== "paidBeforeUsd" && key !== "heldHours");
/** Compared in dollars: their sums are next to nothing, or dwarf any difference. */
const IN_USD: readonly Measure[] = ["ownUsd", "badDebtUsd", "worstBadDebtUsd"];

export const cellOf = (outcome: Outcome, key: Measure): string =>
  key === "usersLiquidated" ? num(outcome[key], 1) : usd(outcome[key]);

const signed = (value: number): string => `${Math.round(value) > 0 ? "+" : ""}${usd(Math.round(value) || 0)}`;

function usdWithin({ mean, lo, hi }: Interval): string {
  if (mean === null) return DASH;
  return lo === null || hi === null ? signed(mean) : `${signed(mean)} [${signed(lo)}, ${signed(hi)}]`;
}

/** A row for each crisis and policy, then the sums. */
export function outcomeTable(crises: readonly string[], policies: readonly Named[]): string {
  const row = (crisis: string, name: string, outcome: Outcome): string[] => [
    crisis,
    name,
    ...ALL.map((key) => cellOf(outcome, key)),
  ];
  const rows = crises.flatMap((crisis, i) =>
    policies.map(([name, outcomes]) => row(crisis, name, sumOf(outcomes.slice(i, i + 1)))),
  );
  const sums = policies.map(([name, outcomes]) => row("all", name, sumOf(outcomes)));
  return table(["crisis", "policy", ...ALL.map((key) => TITLES[key])], [...rows, ...sums]);
}

/** A row for each pair: the first against the second. */
export function comparisonTable(pairs: readonly (readonly [Named, Named])[]): string {
  const rows = pairs.map(([[name, ours], [other, theirs]]) => [
    `${name} against ${other}`,
    ...COMPARED.map((key) =>
      IN_USD.includes(key)
        ? usdWithin(differenceOf(ours, theirs, key))
        : changeWithin(changeOf(ours, theirs, key)),
    ),
  ]);
  return table(["", ...COMPARED.map((key) => TITLES[key])], rows);
}
