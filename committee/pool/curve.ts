import { ChainError } from "../chain/errors.ts";
import { Abi } from "../lib/calls.ts";
import type { View } from "../lib/calls.ts";
import type { Hex } from "../lib/hex.ts";
import { MarketError } from "../chain/chain-reader.ts";
import type { PinnedReader } from "../chain/chain-reader.ts";
import { readOptionalViews } from "../chain/views.ts";
import { DEPTH_SLIPPAGE } from "./liquidators.ts";
import { medianOf } from "./past.ts";
import type { Window } from "./window.ts";

/** Pools number their coins with one type or the other, and not always with the same one in both functions. */
export const CURVE_ABIS = [
  new Abi([
    "function coins(int128 place) view returns (address)",
    "function get_dy(int128 sold, int128 paid, uint256 amount) view returns (uint256)",
  ]),
  new Abi([
    "function coins(uint256 place) view returns (address)",
    "function get_dy(uint256 sold, uint256 paid, uint256 amount) view returns (uint256)",
  ]),
] as const;
export const MOST_COINS = 8;

type CurvePool = ReturnType<(typeof CURVE_ABIS)[number]["at"]>;
type Pair = readonly [sold: number, paid: number];

/** Quotes for less are not precise enough where a token has few decimals. */
const LEAST_USD = 1_000;
/** So often the least sale is doubled, which exceeds every depth; then one doubling is looked at in so many steps. */
const SALES = 32;

/**
 * A pool of any version of Curve, which says itself what it would pay; null where the address is none. Its past shows in no
 * events of one form, so it is asked at the window's moments, and the median answer counts.
 */
export async function openCurve(pool: Hex, { moments, recent }: Window, now: PinnedReader) {
  const ask = async <Answer>(viewsOf: (contract: CurvePool) => readonly View<Answer>[], at: PinnedReader) => {
    const [old = [], later = []] = await Promise.all(
      CURVE_ABIS.map((abi) => readOptionalViews(viewsOf(abi.at(pool)), at)),
    );
    return old.map((answer, i) => answer ?? later[i] ?? NaN);
  };
  const places = Array.from({ length: MOST_COINS }, (_, place) => place);
  const coins = (await ask(({ coins: coinAt }) => places.map((place) => coinAt(place)), now)).filter(
    (coin) => typeof coin === "string",
  );
  if (coins.length === 0) return null;

  /** What a coin's smallest unit brings once so much has been sold: NaN where the pool does not buy that much. */
  const pricesAfter = async (sales: readonly number[], pair: Pair, at: PinnedReader) => {
    const amounts = sales.flatMap((sale) => [sale, sale * 1.01]).map((amount) => BigInt(Math.round(amount)));
    const quotes = await ask(({ get_dy: quote }) => amounts.map((amount) => quote(...pair, amount)), at);
    const added = (row: readonly unknown[], i: number) => Number(row[2 * i + 1]) - Number(row[2 * i]);
    return sales.map((_, i) => added(quotes, i) / added(amounts, i));
  };
  /** How much the pool buys at a block until it pays this share of what it paid at first. */
  const boughtAt = async (at: PinnedReader, pair: Pair, least: number, share: number) => {
    let bought = 0;
    let full: number | undefined;
    for (const factor of [2, 2 ** (1 / SALES)]) {
      const sales = Array.from({ length: SALES }, (_, i) => (bought || least) * factor ** i);
      const prices = await pricesAfter(sales, pair, at);
      full ??= prices[0] ?? NaN;
      const lowest = full * share;
      const end = [...prices, NaN].findIndex((paid) => !(paid > lowest));
      if (end === 0) return 0;
      bought = sales[end - 1] ?? 0;
    }
    return bought;
  };

  const buys = async (sold: number, paid: number, price: number, unitsPerUsd: number): Promise<number> => {
    const [pair, least] = [[sold, paid] as const, LEAST_USD * unitsPerUsd];
    try {
      const firsts = await Promise.all(recent.map(({ at }) => pricesAfter([least], pair, at)));
      const paidNow = medianOf(firsts.flat().filter((one) => one > 0));
      // The oracle's price of today says nothing of an earlier hour: each is asked for the slippage that is left today.
      const share = (1 - DEPTH_SLIPPAGE) * Math.max(1, price / paidNow);
      if (share >= 1) return 0;
      return medianOf(await Promise.all(moments.map(({ at }) => boughtAt(at, pair, least, share))));
    } catch (error) {
      if (!(error instanceof ChainError)) throw error;
      const message = `${pool} cannot be asked what it paid in the last three hours (${error.message}): name an endpoint that keeps the chain's state for so long, or remove the pool from "soldIn".`;
      throw new MarketError("CALL_FAILED", message, { pool }, error);
    }
  };
  return { tokens: coins, buys };
}
