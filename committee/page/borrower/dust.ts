import type { Stake } from "./stakes.ts";

/** The contract's bounds: a share of the debt, and a share of the lower trigger's margin. */
const MOST_OF_DEBT = 0.01;
const MOST_OF_MARGIN = 0.1;

export const sumUsd = (stakes: readonly Stake[]): number => stakes.reduce((sum, { usd }) => sum + usd, 0);

/** What holdings may be worth together and still be dust. Without a trigger it is the most that any terms allow. */
export const computeDustUsd = (debts: readonly Stake[], lowTriggerBps = Infinity): number =>
  computeDustLimitUsd(sumUsd(debts), lowTriggerBps);

export const computeDustLimitUsd = (debtUsd: number, healthBps: number): number =>
  debtUsd * Math.min(MOST_OF_DEBT, MOST_OF_MARGIN * (healthBps / 100_00 - 1));

/** The smallest holdings, as many as stay within the limit together. */
export function pickDust<Held extends Stake>(stakes: readonly Held[], limitUsd: number): Held[] {
  const rising = stakes.toSorted((a, b) => a.usd - b.usd);

  return rising.filter((_, i) => sumUsd(rising.slice(0, i + 1)) <= limitUsd);
}
