import type { MonitorEvent } from "./manifest.ts";
import { blocksOf, improvement } from "../../scripts/evaluation/metrics/bootstrap.ts";
import { brier, logLosses, mean } from "../../scripts/evaluation/metrics/probability.ts";
import { averagePrecision, rank } from "../../scripts/evaluation/metrics/ranking.ts";
import type { ScoredSeries } from "./scored.ts";

/** Some events are far rarer than half a basis point. */
const FLOOR = 1e-7;
const ONSET_HOURS = 72;

export type EventSkill = ReturnType<typeof skillOfEvent>;

/** Judges one event of a monitor on every hour that has a forecast and a known outcome. */
export function skillOfEvent(scored: readonly ScoredSeries[], event: MonitorEvent, index: number) {
  const judged = scored.map((series) => ({ series, hours: judgedHours(series, event, index) }));
  const column = (of: (series: ScoredSeries, hour: number) => number): Float64Array =>
    Float64Array.from(judged.flatMap(({ series, hours }) => hours.map((hour) => of(series, hour))));
  const y = Uint8Array.from(column((series, hour) => (isEvent(series, event, hour) ? 1 : 0)));
  const [monitor, rule, climate] = (["monitor", "rule", "climate"] as const).map((name) =>
    column((series, hour) => series[name][index]?.[hour] ?? NaN),
  ) as [Float64Array, Float64Array, Float64Array];
  const losses = (p: Float64Array): Float64Array => logLosses(p, y, FLOOR);
  const known = y.includes(1);
  const skillOf = (p: Float64Array) => ({
    prAuc: known ? averagePrecision(rank(p), y) : null,
    /** One minus the score over that of always saying the training base rate. */
    brierSkill: known ? 1 - brier(p, y) / brier(climate, y) : null,
    logSkill: known ? 1 - mean(losses(p)) / mean(losses(climate)) : null,
    meanOverBase: known ? mean(p) / mean(y) : null,
  });
  const moments = column(({ history }, hour) => history.firstHour + hour * 3600);
  return {
    event: event.name,
    rows: y.length,
    events: y.reduce((sum, value) => sum + value, 0),
    /** Runs of event hours, those less than 72 h apart taken together, over all series. */
    onsets: judged.reduce((sum, { series, hours }) => sum + onsetsOf(series, event, hours), 0),
    base: y.length > 0 ? mean(y) : 0,
    rule: skillOf(rule),
    monitor: skillOf(monitor),
    /** Relative improvement of the monitor's log loss on its rule's. */
    delta: known ? improvement(losses(monitor), losses(rule), blocksOf(moments)) : null,
  };
}

const isEvent = ({ history }: ScoredSeries, { outcome, threshold }: MonitorEvent, hour: number): boolean =>
  (history.outcomes[outcome]?.[hour] ?? NaN) >= threshold;

/** Hours with a forecast and a known outcome; where the event says so, only those not already beyond its threshold. */
function judgedHours(
  { history, monitor }: ScoredSeries,
  { outcome, threshold, atRisk }: MonitorEvent,
  index: number,
): number[] {
  return Array.from({ length: history.hours }, (_, hour) => hour).filter((hour) => {
    const known = (history.outcomes[outcome]?.[hour] ?? NaN) + (monitor[index]?.[hour] ?? NaN);
    return !Number.isNaN(known) && (!atRisk || (history.state[hour] ?? NaN) < threshold);
  });
}

function onsetsOf(series: ScoredSeries, event: MonitorEvent, hours: readonly number[]): number {
  const found = hours.filter((hour) => isEvent(series, event, hour));
  return found.filter((hour, i) => hour - (found[i - 1] ?? -Infinity) > ONSET_HOURS).length;
}
