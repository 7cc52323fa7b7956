import type { Rpc } from "../chain/rpc.ts";
import type { PoolConfig } from "../config.ts";
import { messageOf } from "../lib/errors.ts";
import { isHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import { MarketError } from "../chain/chain-reader.ts";
import type { Block, PinnedReader } from "../chain/chain-reader.ts";
import { findPlaces, isChainCurrency } from "./coins.ts";
import { openCurve } from "./curve.ts";
import type { Priced } from "./reader.ts";
import { openUniswap } from "./uniswap.ts";
import { openWindow } from "./window.ts";
import type { KeptLogs } from "./window.ts";

/**
 * What sells within an hour where nobody says. In April 2026 one Uniswap pool bid the first for cbBTC within 2 %, and eleven
 * exchanges together about the second for ether (order books in github.com/archon-research/stl).
 */
export const UNKNOWN_DEPTHS_USD = { thin: 500_000, deep: 50_000_000 } as const;

interface Exchange {
  /** Ether stands among them as `ETHER`. */
  readonly tokens: readonly Hex[];
  /**
   * How much of a token the exchange pool buys until it pays `DEPTH_SLIPPAGE` less than the oracle's price, fee included, in
   * the token's smallest units. Tokens are named by their place.
   * @param price the oracle's: what the token's smallest unit is worth in smallest units of the other token
   * @param unitsPerUsd how many of the token's smallest units are worth a dollar
   */
  readonly buys: (sold: number, paid: number, price: number, unitsPerUsd: number) => Promise<number>;
}

export interface DepthOptions {
  /** Is told of an exchange pool that cannot be read, which then buys nothing. Without it the whole reading rejects. */
  readonly onUnread?: (place: number, reason: string) => void;
  /** For whoever reads again and again: events that were read are not asked for twice. */
  readonly kept?: KeptLogs;
}

/**
 * What can be sold of each asset of a lending pool within an hour at `DEPTH_SLIPPAGE`, USD: what the exchange pools in its
 * `soldIn` would have bought at once for most of the last three hours, but never more than its `depthUsd`, which counts alone
 * where no exchange pool is named. An asset that the configuration leaves out finds no buyer.
 */
export async function readDepths(
  assets: readonly Priced[],
  config: PoolConfig,
  block: Block,
  rpc: Rpc,
  at: PinnedReader,
  { onUnread, kept = new Map() }: DepthOptions = {},
): Promise<readonly number[]> {
  const terms = assets.map(({ asset }) => config.assets[asset] ?? NO_BUYER);
  const prepare = () => Promise.all([listCurrencies(assets, at), openWindow(rpc, block, at, kept)]);
  let prepared: ReturnType<typeof prepare> | undefined;

  const readUsd = async (pool: Hex, sold: Priced): Promise<number> => {
    const [currencies, window] = await (prepared ??= prepare());
    const exchange: Exchange =
      (isHex(pool, 20) ? await openCurve(pool, window, at) : null) ??
      (await openUniswap(pool, config.uniswapV4, window));
    const placeOfAsset = await findPlaces(exchange.tokens, currencies, at);
    const placeOf = ({ asset }: Priced): number => placeOfAsset(asset);
    const others = assets.filter((one) => placeOf(one) >= 0 && placeOf(one) !== placeOf(sold));
    if (others.length === 0 || placeOf(sold) < 0) {
      const message = `${pool} does not trade ${sold.asset} for another asset of the lending pool: correct "soldIn" in the configuration.`;
      throw new MarketError("CALL_FAILED", message, { pool });
    }
    const other = others.find(({ price }) => price > 0n);
    if (other === undefined)
      throw new MarketError("CALL_FAILED", `${pool} pays in an asset that has no price.`, { pool });
    const [worth, price] = [worthOf(sold), worthOf(sold) / worthOf(other)];
    return worth * (await exchange.buys(placeOf(sold), placeOf(other), price, 1 / worth));
  };
  const readDepth = async (sold: Priced, place: number): Promise<number> => {
    const { depthUsd, soldIn } = terms[place] ?? NO_BUYER;
    if (soldIn.length === 0) return depthUsd;
    if (sold.price === 0n) return 0;
    const buysNothing = (error: unknown): number => {
      if (onUnread === undefined || at.signal.aborted) throw error;
      onUnread(place, messageOf(error));
      return 0;
    };
    const usd = await Promise.all(soldIn.map((pool) => readUsd(pool, sold).catch(buysNothing)));
    return Math.min(depthUsd, Math.floor(usd.reduce((sum, one) => sum + one, 0)));
  };
  return Promise.all(assets.map(readDepth));
}

const NO_BUYER = { depthUsd: 0, soldIn: [] };

async function listCurrencies(assets: readonly Priced[], at: PinnedReader): Promise<readonly Hex[]> {
  const answers = await Promise.all(assets.map(({ asset }) => isChainCurrency(asset, at)));
  return assets.filter((_, place) => answers[place]).map(({ asset }) => asset);
}

/** USD of an asset's smallest unit; the oracle's prices have eight decimals. */
const worthOf = ({ price, unit }: Priced): number => Number(price) / 1e8 / Number(unit);
