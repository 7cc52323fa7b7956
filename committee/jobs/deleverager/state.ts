import { RAISE_FEE_CAP, formatGwei } from "../../chain/fee-cap.ts";
import { findBaseFee } from "../../chain/fees.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Tally } from "./backlog.ts";
import type { Takings } from "./bookkeeper.ts";
import type { Desk } from "./desk.ts";
import type { Failures } from "./failures.ts";
import { amountInWords } from "./reserves.ts";
import type { Stock } from "./reserves.ts";
import type { Problem, Stoppage } from "./service.ts";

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
  /** The gas that failed and skipped orders have cost in the last hour. */
  readonly failureGas: number;
  /** The account's tokens, in words. */
  readonly holds: readonly string[];
  /** What the operator has to see to, a sentence each. */
  readonly problems: readonly string[];
  /** Why looks end early; null when they do not. */
  readonly failure: string | null;
}

export const listHoldings = (stocks: readonly Stock[]): string[] =>
  stocks.filter(({ balance }) => balance > 0n).map((stock) => amountInWords(stock.balance, stock));

/** What a running keeper knows beside the chain. */
interface Limits {
  /** The largest gas limit under the endpoint's cap on fees; null while no cap is known. */
  readonly mostGas: bigint | null;
  readonly failures: Pick<Failures, "budgetGas" | "lostGas">;
}

const formatGas = (gas: bigint | number): string => Math.round(Number(gas)).toLocaleString("en-US");

export function listProblems(account: Hex, executor: Hex | null, desk: Desk, limits?: Limits): Problem[] {
  const { gasMoney, cost, served, stocks, gas } = desk;
  const leastGas = executor === null ? gas.creation : gas.repayment;
  const { mostGas = null, failures } = limits ?? {};
  const action = executor === null ? "The creation of the keeper's executor" : "One repayment";

  const sentences: Partial<Record<Stoppage, string | false>> = {
    NoGasMoney:
      (gasMoney === 0n || gasMoney < leastGas * cost.fees.maxFeePerGas) &&
      `The keeper's account ${account} cannot pay for gas: send it some of the chain's currency.`,
    NoRouter:
      served.router === null &&
      stocks.every(({ balance }) => balance === 0n) &&
      `The keeper knows no router to sell through, and its account ${account} holds none of the pool's assets: name Uniswap's SwapRouter02 in "deleverager.router", or send it the tokens that it is to repay with.`,
    FeeCap:
      mostGas !== null &&
      mostGas < leastGas &&
      `${action} takes about ${formatGas(leastGas)} gas, but at a base fee of ${formatGwei(findBaseFee(cost.fees))} the endpoint's cap on fees allows only ${formatGas(mostGas)}: ${RAISE_FEE_CAP}.`,
    FailureBudget:
      failures !== undefined &&
      failures.budgetGas - failures.lostGas < gas.repayment &&
      `Failed repayments have cost ${formatGas(failures.lostGas)} gas in the last hour, so the keeper sends no more: look for deleverager.undone in the log, or raise "deleverager.failureGasPerHour".`,
  };
  return Object.entries(sentences).flatMap(([stoppage, sentence]) =>
    sentence === false ? [] : [{ stoppage: stoppage as Stoppage, sentence }],
  );
}

/** The problems that the chain alone shows, a sentence each. */
export const findOwnProblems = (account: Hex, executor: Hex | null, desk: Desk): string[] =>
  listProblems(account, executor, desk).map(({ sentence }) => sentence);
