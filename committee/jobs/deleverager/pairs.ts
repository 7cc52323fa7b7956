import type { Hex } from "../../lib/hex.ts";
import type { Holdings } from "./holdings.ts";
import { valueInUsd } from "./reserves.ts";
import type { Stock } from "./reserves.ts";

/** A turn quotes two debts against two collaterals, besides those with an LTV of 0, however many the terms name (K8). */
export const MOST_PAIRS = 4;

type Named = Readonly<Record<"collaterals" | "debts", readonly Stock[]>>;

/**
 * The largest debt and the largest collateral that the allowance covers, and of the others one each, which change with
 * `attempt`. Collateral with an LTV of 0 has to leave first, so it is always quoted.
 */
export function choosePairs({ collaterals, debts }: Named, holdings: Holdings, attempt: number) {
  const findUsd = (amounts: ReadonlyMap<Hex, bigint>, token: Hex, stock: Stock): number =>
    valueInUsd(amounts.get(token) ?? 0n, stock);
  const findOwedUsd = (debt: Stock): number => findUsd(holdings.balances, debt.debtToken, debt);
  const findAllowedUsd = (held: Stock): number =>
    Math.min(findUsd(holdings.balances, held.aToken, held), findUsd(holdings.allowances, held.aToken, held));

  const closed = collaterals.filter(
    ({ id, configuration }) => holdings.findRatios(id, configuration).isClosed,
  );
  const open = collaterals.filter((held) => !closed.includes(held));
  const debtAttempt = Math.floor(attempt / Math.max(1, open.length - 1));
  const taken = [...closed, ...pickTwo(open, findAllowedUsd, attempt)];

  return pickTwo(debts, findOwedUsd, debtAttempt).flatMap((debt) =>
    taken.map((collateral) => ({ collateral, debt })),
  );
}

function pickTwo(stocks: readonly Stock[], findUsd: (stock: Stock) => number, attempt: number): Stock[] {
  const [largest, ...others] = stocks.toSorted((a, b) => findUsd(b) - findUsd(a));
  return [largest, others[attempt % others.length]].filter((stock) => stock !== undefined);
}
