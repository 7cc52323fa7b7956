import { z } from "zod";
import { PANEL } from "../../../scripts/market-data/panel.ts";
import { FetchDataError } from "../errors.ts";
import type { Row } from "../store.ts";
import { fromApi } from "./task.ts";

const HOUR_MS = 3_600_000;

/** Open time (ms), open, high, low, close, base volume, close time (ms), then fields that are not read. */
const CANDLES = z.array(
  z
    .tuple([z.number(), z.string(), z.string(), z.string(), z.string(), z.string(), z.number()])
    .rest(z.unknown()),
);
const RATES = z.array(z.object({ fundingTime: z.number(), fundingRate: z.string() }));
const UNKNOWN_SYMBOL = /-1121|Invalid symbol/;

const badAnswer = (what: string): FetchDataError =>
  new FetchDataError("FETCH_BAD_ANSWER", `Binance's ${what} than documented`);

/**
 * Spot candles of an hour for every asset of the panel: [ts of the open, symbol, close, high, low, volume]. None where
 * Binance never listed the pair. A host may give fewer candles at once than the thousand asked for.
 */
export const klinesTask = fromApi(
  "klines",
  () => PANEL,
  async (symbol, { spot }, month) => {
    const rows: Row[] = [];
    const end = month.to * 1000 - 1;
    for (let start = month.from * 1000; start <= end;) {
      const query = `symbol=${symbol}USDT&interval=1h&startTime=${start}&endTime=${end}&limit=1000`;
      let answer: unknown;
      try {
        answer = await spot.get(`/api/v3/klines?${query}`);
      } catch (error) {
        if (error instanceof FetchDataError && UNKNOWN_SYMBOL.test(error.message)) return [];
        throw error;
      }
      const read = CANDLES.safeParse(answer);
      // Candles from elsewhere would be asked for without end.
      if (!read.success || read.data.some(([open]) => open < start || open > end))
        throw badAnswer(`candles of ${symbol} have another shape or time`);
      for (const [open, , high, low, close, volume] of read.data) {
        rows.push([open / 1000, symbol, Number(close), Number(high), Number(low), Number(volume)]);
      }
      // After an outage candles may open off the hour, and the next one less than an hour later.
      start = (Math.floor((read.data.at(-1)?.[0] ?? end) / HOUR_MS) + 1) * HOUR_MS;
    }
    return rows;
  },
);

/** Settled funding rates of the BTC and ETH perpetuals, fraction per eight hours. A month has 93: one request each. */
export const fundingTask = fromApi(
  "funding",
  () => ["BTC", "ETH"],
  async (symbol, { futures }, month) => {
    const query = `symbol=${symbol}USDT&startTime=${month.from * 1000}&endTime=${month.to * 1000 - 1}&limit=1000`;
    const read = RATES.safeParse(await futures.get(`/fapi/v1/fundingRate?${query}`));
    if (!read.success) throw badAnswer(`funding rates of ${symbol} have another shape`);
    // The time carries milliseconds of the settlement's own delay: the hour is what settled.
    return read.data.map(({ fundingTime, fundingRate }) => [
      Math.round(fundingTime / HOUR_MS) * 3600,
      symbol,
      Number(fundingRate),
    ]);
  },
);
