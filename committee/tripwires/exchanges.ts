import type { PoolConfig } from "../config.ts";
import { isHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import { openCurve } from "../pool/curve.ts";
import { ETHER, openUniswap } from "../pool/uniswap.ts";
import type { Window } from "../pool/window.ts";
import { addressAt, callOf, gaugeOf, toAddress, wordsAt } from "./gauge.ts";
import type { Gauge } from "./gauge.ts";

/** An asset of the lending pool, as it was when the pool was surveyed. */
export interface Token {
  readonly asset: Hex;
  readonly unit: number;
  /** USD; NaN where the pool has none. */
  readonly price: number;
  readonly isEther: boolean;
}

/** What one exchange pool says of one asset. Amounts are whole tokens. */
export interface Quote {
  readonly source: Hex;
  /** The asset of the lending pool that it pays in. */
  readonly paidIn: Hex;
  /** What one token brings of the other. */
  readonly ratio: Gauge;
  /** What it has at this block of the asset, and of the other: little once its liquidity has left. */
  readonly holds: readonly [Gauge, Gauge];
  /** What it would have bought for most of the window, down to 2 % under this ratio. */
  readonly standing: (ratio: number, window: Window, at: PinnedReader) => Promise<number>;
}

interface Pair {
  readonly tokens: readonly [sold: Token, paid: Token];
  /** Of both among the exchange pool's tokens. */
  readonly places: readonly [number, number];
}

type Gauges = Pick<Quote, "ratio" | "holds">;
type Venue = readonly [coins: readonly (Hex | null)[], gaugesOf: (pair: Pair) => Gauges];

export interface Exchanges {
  readonly tokens: readonly Token[];
  readonly uniswapV4: PoolConfig["uniswapV4"];
  readonly minDepthUsd: number;
}

/** Null where the source is no exchange pool that trades the asset for another one of the lending pool. */
export async function openQuote(
  source: Hex,
  sold: Token,
  { tokens, uniswapV4, minDepthUsd }: Exchanges,
  at: PinnedReader,
): Promise<Quote | null> {
  const venue = isHex(source, 20)
    ? ((await asCurve(source, minDepthUsd, at)) ?? (await asV3(source, at)))
    : await asV4(source, uniswapV4, at);
  const [coins, gaugesOf] = venue;
  const placeOf = ({ asset, isEther }: Token) =>
    coins.findIndex((coin) => coin === asset || (isEther && coin === ETHER));
  const paid = tokens.find((one) => one !== sold && one.price > 0 && placeOf(one) >= 0);
  if (paid === undefined || placeOf(sold) < 0) return null;
  const places = [placeOf(sold), placeOf(paid)] as const;
  return {
    source,
    paidIn: paid.asset,
    ...gaugesOf({ tokens: [sold, paid], places }),
    standing: async (ratio, window, now) => {
      const exchange =
        (isHex(source, 20) ? await openCurve(source, window, now) : null) ??
        (await openUniswap(source, uniswapV4, window));
      const unitsPerUsd = sold.unit / (ratio * paid.price);
      return (await exchange.buys(...places, (ratio * paid.unit) / sold.unit, unitsPerUsd)) / sold.unit;
    },
  };
}

const MOST_COINS = 8;
/** A smaller sale has too few digits where a token has few decimals. */
const QUOTE_USD = 100;

/** Pools of Curve number their coins with one type or the other, and not always with the same one in both functions. */
async function asCurve(pool: Hex, minDepthUsd: number, at: PinnedReader): Promise<Venue | null> {
  const coinAt = async (place: bigint) =>
    (await addressAt(callOf(pool, "coins(uint256)", place), at)) ??
    (await addressAt(callOf(pool, "coins(int128)", place), at));
  const coins = await Promise.all(Array.from({ length: MOST_COINS }, (_, place) => coinAt(BigInt(place))));
  if (coins[0] === null) return null;
  const gaugesOf = ({ tokens: [sold, paid], places: [i, j] }: Pair): Gauges => {
    /** What a sale of so many whole tokens brings, divided by `per`. */
    const sale = (from: Token, to: Token, tokens: number, per: number): Gauge => {
      const amount = BigInt(Math.ceil(tokens * from.unit) || 0);
      const args = (from === sold ? [i, j] : [j, i]).map(BigInt);
      const calls = ["int128,int128", "uint256,uint256"].map((places) =>
        callOf(pool, `get_dy(${places},uint256)`, ...args, amount),
      );
      return {
        calls,
        read: (answers) =>
          (calls.map((call) => answers(call)).find((one) => one >= 0) ?? NaN) / to.unit / per,
      };
    };
    // A power of ten, so that members who surveyed at other prices ask for the same.
    const small = 10 ** Math.ceil(Math.log10(QUOTE_USD / sold.price));
    return {
      ratio: sale(sold, paid, small, small),
      holds: [sale(paid, sold, minDepthUsd / paid.price, 1), sale(sold, paid, minDepthUsd / sold.price, 1)],
    };
  };
  return [coins, gaugesOf];
}

const Q96 = 2 ** 96;

/** `root` reads the square root of what a unit of the first token costs in units of the second. */
const ratioBy = (root: Gauge, { tokens: [sold, paid], places: [place] }: Pair): Gauge => ({
  calls: root.calls,
  read: (answers) => (root.read(answers) ** (place === 0 ? 2 : -2) * sold.unit) / paid.unit,
});

async function asV3(pool: Hex, at: PinnedReader): Promise<Venue> {
  const coins = await Promise.all(["token0()", "token1()"].map((name) => addressAt(callOf(pool, name), at)));
  const balanceOf = ({ asset, unit }: Token) => gaugeOf(callOf(asset, "balanceOf(address)", pool), unit);
  return [
    coins,
    (pair) => ({
      ratio: ratioBy(gaugeOf(callOf(pool, "slot0()"), Q96), pair),
      holds: [balanceOf(pair.tokens[0]), balanceOf(pair.tokens[1])],
    }),
  ];
}

/** A pool of version 4 has no balances of its own: the liquidity at its price stands for them. */
async function asV4(id: Hex, v4: Exchanges["uniswapV4"], at: PinnedReader): Promise<Venue> {
  // PositionManager keeps the keys of pools under the first 25 bytes of their ids.
  const key = (BigInt(id) >> 56n) << 56n;
  const words =
    v4 === undefined ? [] : await wordsAt(callOf(v4.positionManager, "poolKeys(bytes25)", key), at);
  const coins = words.slice(0, 2).map((word) => (word === 0n ? ETHER : toAddress(word)));
  const ask = (name: string) => callOf(v4?.stateView ?? "0x", `${name}(bytes32)`, id);
  const [root, liquidity] = [gaugeOf(ask("getSlot0"), Q96), ask("getLiquidity")];
  const reserveOf = ({ unit }: Token, place: number): Gauge => ({
    calls: [liquidity, ...root.calls],
    read: (answers) => (answers(liquidity) * root.read(answers) ** (place === 0 ? -1 : 1)) / unit,
  });
  return [
    coins,
    (pair) => ({
      ratio: ratioBy(root, pair),
      holds: [reserveOf(pair.tokens[0], pair.places[0]), reserveOf(pair.tokens[1], pair.places[1])],
    }),
  ];
}
