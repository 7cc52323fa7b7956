import { HOUR_S } from "../../../scripts/market-data/hours.ts";
import { MARKET_ASSETS } from "../../../scripts/market-data/panel.ts";
import { committeeAt, probabilitiesAt } from "../../../scripts/evaluation/forecast/committee.ts";
import type { Crisis } from "../../../scripts/evaluation/forecast/crises.ts";
import { forecast } from "../../../scripts/evaluation/forecast/forecast.ts";
import type { Forecast } from "../../../scripts/evaluation/forecast/forecast.ts";
import type { Forecaster } from "../../../scripts/evaluation/forecast/manifest.ts";
import { hourIndex } from "../../../scripts/evaluation/forecast/history.ts";
import type { History } from "../../../scripts/evaluation/forecast/history.ts";
import { usableRows } from "../../../scripts/evaluation/forecast/rows.ts";
import type { Rows } from "../../../scripts/evaluation/forecast/rows.ts";
import {
  ALARM_EVENT_BPS,
  ALARM_HORIZON_HOURS,
  alarmEpisodes,
  alarmsAt,
  falseEpisodes,
  HOURS_A_MONTH,
  judgeAlarms,
  marketScores,
  HEADLINE_BUDGET,
} from "./judge.ts";
import type { AlarmTruth } from "./judge.ts";
import { blocksOf, ratioWithin } from "../../../scripts/evaluation/metrics/bootstrap.ts";
import { marketEvents, said } from "../../../scripts/evaluation/sample.ts";
import { rounded } from "../sections/losses.ts";
import { judgeRandomAlarms } from "./random.ts";
import type { AlarmChoice, Reference } from "./reference.ts";
import { COMMITTEE, isRival } from "../../../scripts/evaluation/subjects.ts";

export interface AlarmInputs {
  readonly history: History;
  readonly forecasters: readonly Forecaster[];
  readonly reference: Reference;
  readonly crises: readonly Crisis[];
  readonly index: Float64Array;
  readonly from: number;
  readonly to: number;
}

export type BudgetReport = Awaited<ReturnType<typeof judgeMarketAlarms>>[number];

/** Alarms of the committee and its rivals at their committed thresholds, on every hour of the range, by budget. */
export async function judgeMarketAlarms(inputs: AlarmInputs) {
  const { history, reference, crises, index, from, to } = inputs;
  const truth: AlarmTruth = {
    events: marketEvents(index, ALARM_EVENT_BPS),
    crises,
    from: hourIndex(history, from),
    // What follows an alarm of the last three days may lie beyond the data.
    to: Math.min(hourIndex(history, to), history.hours - ALARM_HORIZON_HOURS),
  };
  if (truth.to <= truth.from) return [];
  const scores = await scoresOf(inputs);
  return reference.budgets.map(({ falseAlarmsPerMonth, chosen }) => ({
    /** The budget: what the thresholds were allowed on the dates of the choice. */
    falseAlarmsPerMonth,
    /** The committee's first. */
    forecasts: scores.flatMap(([id, of]) => {
      const choice = chosen[id];
      return choice === undefined ? [] : [reportOf(history, id, of, choice, truth)];
    }),
  }));
}

/** The committee's alarms at the budget that is published by itself. */
export function headlineOf(budgets: readonly BudgetReport[]): AlarmReport | undefined {
  const headline = budgets.find(({ falseAlarmsPerMonth }) => falseAlarmsPerMonth === HEADLINE_BUDGET);
  return headline?.forecasts.find(({ id }) => id === COMMITTEE);
}

/** The market's score by id, from three days before the range on. */
async function scoresOf({
  history,
  forecasters,
  from,
  to,
}: AlarmInputs): Promise<(readonly [string, Float64Array])[]> {
  const shapes = forecasters.map(({ manifest }) => manifest);
  const opens = from - ALARM_HORIZON_HOURS * HOUR_S;
  const rows = usableRows(history, shapes, { from: opens, to, assets: MARKET_ASSETS, unlabelled: true });
  const forecasts = await forecast(history, rows, forecasters);
  return scoresByForecast(history, rows, forecasts, committeeAt);
}

/** The market's score by id: the committee's, as `committee` makes it of the members' forecasts, and every rival's. */
export function scoresByForecast(
  history: History,
  rows: Rows,
  forecasts: readonly Forecast[],
  committee: (members: readonly Forecast[], thresholdBps: number) => Float64Array,
): (readonly [string, Float64Array])[] {
  const members = forecasts.filter(({ manifest }) => manifest.kind === "member");
  const rivals = forecasts.filter(({ manifest }) => isRival(manifest.kind));
  const columns = [
    [COMMITTEE, committee(members, ALARM_EVENT_BPS)] as const,
    ...rivals.map((one) => [one.id, probabilitiesAt(one, ALARM_EVENT_BPS) ?? []] as const),
  ];
  return columns.map(([id, p]) => [id, marketScores(history, rows, p)] as const);
}

export type AlarmReport = ReturnType<typeof reportOf>;

/** Alarms of one forecast at the threshold that was fixed for it before. */
function reportOf(
  history: History,
  id: string,
  scores: Float64Array,
  { thresholdBps, limit }: AlarmChoice,
  truth: AlarmTruth,
) {
  const scored = scores.subarray(truth.from, truth.to).filter((score) => score >= 0).length;
  const alarms = alarmsAt(scores, thresholdBps);
  const { falseAlarmsPerMonth, share, ...figures } = judgeAlarms(alarms, scored, truth);
  return {
    id,
    thresholdBps,
    limit,
    ...figures,
    falseAlarmsPerMonth: said(falseAlarmsPerMonth) ?? 0,
    falseAlarmsWithin: falseAlarmsWithin(history, scores, alarms, truth),
    share: said(share) ?? 0,
    nulls: judgeRandomAlarms(alarms, scored, truth),
  };
}

/** False alarms a month with bounds: an episode counts in the month in which it begins. */
function falseAlarmsWithin(
  { firstHour }: History,
  scores: Float64Array,
  alarms: Uint8Array,
  truth: AlarmTruth,
) {
  const { from, to } = truth;
  const months = scores.slice(from, to).map((score) => (score >= 0 ? 1 / HOURS_A_MONTH : 0));
  const begun = new Uint8Array(to - from);
  for (const [first] of falseEpisodes(alarmEpisodes(alarms, truth), truth)) begun[first - from] = 1;
  const blocks = blocksOf(months.map((_, i) => firstHour + (from + i) * HOUR_S));
  return rounded(ratioWithin(begun, months, blocks));
}
