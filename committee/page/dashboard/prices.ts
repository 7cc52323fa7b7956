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
import type { ReserveState } from "./types.ts";

export type FeedSettings = Pick<Config["feeds"], "staleAfterSeconds" | "staleAfterSecondsOf">;
export type HourlyPrices = Pick<HistoryState, "times" | "pricesUsd">;

interface PricedAsset {
  readonly asset: Hex;
  /** The feeds that it is priced or scored by. */
  readonly feeds: readonly Hex[];
  readonly priceUsd: number;
}

export const MONTH_HOURS = 720;
const DAY_HOURS = 24;
/** A feed that is further from the pool's price is not drawn as the asset's price. */
const TOLERANCE = 0.02;

/** A month of prices for the assets of one pool, from the rounds that their feeds keep. */
export class PriceHistories {
  readonly #settings: FeedSettings;
  readonly #histories = new Map<Hex, FeedHistory>();
  readonly #readings = new Map<
    Hex,
    { readonly at: PinnedReader; readonly history: Promise<FeedHistory | null> }
  >();
  readonly #prices = new Map<Hex, HourlyPrices>();

  constructor(settings: FeedSettings) {
    this.#settings = settings;
  }

  find(asset: Hex): HourlyPrices | undefined {
    return this.#prices.get(asset);
  }

  keepsRounds(feed: Hex | null): boolean {
    return feed !== null && this.#histories.has(feed);
  }

  /** Reads an asset's new prices. Gives a day's change in bps for each of its feeds that keeps rounds, or null if that is stale. */
  async readChanges(
    { asset, feeds, priceUsd }: PricedAsset,
    block: Block,
    at: PinnedReader,
  ): Promise<(number | null)[]> {
    const histories = await Promise.all([...new Set(feeds)].map((feed) => this.#readOnce(feed, block, at)));
    this.#prices.delete(asset);

    return histories.flatMap((history) => {
      const newest = history?.rounds.at(-1);
      if (history === null || newest === undefined) return [];

      const nowUsd = toPrice(newest.answer, history.decimals);
      const prices = this.#listPrices(history, hourOf(block.timestamp));
      if (Math.abs(nowUsd / priceUsd - 1) <= TOLERANCE) this.#prices.set(asset, prices);

      const dayAgoUsd = findDayAgoPrice(prices, Number(block.timestamp));
      return dayAgoUsd === null ? null : Math.round(100_00 * (nowUsd / dayAgoUsd - 1));
    });
  }

  /** Linked assets share a feed. */
  #readOnce(feed: Hex, block: Block, at: PinnedReader): Promise<FeedHistory | null> {
    const last = this.#readings.get(feed);
    const history = last?.at === at ? last.history : this.#read(feed, block, at);
    this.#readings.set(feed, { at, history });

    return history;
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

/** What is known of an asset's last day, in bps. */
export interface Changes {
  readonly ofFeeds: readonly (number | null)[];
  /** Of the pool's own price, since the oldest sample of that day. */
  readonly ofPool: { readonly bps: number; readonly isFullDay: boolean } | null;
}

/**
 * The worst change counts, because a feed misses the depeg of a linked asset, and the pool's price may be stuck. While a feed
 * is stale, or no source covers the full day, only a fall is known, and it may be deeper.
 */
export function chooseChange({
  ofFeeds,
  ofPool,
}: Changes): Pick<ReserveState, "changeBps" | "isChangeComplete"> {
  const ownBps = ofPool !== null && (ofPool.isFullDay || ofPool.bps < 0) ? ofPool.bps : Infinity;
  const worstBps = Math.min(ownBps, ...ofFeeds.filter((bps) => bps !== null));
  const isChangeComplete = ofFeeds.length === 0 ? ofPool?.isFullDay === true : !ofFeeds.includes(null);

  return { changeBps: isChangeComplete || worstBps < 0 ? worstBps : null, isChangeComplete };
}

/** Null while the feed is stale, because a price that stands still would pass for a calm day. */
export function findDayAgoPrice({ times, pricesUsd }: HourlyPrices, now: number): number | null {
  const dayAgo = Number(hourOf(BigInt(now)) - BigInt(DAY_HOURS) * HOUR);

  return pricesUsd.at(-1) == null ? null : (pricesUsd[times.indexOf(dayAgo)] ?? null);
}
