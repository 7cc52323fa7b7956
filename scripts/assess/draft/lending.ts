import { DOLLAR } from "../../../committee/scoring/scores/pool/types.ts";
import { linkOf } from "../symbols.ts";
import type { Choice } from "./choices.ts";

const lendsDollars = ({ role, reserve: { name, isLent, isFrozen, priceUsd } }: Choice): boolean =>
  role !== "left out" && isLent && !isFrozen && linkOf(name, priceUsd).follows === DOLLAR;

const suppliedUsdOf = ({ reserve }: Choice): number => reserve.supplied * reserve.priceUsd;

/**
 * The reserves whose borrowing the guardian stops in a fall, and the collateral on whose score it does so: the largest, since a
 * small asset must not stop a whole pool. There is none where no dollars are lent.
 */
export function lendingOf(choices: readonly Choice[]): { lent: string[]; main: Choice | undefined } {
  const lent = choices.filter(lendsDollars).map(({ reserve }) => reserve.name);
  const scored = choices.filter(({ scores }) => scores !== undefined);
  const [largest] = scored.sort((a, b) => suppliedUsdOf(b) - suppliedUsdOf(a));
  return { lent, main: lent.length === 0 ? undefined : largest };
}
