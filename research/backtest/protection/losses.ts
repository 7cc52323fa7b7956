import { toScoreBps } from "../../../committee/scoring/inference/score.ts";
import { usdIn } from "../../../committee/pool/loan.ts";
import type { Loan } from "../../../committee/pool/loan.ts";
import { HOURS, drawPaths } from "../../../committee/scoring/scores/pool/paths.ts";
import { Simulation } from "../../../committee/scoring/scores/pool/simulate.ts";
import type { Path } from "../../../committee/scoring/scores/pool/simulate.ts";
import type { Protection } from "../../../scripts/simulation/market.ts";
import { openingOf } from "../../../scripts/simulation/paper-market.ts";
import type { GuardedRound } from "../../../scripts/simulation/paper-market.ts";
import { COLLATERALS, byCollateral } from "../../../scripts/simulation/price-path.ts";
import type { Prices } from "../../../scripts/simulation/price-path.ts";
import type { HourConditions, Stage } from "../../../scripts/simulation/stage.ts";
import { LOSS_SHARE } from "../pool-score/study.ts";
import type { HourScore } from "../steward.ts";
import type { Play, ScorePaths } from "./play.ts";
import { WatchedMarket } from "./watched-market.ts";

/** Borrowers, and who of them has opted in. */
export interface Book {
  readonly stage: Stage;
  readonly protection: Protection;
}

/** Fewer than a node draws, which tells a chance in steps of 0.5 %. */
const PATHS = 200;
/** Paths are tried deepest first, until so many in a row bring no loss. */
const QUIET_PATHS = 12;
/** Chances below half the rung's level are kept for some hours, unless a price falls. */
const KEPT = { belowChance: 0.025, hours: 6, fall: 0.02 };

/** The chances that a book was last given, and when. */
interface Scored {
  readonly hour: number;
  readonly prices: Prices;
  readonly chances: readonly number[];
}

export const stillHolds = (last: Scored, hour: number, prices: Prices): boolean =>
  hour - last.hour < KEPT.hours &&
  last.chances.every((chance) => chance < KEPT.belowChance) &&
  COLLATERALS.every((asset) => prices[asset] > (1 - KEPT.fall) * last.prices[asset]);

/**
 * The scores of the pool's losses in each book, as it stands under these rounds. The guardian hears those of an hour's loans
 * in the next one. The books share each hour's paths, and so go through the hours side by side.
 */
export async function lossScores(
  play: Play,
  books: readonly Book[],
  rounds: readonly GuardedRound[],
): Promise<ScorePaths[]> {
  const watched = books.map(({ stage, protection }) => ({
    stage,
    market: new WatchedMarket(openingOf(play.parameters, play.path), protection),
    scores: byCollateral(() => new Array<HourScore | null>(play.hours).fill(null)),
    last: undefined as Scored | undefined,
  }));
  for (const { stage, market } of watched) await market.open(stage);
  const followed = [...COLLATERALS.map((asset) => play.followed[asset]), null];
  for (const [hour, round] of rounds.slice(0, -1).entries()) {
    const outlooks = play.outlooks[hour];
    let paths: Path[] | undefined;
    for (const book of watched) {
      const now = book.stage.hours[hour];
      if (now === undefined) continue;
      const [loans, { prices }] = [await book.market.live(now, round), now.conditions];
      if (!outlooks) continue;
      if (book.last === undefined || !stillHolds(book.last, hour, prices)) {
        paths ??= deepestFirst(drawPaths(outlooks, followed, hour, PATHS));
        book.last = { hour, prices, chances: chancesOfLoss(loans, now.conditions, paths) };
      }
      for (const [i, asset] of COLLATERALS.entries())
        book.scores[asset][hour + 1] = { scoreBps: toScoreBps(book.last.chances[i] ?? NaN), spreadBps: 0 };
    }
  }
  return watched.map(({ scores }) => scores);
}

/** Each collateral's deepest path, then each one's second deepest, and so on. */
export function deepestFirst(paths: readonly Path[]): Path[] {
  const byDepth = COLLATERALS.map((_, column) =>
    paths.map((path) => ({ path, low: lowOf(path, column) })).sort((a, b) => a.low - b.low),
  );
  return [...new Set(paths.flatMap((_, rank) => byDepth.map((own) => own[rank]?.path)))].filter(
    (path) => path !== undefined,
  );
}

function lowOf(path: Path, column: number): number {
  let low = Infinity;
  for (let at = column; at < path.length; at += path.length / HOURS) low = Math.min(low, path[at] ?? NaN);
  return low;
}

/** For each collateral the share of paths on which it costs the pool more than the event's share of its debt. */
export function chancesOfLoss(
  loans: readonly Loan[],
  { depthUsd, gasUsd }: Pick<HourConditions, "depthUsd" | "gasUsd">,
  paths: readonly Path[],
): number[] {
  const selling = [...COLLATERALS.map((asset) => depthUsd[asset]), 0].map((usd) => ({
    depthUsd: usd,
    gasUsd,
  }));
  const simulation = new Simulation(
    loans.toSorted((a, b) => usdIn(b.debt) - usdIn(a.debt)),
    selling,
  );
  const leastUsd = LOSS_SHARE * loans.reduce((sum, { debt }) => sum + usdIn(debt), 0);
  const counts = COLLATERALS.map(() => 0);
  let quiet = 0;
  for (const path of paths) {
    const { causedUsd } = simulation.run(path);
    const lost = [...counts.keys()].filter((i) => (causedUsd[i] ?? 0) > leastUsd);
    for (const i of lost) counts[i] = (counts[i] ?? 0) + 1;
    quiet = lost.length === 0 ? quiet + 1 : 0;
    if (quiet === QUIET_PATHS) break;
  }
  return counts.map((count) => count / paths.length);
}
