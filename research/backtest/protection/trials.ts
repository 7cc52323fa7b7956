import type { Protection, Side } from "../../../scripts/simulation/market.ts";
import { livePaper, openingOf } from "../../../scripts/simulation/paper-market.ts";
import type { GuardedRound } from "../../../scripts/simulation/paper-market.ts";
import { byCollateral, recordOf } from "../../../scripts/simulation/price-path.ts";
import { stageOf } from "../replay.ts";
import { lossScores } from "./losses.ts";
import { meanOf, outcomeOf } from "./outcome.ts";
import type { Outcome } from "./outcome.ts";
import type { Play } from "./play.ts";
import { liveWithRisingFee } from "./rising-fee.ts";
import { HARSH_RUNGS, roundsOf, rungsOf } from "./rounds.ts";
import type { Rungs } from "./rounds.ts";
import type { Stage } from "../../../scripts/simulation/stage.ts";

/** Where fixed triggers lie between each borrower's lower bound, 0, and upper one, 1. */
export const PLACES: readonly number[] = [0, 0.25, 0.5, 1];

/** The example's rungs together, each alone, and LTV 0 with a freeze in their place. */
export const LADDERS = ["both", "fall", "losses", "harsh"] as const;
export type Ladder = (typeof LADDERS)[number];

/** The example without any rung, and with each ladder. */
export type Guarded = Readonly<Record<Ladder | "none", Outcome>>;

/** One crisis with everything that was tried on it, each the mean over the sets of borrowers. */
export interface Tried extends Pick<Play, "crisis" | "committee" | "hours" | "crisisHour"> {
  readonly alone: Outcome;
  /** By `PLACES`, with no score, steward or guardian. */
  readonly fixed: readonly Outcome[];
  /** Where everybody opts in, and where nobody does. */
  readonly everybody: Guarded;
  readonly nobody: Guarded;
  /** As `everybody.none`, with the score of a deep fall, and with a fee that the score raises. */
  readonly choices: Readonly<Record<"deepFall" | "risingFee", Outcome>> | null;
}

/** Lives through a crisis under every policy, with the same sets of borrowers. */
export async function tryAll(play: Play, draws: number): Promise<Tried> {
  const { crisis, committee, hours, crisisHour, parameters } = play;
  const stages = Array.from({ length: draws }, (_, draw) => stageOf(play, draw));
  const everybody: Protection = { quarters: 4, ranges: parameters.deleverager ?? {} };
  const protections = [everybody, { ...everybody, quarters: 0 }] as const;
  const books = protections.flatMap((protection) => stages.map((stage) => ({ stage, protection })));
  const losses = await lossScores(play, books, roundsOf(play).rounds);
  const guarded: Guarded[] = [];
  for (const [i, { stage, protection }] of books.entries())
    guarded.push(await tryRungs(play, stage, protection, losses[i]));
  const fixed: Outcome[] = [];
  for (const place of PLACES) fixed.push(await meanOver(play, stages, fixedRounds(play, place), FIXED));
  const meanOfEach = (some: readonly Guarded[]): Guarded =>
    recordOf([...LADDERS, "none"], (ladder) => meanOf(some.map((one) => one[ladder])));
  return {
    crisis,
    committee,
    hours,
    crisisHour,
    alone: await meanOver(play, stages, [], protections[1]),
    fixed,
    everybody: meanOfEach(guarded.slice(0, draws)),
    nobody: meanOfEach(guarded.slice(draws)),
    choices: await tryChoices(play, stages, everybody),
  };
}

async function meanOver(
  { parameters, path, crisisHour }: Play,
  stages: readonly Stage[],
  rounds: readonly GuardedRound[],
  protection: Protection,
  live: (...args: Parameters<typeof liveWithRisingFee>) => Promise<Side[]> = livePaper,
): Promise<Outcome> {
  const outcomes: Outcome[] = [];
  for (const stage of stages)
    outcomes.push(outcomeOf(await live(stage, openingOf(parameters, path), rounds, protection), crisisHour));
  return meanOf(outcomes);
}

/** A fixed trigger is played as a score that stands still on the whole scale. */
const FIXED: Protection = { quarters: 4, ranges: byCollateral(() => ({ calmBps: 0, alarmBps: 10_000 })) };

function fixedRounds({ parameters, path, hours }: Play, place: number): GuardedRound[] {
  const round = {
    terms: openingOf(parameters, path).anchor,
    frozen: [],
    scores: byCollateral(() => place * 10_000),
  };
  return new Array<GuardedRound>(hours).fill(round);
}

/** Ladders that make the same of every hour are lived through once. */
async function tryRungs(
  play: Play,
  stage: Stage,
  protection: Protection,
  losses: Parameters<typeof roundsOf>[2],
): Promise<Guarded> {
  const known = new Map<string, Outcome>();
  const under = async (rungs?: Rungs): Promise<Outcome> => {
    const { rounds, heldHours } = roundsOf(play, rungs, losses);
    const key = rounds
      .map(({ terms, frozen }) => [
        terms.lendsStables,
        ...Object.values(byCollateral((one) => terms[one].ltv === 0)),
        frozen,
      ])
      .join();
    const outcome = known.get(key) ?? (await meanOver(play, [stage], rounds, protection));
    known.set(key, outcome);
    return { ...outcome, heldHours };
  };
  const own = rungsOf(play.parameters);
  return {
    none: await under(),
    both: await under(own),
    fall: await under({ ...own, losses: {} }),
    losses: await under({ ...own, falls: {} }),
    harsh: await under(HARSH_RUNGS),
  };
}

/** The steward keeps its own event under both. */
async function tryChoices(
  play: Play,
  stages: readonly Stage[],
  protection: Protection,
): Promise<Tried["choices"]> {
  const { deep } = play;
  if (deep === undefined) return null;
  const { rounds } = roundsOf(play);
  const deepRounds = rounds.map((round, hour) => ({
    ...round,
    scores: byCollateral((asset) => deep.scores[asset][hour]?.scoreBps ?? null),
  }));
  return {
    deepFall: await meanOver(play, stages, deepRounds, { ...protection, ranges: deep.ranges }),
    risingFee: await meanOver(play, stages, rounds, protection, liveWithRisingFee),
  };
}
