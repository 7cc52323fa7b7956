import { encodeApproval, encodeProtection, listTermWords } from "./protect-calls.ts";
import type { ChosenTerms, Place } from "./protect-calls.ts";
import type { Transaction } from "../transaction.ts";

/** Transactions that the loan's owner sends in this order, from a Safe or another device. */
export interface Batch {
  readonly name: string;
  readonly steps: readonly { readonly what: string; readonly transaction: Transaction }[];
}

/** The terms go first, since an approval would wake earlier ones. */
export function planProtection(place: Place, chosen: ChosenTerms): Batch {
  const terms = encodeProtection(place, listTermWords(chosen), []);
  const approvals = chosen.collaterals.map(({ asset, aToken, name = asset }) => ({
    what: `Let the deleverager take ${name} under these terms`,
    transaction: encodeApproval(place, aToken),
  }));

  return { name: "Protect the loan", steps: [{ what: "Set the terms", transaction: terms }, ...approvals] };
}

export const planOne = (name: string, transaction: Transaction): Batch => ({
  name,
  steps: [{ what: name, transaction }],
});
