import { MarketError } from "../../chain/chain-reader.ts";
import type { Block, PinnedReader } from "../../chain/chain-reader.ts";
import { HOUR, LEARNED_HOURS, hourOf, hourlyCloses, toPrice } from "../../chain/feeds/closes.ts";
import { decodeRound, latestRoundCall, readDecimals, roundsOf } from "../../chain/feeds/feed.ts";
import { extendHistory, readHistory } from "../../chain/feeds/history.ts";
import type { FeedHistory } from "../../chain/feeds/history.ts";
import { readMany } from "../../chain/views.ts";
import type { Config } from "../../config.ts";
import type { Hex } from "../../lib/hex.ts";
import type { HistoryState } from "../types.ts";

export type FeedSettings = Pick<Config["feeds"], "staleAfterSeconds" | "staleAfterSecondsOf">;
export type HourlyPrices = Pick<HistoryState, "times" | "pricesUsd">;

interface PricedAsset {
  readonly asset: Hex;
  /** The feeds that may have its price in dollars, the best first. */
  readonly feeds: readonly Hex[];
  readonly priceUsd: number;
}

export const MONTH_HOURS = 720;
const DAY_HOURS = 24;
/** A feed that is further from the pool's price is a rate, or belongs to a linked asset. */
const TOLERANCE = 0.02;

/** A month of prices for the assets of one pool, from the rounds that their feeds keep. */
export class PriceHistories {
  readonly #settings: FeedSettings;
  readonly #histories = new Map<Hex, FeedHistory>();
  readonly #prices = new Map<Hex, HourlyPrices>();

  constructor(settings: FeedSettings) {
    this.#settings = settings;
  }

  find(asset: Hex): HourlyPrices | undefined {
    return this.#prices.get(asset);
  }

  /** Reads an asset's new prices, and gives its change within a day in bps. Null if its feed is stale, and undefined if no feed fits. */
  async readChange(
    { asset, feeds, priceUsd }: PricedAsset,
    block: Block,
    at: PinnedReader,
  ): Promise<number | null | undefined> {
    for (const feed of new Set(feeds)) {
      const history = await this.#read(feed, block, at);
      const newest = history?.rounds.at(-1);
      if (history === null || newest === undefined) continue;

      const nowUsd = toPrice(newest.answer, history.decimals);
      if (!(Math.abs(nowUsd / priceUsd - 1) <= TOLERANCE)) continue;

      const prices = this.#listPrices(history, hourOf(block.timestamp));
      this.#prices.set(asset, prices);

      const dayAgoUsd = findDayAgoPrice(prices, Number(block.timestamp));
      return dayAgoUsd === null ? null : Math.round(100_00 * (nowUsd / dayAgoUsd - 1));
    }

    this.#prices.delete(asset);
    return undefined;
  }

  async #read(feed: Hex, { timestamp: now }: Block, at: PinnedReader): Promise<FeedHistory | null> {
    const [answer = null] = await readMany([latestRoundCall(feed)], at);
    const newest = decodeRound(answer);
    if (newest === null) return null;

    const window = { firstHour: hourOf(now) - LEARNED_HOURS * HOUR, now };
    const known = this.#histories.get(feed);

    try {
      const history = known
        ? await extendHistory(known, newest, window, roundsOf(feed, at))
        : await readHistory(
            { feed, decimals: await readDecimals(feed, at) },
            newest,
            window,
            roundsOf(feed, at),
          );
      this.#histories.set(feed, history);

      return history;
    } catch (error) {
      if (error instanceof MarketError) return null;
      throw error;
    }
  }

  #listPrices({ feed, rounds, decimals }: FeedHistory, hour: bigint): HourlyPrices {
    const { staleAfterSeconds, staleAfterSecondsOf } = this.#settings;
    const own = staleAfterSecondsOf[feed];
    const closes = hourlyCloses(
      rounds,
      hour,
      MONTH_HOURS,
      BigInt(staleAfterSeconds),
      own === undefined ? own : BigInt(own),
    );

    return {
      times: closes.map((_, i) => Number(hour - BigInt(closes.length - 1 - i) * HOUR)),
      pricesUsd: closes.map((close) => (close === null ? null : toPrice(close, decimals))),
    };
  }
}

/** Null while the feed is stale, because a price that stands still would pass for a calm day. */
export function findDayAgoPrice({ times, pricesUsd }: HourlyPrices, now: number): number | null {
  const dayAgo = Number(hourOf(BigInt(now)) - BigInt(DAY_HOURS) * HOUR);

  return pricesUsd.at(-1) == null ? null : (pricesUsd[times.indexOf(dayAgo)] ?? null);
}
