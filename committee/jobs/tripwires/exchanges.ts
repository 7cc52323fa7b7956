import { NOBODY } from "../../chain/logs.ts";
import type { PoolConfig } from "../../config.ts";
import type { Call, View } from "../../lib/calls.ts";
import { isHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import type { PinnedReader } from "../../chain/chain-reader.ts";
import { findPlaces } from "../../pool/coins.ts";
import { CURVE_ABIS, MOST_COINS, openCurve } from "../../pool/curve.ts";
import { ETHER, openUniswap, poolKeyOf, priceAfterSale, uniswapAbi } from "../../pool/uniswap.ts";
import type { Window } from "../../pool/window.ts";
import { addressAt, answerAt, numberOf } from "../../pool/gauge.ts";
import type { Answers, Gauge } from "../../pool/gauge.ts";

/** An asset of the lending pool, as it was when the pool was surveyed. */
export interface Token {
  readonly asset: Hex;
  readonly unit: number;
  /** USD; NaN where the pool has none. */
  readonly price: number;
  readonly isEther: boolean;
}

/** One direction of an exchange pool. Amounts are whole tokens, and prices count in the other token. */
export interface Side {
  readonly calls: readonly Call[];
  /** The price after a sale, if the liquidity at the present price went on; 0 without any. */
  readonly after: (answers: Answers, amount: number) => number;
  /** The same from the positions themselves; 0 if it is under `lowest`. Undefined where `after` is exact. */
  readonly walk?: (amount: number, lowest: number, at: PinnedReader) => Promise<number>;
}

/** What one exchange pool says of one asset. Amounts are whole tokens. */
export interface Quote {
  readonly source: Hex;
  /** The asset of the lending pool that it pays in. */
  readonly paidIn: Hex;
  /** What one token brings of the other. */
  readonly ratio: Gauge;
  /** Its buyers of the asset, and its buyers of the other token. */
  readonly sides: readonly [Side, Side];
  /** What it would have bought for most of the window, down to 2 % under this ratio. */
  readonly standing: (ratio: number, window: Window, at: PinnedReader) => Promise<number>;
}

interface Pair {
  readonly tokens: readonly [sold: Token, paid: Token];
  /** Of both among the exchange pool's tokens. */
  readonly places: readonly [number, number];
}

type Gauges = Pick<Quote, "ratio" | "sides">;
type Venue = readonly [coins: readonly (Hex | null)[], gaugesOf: (pair: Pair) => Gauges | Promise<Gauges>];

export interface Exchanges {
  readonly tokens: readonly Token[];
  readonly uniswapV4: PoolConfig["uniswapV4"];
  /** The sale that shows whether there is liquidity at a price. */
  readonly saleUsd: number;
}

/** Null where the source is no exchange pool that trades the asset for another one of the lending pool. */
export async function openQuote(
  source: Hex,
  sold: Token,
  { tokens, uniswapV4, saleUsd }: Exchanges,
  at: PinnedReader,
): Promise<Quote | null> {
  const venue = isHex(source, 20)
    ? ((await asCurve(source, saleUsd, at)) ?? (await asV3(source, at)))
    : await asV4(source, uniswapV4, at);
  const [coins, gaugesOf] = venue;
  const currencies = tokens.filter(({ isEther }) => isEther).map(({ asset }) => asset);
  const placeOfAsset = await findPlaces(coins, currencies, at);
  const placeOf = ({ asset }: Token) => placeOfAsset(asset);
  const paid = tokens.find((one) => one.price > 0 && placeOf(one) >= 0 && placeOf(one) !== placeOf(sold));
  if (paid === undefined || placeOf(sold) < 0) return null;
  const places = [placeOf(sold), placeOf(paid)] as const;
  return {
    source,
    paidIn: paid.asset,
    ...(await gaugesOf({ tokens: [sold, paid], places })),
    standing: async (ratio, window, now) => {
      const exchange =
        (isHex(source, 20) ? await openCurve(source, window, now) : null) ??
        (await openUniswap(source, uniswapV4, window));
      const unitsPerUsd = sold.unit / (ratio * paid.price);
      return (await exchange.buys(...places, (ratio * paid.unit) / sold.unit, unitsPerUsd)) / sold.unit;
    },
  };
}

/** A smaller sale has too few digits where a token has few decimals. */
const QUOTE_USD = 100;

async function asCurve(pool: Hex, saleUsd: number, at: PinnedReader): Promise<Venue | null> {
  const both = [CURVE_ABIS[0].at(pool), CURVE_ABIS[1].at(pool)] as const;
  const coinAt = async (place: bigint) =>
    (await addressAt(both[1].coins(place), at)) ?? (await addressAt(both[0].coins(place), at));
  const coins = await Promise.all(Array.from({ length: MOST_COINS }, (_, place) => coinAt(BigInt(place))));
  if (coins[0] === null) return null;
  const gaugesOf = async ({ tokens: [sold, paid], places: [i, j] }: Pair): Promise<Gauges> => {
    const callsOf = (from: Token, tokens: number, forms: readonly (typeof both)[number][]) => {
      const amount = BigInt(Math.ceil(tokens * from.unit) || 0);
      return forms.map(({ get_dy: quote }) => (from === sold ? quote(i, j, amount) : quote(j, i, amount)));
    };
    const trials = await Promise.all(
      callsOf(paid, QUOTE_USD / paid.price, both).map((one) => answerAt(one, at)),
    );
    const known = both.filter((_, place) => trials[place] !== null);
    /** What a sale brings, in whole tokens. */
    const sale = (from: Token, to: Token, tokens: number): Gauge => {
      const calls = callsOf(from, tokens, known.length > 0 ? known : both);
      return {
        calls,
        read: (answers) =>
          (calls.map((call) => numberOf(answers(call))).find((one) => one >= 0) ?? NaN) / to.unit,
      };
    };
    const sideOf = (from: Token, to: Token): Side => {
      const tokens = saleUsd / from.price;
      const [less, more] = [sale(from, to, 0.99 * tokens), sale(from, to, tokens)];
      return {
        calls: [...less.calls, ...more.calls],
        after: (answers) => Math.max(0, (more.read(answers) - less.read(answers)) / (0.01 * tokens)) || 0,
      };
    };
    // A power of ten, so that members who surveyed at other prices ask for the same.
    const small = 10 ** Math.ceil(Math.log10(QUOTE_USD / sold.price));
    const { calls, read } = sale(sold, paid, small);
    return {
      ratio: { calls, read: (answers) => read(answers) / small },
      sides: [sideOf(sold, paid), sideOf(paid, sold)],
    };
  };
  return [coins, gaugesOf];
}

const Q96 = 2 ** 96;

/** `slot` answers the square root of what a unit of the first token costs in units of the second. */
function uniswapGauges(
  pool: Hex,
  v4: Exchanges["uniswapV4"],
  [slot, liquidity]: readonly [View<{ readonly sqrtPrice: bigint }>, View<bigint>],
  { tokens: [sold, paid], places: [soldPlace, paidPlace] }: Pair,
): Gauges {
  const rootOf = (answers: Answers, place: number) =>
    (numberOf(answers(slot)?.sqrtPrice) / Q96) ** (place === 0 ? 1 : -1);
  const sideOf = (from: Token, to: Token, place: number): Side => {
    const scale = from.unit / to.unit;
    return {
      calls: [slot, liquidity],
      after: (answers, amount) =>
        (1 / rootOf(answers, place) + (amount * from.unit) / numberOf(answers(liquidity))) ** -2 * scale || 0,
      walk: async (amount, lowest, at) => {
        const sale = { sold: place, amount: amount * from.unit, lowest: lowest / scale };
        return (await priceAfterSale(pool, v4, sale, at)) * scale;
      },
    };
  };
  return {
    ratio: { calls: [slot], read: (answers) => (rootOf(answers, soldPlace) ** 2 * sold.unit) / paid.unit },
    sides: [sideOf(sold, paid, soldPlace), sideOf(paid, sold, paidPlace)],
  };
}

async function asV3(pool: Hex, at: PinnedReader): Promise<Venue> {
  const v3 = uniswapAbi.at(pool);
  const coins = await Promise.all([addressAt(v3.token0(), at), addressAt(v3.token1(), at)]);
  const calls = [v3.slot0(), v3.liquidity()] as const;
  return [coins, (pair) => uniswapGauges(pool, undefined, calls, pair)];
}

async function asV4(id: Hex, v4: Exchanges["uniswapV4"], at: PinnedReader): Promise<Venue> {
  const key = v4 && (await answerAt(poolKeyOf(id, v4), at));
  const coins = key ? [key.token0, key.token1].map((coin) => (coin === NOBODY ? ETHER : coin)) : [];
  const state = uniswapAbi.at(v4?.stateView ?? NOBODY);
  return [coins, (pair) => uniswapGauges(id, v4, [state.getSlot0(id), state.getLiquidity(id)], pair)];
}
