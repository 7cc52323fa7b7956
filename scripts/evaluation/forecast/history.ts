import { FEATURE_COUNT } from "../../../committee/scoring/features/schema.ts";
import { assetSeries, replayEngine } from "./asset-series.ts";
import type { AssetSeries, SeriesFaults } from "./asset-series.ts";
import type { Labels } from "./labels.ts";
import { MARKET_ASSETS, PANEL } from "../../market-data/panel.ts";
import { readCloses } from "../../market-data/closes.ts";
import type { MarketCloses } from "../../market-data/closes.ts";
import type { HourlyCloses } from "../../market-data/hour-grid.ts";
import { HOUR_S } from "../../market-data/hours.ts";
import { EvaluationError } from "../errors.ts";

/** One asset over the history's hours. Every array has one entry an hour; NaN says that the hour has none. */
export interface AssetHistory {
  readonly symbol: string;
  /** hours x FEATURE_COUNT, row-major, in shared memory; a row without inputs carries the flag 1 and zeros. */
  readonly features: Float32Array<SharedArrayBuffer>;
  /** USD at the hour, faults taken out. */
  readonly closes: Float64Array;
  /** ln(lowest close of the next 24 h, or 72 h, / close now). */
  readonly min24: Float64Array;
  readonly min72: Float64Array;
  /** ln of the mean squared hourly log return of the next 24 h. */
  readonly logVariance24: Float64Array;
  /** Log return of the hour itself. */
  readonly logReturn1: Float64Array;
  readonly faults: SeriesFaults;
}

/** Hourly features and outcomes of every asset on one unbroken grid of hours. */
export interface History {
  /** Moment of the first close, unix seconds. */
  readonly firstHour: number;
  readonly hours: number;
  readonly assets: readonly AssetHistory[];
  /** What a reader must know: columns that the file lacks, ticks that were taken out. */
  readonly notices: readonly string[];
}

/** Reads the closes of the panel's assets that a folder has; one that it lacks is a notice. Throws MarketDataError. */
export function readPanelCloses(folder: string, panel = PANEL): MarketCloses {
  const found = readCloses(folder, panel);
  const absent = panel.filter((symbol) => !found.closes.has(symbol));
  const notices = absent.map(
    (symbol) => `There is no column ${symbol}, nor a file of its market: it is left out.`,
  );
  return { ...found, notices: [...found.notices, ...notices] };
}

/** Reads a data folder and runs the node's own feature engine over its closes. Throws MarketDataError and EvaluationError. */
export function openHistory(folder: string, panel = PANEL): History {
  const prices = readPanelCloses(folder, panel);
  const history = historyOf(prices);
  return { ...history, notices: [...prices.notices, ...history.notices] };
}

/**
 * The same from closes as they stand in a data folder, which are not changed. Throws EvaluationError where neither of the
 * market's assets has one.
 */
export function historyOf(prices: HourlyCloses): History {
  const symbols = [...prices.closes.keys()];
  const filled = symbols.filter((symbol) => prices.closes.get(symbol)?.some((close) => close !== null));
  if (!MARKET_ASSETS.some((asset) => filled.includes(asset))) {
    const message = `There is no asset to forecast: hourly closes of ${MARKET_ASSETS.join(" or ")} are needed at least.`;
    throw new EvaluationError("FORECAST_NO_ASSETS", message);
  }
  const series = filled.map((symbol) => withRows(assetSeries(prices, symbol), prices.hours));
  replayEngine(series, prices, ({ features }, i, row) => {
    features.set(row, i * FEATURE_COUNT);
  });
  const notices = [
    ...symbols
      .filter((symbol) => !filled.includes(symbol))
      .map((symbol) => `Column ${symbol} has no price: it is left out.`),
    ...series.flatMap(({ symbol, faults }) =>
      faults.badTicks.map(({ hour, close }) => `Bad tick of ${symbol} taken out: ${close} at ${iso(hour)}.`),
    ),
  ];
  return { firstHour: prices.firstHour, hours: prices.hours, assets: series.map(toHistory), notices };
}

type ReplayedSeries = AssetSeries & Pick<AssetHistory, "features">;

function withRows(series: AssetSeries, hours: number): ReplayedSeries {
  const bytes = hours * FEATURE_COUNT * Float32Array.BYTES_PER_ELEMENT;
  return { ...series, features: new Float32Array(new SharedArrayBuffer(bytes)) };
}

function toHistory({ symbol, closes, labels, features, faults }: ReplayedSeries): AssetHistory {
  const column = (name: keyof Labels): Float64Array =>
    Float64Array.from(labels, (label) => label[name] ?? NaN);
  return {
    symbol,
    features,
    closes: Float64Array.from(closes, (close) => close ?? NaN),
    min24: column("min24"),
    min72: column("min72"),
    logVariance24: column("logVariance24"),
    logReturn1: column("logReturn1"),
    faults,
  };
}

/** Index of the first hour of the history at or after a moment (unix s), within 0..hours. */
export function hourIndex(history: Pick<History, "firstHour" | "hours">, moment: number): number {
  const index = Math.ceil((moment - history.firstHour) / HOUR_S);
  return Math.min(Math.max(index, 0), history.hours);
}

const iso = (hour: number): string => new Date(hour * 1000).toISOString().slice(0, 16);
