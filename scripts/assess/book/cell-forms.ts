// What the cells of a book may hold. Both the reader of rows and the check of a proposed column go by this.

/** More than all money: a balance in a token's smallest units, most likely. */
export const MOST_USD = 1e13;

/** A symbol as data frames and databases export a list that holds nothing else: ['WETH'], ["WETH"] or {WETH}. */
export const LIST_OF_ONE = /^[[{]\s*["']?([^"',\s[\]{}]+)["']?\s*[\]}]$/;

/** A supply is collateral on Aave. Where loans are isolated it may be what a lender has lent. */
const SIDES = [
  [/^collateral$/i, "collateral"],
  [/^(?:debt|borrow(?:ed|er)?)$/i, "debt"],
  [/^(?:suppl(?:y|ied)|deposit)$/i, "supply"],
  [/^(?:lend(?:er)?|supplier)$/i, "lender"],
] as const;

export const sideIn = (text: string) => SIDES.find(([pattern]) => pattern.test(text))?.[1];

/** Undefined for a text that says neither true nor false. */
export function switchIn(text: string): boolean | undefined {
  if (/^(?:true|t|yes|y|1(?:\.0)?|on|enabled|wahr|vrai|verdadero)$/i.test(text)) return true;
  if (/^(?:false|f|no|n|0(?:\.0)?|off|disabled|falsch|faux|falso)$/i.test(text)) return false;
  return undefined;
}
