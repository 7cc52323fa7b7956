import { join } from "node:path";
import type { ForecasterName } from "../../committee/scoring/inference/forecasters.ts";
import type { ForecasterInput } from "../../committee/scoring/scores/forecast.ts";
import {
  RESERVE_GRID_BPS,
  RESERVE_INPUTS,
  WEEK_HOURS,
  seeReserve,
} from "../../committee/scoring/scores/liquidity.ts";
import { PEG_GRID_BPS, PEG_HOURS, PEG_INPUTS, seePeg } from "../../committee/scoring/scores/peg.ts";
import { HOUR_S } from "../../scripts/market-data/hours.ts";
import { logit } from "../../scripts/evaluation/metrics/probability.ts";
import { columnsOf, highestAhead, readMarket } from "../monitors/history.ts";
import type { MonitorHistory, SeriesHistory } from "../monitors/history.ts";
import { loadMonitor } from "../monitors/manifest.ts";
import { pegHistory, seriesNameOf } from "../monitors/peg-history.ts";
import { reserveHistory } from "../monitors/reserve-history.ts";
import { scoreHistory } from "../monitors/scored.ts";
import type { HourRange } from "../monitors/scored.ts";
import { chainlinkSource, pegsSource, readExchangePegs, stethSource } from "../monitors/sources/pegs.ts";
import { reservesSource } from "../monitors/sources/reserves.ts";
import type { Design } from "./fit.ts";

/** One hour of one series. */
export interface Sample {
  readonly series: string;
  readonly at: number;
  /** What the node's own code makes of it. */
  readonly inputs: readonly number[];
  /** Log-odds of the monitor's network; null where it has no window. */
  readonly network: readonly number[] | null;
  /** How many events of the grid, from the mildest on, stand already, and how many came within one and three days. */
  readonly standing: number;
  readonly reached: readonly [near: number, far: number];
}

/** A series as a forecaster sees it. `worst` is in the unit of the grid. */
interface Path {
  readonly see: (hour: number) => ForecasterInput | string;
  readonly worst: (hours: number) => ArrayLike<number>;
  readonly now: (hour: number) => number;
}

const orNull = (value: number): number | null => (Number.isNaN(value) ? null : value);
const lastOf = <T>(values: readonly T[], hour: number, count: number): T[] =>
  values.slice(Math.max(0, hour + 1 - count), hour + 1);
const lowestAhead = (values: Float64Array, hours: number): Float64Array =>
  highestAhead(
    values.map((value) => -value),
    hours,
  ).map((value) => -value);

function readPegs(folder: string) {
  const sources = [pegsSource, chainlinkSource, stethSource].flatMap((source) => [...source.load(folder)]);
  const series = new Map([...sources, ...readExchangePegs(folder)]);
  const byName = new Map([...series].map(([key, one]) => [seriesNameOf(key), one]));
  const pathOf = (history: SeriesHistory): Path => {
    const { live, settled } = columnsOf(
      byName.get(history.name) ?? { live: [], settled: [], staleSeconds: 0 },
      history,
    );
    const closes = Array.from(live, orNull);
    return {
      see: (hour) => seePeg(lastOf(closes, hour, PEG_HOURS)),
      worst: (hours) => lowestAhead(settled, hours).map((low, i) => 10_000 * (1 - low / (settled[i] ?? NaN))),
      now: () => 0,
    };
  };
  return { history: pegHistory(series), pathOf };
}

function readReserves(folder: string) {
  const series = reservesSource.load(folder);
  const pathOf = ({ state }: SeriesHistory): Path => {
    const free = state.map((lent) => Math.floor(10_000 * (1 - lent)));
    const hourly = Array.from(free, orNull);
    return {
      see: (hour) => seeReserve(lastOf(hourly, hour, WEEK_HOURS)),
      worst: (hours) => lowestAhead(free, hours),
      now: (hour) => free[hour] ?? NaN,
    };
  };
  return { history: reserveHistory(series, series.size === 0 ? new Map() : readMarket(folder)), pathOf };
}

interface Target {
  readonly inputs: readonly string[];
  readonly gridBps: readonly number[];
  /** Whether the grid's first event is its worst, and not its mildest. */
  readonly isWorstFirst: boolean;
  readonly design: Design;
  readonly monitor: string;
  readonly read: (folder: string) => { history: MonitorHistory; pathOf: (series: SeriesHistory) => Path };
}

export const TARGETS: Readonly<Record<ForecasterName, Target>> = {
  peg: {
    inputs: PEG_INPUTS,
    gridBps: PEG_GRID_BPS,
    isWorstFirst: false,
    design: "chain",
    monitor: "peg",
    read: readPegs,
  },
  reserve: {
    inputs: RESERVE_INPUTS,
    gridBps: RESERVE_GRID_BPS,
    isWorstFirst: true,
    design: "separate",
    monitor: "utilisation",
    read: readReserves,
  },
};

const MONITORS = join(import.meta.dirname, "../models/monitors");

/** Every hour of a folder within a range for which a node would give a score, and whose next three days are known. */
export async function readSamples(name: ForecasterName, folder: string, range: HourRange): Promise<Sample[]> {
  const { read, monitor, gridBps, isWorstFirst } = TARGETS[name];
  const { history, pathOf } = read(folder);
  const scored = await scoreHistory(await loadMonitor(join(MONITORS, monitor)), history, range);
  const countOf = (bps: number): number =>
    gridBps.filter((one) => (isWorstFirst ? bps < one : bps >= one)).length;
  return scored.flatMap(({ history: series, monitor: chances }) => {
    const path = pathOf(series);
    const [near, far] = [path.worst(24), path.worst(72)];
    return Array.from({ length: series.hours }, (_, hour): Sample[] => {
      const at = series.firstHour + hour * HOUR_S;
      const [soon = NaN, later = NaN] = [near[hour], far[hour]];
      if (at < range.from || at + 72 * HOUR_S >= range.to || Number.isNaN(soon + later)) return [];
      const sight = path.see(hour);
      if (typeof sight === "string") return [];
      const said = chances.map((column) => column[hour] ?? NaN);
      const network = said.some(Number.isNaN) ? null : said.map(logit);
      const reached = [countOf(soon), countOf(later)] as const;
      return [
        {
          series: series.name,
          at,
          inputs: sight.inputs,
          network,
          standing: countOf(path.now(hour)),
          reached,
        },
      ];
    }).flat();
  });
}
