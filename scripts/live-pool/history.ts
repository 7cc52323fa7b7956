import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { MarketError } from "../../committee/chain/chain-reader.ts";
import type { PinnedReader } from "../../committee/chain/chain-reader.ts";
import { HOUR, hourlyCloses, toPrice } from "../../committee/chain/feeds/closes.ts";
import { decodeRound, latestRoundCall, readDecimals, roundsOf } from "../../committee/chain/feeds/feed.ts";
import { readHistory } from "../../committee/chain/feeds/history.ts";
import { readMany } from "../../committee/chain/views.ts";
import { PANEL_FEEDS } from "../../committee/commands/config/decided.ts";
import { MARKET_ASSETS } from "../market-data/panel.ts";
import type { Setting } from "../command-line/values.ts";
import { AssessError } from "./errors.ts";
import { familyOf, seriesOf } from "../market-data/symbols.ts";
import type { Leg } from "./oracles.ts";

/** As many as a node keeps. */
export const HISTORY_HOURS = 1_100;
/** What a node takes unless it is told. A feed that is silent for longer as a rule gets more. */
const STALE_AFTER_SECONDS = 7_200n;

type Closes = readonly (number | null)[];

/** A feed that may give a series. */
export interface Candidate extends Leg {
  readonly series: string | null;
  /** If it was named, no other is tried. */
  readonly isNamed?: true;
}

export const seriesBehind = (coin: string): string | null => familyOf(coin)?.follows ?? seriesOf(coin);

/** The best first: feeds that options name, the pool's own, Chainlink's of this chain, then those of a linked asset. */
export function candidatesOf(
  legs: readonly Leg[],
  chainId: number,
  named: readonly Setting<Hex>[],
): Candidate[] {
  const inDollars = (base: string, feed: Hex): Candidate => ({
    feed: lowerHex(feed),
    base,
    quote: "USD",
    series: seriesBehind(base),
  });
  const own = legs
    .map((leg) => ({ ...leg, series: seriesBehind(leg.base) }))
    .filter(({ series, quote }) => series !== seriesBehind(quote));
  const isStandIn = ({ base }: Leg): boolean => familyOf(base)?.pricedBy !== undefined;
  return [
    ...named.map(({ asset = "", value }): Candidate => ({ ...inDollars(asset, value), isNamed: true })),
    ...own.filter((leg) => !isStandIn(leg) && leg.quote === "USD"),
    ...(PANEL_FEEDS[chainId] ?? []).map((feed, i) => inDollars(MARKET_ASSETS[i] ?? "", feed)),
    ...own.filter((leg) => isStandIn(leg) || leg.quote !== "USD"),
  ];
}

/** A series as a feed gave it. */
export interface Found {
  readonly leg: Leg;
  readonly closes: Closes;
}

/** Reads the hourly closes of series up to an hour, each once. Null where no feed has rounds of that time. */
export function openHistory(candidates: readonly Candidate[], hour: number, at: PinnedReader) {
  const known = new Map<string, Promise<Found | null>>();
  const search = async (series: string): Promise<Found | null> => {
    let best: Found | null = null;
    const hoursIn = (found: Found | null): number =>
      found?.closes.filter((close) => close !== null).length ?? 0;
    for (const leg of candidates.filter((one) => one.series === series)) {
      const found = { leg, closes: await inDollars(leg) };
      if (leg.isNamed && hoursIn(found) === 0)
        throw new AssessError(
          `The feed ${leg.feed} has no rounds of ${series} in the weeks before the forecast: correct --feed.`,
        );
      if (leg.isNamed || hoursIn(found) === HISTORY_HOURS) return found;
      if (hoursIn(found) > hoursIn(best)) best = found;
    }
    return best;
  };
  const inDollars = async ({ feed, quote, series }: Candidate): Promise<Closes> => {
    if (quote === "USD") return closesOf(feed, BigInt(hour), at);
    // Bitcoin may be quoted in ether. Ether in bitcoin too would be a circle.
    const through = seriesBehind(quote) ?? "";
    const times = MARKET_ASSETS.includes(through) && series !== "ETH" ? await read(through) : null;
    const closes = times === null ? [] : await closesOf(feed, BigInt(hour), at);
    return closes.map((close, i) => (close ?? 0) * (times?.closes[i] ?? 0) || null);
  };
  const read = (series: string): Promise<Found | null> => {
    const found = known.get(series) ?? search(series);
    known.set(series, found);
    return found;
  };
  return read;
}

/** None if the contract is no feed that keeps its rounds. */
export async function closesOf(
  feed: Hex,
  hour: bigint,
  at: PinnedReader,
  hours = HISTORY_HOURS,
): Promise<Closes> {
  try {
    const [decimals, [latest = null]] = await Promise.all([
      readDecimals(feed, at),
      readMany([latestRoundCall(feed)], at),
    ]);
    const window = { firstHour: hour - BigInt(hours - 1) * HOUR, now: hour };
    const { rounds } = await readHistory({ feed, decimals }, decodeRound(latest), window, roundsOf(feed, at));
    return hourlyCloses(rounds, hour, hours, STALE_AFTER_SECONDS).map((close) =>
      close === null ? null : toPrice(close, decimals),
    );
  } catch (error) {
    if (error instanceof MarketError && error.code === "FEED_UNUSABLE") return [];
    throw error;
  }
}
