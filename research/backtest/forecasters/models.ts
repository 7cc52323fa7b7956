import { toScoreBps } from "../../../committee/scoring/inference/score.ts";
import { aggregate } from "../../../committee/consensus/quorum/aggregate.ts";
import { probabilitiesAt } from "../../../scripts/evaluation/forecast/committee.ts";
import { forecast } from "../../../scripts/evaluation/forecast/forecast.ts";
import type { Forecast } from "../../../scripts/evaluation/forecast/forecast.ts";
import type { Forecaster } from "../../../scripts/evaluation/forecast/manifest.ts";
import type { History } from "../../../scripts/evaluation/forecast/history.ts";
import { usableRows } from "../../../scripts/evaluation/forecast/rows.ts";
import type { Rows } from "../../../scripts/evaluation/forecast/rows.ts";
import { HOUR_S } from "../../../scripts/market-data/hours.ts";
import type { ScorePath, HourScore } from "../steward.ts";
import { COMMITTEE } from "../policies.ts";
import { HISTORY_SYMBOL, PRICED } from "../window.ts";
import type { PricedCollateral, Span, Window } from "../window.ts";

/** Scores of one forecaster for every priced collateral of a window. */
export type WindowScores = Partial<Record<PricedCollateral, ScorePath>>;

/** Falls in bps at which each market's score is read. */
export type Thresholds = Readonly<Record<PricedCollateral, number>>;

/**
 * Runs models over a window: what the committee of `members` says of each event as the contract aggregates it, and each
 * baseline alone of the committee's own event.
 * @param events falls by name; "committee" has the market's own
 * @returns scores by the events' names and the baselines' ids
 */
export async function modelScores(
  history: History,
  window: Window,
  members: readonly Forecaster[],
  baselines: readonly Forecaster[],
  events: Readonly<Record<string, Thresholds>>,
): Promise<Map<string, WindowScores>> {
  const { rows, forecasts } = await forecastWindow(history, window, [...members, ...baselines]);
  const of = (some: readonly Forecast[], thresholds = events[COMMITTEE]): WindowScores =>
    Object.fromEntries(
      window.assets.map((asset) => [
        asset,
        scoresOf(history, window, rows, some, asset, thresholds?.[asset] ?? NaN),
      ]),
    );
  const scores = new Map<string, WindowScores>();
  const own = forecasts.slice(0, members.length);
  if (own.length > 0) for (const [id, falls] of Object.entries(events)) scores.set(id, of(own, falls));
  for (const one of forecasts.slice(members.length)) scores.set(one.id, of([one]));
  return scores;
}

/** Runs the members among some models over a span. Resolves with the committee's scores of any collateral and fall. */
export async function committeeScores(
  history: History,
  span: Span,
  models: readonly Forecaster[],
): Promise<(asset: PricedCollateral, fallBps: number) => ScorePath> {
  const members = models.filter(({ kind }) => kind === "member");
  const { rows, forecasts } = await forecastWindow(history, { ...span, assets: [...PRICED] }, members);
  return (asset, fallBps) => scoresOf(history, span, rows, forecasts, asset, fallBps);
}

/** What models say of a window's assets, every hour or one in so many. */
export async function forecastWindow(
  history: History,
  window: Span & Pick<Window, "assets">,
  models: readonly Forecaster[],
  every = 1,
): Promise<{ rows: Rows; forecasts: Forecast[] }> {
  const from = history.firstHour + window.firstIndex * HOUR_S;
  const to = from + window.hours * HOUR_S;
  const assets = window.assets.map((asset) => HISTORY_SYMBOL[asset]);
  const shapes = models.map(({ manifest }) => manifest);
  const rows = usableRows(history, shapes, { from, to, every, assets, unlabelled: true });
  return { rows, forecasts: await forecast(history, rows, models) };
}

function scoresOf(
  history: History,
  window: Span,
  rows: Rows,
  forecasts: readonly Forecast[],
  asset: PricedCollateral,
  thresholdBps: number,
): ScorePath {
  const at = history.assets.findIndex(({ symbol }) => symbol === HISTORY_SYMBOL[asset]);
  const columns = forecasts.map((one) => probabilitiesAt(one, thresholdBps) ?? new Float64Array());
  const path = new Array<HourScore | null>(window.hours).fill(null);
  for (let row = 0; row < rows.length; row++) {
    if (rows.asset[row] !== at) continue;
    const votes = columns.map((column) => ({ value: toScoreBps(column[row] ?? NaN), weight: 1 }));
    path[(rows.hour[row] ?? 0) - window.firstIndex] = aggregate(votes);
  }
  return path;
}
