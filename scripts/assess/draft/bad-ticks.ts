// One wrong price looks like a crash and a recovery, and would raise every drafted level.
import { repairSeries } from "../../evaluation/forecast/asset-series.ts";
import { HOUR_S } from "../../market-data/hours.ts";
import { listed, moment } from "../../report/words.ts";
import type { History } from "./levels.ts";

const MOST_NAMED = 5;

/** The same history without lone spikes, and a notice for each series that had any. */
export function takeOutBadTicks(history: History, nameOf: (series: string) => string = (series) => series) {
  const notices: string[] = [];

  const closes = [...history.closes].map(([series, given]) => {
    const own = [...given];
    const { badTicks } = repairSeries(own, history.hour - (own.length - 1) * HOUR_S);

    const ticks = badTicks.map(({ hour, close }) => `${close} at ${moment(hour)}`);
    if (ticks.length > 0)
      notices.push(`Bad ticks of ${nameOf(series)} were taken out: ${listed(ticks, MOST_NAMED)}.`);

    return [series, own] as const;
  });

  return { history: { ...history, closes: new Map(closes) } satisfies History, notices };
}
