import { depthOf } from "../../committee/scoring/inference/score.ts";
import { HOUR_S } from "../../scripts/market-data/hours.ts";
import { ResearchError } from "../errors.ts";
import { medianOf, probabilitiesAt } from "../../scripts/evaluation/forecast/committee.ts";
import { forecast } from "../../scripts/evaluation/forecast/forecast.ts";
import type { History } from "../../scripts/evaluation/forecast/history.ts";
import { readForecasters } from "../../scripts/evaluation/forecast/manifest.ts";
import { usableRows } from "../../scripts/evaluation/forecast/rows.ts";
import type { DriftRequest } from "./study.ts";

/** Distances of typical loans from their liquidation. */
const FALLS_BPS = [8_00, 12_00, 20_00, 30_00];
/** Where the tab My loan changes its words or its colour. */
const EDGES = [0, 0.001, 0.01, 0.1];
const EVERY_HOURS = 12;
const WEEK_S = 168 * HOUR_S;

interface Judged {
  readonly time: number;
  readonly chance: number;
  readonly fell: boolean;
}

export interface ChanceRange {
  readonly from: number;
  readonly to: number;
  readonly forecasts: number;
  readonly meanChance: number;
  readonly falls: number;
  /** Falls come in clusters, so the weeks that have one say how much evidence there is. */
  readonly fallWeeks: number;
}

/** Compares the committee's three-day chances with the hourly closes that followed. Throws ResearchError without any. */
export async function studyLoanChances(
  history: History,
  { from, to, assets }: DriftRequest,
): Promise<ChanceRange[]> {
  const members = readForecasters().filter(({ kind }) => kind === "member");
  const shapes = members.map(({ manifest }) => manifest);
  const rows = usableRows(history, shapes, { from, to, every: EVERY_HOURS, ...(assets && { assets }) });
  if (rows.length === 0)
    throw new ResearchError(
      "DRIFT_NO_ROWS",
      "No asset has an hour between --from and --to: name another span.",
    );

  const forecasts = await forecast(history, rows, members);
  const judged = FALLS_BPS.flatMap((fallBps) => {
    const columns = forecasts.map((one) => probabilitiesAt(one, fallBps, 72)).filter((one) => one !== null);

    return [...medianOf(columns)].flatMap((chance, row) => {
      const hour = rows.hour[row] ?? 0;
      const lowest = history.assets[rows.asset[row] ?? 0]?.min72[hour] ?? NaN;

      return Number.isNaN(lowest)
        ? []
        : { time: history.firstHour + hour * HOUR_S, chance, fell: -lowest >= depthOf(fallBps) };
    });
  });

  return tallyChances(judged);
}

export function tallyChances(judged: readonly Judged[]): ChanceRange[] {
  const ranges = Map.groupBy(judged, ({ chance }) => EDGES.findLastIndex((edge) => chance >= edge));

  return [...ranges]
    .sort(([a], [b]) => a - b)
    .map(([range, all]) => {
      const falls = all.filter(({ fell }) => fell);

      return {
        from: EDGES[range] ?? 0,
        to: EDGES[range + 1] ?? 1,
        forecasts: all.length,
        meanChance: all.reduce((sum, { chance }) => sum + chance, 0) / all.length,
        falls: falls.length,
        fallWeeks: new Set(falls.map(({ time }) => Math.floor(time / WEEK_S))).size,
      };
    });
}

export function describeLoanChances(ranges: readonly ChanceRange[]): string {
  const spell = (share: number): string => `${(100 * share).toFixed(2)} %`;
  const lines = ranges.map(
    ({ from, to, forecasts, meanChance, falls, fallWeeks }) =>
      `${100 * from} to ${100 * to} %: ${forecasts} forecasts, mean ${spell(meanChance)}, fell ${spell(falls / forecasts)} (${falls} in ${fallWeeks} weeks), ${(falls / forecasts / meanChance).toFixed(1)} times as often`,
  );

  return lines.join("\n");
}
