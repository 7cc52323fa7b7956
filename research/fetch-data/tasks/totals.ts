import { z } from "zod";
import { FetchDataError } from "../errors.ts";
import type { JsonClient } from "../http.ts";
import { endsOf } from "../months.ts";
import type { Row } from "../store.ts";
import { DAY, fromApi, fromChain, HOUR } from "./task.ts";

const TVL = z.array(z.object({ date: z.number(), tvl: z.number() }));
const SUPPLY = z.array(
  z.object({ date: z.coerce.number(), totalCirculating: z.object({ peggedUSD: z.number().optional() }) }),
);

/** DefiLlama's numbers of the stablecoins. */
const STABLECOINS = { USDT: 1, USDC: 2, DAI: 5 } as const;

/** DefiLlama's daily totals: value locked on Ethereum (USD) and stablecoins in circulation (coins). */
export const totalsTask = fromApi(
  "totals",
  () => ["all"],
  async (_, { http }, month) => {
    const tvl = await history(http, "https://api.llama.fi/v2/historicalChainTvl/Ethereum", TVL);
    const newest = Math.max(...tvl.map(({ date }) => date));
    if (newest < month.to - DAY)
      throw new FetchDataError("FETCH_BUSY", `DefiLlama has no totals after ${day(newest)} yet`);
    const isInMonth = ({ date }: { readonly date: number }): boolean => date >= month.from && date < month.to;
    const rowOf = (date: number, name: string, value: number): Row => [day(date), name, value, "DefiLlama"];
    const rows = tvl.filter(isInMonth).map((point) => rowOf(point.date, "chain_tvl_usd:ethereum", point.tvl));
    for (const [symbol, id] of Object.entries(STABLECOINS)) {
      const url = `https://stablecoins.llama.fi/stablecoincharts/all?stablecoin=${id}`;
      for (const { date, totalCirculating } of (await history(http, url, SUPPLY)).filter(isInMonth)) {
        const value = totalCirculating.peggedUSD;
        if (value !== undefined) rows.push(rowOf(date, `stablecoin_supply:${symbol}`, value));
      }
    }
    return rows;
  },
);

/** Mean base fee of the day's blocks at the ends of its hours, wei. None before London: tips were not apart then. */
export const gasTask = fromChain(
  "gas",
  (month) => endsOf(month, DAY),
  async (end, { blocks }) => {
    let sum = 0n;
    for (const hour of endsOf({ from: end - DAY, to: end }, HOUR)) {
      const { baseFee } = await blocks.at(hour);
      if (baseFee === null) return [];
      sum += baseFee;
    }
    return [[day(end - DAY), "eth_avg_gas_price_wei", Number(sum / 24n), "base fee"]];
  },
);

/** DefiLlama answers a whole history at once: it is asked once in a run. */
const asked = new WeakMap<JsonClient, Map<string, Promise<unknown>>>();

async function history<T>(http: JsonClient, url: string, schema: z.ZodType<T>): Promise<T> {
  const own = asked.get(http) ?? new Map<string, Promise<unknown>>();
  asked.set(http, own);
  const answer = own.get(url) ?? http.get(url);
  own.set(url, answer);
  const read = schema.safeParse(await answer);
  if (read.success) return read.data;
  throw new FetchDataError(
    "FETCH_BAD_ANSWER",
    `DefiLlama's answer to ${url} has another shape than documented`,
  );
}

function day(moment: number): string {
  return new Date(moment * 1000).toISOString().slice(0, 10);
}
