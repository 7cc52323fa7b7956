// The lines of a proposal's text, as the web app and a node write them. wishes.ts reads them. The browser loads this file.
import type { Restriction, SuggestedProposal } from "../page/timeline/types.ts";
import type { Term } from "../pool/changes.ts";
import type { Scope, Switch } from "../pool/controls.ts";

/** Stands for a value that the proposer has yet to fill in. */
export const BLANK = "…";
export const WHOLE_POOL = "the pool";
export const TREASURY = "the treasury";

export const TERM_NAMES: Readonly<Record<Term, string>> = {
  ltv: "LTV",
  threshold: "liquidation threshold",
  bonus: "liquidation bonus",
  reserveFactor: "reserve factor",
  supplyCap: "supply cap",
  borrowCap: "borrow cap",
};

/** What stands before the asset in the line that lifts a switch. */
export const LIFTINGS = {
  paused: "unpause",
  frozen: "unfreeze",
  "borrowing-off": "switch on borrowing of",
  "supply-off": "allow deposits of",
  "withdraw-off": "allow withdrawals of",
  "repay-off": "allow repayments of",
  "transfer-off": "allow transfers of",
  "liquidation-off": "allow liquidations of",
  "seize-off": "allow liquidations against",
} as const satisfies Partial<Record<Switch, string>>;

export const isCap = (term: string): boolean => term.endsWith("Cap");

/** A symbol is anybody's text. One that a line cannot hold, or that two assets share, gives way to the address. */
export function wordFor(address: string, symbol: string, all: readonly { readonly name: string }[]): string {
  const isUnique = all.filter(({ name }) => name.toLowerCase() === symbol.toLowerCase()).length <= 1;

  return isUnique && /^[A-Za-z][\w.+-]{0,18}\w$/.test(symbol) ? symbol : address;
}

/** @param amount a share in per cent, or a cap in whole tokens */
export function writeTerm(
  asset: string,
  term: Term,
  amount: string,
  { eMode = 0, market }: Scope = {},
): string {
  const scope = market === undefined ? (eMode === 0 ? "" : ` in e-mode ${eMode}`) : ` in market ${market}`;

  return `${asset}'s ${TERM_NAMES[term]}${scope} to ${amount}${isCap(term) ? "" : " %"}`;
}

export const writeRate = (gate: string, perDay: string): string =>
  `resume the rewards of ${gate} at ${perDay} a day`;

/** What an alert's button proposes: the end of the asset's freeze, or else of the pool's, or else of its gravest stop. */
export function chooseReopening(
  restrictions: readonly Restriction[],
  pool: string,
  asset: string,
): SuggestedProposal | undefined {
  const own = restrictions.filter(
    (one) => one.pool === pool && [asset, pool].includes(one.asset) && one.ending.proposal,
  );
  const freezes = own.filter(({ kind }) => kind === "frozen");

  return (freezes.find((one) => one.asset === asset) ?? freezes[0] ?? own[0])?.ending.proposal;
}
