import { triggerRangeOf } from "../../../scripts/assess/draft/alarms.ts";
import { ENOUGH_DAYS } from "../../../scripts/assess/draft/bands.ts";
import { COLLATERALS } from "../../../scripts/simulation/price-path.ts";
import type { ScoreRanges } from "../../../scripts/simulation/sellers.ts";
import { RULE_UNTIL, scoredHours, spanOf } from "../../bands/years.ts";
import type { History } from "../../../scripts/evaluation/forecast/history.ts";
import { inThreads } from "../../../scripts/evaluation/threads.ts";
import type { BacktestOptions } from "../arguments.ts";
import type { BacktestDeps } from "../backtest.ts";
import { allCrises, skipped } from "../crises.ts";
import { committeeScores } from "../forecasters/models.ts";
import { PRICED } from "../window.ts";
import { DEEP_FALL_BPS, prepare, priceOf } from "./play.ts";
import type { Play } from "./play.ts";
import type { Tried } from "./trials.ts";

/** The crises before 2024-07, and those from then on. */
export type Study = Readonly<Record<"earlier" | "later", readonly Tried[]>>;

type Dates = Pick<BacktestOptions, "from" | "to">;

/**
 * Protected loans and the guardian's rungs in every crisis that begins between two dates.
 * @param later has the years from 2024-07 on; it may be `deps.history`
 * @param notices takes what a reader must know of the prices, and each crisis that is left out
 */
export async function studyProtection(
  deps: BacktestDeps,
  later: History,
  dates: Dates,
  notices: string[],
): Promise<Study> {
  const [before, after] = [
    { ...dates, to: Math.min(dates.to, RULE_UNTIL) },
    { ...dates, from: Math.max(dates.from, RULE_UNTIL) },
  ];
  const earlier = await playsOf(
    deps,
    before,
    notices,
    before.from < before.to ? await deepRanges(deps) : undefined,
  );
  const plays = [...earlier, ...(await playsOf({ ...deps, history: later }, after, notices))];
  const tried = await inThreads<Play, Tried>(new URL("./worker.ts", import.meta.url), deps.draws, plays, {
    done: (play) => {
      console.error(`${play.crisis.name} (${plays.indexOf(play) + 1} of ${plays.length})`);
    },
  });
  return { earlier: tried.slice(0, earlier.length), later: tried.slice(earlier.length) };
}

async function playsOf(
  deps: BacktestDeps,
  { from, to }: Dates,
  notices: string[],
  ranges?: ScoreRanges,
): Promise<Play[]> {
  const crises = allCrises(deps.history, deps.models);
  const plays: Play[] = [];
  for (const [i, crisis] of crises.entries()) {
    if (crisis.from < from || crisis.from >= to) continue;
    const play = await prepare(crisis, crises[i - 1]?.to ?? 0, deps, ranges).catch(skipped(crisis, notices));
    if (play !== undefined) plays.push(play);
  }
  notices.push(...plays.flatMap(({ path }) => path.notes));
  return plays;
}

/** The examples' rule on the score of a deep fall; none where a price has too short a history before 2024-07. */
async function deepRanges({ history, models }: BacktestDeps): Promise<ScoreRanges | undefined> {
  const scoresOf = await committeeScores(history, spanOf(history, 0, RULE_UNTIL), models);
  const histories = COLLATERALS.map(
    (asset) => [asset, scoredHours(scoresOf(priceOf(asset, PRICED), DEEP_FALL_BPS))] as const,
  );
  if (histories.some(([, { days }]) => days < ENOUGH_DAYS)) return undefined;
  return Object.fromEntries(histories.map(([asset, scores]) => [asset, triggerRangeOf(scores)]));
}
