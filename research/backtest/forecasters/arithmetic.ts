import { toScoreBps } from "../../../committee/scoring/inference/score.ts";
import type { History } from "../../../scripts/evaluation/forecast/history.ts";
import type { ScorePath } from "../steward.ts";
import { HISTORY_SYMBOL } from "../window.ts";
import type { PricedCollateral, Span, Window } from "../window.ts";
import type { Thresholds, WindowScores } from "./models.ts";
import { normalCdf } from "../../../scripts/market-data/normal.ts";

type Arithmetic = (closes: Closes, fall: number, from: number, to: number) => (number | null)[];

/** Forecasters that are a page of arithmetic on past closes. */
export const ARITHMETIC: Readonly<Record<string, Arithmetic>> = {
  "rolling-var-30d": historicalVar,
  "ewma-gauss": ewma,
};

/** Their scores over a window; one voice has no spread. */
export function arithmeticScores(
  history: History,
  window: Window,
  forecast: Arithmetic,
  thresholds: Thresholds,
): WindowScores {
  return Object.fromEntries(
    window.assets.map((asset) => [
      asset,
      arithmeticPath(history, window, forecast, asset, thresholds[asset]),
    ]),
  );
}

/** The same of one collateral, over any hours. */
export function arithmeticPath(
  history: History,
  { firstIndex, hours }: Span,
  forecast: Arithmetic,
  asset: PricedCollateral,
  fallBps: number,
): ScorePath {
  const closes = history.assets.find(({ symbol }) => symbol === HISTORY_SYMBOL[asset])?.closes ?? [];
  return forecast(closes, fallBps / 10_000, firstIndex, firstIndex + hours).map((p) =>
    p === null ? null : { scoreBps: toScoreBps(p), spreadBps: 0 },
  );
}

/** Hourly closes of one asset; NaN where there is none. */
export type Closes = ArrayLike<number>;

/** Hours that every score looks ahead. */
export const HORIZON_HOURS = 24;

/** RiskMetrics' decay of 0.94 a day (J.P. Morgan, 1996), in hours. */
const DECAY = 0.94 ** (1 / 24);
/** A memory is warm once it has seen this many hours. */
const WARM_HOURS = 240;

/**
 * EWMA volatility with a Gaussian walk: P(lowest close of 24 h <= now * (1 - fall)) = 2 * Phi(ln(1 - fall) / (s * sqrt 24)),
 * by the reflection principle, without drift. Gives the forecasts of hours `from` to `to` (exclusive); null while the
 * memory is not warm and in hours without a close.
 */
export function ewma(
  closes: Closes,
  fall: number,
  from: number,
  to: number,
  decay = DECAY,
): (number | null)[] {
  const depth = Math.log1p(-fall);
  const probabilities: (number | null)[] = [];
  let variance = 0;
  let seen = 0;
  let before = NaN;
  for (let hour = 0; hour < to; hour++) {
    const close = closes[hour] ?? NaN;
    const squared = Math.log(close / before) ** 2;
    if (!Number.isNaN(squared)) {
      // The first hours weigh alike, so that the memory does not start at nothing.
      const weight = Math.max(1 - decay, 1 / (seen + 1));
      variance += weight * (squared - variance);
      seen += 1;
    }
    if (!Number.isNaN(close)) before = close;
    if (hour < from) continue;
    const unknown = Number.isNaN(close) || seen < WARM_HOURS || variance <= 0;
    probabilities.push(unknown ? null : 2 * normalCdf(depth / Math.sqrt(variance * HORIZON_HOURS)));
  }
  return probabilities;
}

/** Thirty days: what risk desks call historical value at risk with a short memory. */
export const HISTORICAL_HOURS = 720;
const MIN_STARTS = 360;

/**
 * Historical simulation: the share of the last thirty days' hours after which the fall came within 24 h. Only hours whose
 * 24 h are over by `hour` count. Gives the forecasts of hours `from` to `to` (exclusive); null where fewer than half of
 * the starts have a price now and in each of their 24 hours.
 */
export function historicalVar(closes: Closes, fall: number, from: number, to: number): (number | null)[] {
  const first = Math.max(0, from - HISTORICAL_HOURS);
  const outcomes = new Int8Array(Math.max(0, to - first));
  for (let i = first; i < to - HORIZON_HOURS; i++) outcomes[i - first] = outcomeAt(closes, i, fall);
  let [events, starts] = [0, 0];
  const add = (start: number, sign: number): void => {
    const outcome = start < first ? -1 : (outcomes[start - first] ?? -1);
    if (outcome < 0) return;
    starts += sign;
    events += sign * outcome;
  };
  const probabilities: (number | null)[] = [];
  for (let start = first; start <= from - HORIZON_HOURS - 1; start++) add(start, 1);
  for (let hour = from; hour < to; hour++) {
    add(hour - HORIZON_HOURS, 1);
    add(hour - HISTORICAL_HOURS - 1, -1);
    probabilities.push(starts < MIN_STARTS ? null : events / starts);
  }
  return probabilities;
}

/** 1 where the fall came in the 24 h after `start`, 0 where it did not, -1 where a price is missing. */
function outcomeAt(closes: Closes, start: number, fall: number): -1 | 0 | 1 {
  const now = closes[start] ?? NaN;
  let lowest = now;
  for (let i = start + 1; i <= start + HORIZON_HOURS; i++) {
    const close = closes[i] ?? NaN;
    if (Number.isNaN(close)) return -1;
    if (close < lowest) lowest = close;
  }
  if (Number.isNaN(now)) return -1;
  return lowest <= now * (1 - fall) ? 1 : 0;
}

/**
 * The same scores, half a window later and round again: as many alarms, as long and as loud, at the wrong time. What a
 * policy saves with them is what its activity saves, not its foresight.
 */
export function shifted(scores: WindowScores): WindowScores {
  return Object.fromEntries(
    Object.entries(scores).map(([asset, path]) => {
      const half = Math.floor(path.length / 2);
      return [asset, [...path.slice(half), ...path.slice(0, half)]];
    }),
  );
}
