import { Interface } from "ethers";
import { ChainError } from "../chain/errors.ts";
import { deleveragerAbi } from "../lib/abi.ts";
import type { Hex } from "../lib/hex.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import { readMany, selectorOf, wordsOf } from "../market/views.ts";
import type { Call } from "../market/views.ts";
import { REASONS } from "./reasons.ts";
import type { Reason } from "./reasons.ts";
import type { Terms } from "./terms.ts";

/** What is asked of Aave's pool, its oracle and the tokens. */
export const aaveAbi = new Interface([
  "function BASE_CURRENCY_UNIT() view returns (uint256)",
  "function allowance(address owner, address spender) view returns (uint256)",
  "function approve(address spender, uint256 amount)",
  "function balanceOf(address holder) view returns (uint256)",
  "function getAssetPrice(address asset) view returns (uint256)",
  "function getConfiguration(address asset) view returns (uint256)",
  "function getPriceOracle() view returns (address)",
  "function getReserveAToken(address asset) view returns (address)",
  "function getReserveAddressById(uint16 id) view returns (address)",
  "function getReservesCount() view returns (uint256)",
  "function getUserAccountData(address user)",
  "function getUserConfiguration(address user)",
  "function withdraw(address asset, uint256 amount, address to)",
]);

export const addressIn = (word: bigint): Hex => `0x${word.toString(16).padStart(40, "0")}`;

/** Calls of a function that takes words. The coder of ethers hashes every address, and there may be thousands. */
export function callsOf(abi: Interface, target: Hex, name: string) {
  const selector = selectorOf(abi, name);
  return (...args: readonly (Hex | bigint)[]): Call => ({
    target,
    data: `${selector}${args.map((one) => BigInt(one).toString(16).padStart(64, "0")).join("")}` as Hex,
  });
}

/** The words of an answer; null where the call failed. */
export type Words = readonly bigint[] | null;

/**
 * Answers of many calls, so many in a request. A call that uses up all gas takes the rest of its request along, so after a
 * failure the others are asked again without it.
 */
export async function readApart(calls: readonly Call[], size: number, at: PinnedReader): Promise<Words[]> {
  const answers: Words[] = [];
  for (let next = 0; next < calls.length; next += size)
    answers.push(...(await readTogether(calls.slice(next, next + size), at)));
  return answers;
}

async function readTogether(calls: readonly Call[], at: PinnedReader): Promise<Words[]> {
  // A reader of its own shares its request with nothing else.
  const answers = await readMany(calls, { ...at }).catch((error: unknown) => {
    const isTooMuch = error instanceof ChainError && ["CALL_REVERTED", "RPC_REFUSED"].includes(error.code);
    if (isTooMuch && (calls.length > 1 || error.code === "CALL_REVERTED")) return null;
    throw error;
  });
  if (answers === null)
    return calls.length === 1 ? [null] : readApart(calls, Math.ceil(calls.length / 2), at);
  const words = answers.map((answer) => (answer === null || answer === "0x" ? null : wordsOf(answer)));
  // Where the last call was answered, gas was left for all.
  if (calls.length === 1 || words.at(-1) !== null) return words;
  const answered = words.findLastIndex((one) => one !== null) + 1;
  const rest = calls.slice(answered);
  return [...words.slice(0, answered), ...(await readApart(rest, Math.ceil(rest.length / 2), at))];
}

/** What `termsOf` answers; null for a borrower without terms. */
export function termsIn(words: readonly bigint[]): Terms | null {
  const [, collateralsAt = 0n, debtsAt = 0n, low, high, maxFee, expiry = 0n] = words;
  const listAt = (offset: bigint): Hex[] => {
    const first = 2 + Number(offset) / 32;
    return words.slice(first, first + Number(words[first - 1])).map(addressIn);
  };
  if (expiry === 0n) return null;
  return {
    collaterals: listAt(collateralsAt),
    debts: listAt(debtsAt),
    lowTriggerBps: Number(low),
    highTriggerBps: Number(high),
    maxFeeBps: Number(maxFee),
    expiry: Number(expiry),
  };
}

/** One collateral and one debt of a loan. */
export interface Pair {
  readonly borrower: Hex;
  readonly collateral: Hex;
  readonly debt: Hex;
  readonly maxRepay: bigint;
}

export interface Quote {
  readonly reason: Reason;
  readonly repaid: bigint;
  readonly taken: bigint;
}

/** A quote walks through the whole loan, for some 300,000 gas. */
const QUOTES_AT_ONCE = 40;

/** Null for a quote that reverts. */
export async function readQuotes(
  deleverager: Hex,
  pairs: readonly Pair[],
  at: PinnedReader,
): Promise<readonly (Quote | null)[]> {
  const quote = callsOf(deleveragerAbi, deleverager, "quote");
  const calls = pairs.map(({ borrower, collateral, debt, maxRepay }) =>
    quote(borrower, collateral, debt, maxRepay),
  );
  return (await readApart(calls, QUOTES_AT_ONCE, at)).map((words) => {
    const [index, , , , , repaid = 0n, taken = 0n] = words ?? [];
    const reason = REASONS[Number(index)];
    return reason === undefined ? null : { reason, repaid, taken };
  });
}
