import type { Offer } from "../committee/page/borrower/types.ts";
import { YEAR, encodeApproval, encodeProtection, listTermWords } from "./protect-calls.ts";
import type { Place } from "./protect-calls.ts";
import type { Transaction } from "./wallet.ts";

/** Transactions that the loan's owner sends in this order, from a Safe or another device. */
export interface Batch {
  readonly name: string;
  readonly steps: readonly { readonly what: string; readonly transaction: Transaction }[];
}

/** The terms go first, since an approval would wake earlier ones. They hold for a year from `time`. */
export function planProtection(place: Place, offer: Offer, time: number): Batch {
  const terms = encodeProtection(place, listTermWords(offer, time + YEAR), []);
  const approvals = offer.collaterals.map(({ asset, aToken, name = asset }) => ({
    what: `Let the deleverager take ${name} under these terms`,
    transaction: encodeApproval(place, aToken),
  }));

  return { name: "Protect the loan", steps: [{ what: "Set the terms", transaction: terms }, ...approvals] };
}

export const planOne = (name: string, transaction: Transaction): Batch => ({
  name,
  steps: [{ what: name, transaction }],
});

interface Origin {
  readonly owner: string;
  readonly chainId: number;
  /** Unix seconds. */
  readonly time: number;
}

/** A file for Safe's Transaction Builder, which executes all of it in one transaction. */
export function writeSafeFile({ name, steps }: Batch, { owner, chainId, time }: Origin): string {
  const description = steps.map(({ what }) => `${what}.`).join(" ");
  const file = {
    version: "1.0",
    chainId: String(chainId),
    createdAt: time * 1000,
    meta: { name, description, createdFromSafeAddress: owner },
    transactions: steps.map(({ transaction: { to, value, data } }) => ({
      to,
      value: String(BigInt(value)),
      data,
    })),
  };

  return JSON.stringify(file, null, 2);
}
