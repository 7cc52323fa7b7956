import { MaxUint256 } from "ethers";
import { deleveragerAbi } from "../lib/abi.ts";
import type { Hex } from "../lib/hex.ts";
import { tokenAbi } from "../lib/token.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import { poolAbi } from "../pool/aave/abi.ts";
import { readQuotes } from "./contract.ts";
import { leastTaken } from "./cost.ts";
import type { CostOf, Trade } from "./cost.ts";
import { ProtectionError, valueOf } from "./purse.ts";
import type { Stock } from "./purse.ts";
import type { Sender } from "./sender.ts";
import type { Contracts, NearLoan } from "./watchlist.ts";

/** All that a decision goes by, read at one block. */
export interface Desk extends Contracts {
  readonly at: PinnedReader;
  readonly stocks: readonly Stock[];
  readonly costOf: CostOf;
  readonly sellingCostBps: number;
}

/** What the contract would let the keeper do with one collateral and one debt of a loan. */
export interface Chance extends Trade {
  readonly loan: NearLoan;
  readonly debt: Stock;
  readonly collateral: Stock;
  readonly taken: bigint;
}

/** No repayment on Aave takes less gas: a chance that does not pay for this is not simulated. */
const LEAST_REPAY_GAS = 300_000n;
/** What the calls around a repayment are taken to cost, since neither can be simulated with it. */
const [APPROVE_GAS, WITHDRAW_GAS] = [60_000n, 250_000n];

const [OWED, PLEDGED] = [1n, 2n];
const uses = ({ flags }: NearLoan, { id }: Stock, as: bigint): boolean =>
  ((flags >> BigInt(2 * id)) & as) !== 0n;

/** The assets that a loan holds or owes. */
export const assetsOf = (loan: NearLoan, stocks: readonly Stock[]): readonly Stock[] =>
  stocks.filter((stock) => uses(loan, stock, OWED | PLEDGED));

/** What can be repaid of these loans with what the keeper has; of a debt that it has none of, what could be. */
export async function readChances(
  loans: readonly NearLoan[],
  { stocks, deleverager, at }: Desk,
): Promise<Chance[]> {
  const pairs = loans.flatMap((loan) => {
    const { collaterals, debts } = loan.terms;
    const owed = stocks.filter((one) => uses(loan, one, OWED) && debts.includes(one.asset));
    const pledged = stocks.filter((one) => uses(loan, one, PLEDGED) && collaterals.includes(one.asset));
    return pledged.flatMap((collateral) => owed.map((debt) => ({ loan, collateral, debt })));
  });
  const asked = pairs.map(({ loan: { borrower }, collateral, debt }) => ({
    borrower,
    collateral: collateral.asset,
    debt: debt.asset,
    maxRepay: debt.balance || MaxUint256,
  }));
  const quotes = await readQuotes(deleverager, asked, at);
  return pairs.flatMap((pair, i) => {
    const quote = quotes[i];
    return quote?.reason === "None" ? { ...pair, repaid: quote.repaid, taken: quote.taken } : [];
  });
}

/** Whether the keeper's tokens, and not the loan, bound a repayment. */
export const lacksCapital = ({ repaid, debt }: Chance): boolean => repaid >= debt.balance;

/** USDT takes a new allowance only in place of none. */
const approvalsFor = ({ repaid, debt: { allowance } }: Chance): readonly bigint[] =>
  allowance >= repaid ? [] : allowance === 0n ? [MaxUint256] : [0n, MaxUint256];

/** The least collateral that covers all costs of a repayment with so much gas; null where the chance gives less. */
function breakEven(chance: Chance, repayGas: bigint, { costOf, sellingCostBps }: Desk): bigint | null {
  const approvals = approvalsFor(chance).length;
  const cost = costOf(repayGas + WITHDRAW_GAS + BigInt(approvals) * APPROVE_GAS, 2 + approvals);
  const least = leastTaken(chance, cost, sellingCostBps);
  return least !== null && least <= chance.taken ? least : null;
}

/** The chances that may pay for themselves, the best first. */
export function worthwhile(chances: readonly Chance[], desk: Desk): readonly Chance[] {
  return chances
    .flatMap((chance) => {
      const least = breakEven(chance, LEAST_REPAY_GAS, desk);
      return least === null ? [] : { chance, gain: valueOf(chance.taken - least, chance.collateral) };
    })
    .sort((a, b) => Number(b.gain - a.gain))
    .map(({ chance }) => chance);
}

/** Lets the deleverager take the debt's token, which it does only in the keeper's own calls. False where it may already. */
export async function approve(chance: Chance, { deleverager, at }: Desk, sender: Sender): Promise<boolean> {
  const amounts = approvalsFor(chance);
  for (const amount of amounts) {
    const call = tokenAbi.at(chance.debt.asset).approve(deleverager, amount);
    await sender.send(call, await sender.estimate(call, at.signal), at.signal);
  }
  return amounts.length > 0;
}

/** Simulates, and repays if the fee covers the gas that it takes. Null where it does not. */
export async function repay(chance: Chance, desk: Desk, sender: Sender): Promise<Hex | null> {
  const { loan, collateral, debt, repaid } = chance;
  if (debt.allowance < repaid)
    throw new ProtectionError(
      "NOT_REPAID",
      `${debt.symbol ?? debt.asset} has not taken the keeper's approval.`,
    );
  const callWith = (minTaken: bigint) =>
    deleveragerAbi
      .at(desk.deleverager)
      .deleverage([loan.borrower, collateral.asset, debt.asset, repaid, minTaken]);
  const gas = await sender.estimate(callWith(1n), desk.at.signal);
  const minTaken = breakEven(chance, gas, desk);
  return minTaken === null ? null : sender.send(callWith(minTaken), gas, desk.at.signal);
}

/** Whether the keeper's aTokens of an asset are worth the gas of taking them out of the pool. */
export const isWorthWithdrawing = (stock: Stock, { costOf }: Desk): boolean =>
  valueOf(stock.supplied, stock) > costOf(WITHDRAW_GAS, 1);

export async function withdraw({ asset }: Stock, to: Hex, { pool, at }: Desk, sender: Sender): Promise<Hex> {
  const call = poolAbi.at(pool).withdraw(asset, MaxUint256, to);
  return sender.send(call, await sender.estimate(call, at.signal), at.signal);
}
