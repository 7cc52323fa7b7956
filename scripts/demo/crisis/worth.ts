import { setImmediate } from "node:timers/promises";
import { DAY_HOURS, HOUR_S } from "../../market-data/hours.ts";
import { LOOP_MODE } from "../../simulation/book.ts";
import type { Protection, Side } from "../../simulation/market.ts";
import { livePaper } from "../../simulation/paper-market.ts";
import type { GuardedRound, Opening } from "../../simulation/paper-market.ts";
import { COLLATERALS, byCollateral } from "../../simulation/price-path.ts";
import type { PricePath } from "../../simulation/price-path.ts";
import type { Economy } from "../../simulation/scenario.ts";
import type { Scores } from "../../simulation/sellers.ts";
import { createStage } from "../../simulation/stage.ts";
import { isHeard } from "../recording.ts";
import type { Hour } from "../recording.ts";
import { usd } from "../screen.ts";
import type { KeeperSum } from "./keeper.ts";
import { exact, summarise, whole } from "./summary.ts";
import type { Outcome, Policies } from "./summary.ts";
import { listUnsent, summariseUnsent } from "./unsent.ts";
import type { UnsentHour } from "./unsent.ts";

/** Shares of the loans that are repaid and taken anew a day; real turnover is only known from below. */
const TURNOVERS = [0.01, 0.025, 0.1, 0.3];
const DRAWS = 40;
/** The guardian's rungs, as a recording counts them. */
const [BORROW_OFF, LTV_ZERO, FREEZE] = [1, 2, 3];
/** Less than this is too little to take a share of. */
const LEAST_USD = 1_000;

/** A run as far as other borrowers can be put into it. */
export interface Played {
  readonly economy: Economy;
  readonly path: PricePath;
  readonly seed: number;
  readonly opening: Opening;
  readonly protection: Protection;
  readonly hours: readonly (Pick<Hour, "hour" | "markets"> & UnsentHour & Both<Side>)[];
}

interface Both<T> {
  readonly guarded: T;
  readonly control: T;
}

/** Of single draws, without the lowest and the highest twentieth. */
type Bracket = readonly [low: number, high: number];

/** What guarding saved and cost with other borrowers at one turnover. Shares are of the market left alone. */
export interface Range {
  readonly turnoverPerDay: number;
  /** The bad debt that the guarded market keeps, over all draws together; null where the other has next to none. */
  readonly keptShare: number | null;
  readonly keptShares: Bracket | null;
  /** The same of what borrowers paid in fees and penalties. */
  readonly paidShare: number | null;
  readonly paidShares: Bracket | null;
  /** New borrowing that did not take place. */
  readonly withheldShare: number;
}

/** What a run saved and cost, and how much of that hangs on the score, on who opts in and on who borrows. */
export interface Worth extends Policies {
  /** The sentences with which the page and the details end. All other figures here are modelled: in memory, with modelled keepers. */
  readonly lines: readonly string[];
  readonly draws: number;
  readonly ranges: readonly Range[];
  /** The details: the run and its economy, then one sentence for each turnover at which the twin loses anything. */
  readonly summary: string;
  readonly byTurnover: readonly string[];
}

export const worthOf = async (played: Played, keeper: KeeperSum): Promise<Worth> =>
  addOtherBorrowers(played, await findOwnWorth(played, keeper));

/** What the run's own borrowers show. That is all that the summary needs. */
export async function findOwnWorth(played: Played, keeper: KeeperSum): Promise<Worth> {
  const policies = await otherPolicies(played);
  const lines = [
    ...summarise(lastOf(played.hours), keeper, policies),
    ...summariseUnsent(listUnsent(played.hours)),
  ];
  return {
    lines,
    ...policies,
    draws: 0,
    ranges: [],
    summary: summaryOf(played, policies, null),
    byTurnover: [],
  };
}

/** Replays the run with other borrowers, which takes some seconds. */
export async function addOtherBorrowers(played: Played, own: Worth): Promise<Worth> {
  const ranges: Range[] = [];
  for (const turnover of TURNOVERS) ranges.push(rangeOf(turnover, await redraw(played, turnover)));

  const byTurnover = ranges.flatMap(rangeInWords);
  const summary = summaryOf(played, own, byTurnover.length === 0 ? null : DRAWS);
  return { ...own, draws: DRAWS, ranges, summary, byTurnover };
}

/** The share compares memory with memory, so that neither the chain's interest nor its keeper counts as a saving. */
async function otherPolicies(played: Played): Promise<Policies> {
  const { opening, protection, seed } = played;
  const [stage, rounds] = [stageOf(played, seed), roundsOf(played)];
  const endOf = async (own: readonly GuardedRound[], quarters: Protection["quarters"]): Promise<Outcome> => {
    const end = lastOf(await livePaper(stage, opening, own, { ...protection, quarters }));
    return {
      borrowersPaidUsd: Math.round(end.borrowersPaidUsd),
      borrowersOwnUsd: Math.round(end.borrowersOwnUsd),
      badDebtUsd: Math.round(end.badDebtUsd),
    };
  };
  const [alone, fixed] = [await endOf([], 0), await endOf([], protection.quarters)];
  const savedBy = ({ borrowersPaidUsd }: Outcome): number => alone.borrowersPaidUsd - borrowersPaidUsd;
  const guarded = await endOf(rounds, protection.quarters);
  const shareOfSaving = shareOf(savedBy(fixed), savedBy(guarded));
  const half = await endOf(rounds, 2);
  const byOptIn = [
    { share: 0.25, ...(await endOf(rounds, 1)) },
    { share: 0.5, ...half },
  ];
  const modelled = { guarded, control: alone, savedUsd: savedBy(guarded), savedByHalfUsd: savedBy(half) };
  return { fixedTrigger: { ...fixed, shareOfSaving }, byOptIn, modelled };
}

/** Both markets round by round with other borrowers, in memory. Scores, steward and guardian are those of the run. */
export async function redraw(played: Played, turnoverPerDay: number): Promise<Both<Side[]>[]> {
  const economy = { ...played.economy, book: { ...played.economy.book, turnoverPerDay } };
  const draws: Both<Side[]>[] = [];

  for (let seed = 1; seed <= DRAWS; seed++) {
    // A replay never waits for anything, so Ctrl-C would go unheard.
    await setImmediate();
    draws.push(await replay({ ...played, economy }, seed));
  }

  return draws;
}

/** The same for the borrowers of one seed. */
export async function replay(played: Played, seed: number): Promise<Both<Side[]>> {
  const { opening, protection } = played;
  const stage = stageOf(played, seed);
  return {
    guarded: await livePaper(stage, opening, roundsOf(played), protection),
    control: await livePaper(stage, opening),
  };
}

const stageOf = ({ economy, path, hours }: Played, seed: number) =>
  createStage(
    economy,
    seed,
    path,
    hours.map(({ hour }) => path.hours.indexOf(hour)),
  );

/** The scores that the deleverager goes by. */
export const scoresOf = (markets: Hour["markets"]): Scores =>
  byCollateral((asset) => (isHeard(markets[asset]) ? markets[asset].scoreBps : null));

/** Whether the guardian has switched the borrowing of stablecoins off: any collateral's two lower rungs do that. */
export const isLendingOff = (markets: Hour["markets"]): boolean =>
  COLLATERALS.some((asset) => [BORROW_OFF, LTV_ZERO].includes(markets[asset].rung));

const roundsOf = ({ hours, opening: { anchor } }: Played): GuardedRound[] =>
  hours.map(({ markets }) => {
    const ratios = byCollateral((asset) => ({ ...anchor[asset], ltv: markets[asset].ltvBps / 10_000 }));
    const loop = markets[LOOP_MODE.collateral].rung >= LTV_ZERO ? { ...anchor.loop, ltv: 0 } : anchor.loop;
    return {
      terms: { ...ratios, loop, lendsStables: !isLendingOff(markets) },
      frozen: COLLATERALS.filter((asset) => markets[asset].rung >= FREEZE),
      scores: scoresOf(markets),
    };
  });

function rangeOf(turnoverPerDay: number, draws: readonly Both<Side[]>[]): Range {
  const ends = draws.map(({ guarded, control }) => ({ guarded: lastOf(guarded), control: lastOf(control) }));
  const mean = (side: keyof Both<Side>, key: keyof Side): number =>
    ends.reduce((sum, end) => sum + end[side][key], 0) / ends.length;
  const compare = (key: keyof Side): readonly [share: number | null, bracket: Bracket | null] => {
    const shares = ends
      .flatMap(({ guarded, control }) => shareOf(guarded[key], control[key]) ?? [])
      .sort((a, b) => a - b);
    const tail = Math.floor(shares.length / 20);
    const [low, high] = [shares.at(tail), shares.at(-1 - tail)];
    const bracket = low === undefined || high === undefined ? null : ([low, high] as const);
    return [shareOf(mean("guarded", key), mean("control", key)), bracket];
  };
  const [[keptShare, keptShares], [paidShare, paidShares]] = [
    compare("badDebtUsd"),
    compare("borrowersPaidUsd"),
  ];
  const lent = mean("control", "newLoansUsd");
  const withheldShare = lent === 0 ? 0 : 1 - mean("guarded", "newLoansUsd") / lent;
  return { turnoverPerDay, keptShare, keptShares, paidShare, paidShares, withheldShare };
}

const shareOf = (partUsd: number, wholeUsd: number): number | null =>
  wholeUsd < LEAST_USD ? null : partUsd / wholeUsd;

function lastOf<T>(rounds: readonly T[]): T {
  const last = rounds.at(-1);
  if (last === undefined) throw new RangeError("A run without hours has no worth.");
  return last;
}

const GROWTH_DAYS = 6;

/**
 * What the last lines leave out.
 * @param draws the number of other sets of borrowers, where sentences about them follow
 */
function summaryOf(
  { hours, economy }: Played,
  { modelled, byOptIn }: Policies,
  draws: number | null,
): string {
  const [first] = hours;
  const later = first && hours.find(({ hour }) => hour >= first.hour + GROWTH_DAYS * DAY_HOURS * HOUR_S);
  const growth = first && later && later.control.stableDebtUsd / first.control.stableDebtUsd - 1;
  const { guarded, control } = modelled;
  return [
    `Modelled, in memory and with modelled keepers: without Breakwater borrowers pay ${usd(control.borrowersPaidUsd)}, and bad debt is ${usd(control.badDebtUsd)}.`,
    ...[...byOptIn, { share: 1, ...guarded }].map(
      ({ share, borrowersPaidUsd, badDebtUsd }) =>
        `If ${whole(share)} of the borrowers opt in, all of them pay ${usd(borrowersPaidUsd)}, and bad debt is ${usd(badDebtUsd)}.`,
    ),
    `Borrowers repay ${exact(economy.book.turnoverPerDay)} of the loans a day, and others take as many anew.`,
    growth !== undefined &&
      `The unguarded pool's stablecoin debt ${growth < 0 ? "falls" : "grows"} by ${whole(Math.abs(growth))} in the first six days.`,
    draws !== null &&
      `Modelled with ${draws} other sets of borrowers under the same scores, as shares of the unguarded pool's figures (brackets hold nine sets of ten):`,
  ]
    .filter((sentence) => sentence !== false)
    .join(" ");
}

function rangeInWords(range: Range): string[] {
  const parts = [
    shareInWords("fees and penalties", range.paidShare, range.paidShares),
    shareInWords("bad debt", range.keptShare, range.keptShares),
  ].flat();
  if (parts.length === 0) return [];
  const lent = `new loans ${whole(1 - range.withheldShare)}`;
  return [`If ${exact(range.turnoverPerDay)} of the loans turn over a day: ${[...parts, lent].join(", ")}.`];
}

const shareInWords = (what: string, share: number | null, bracket: Range["keptShares"]): string[] =>
  share === null || bracket === null
    ? []
    : [`${what} ${whole(share)} (${Math.round(bracket[0] * 100)} to ${whole(bracket[1])})`];
