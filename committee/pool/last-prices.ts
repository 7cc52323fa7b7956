import { id } from "ethers";
import type { Hex } from "../lib/hex.ts";
import type { Notes } from "./store.ts";

/**
 * The price to go by where a pool says one: that, or for 0 the last that it said within a day, or 0.
 * @param role tells two prices of one asset apart
 */
export type PriceOf = (asset: Hex, said: bigint, role?: string) => bigint;

/** Takes every price as it is said. */
export const AS_SAID: PriceOf = (_, said) => said;

export interface LastPrice {
  readonly price: bigint;
  /** Unix seconds. */
  readonly saidAt: bigint;
}

const DAY = 86_400n;

/** The prices of one reading. `keep` stores those that were said; `assumed` has the others, with when they last were. */
export function pricesAt(notes: Notes<LastPrice>, now: bigint) {
  const said = new Map<Hex, LastPrice>();
  const assumed = new Map<Hex, bigint>();
  const priceOf: PriceOf = (asset, price, role) => {
    const key = role === undefined ? asset : (id(`${role} ${asset}`) as Hex);
    const last = notes.all.get(key);
    if (price > 0n) {
      if (last === undefined || last.saidAt <= now) said.set(key, { price, saidAt: now });
      return price;
    }
    if (last === undefined || now - last.saidAt > DAY) return 0n;
    assumed.set(asset, last.saidAt);
    return last.price;
  };
  const keep = (): void => {
    notes.put(said);
  };
  return { priceOf, assumed: assumed as ReadonlyMap<Hex, bigint>, keep };
}
