import type { Hex } from "../lib/hex.ts";
import { trueOf } from "../lib/words.ts";
import type { Tally } from "./backlog.ts";
import type { Desk } from "./desk.ts";
import { amountInWords } from "./reserves.ts";
import type { Stock } from "./reserves.ts";
import type { Takings } from "./sender.ts";

/** What /status shows of the keeper. `due` counts the loans that a keeper may repay, and this one has not. */
export interface KeeperState extends Tally, Takings {
  readonly account: Hex;
  /** Null until the keeper has found or created it. */
  readonly executor: Hex | null;
  /** The newest block that was seen to; null before the first. */
  readonly block: number | null;
  /** Addresses with terms. */
  readonly borrowers: number;
  /** Loans that were liquidated under terms since the start. */
  readonly liquidated: number;
  /** The account's tokens, in words. */
  readonly holds: readonly string[];
  /** What the operator has to see to, a sentence each. */
  readonly problems: readonly string[];
  /** Why looks end early; null when they do not. */
  readonly failure: string | null;
}

export const listHoldings = (stocks: readonly Stock[]): string[] =>
  stocks.filter(({ balance }) => balance > 0n).map((stock) => amountInWords(stock.balance, stock));

/** The gas limit of a batch with one loan, and of the executor's creation. */
const GAS_OF_ONE_LOAN = 1_500_000n;
const GAS_OF_CREATION = 2_500_000n;

/** What keeps the keeper from repaying any loan at all. */
export function findOwnProblems(account: Hex, executor: Hex | null, desk: Desk): string[] {
  const { gasMoney, cost, served, stocks } = desk;
  const leastWei = (executor === null ? GAS_OF_CREATION : GAS_OF_ONE_LOAN) * cost.fees.maxFeePerGas;

  return trueOf([
    (gasMoney === 0n || gasMoney < leastWei) &&
      `The keeper's account ${account} cannot pay for gas: send it some of the chain's currency.`,
    served.router === null &&
      stocks.every(({ balance }) => balance === 0n) &&
      `The keeper knows no router to sell through, and its account ${account} holds none of the pool's assets: name Uniswap's SwapRouter02 in "deleverager.router", or send it the tokens that it is to repay with.`,
  ]);
}
