import type { Hex } from "../lib/hex.ts";
import type { TrialEvidence, TrialOutcome } from "./trial-types.ts";

/** One event `ShadowAccounted`: what one node said that a model forecast, and what came of it. */
export interface JudgedForecast {
  readonly modelHash: Hex;
  readonly signer: Hex;
  readonly marketId: Hex;
  /** When its round began, unix seconds. */
  readonly time: number;
  readonly scoreBps: number;
  readonly medianBps: number;
  readonly fell: boolean;
}

/** The forecasts of one outcome. */
type SameOutcome = readonly [JudgedForecast, ...JudgedForecast[]];

const DAY = 86_400;
/** Processors may round a model's output differently. */
const SAME_BPS = 10;
/** Of the falls, and of the other outcomes. */
const MOST_LISTED = 6;

const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;

const brierLoss = (bps: number, fell: boolean): number => (bps / 10_000 - Number(fell)) ** 2;

const groupByOutcome = (forecasts: readonly JudgedForecast[]): readonly SameOutcome[] =>
  [...Map.groupBy(forecasts, ({ marketId, time }) => `${marketId} ${time}`).values()].flatMap(
    ([first, ...others]) => (first === undefined ? [] : [[first, ...others] as const]),
  );

/** Sums up the judged forecasts of one model, of which there must be at least one. Each outcome counts once. */
export function weighEvidence(forecasts: readonly JudgedForecast[]): TrialEvidence {
  const outcomes = groupByOutcome(forecasts);
  const falls = outcomes.filter(([{ fell }]) => fell);
  const average = (measure: (forecast: JudgedForecast) => number): number =>
    mean(outcomes.map((same) => mean(same.map(measure))));

  return {
    outcomes: outcomes.length,
    falls: falls.length,
    days: countDays(outcomes),
    fallDays: countDays(falls),
    unconfirmed: outcomes.filter((same) => new Set(same.map(({ signer }) => signer)).size === 1).length,
    disputed: outcomes.filter(isDisputed).length,
    brierLoss: average(({ scoreBps, fell }) => brierLoss(scoreBps, fell)),
    meanBps: Math.round(average(({ scoreBps }) => scoreBps)),
    committeeLoss: average(({ medianBps, fell }) => brierLoss(medianBps, fell)),
    committeeMeanBps: Math.round(average(({ medianBps }) => medianBps)),
  };
}

function isDisputed(same: SameOutcome): boolean {
  const scores = same.map(({ scoreBps }) => scoreBps);

  return Math.max(...scores) - Math.min(...scores) > SAME_BPS;
}

/** Calendar days would count two forecasts around midnight as two days of evidence. */
function countDays(outcomes: readonly SameOutcome[]): number {
  let days = 0;
  let dayEnd = -Infinity;

  for (const time of outcomes.map(([first]) => first.time).sort((a, b) => a - b)) {
    if (time < dayEnd) continue;

    days += 1;
    dayEnd = time + DAY;
  }

  return days;
}

/** The newest outcomes with every model's forecast. Falls have their own places, or calm hours would soon push them out. */
export function listOutcomes(forecasts: readonly JudgedForecast[]): readonly TrialOutcome[] {
  const newest = groupByOutcome(forecasts).toSorted(([a], [b]) => b.time - a.time);
  const listed = new Set([
    ...newest.filter(([{ fell }]) => fell).slice(0, MOST_LISTED),
    ...newest.filter(([{ fell }]) => !fell).slice(0, MOST_LISTED),
  ]);

  return newest.filter((same) => listed.has(same)).map(toOutcome);
}

function toOutcome(same: SameOutcome): TrialOutcome {
  const [{ marketId, time, fell }] = same;
  const byModel = [...Map.groupBy(same, ({ modelHash }) => modelHash)].map(
    ([modelHash, own]) => [modelHash, Math.round(mean(own.map(({ scoreBps }) => scoreBps)))] as const,
  );

  return {
    marketId,
    time,
    fell,
    committeeBps: Math.round(mean(same.map(({ medianBps }) => medianBps))),
    forecastsBps: Object.fromEntries(byModel),
  };
}
