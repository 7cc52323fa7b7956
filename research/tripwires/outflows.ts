import { isDraining, measureOutflow, OUTFLOW_LIMITS } from "../../committee/jobs/tripwires/outflow/rule.ts";
import type { Balances, OutflowLimits } from "../../committee/jobs/tripwires/outflow/rule.ts";
import { THRESHOLDS } from "../../committee/jobs/tripwires/rules.ts";
import { table } from "../../scripts/report/markdown.ts";
import { readCloses } from "../../scripts/market-data/closes.ts";
import { HOUR_S } from "../../scripts/market-data/hours.ts";
import { num, percent } from "../../scripts/evaluation/cells.ts";
import { reservesSource } from "../monitors/sources/reserves.ts";

/** The reserves of one version of Aave, hour by hour. */
export interface PoolHours {
  readonly name: string;
  readonly hours: readonly Balances[];
}

/** False alarms a pool and year that the rule may raise on the years that it is chosen on: one a month. */
const ALARM_BUDGET = 12;

const MULTIPLES = [4, 6, 8, 10, 15, 20];
const LEAST_SHARES_BPS = [2_00, 5_00, 10_00, 15_00, 20_00, 30_00];

/** A drain takes all cash in this many equal transactions, one a minute. */
const DRAINS = [6, 20, 60];
/** The drain by which constants are chosen. */
const DECIDING_DRAIN = 60;
/** A drain is planted once in so many hours. It is prime, so that every hour of the day has its turn. */
const HOURS_BETWEEN_DRAINS = 101;
/** A pool with less cash is still being set up. */
const LEAST_CASH_USD = 1e6;

const HOURS_A_YEAR = 8_766;
/** What a node remembers. */
const MEMORY_S = THRESHOLDS.reboundSeconds + THRESHOLDS.jumpSeconds;

/** A reserve's cash is what is supplied and not borrowed. Ether's is counted in tokens, so that a fall is no outflow. */
export function readPools(folder: string, from: number, to: number): PoolHours[] {
  const { closes, firstHour } = readCloses(folder, ["ETH"]);
  const series = reservesSource.load(folder);

  const rows = [...series].flatMap(([name, { live }]) => {
    const [, reserve = "", side] = name.split(":");
    if (side !== "supplied") return [];

    const owed = series.get(`reserve:${reserve}:borrowed`)?.live ?? [];

    return live.flatMap(({ knownAt: at, value }, place) => {
      const price = reserve.endsWith("_eth") ? closes.get("ETH")?.[Math.round((at - firstHour) / HOUR_S)] : 1;
      if (price == null || at < from || at >= to) return [];

      return { reserve, at, price, cash: Math.max(0, value - (owed[place]?.value ?? NaN)) / price };
    });
  });

  return [...Map.groupBy(rows, ({ reserve }) => reserve.replace(/_[^_]+$/, ""))].map(([name, own]) => ({
    name,
    hours: [...Map.groupBy(own, ({ at }) => at)]
      .map(([at, reserves]) => ({ at, reserves: new Map(reserves.map((one) => [one.reserve, one])) }))
      .filter((hour) => cashOf(hour) >= LEAST_CASH_USD)
      .sort((a, b) => a.at - b.at),
  }));
}

const cashOf = ({ reserves }: Balances): number =>
  [...reserves.values()].reduce((sum, { cash = 0, price = 0 }) => sum + cash * price, 0);

/** The hours that a node would remember at one of them. */
function recall(hours: readonly Balances[], last: number): Balances[] {
  const since = (hours[last]?.at ?? NaN) - MEMORY_S;

  return hours.slice(Math.max(0, last - MEMORY_S / HOUR_S), last + 1).filter(({ at }) => at >= since);
}

function trips(series: readonly Balances[], limits: OutflowLimits): boolean {
  const outflow = measureOutflow(series, limits);

  return outflow !== null && isDraining(outflow);
}

/** None of these pools was drained, so every alarm is false. Trips in consecutive hours are one alarm. */
function countAlarms({ hours }: PoolHours, limits: OutflowLimits): number {
  const tripped = hours.map((_, place) => trips(recall(hours, place), limits));

  return tripped.filter((is, place) => is && tripped[place - 1] !== true).length;
}

/** The share of a pool's cash that is gone when the rule first trips; null if it never does. */
function plantDrain(past: readonly Balances[], transactions: number, limits: OutflowLimits): number | null {
  const { at, reserves } = past.at(-1) as Balances;
  const series = [...past];

  for (let done = 1; done <= transactions; done++) {
    const gone = done / transactions;
    const left = [...reserves].map(
      ([name, one]) => [name, { ...one, cash: (one.cash ?? 0) * (1 - gone) }] as const,
    );
    // The pool stood still in the minutes before the drain, of which hourly data says nothing.
    if (done === 1) series.push({ at: at + limits.windowSeconds, reserves });
    series.push({ at: at + limits.windowSeconds + 60 * done, reserves: new Map(left) });

    if (trips(series, limits)) return gone;
  }

  return null;
}

function judgeDrains(pools: readonly PoolHours[], transactions: number, limits: OutflowLimits) {
  const results = pools.flatMap(({ hours }) =>
    hours.flatMap((_, place) =>
      place % HOURS_BETWEEN_DRAINS === HOURS_BETWEEN_DRAINS - 1
        ? [plantDrain(recall(hours, place), transactions, limits)]
        : [],
    ),
  );
  const gone = results.map((share) => share ?? 1).sort((a, b) => a - b);
  const quantile = (share: number): number => gone[Math.floor(share * (gone.length - 1))] ?? NaN;

  return {
    transactions,
    drains: results.length,
    missed: results.filter((share) => share === null).length,
    mean: gone.reduce((sum, share) => sum + share, 0) / gone.length,
    median: quantile(0.5),
    ninthDecile: quantile(0.9),
  };
}

function judgeAlarms(pools: readonly PoolHours[], limits: OutflowLimits) {
  return pools.map((pool) => {
    const years = pool.hours.length / HOURS_A_YEAR;
    const alarms = countAlarms(pool, limits);

    return { pool: pool.name, years, alarms, perYear: alarms / years };
  });
}

/** Of the limits that keep the budget in every pool, those that leave most of a drain; the shipped ones if none keeps it. */
export function chooseOutflowLimits(pools: readonly PoolHours[]): OutflowLimits {
  if (pools.length === 0) return OUTFLOW_LIMITS;

  const candidates = MULTIPLES.flatMap((multiple) => {
    // A higher floor only trips later, so the lowest one that keeps the budget is the best for this multiple.
    const limits = LEAST_SHARES_BPS.map((leastBps) => ({ ...OUTFLOW_LIMITS, multiple, leastBps })).find(
      (one) => judgeAlarms(pools, one).every(({ perYear }) => perYear <= ALARM_BUDGET),
    );

    return limits === undefined ? [] : { limits, gone: judgeDrains(pools, DECIDING_DRAIN, limits).mean };
  });

  return candidates.sort((a, b) => a.gone - b.gone)[0]?.limits ?? OUTFLOW_LIMITS;
}

/** The simplest rule: a fixed share of the cash, the lowest in whole per cent that raises no more alarms. */
function matchFixedShare(pools: readonly PoolHours[], alarms: number): OutflowLimits {
  const fixed = (share: number): OutflowLimits => ({
    ...OUTFLOW_LIMITS,
    leastBps: 100 * share,
    mostBps: 100 * share,
  });
  let low = 1;
  let high = 100;

  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const raised = pools.reduce((sum, pool) => sum + countAlarms(pool, fixed(middle)), 0);

    if (raised <= alarms) high = middle;
    else low = middle + 1;
  }

  return fixed(high);
}

/** False alarms and planted drains, beside those of a fixed share at equal cost. Null where a folder has no reserves. */
export function judgeOutflows(pools: readonly PoolHours[], limits: OutflowLimits) {
  if (pools.length === 0) return null;

  const alarms = judgeAlarms(pools, limits);
  const fixed = matchFixedShare(
    pools,
    alarms.reduce((sum, one) => sum + one.alarms, 0),
  );

  return {
    alarms,
    fixedBps: fixed.leastBps,
    drains: DRAINS.map((count) => ({
      ...judgeDrains(pools, count, limits),
      fixed: judgeDrains(pools, count, fixed),
    })),
  };
}

export const describeOutflowLimits = ({ multiple, leastBps }: OutflowLimits): string =>
  `The rule \`outflow\` gets the limits that leave most of a drain with at most ${ALARM_BUDGET} false alarms a pool and year: ` +
  `a multiple of ${multiple} and at least ${leastBps} bps. Shipped are ${OUTFLOW_LIMITS.multiple} and ${OUTFLOW_LIMITS.leastBps}.`;

export function describeOutflows(judged: ReturnType<typeof judgeOutflows>): string {
  if (judged === null) return "The folder has no reserves, so the rule `outflow` is not judged.";

  const { alarms, drains, fixedBps } = judged;
  const fixed = `a fixed ${percent(fixedBps / 1e4, 0)}`;

  return [
    table(
      ["pool", "years", "false alarms", "a year"],
      alarms.map((one) => [one.pool, num(one.years, 1), String(one.alarms), num(one.perYear, 1)]),
    ),
    "Hourly data understates false alarms: it hides money that leaves and comes back within an hour.",
    table(
      [
        "transactions, one a minute",
        "drains",
        "missed",
        "gone, median",
        "gone, 9th decile",
        "gone, mean",
        `mean at ${fixed}`,
      ],
      drains.map((one) => [
        String(one.transactions),
        String(one.drains),
        String(one.missed),
        ...[one.median, one.ninthDecile, one.mean, one.fixed.mean].map((share) => percent(share)),
      ]),
    ),
    `A rule that trips at ${fixed} of the cash raises no more false alarms.`,
  ].join("\n\n");
}
