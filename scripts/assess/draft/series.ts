// Finds the price history of one asset for `assess --bands`, and says what is wrong with it.
import { DOLLAR } from "../../../committee/scoring/scores/pool/types.ts";
import { readCloses, readFileCloses } from "../../market-data/closes.ts";
import type { MarketCloses } from "../../market-data/closes.ts";
import { HOUR_S } from "../../market-data/hours.ts";
import { MARKET_ASSETS } from "../../market-data/panel.ts";
import type { AssessOptions } from "../command.ts";
import { reconstructExample } from "../prices.ts";
import { AssessError } from "../../live-pool/errors.ts";
import { familyOf, seriesOf } from "../../market-data/symbols.ts";
import { moment, share } from "../../report/words.ts";
import { takeOutBadTicks } from "./bad-ticks.ts";
import type { History } from "./levels.ts";
import { DATA_HOURS } from "./prices.ts";

type Closes = readonly (number | null)[];
type Grid = Pick<MarketCloses, "firstHour" | "closes" | "notices">;
type Options = Pick<AssessOptions, "data" | "prices" | "follows" | "at">;

/** The hourly closes of an asset, beside those of bitcoin and ether. */
export interface Series {
  /** The asset's key in `history.closes`. */
  readonly name: string;
  /** Such as `ETH in data`, or the path of a file. */
  readonly source: string;
  /** Begins and ends with an hour in which the asset has a price. */
  readonly history: History;
  readonly closes: Closes;
  /** Of the first close, unix seconds. */
  readonly firstHour: number;
  readonly notices: readonly string[];
}

/** The key of the prices from `--prices`. No series of a data folder can have this name. */
export const OWN_FILE = "own file";

/** A traded asset's price changes in most hours. Daily prices that were filled forward change in one of 24. */
const LEAST_CHANGING_SHARE = 0.1;
const USUAL_CHANGING_SHARE = 0.6;

export const NO_BANDS_FOR_PEGS =
  "A stablecoin gets no bands, because the models cannot forecast the loss of a peg from its price: list it under pegs in the parameters instead.";

/** Reads up to two years of an asset's prices. Throws a sentence if they are missing or not hourly. */
export function readSeries(asset: string, options: Options): Series {
  const { data, prices } = options;
  const name = prices === undefined ? chooseSeries(asset, options.follows) : OWN_FILE;
  const place = data ?? "the example";
  const source = prices ?? `${name} in ${place}`;

  const wanted = [...new Set([...MARKET_ASSETS, ...(prices === undefined ? [name] : [])])];
  const market: Grid =
    data === undefined ? { ...reconstructExample(), notices: [] } : readCloses(data, wanted);
  if (!MARKET_ASSETS.every((one) => market.closes.has(one)))
    throw new AssessError(
      `${place} lacks the hourly closes of BTC or ETH, which every model reads: add them.`,
    );

  const own = prices === undefined ? market : readFileCloses(prices, asset);
  const all = own.closes.get(prices === undefined ? name : asset);
  if (all === undefined) {
    throw new AssessError(
      `There are no hourly prices of ${name} in ${place}: name a file of them with --prices, or a series that ${asset} moves with, as in --follows ${asset}=ETH.`,
    );
  }

  const { firstHour, hours } = findPeriod(source, all, own.firstHour, options.at);
  const cut = (closes: Closes | undefined, from: number): Closes =>
    Array.from({ length: hours }, (_, i) => closes?.[(firstHour - from) / HOUR_S + i] ?? null);

  const closes = cut(all, own.firstHour);
  const panel = MARKET_ASSETS.map((one) => [one, cut(market.closes.get(one), market.firstHour)] as const);
  const hour = firstHour + (hours - 1) * HOUR_S;
  if (panel.some(([, prices]) => prices.every((close) => close === null))) {
    throw new AssessError(
      `${source} has prices from ${moment(firstHour)} to ${moment(hour)}, but ${place} lacks BTC or ETH in that time: add both, because every model reads them.`,
    );
  }
  const doubts = checkChanges(source, closes);

  const given = { hour, closes: new Map([...panel, [name, closes]]), panel: MARKET_ASSETS };
  const { history, notices: ofTicks } = takeOutBadTicks(given, (one) => (one === OWN_FILE ? source : one));
  const notices = [...new Set([...market.notices, ...own.notices, ...doubts, ...ofTicks])];
  return { name, source, history, closes: history.closes.get(name) ?? closes, firstHour, notices };
}

/** A symbol that only looks like that of a staked or wrapped coin is not taken for one. */
function chooseSeries(asset: string, follows: Options["follows"]): string {
  const stranger = follows.find((one) => one.asset?.toLowerCase() !== asset.toLowerCase());
  if (stranger !== undefined)
    throw new AssessError(
      `--follows names ${stranger.asset ?? ""}, but --bands names ${asset}: correct one.`,
    );

  const family = familyOf(asset);
  const known = family?.knownBy === "symbol" ? family.follows : undefined;
  const series = seriesOf(follows.at(-1)?.value ?? known ?? asset);

  if (series === DOLLAR) throw new AssessError(`${asset} follows the dollar. ${NO_BANDS_FOR_PEGS}`);
  if (series === null)
    throw new AssessError(`No series of prices can be named ${asset}: name one with --follows or --prices.`);
  return series;
}

/** The newest hours with prices up to `at`, as many as a draft reads. `from` is the hour of the first close. */
function findPeriod(source: string, closes: Closes, from: number, at = Infinity) {
  const hourAt = (i: number): number => from + i * HOUR_S;
  const last = closes.findLastIndex((close, i) => close !== null && hourAt(i) <= at);
  if (last < 0) {
    throw new AssessError(
      at === Infinity
        ? `${source} has only empty cells: name a file of prices with --prices.`
        : `${source} has no price up to ${moment(at)}: name a later hour with --at.`,
    );
  }

  const first = closes.findIndex((close, i) => close !== null && i > last - DATA_HOURS);
  return { firstHour: hourAt(first), hours: last + 1 - first };
}

/** Refuses prices that hardly ever change, and warns of those that seldom do. */
function checkChanges(source: string, closes: Closes): string[] {
  const prices = closes.filter((close) => close !== null);
  const changing = prices.filter((price, i) => price !== prices[i - 1]).length / prices.length;
  if (changing >= USUAL_CHANGING_SHARE) return [];
  if (changing >= LEAST_CHANGING_SHARE) {
    return [
      `The price of ${source} changes in only ${share(changing)} of its hours. If the market's feed moves more often, its scores will be higher than these, and the bands will be reached too often.`,
    ];
  }

  throw new AssessError(
    `The price of ${source} changes in only ${share(changing)} of its hours. If these are daily prices that repeat, supply hourly closes. ${NO_BANDS_FOR_PEGS}`,
  );
}
