// How a call of `acceptGap` stands for a trip of one of the DAO's own rules. Nodes and the review of proposals both read it here.
import { concat, dataSlice, id } from "ethers";
import type { Hex } from "./hex.ts";

/** In the place of `priceBps` and `backingBps`. */
export type Figures = readonly [bigint, bigint];

/** "rule" in ASCII. Nodes honour only keys that begin so, so no acceptance of a trip can pass for that of a gap. */
const MARK = "0x72756c65";

/** So many fit a uint64. */
const DIGITS = 19;
/** Those of the largest word. */
const MOST_DIGITS = 78n;

/** Of a rule that has no limit. */
export const NO_EXCESS: Figures = [100_00n, 100_00n];

/** What stands in the place of the pool. */
export const toTripKey = (text: string): Hex => concat([MARK, dataSlice(id(text), 16)]) as Hex;

export const isTripKey = (pool: unknown): boolean =>
  typeof pool === "string" && pool.toLowerCase().startsWith(MARK);

/** How far a value may lie beyond its limit, rounded down: the first digits, and the place of the last of them, counted from 1. */
export function encodeExcess(excess: bigint): Figures {
  const zeros = BigInt(Math.max(0, excess.toString().length - DIGITS));

  return [excess / 10n ** zeros, zeros + 1n];
}

/** Null where the figures state none. */
export const decodeExcess = ([digits, place]: Figures): bigint | null =>
  place < 1n || place > MOST_DIGITS ? null : digits * 10n ** (place - 1n);
