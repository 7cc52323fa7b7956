import { DOLLAR } from "../../../committee/scoring/scores/pool/types.ts";
import { linkOf } from "../../market-data/symbols.ts";
import type { Choice } from "./choices.ts";
import type { Market } from "../../protocols/draft.ts";

const lendsDollars = ({ role, reserve: { name, isLent, isFrozen, priceUsd } }: Choice): boolean =>
  role !== "left out" && isLent && !isFrozen && linkOf(name, priceUsd).follows === DOLLAR;

const suppliedUsdOf = ({ reserve }: Choice): number => reserve.supplied * reserve.priceUsd;

/**
 * The reserves whose borrowing the guardian stops in a fall, and the collateral on whose score it does so: the largest, since a
 * small asset must not stop a whole pool. There is none where no dollars are lent. Only Aave chooses the reserves: elsewhere
 * the guardian stops all borrowing, or has no such rung.
 */
export function lendingOf(
  choices: readonly Choice[],
  market?: Pick<Market, "choosesLent" | "canStopBorrowing">,
): { lent: string[]; main: Choice | undefined } {
  const scored = choices.filter(({ scores }) => scores !== undefined);
  const [largest] = scored.sort((a, b) => suppliedUsdOf(b) - suppliedUsdOf(a));
  if (market !== undefined && market.choosesLent !== true)
    return { lent: [], main: market.canStopBorrowing ? largest : undefined };

  const lent = choices.filter(lendsDollars).map(({ reserve }) => reserve.name);
  return { lent, main: lent.length === 0 ? undefined : largest };
}
