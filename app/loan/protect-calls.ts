import type { Bounds } from "../../committee/jobs/deleverager/terms.ts";
import type { Offer } from "../../committee/page/borrower/types.ts";
import { word } from "../wallet.ts";
import type { Transaction } from "../transaction.ts";

/** What is asked of the deleverager, the pool and its tokens. */
export const SELECTORS = {
  "protect((address[],address[],uint16,uint16,uint16,uint40),(address,uint256,uint256,uint8,bytes32,bytes32)[])":
    "0xbde36bcd",
  "revoke()": "0xb6549f75",
  "termsOf(address)": "0x0369ac91",
  "getUserAccountData(address)": "0xbf92857c",
  "getUserConfiguration(address)": "0x4417a583",
  "setUserUseReserveAsCollateral(address,bool)": "0x5a3b74b9",
  "repay(address,uint256,uint256,address)": "0x573ade81",
  "supply(address,uint256,address,uint16)": "0x617ba037",
  "balanceOf(address)": "0x70a08231",
  "allowance(address,address)": "0xdd62ed3e",
  "approve(address,uint256)": "0x095ea7b3",
  "nonces(address)": "0x7ecebe00",
  "name()": "0x06fdde03",
} as const;

export type Word = string | bigint | number;
export type Name = keyof typeof SELECTORS;

/** Whose loan, in which pool. */
export interface Place {
  readonly owner: string;
  readonly pool: string;
  readonly deleverager: string;
}

/** The terms that the owner signs. */
export interface ChosenTerms extends Bounds, Pick<Offer, "collaterals" | "debts"> {
  /** Their last second. */
  readonly expiry: number;
}

/** A loan has to keep this multiple of the room between 1 and its highest trigger; a preset has 1.25 or more. */
const LEAST_ROOM = 1.1;

/** In bps. Under a higher trigger, a small move of a price would let keepers sell collateral. */
export const computeHighestTrigger = (health: number): number =>
  Math.floor(1e4 * (1 + (health - 1) / LEAST_ROOM));

export const YEAR = 365 * 86_400;
/** Interest and top-ups add to a collateral. The terms alone say what may be taken. */
export const UNLIMITED = 2n ** 256n - 1n;

const PROTECT: Name =
  "protect((address[],address[],uint16,uint16,uint16,uint40),(address,uint256,uint256,uint8,bytes32,bytes32)[])";

export const encode = (name: Name, words: readonly Word[]): string =>
  SELECTORS[name] + words.map(word).join("");

export const encodeCall = (to: string, name: Name, words: readonly Word[]): Transaction => ({
  to,
  value: "0x0",
  data: encode(name, words),
});

/** `IDeleverager.Terms` in words, as `termsOf` answers them behind its first. */
export function listTermWords(terms: ChosenTerms): Word[] {
  const { collaterals, debts, lowTriggerBps, highTriggerBps, maxFeeBps, expiry } = terms;
  const held = [collaterals.length, ...collaterals.map(({ asset }) => asset)];
  const head = [6 * 32, (6 + held.length) * 32, lowTriggerBps, highTriggerBps, maxFeeBps, expiry];

  return [...head, ...held, debts.length, ...debts];
}

export const encodeProtection = (
  { deleverager }: Place,
  terms: readonly Word[],
  permits: readonly (readonly Word[])[],
): Transaction =>
  encodeCall(deleverager, PROTECT, [
    2 * 32,
    (2 + terms.length) * 32,
    ...terms,
    permits.length,
    ...permits.flat(),
  ]);

export const encodeApproval = ({ deleverager }: Place, aToken: string): Transaction =>
  encodeCall(aToken, "approve(address,uint256)", [deleverager, UNLIMITED]);

export const encodeRevocation = ({ deleverager }: Place): Transaction =>
  encodeCall(deleverager, "revoke()", []);

export const encodeClearing = ({ pool }: Place, asset: string): Transaction =>
  encodeCall(pool, "setUserUseReserveAsCollateral(address,bool)", [asset, 0]);
