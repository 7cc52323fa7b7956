import { loadingsOf } from "../../../committee/scoring/scores/pool/paths.ts";
import type { Outlook } from "../../../committee/scoring/scores/pool/paths.ts";
import { medianOf } from "../../../scripts/evaluation/forecast/committee.ts";
import type { AssetHistory, History } from "../../../scripts/evaluation/forecast/history.ts";
import { committeeFor } from "../backtest.ts";
import type { BacktestDeps } from "../backtest.ts";
import { forecastWindow } from "../forecasters/models.ts";
import { HISTORY_SYMBOL } from "../window.ts";
import type { PricedCollateral, Window } from "../window.ts";

/** What a node holds of the past. */
const HELD_HOURS = 1_100;

type Outlooks = Partial<Record<PricedCollateral, Outlook>>;

/** By hour of the window what the committee expects of each collateral: at each fall the median of its members. */
export async function outlooksOf(
  window: Window,
  { history, models }: Pick<BacktestDeps, "history" | "models">,
  everyHours: number,
): Promise<ReadonlyMap<number, Outlooks>> {
  const { members } = committeeFor(window.crisis, models);
  const { rows, forecasts } = await forecastWindow(history, window, members, everyHours);
  const gridBps = members[0]?.manifest.gridBps ?? [];
  const medians = medianOf(forecasts.map(({ probability }) => probability));
  const found = new Map<number, Outlooks>();
  for (let row = 0; row < rows.length; row++) {
    const index = rows.hour[row] ?? 0;
    const own = history.assets[rows.asset[row] ?? 0];
    const asset = window.assets.find((one) => HISTORY_SYMBOL[one] === own?.symbol);
    if (own === undefined || asset === undefined) continue;
    const probabilities = medians.subarray(row * gridBps.length, (row + 1) * gridBps.length);
    const hour = index - window.firstIndex;
    found.set(hour, {
      ...found.get(hour),
      [asset]: { gridBps, probabilities, loading: loadingOf(history, own, index) },
    });
  }
  return found;
}

function loadingOf(history: History, own: AssetHistory, index: number): number {
  const held = ({ closes }: AssetHistory): (number | null)[] =>
    Array.from(closes.subarray(Math.max(0, index - HELD_HOURS), index + 1), (close) =>
      Number.isNaN(close) ? null : close,
    );
  const market = history.assets.filter(({ symbol }) => symbol === "BTC" || symbol === "ETH");
  return loadingsOf([held(own)], market.map(held))[0] ?? 1;
}
