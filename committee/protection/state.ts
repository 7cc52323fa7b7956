import type { Hex } from "../lib/hex.ts";
import { trueOf } from "../lib/words.ts";
import { amountInWords } from "./purse.ts";
import type { Stock } from "./purse.ts";
import type { Setbacks } from "./setbacks.ts";
import { lacksCapital } from "./trades.ts";
import type { Chance, Desk } from "./trades.ts";

/** What /status shows of the keeper. */
export interface KeeperState {
  readonly account: Hex;
  /** The newest block that was seen to; null before the first. */
  readonly block: number | null;
  /** Addresses with terms. */
  readonly borrowers: number;
  /** Loans that a keeper may repay, and this one has not. */
  readonly due: number;
  /** The account's tokens and aTokens, in words. */
  readonly holds: readonly string[];
  /** What the operator has to see to, a sentence each. */
  readonly problems: readonly string[];
  /** Why looks end early; null when they do not. */
  readonly failure: string | null;
}

export const holdingsOf = (stocks: readonly Stock[]): string[] =>
  stocks.flatMap((stock) =>
    trueOf([
      stock.balance > 0n && amountInWords(stock.balance, stock),
      stock.supplied > 0n && `${amountInWords(stock.supplied, stock)} in the pool`,
    ]),
  );

export const shownOf = ({ stocks }: Desk, left: readonly Chance[]): Pick<KeeperState, "due" | "holds"> => ({
  due: new Set(left.map(({ loan }) => loan)).size,
  holds: holdingsOf(stocks),
});

export const noCapital = (account: Hex): string =>
  `The keeper's account ${account} holds none of the pool's assets: send it the tokens that it is to repay with.`;

interface Findings {
  readonly account: Hex;
  readonly gasMoney: bigint;
  readonly desk: Desk;
  /** The chances of the loans that were not repaid, and all that would have paid for themselves. */
  readonly left: readonly Chance[];
  readonly paying: readonly Chance[];
  readonly failed: Readonly<Record<"loans" | "assets", Setbacks>>;
}

export function problemsOf({
  account,
  gasMoney,
  desk: { stocks },
  left,
  paying,
  failed,
}: Findings): string[] {
  const pays = new Set(paying);
  // With a remnant of a token no repayment pays.
  const unfunded = left.filter((one) => lacksCapital(one) && (pays.has(one) || one.debt.balance > 0n));
  const lacking = [...new Set(unfunded.map(({ debt }) => debt.symbol ?? debt.asset))];
  const [refused] = left.flatMap(({ loan: { borrower } }) => {
    const reason = failed.loans.lasting(borrower);
    return reason === null ? [] : `Repaying the loan of ${borrower} fails again and again (${reason}).`;
  });
  const stuck = stocks.map((stock) => {
    const reason = stock.supplied > 0n ? failed.assets.lasting(stock.asset) : null;
    return (
      reason !== null &&
      `The keeper has ${amountInWords(stock.supplied, stock)} in the pool and cannot withdraw them (${reason}). It goes on trying.`
    );
  });
  return trueOf([
    gasMoney === 0n &&
      `The keeper's account ${account} cannot pay for gas: send it some of the chain's currency.`,
    stocks.every(({ balance }) => balance === 0n) && noCapital(account),
    lacking.length > 0 &&
      `Loans are due that the keeper has too little ${lacking.join(" and ")} for: send some to ${account}.`,
    refused ?? false,
    ...stuck,
  ]);
}
