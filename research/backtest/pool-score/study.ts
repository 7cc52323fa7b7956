import { chanceOfLoss, forecastLosses } from "../../../committee/scoring/scores/pool/forecast.ts";
import type { LoanBook } from "../../../committee/scoring/scores/pool/forecast.ts";
import { drawPaths } from "../../../committee/scoring/scores/pool/paths.ts";
import type { Outlook } from "../../../committee/scoring/scores/pool/paths.ts";
import { badDebtOf, healthOf } from "../../../committee/pool/loan.ts";
import type { Loan } from "../../../committee/pool/loan.ts";
import { probabilityAt, toScoreBps } from "../../../committee/scoring/inference/score.ts";
import { HOUR_S } from "../../../scripts/market-data/hours.ts";
import type { HourConditions } from "../../../scripts/simulation/stage.ts";
import type { LendingMarket } from "../lending/market.ts";
import { staticPaths } from "../lending/ratios.ts";
import type { Anchors } from "../lending/ratios.ts";
import { simulate } from "../lending/simulate.ts";
import { byCollateral, COLLATERALS } from "../../../scripts/simulation/price-path.ts";
import type { History } from "../../../scripts/evaluation/forecast/history.ts";
import { anchorsOf, thresholdsOf } from "../anchors.ts";
import type { BacktestDeps } from "../backtest.ts";
import type { Crisis } from "../crises.ts";
import { guard, guardedPaths } from "../guardian.ts";
import { playDraw, stageOf } from "../replay.ts";
import type { HourScore } from "../steward.ts";
import { PRICED, windowOf } from "../window.ts";
import { outlooksOf } from "./outlooks.ts";

/** What foretells that a pool will lose: the pool's score, and three rules that need no simulation. */
export const PREDICTORS = [
  "pool's score",
  "debt near liquidation",
  "near debt x volatility",
  "price score",
] as const;
export type Predictor = (typeof PREDICTORS)[number];

export type PoolWindow = Awaited<ReturnType<typeof studyWindow>>;

/** One scored hour of a window. */
export interface ScoredHour {
  readonly hour: number;
  readonly says: Readonly<Record<Predictor, number>>;
  /** Within the next day new bad debt exceeded the share of the pool's debt that the event names. */
  readonly lost: boolean;
  /** Of a lead-in without a crisis. */
  readonly calm: boolean;
}

/** The event: new bad debt exceeds 0.1 % of the pool's debt within a day. */
export const LOSS_SHARE = 0.001;
const EVERY_HOURS = 6;
const DAY_HOURS = 24;
/** A fall of ten per cent, after which a loan near liquidation is due. */
const NEAR = 0.9;
const VOLATILITY_HOURS = 72;
/** With fewer of these hours known there is no volatility. */
const KNOWN_SHARE = 0.75;

type StudyDeps = Pick<BacktestDeps, "history" | "models" | "parameters">;

/** Scores a market without a policy every six hours through a crisis and its lead-in, and sees what became of it. */
export async function studyWindow(crisis: Crisis, deps: StudyDeps, draw: number) {
  const window = windowOf(deps.history, crisis);
  const anchors = anchorsOf(deps.parameters);
  const outlooks = await outlooksOf(window, deps, EVERY_HOURS);
  const books = new Map<number, LoanBook>();
  const debtUsd = new Float64Array(window.hours);
  const losses: HourLosses[] = [];
  const result = simulate(
    stageOf(window, draw),
    anchors,
    staticPaths(anchors, window.hours),
    (market, hour, conditions) => {
      debtUsd[hour] = COLLATERALS.flatMap((asset) => [...market.loans[asset]]).reduce(
        (sum, loan) => sum + loan.debtUsd,
        0,
      );
      const book = toBook(market, anchors, conditions, losses[hour - DAY_HOURS]);
      losses[hour] = lossesOf(market, book.loans);
      if (outlooks.has(hour)) books.set(hour, book);
    },
  );
  const hours: ScoredHour[] = [];
  const heard = byCollateral(() => new Array<HourScore | null>(window.hours).fill(null));
  const fallBps = thresholdsOf(deps.parameters).WETH;
  for (const [hour, book] of books) {
    const [now, later] = [losses[hour], losses[hour + DAY_HOURS]];
    const own = outlooks.get(hour);
    if (now === undefined || later === undefined || own === undefined || book.loans.length === 0) continue;
    const followed = COLLATERALS.map((asset) =>
      asset in own ? PRICED.findIndex((one) => one === asset) : null,
    );
    const paths = drawPaths(
      PRICED.map((asset) => own[asset] ?? STILL),
      [...followed, null],
      hour,
    );
    const { pool, byCollateral: parts, debtUsd: owed } = await forecastLosses(book, paths);
    const near = nearShare(book.loans);
    COLLATERALS.forEach((asset, i) => {
      const part = parts[i] ?? pool;
      const score = { scoreBps: toScoreBps(chanceOfLoss(part, LOSS_SHARE * owed)), spreadBps: 0 };
      // The next hours' rounds would say much the same of much the same loans.
      heard[asset].fill(score, hour + 1, hour + 1 + EVERY_HOURS);
    });
    const newUsd = ({ allUsd }: HourLosses): number => allUsd - now.oldUsd;
    // A loss that stands already is no forecast.
    if (newUsd(now) > LOSS_SHARE * owed) continue;
    hours.push({
      hour,
      says: {
        "pool's score": chanceOfLoss(pool, LOSS_SHARE * owed),
        "debt near liquidation": near,
        "near debt x volatility": near * volatilityAt(deps.history, window.firstIndex + hour),
        "price score":
          own.WETH === undefined ? 0 : probabilityAt(own.WETH.probabilities, own.WETH.gridBps, fallBps),
      },
      lost: losses.slice(hour, hour + DAY_HOURS + 1).some((then) => newUsd(then) > LOSS_SHARE * owed),
      calm: window.calm[hour] === 1,
    });
  }
  const { timelock, lent, pool: policies } = deps.parameters;
  const ladders = policies === undefined ? {} : byCollateral(() => policies.guardian);
  const start = deps.history.firstHour + window.firstIndex * HOUR_S;
  const { raises, ...guarding } = guard(heard, { guardian: ladders, timelock, lent }, start, 1);
  const paths = [guardedPaths(staticPaths(anchors, window.hours), guarding)];
  const {
    control: alone,
    guarded: [guarded = alone],
  } = playDraw({ window, anchors, paths }, draw);
  return {
    name: crisis.name,
    hours,
    /** Hour in which half of the window's worst bad debt was reached; null where there was next to none. */
    halfLostAt: halfLost(result.badDebtUsd, debtUsd, window.crisisHour),
    /** The same market alone, and with the guardian that hears the score of each collateral. */
    alone,
    guarded,
    raises,
  };
}

const STILL: Outlook = { gridBps: [100, 200], probabilities: [1e-6, 1e-7], loading: 0 };

type HourLosses = ReturnType<typeof lossesOf>;

/** Bad debt at one hour: by borrower, all that stands or was ever written off, and what of that is not new. */
function lossesOf(market: LendingMarket, loans: readonly Loan[]) {
  const writtenOffUsd = COLLATERALS.reduce((sum, asset) => sum + market.accounts[asset].deficit, 0);
  const bad = loans.filter((loan) => badDebtOf(loan) > 0);
  return {
    byBorrower: new Map(bad.map((loan) => [loan.borrower, badDebtOf(loan)])),
    allUsd: bad.reduce((sum, loan) => sum + badDebtOf(loan), writtenOffUsd),
    oldUsd: bad.reduce(
      (sum, loan) => sum + Math.min(badDebtOf(loan), loan.oldBadDebtUsd ?? 0),
      writtenOffUsd,
    ),
  };
}

/** The market's loans as a node sees them; the last asset is the dollar that they owe. */
function toBook(
  market: LendingMarket,
  anchors: Anchors,
  { prices, depthUsd, gasUsd }: HourConditions,
  dayBefore: HourLosses | undefined,
): LoanBook {
  const loans = COLLATERALS.flatMap((asset, i) => {
    const { liquidationThresholdBps, bonusBps } = anchors[asset];
    const [threshold, bonus] = [liquidationThresholdBps / 10_000, bonusBps / 10_000];
    return [...market.loans[asset]].map(({ borrower, tokens, debtUsd }): Loan => ({
      borrower: String(borrower.id),
      collateral: [{ asset: i, usd: tokens * prices[asset], threshold, bonus, gain: bonus }],
      debt: [{ asset: COLLATERALS.length, usd: debtUsd }],
      oldBadDebtUsd: dayBefore?.byBorrower.get(String(borrower.id)) ?? 0,
    }));
  });
  const selling = COLLATERALS.map((asset) => ({ depthUsd: depthUsd[asset], gasUsd }));
  return { loans, selling: [...selling, { depthUsd: 0, gasUsd }] };
}

function nearShare(loans: readonly Loan[]): number {
  const debtOf = (some: readonly Loan[]): number =>
    some.reduce((sum, { debt }) => sum + (debt[0]?.usd ?? 0), 0);
  return debtOf(loans.filter((loan) => healthOf(loan) * NEAR < 1)) / debtOf(loans);
}

/** Of ether, by the day. */
function volatilityAt({ assets }: History, index: number): number {
  const ether = assets.find(({ symbol }) => symbol === "ETH");
  const returns = ether?.logReturn1.subarray(index - VOLATILITY_HOURS + 1, index + 1);
  const known = (returns ?? new Float64Array()).filter((value) => !Number.isNaN(value));
  if (known.length < KNOWN_SHARE * VOLATILITY_HOURS) return NaN;
  return Math.sqrt(DAY_HOURS * (known.reduce((sum, value) => sum + value * value, 0) / known.length));
}

function halfLost(badDebtUsd: Float64Array, debtUsd: Float64Array, crisisHour: number): number | null {
  const start = badDebtUsd[crisisHour - 1] ?? 0;
  const inCrisis = badDebtUsd.subarray(crisisHour).map((usd) => usd - start);
  const worst = Math.max(...inCrisis);
  if (worst < LOSS_SHARE * (debtUsd[crisisHour - 1] ?? 0)) return null;
  return crisisHour + inCrisis.findIndex((usd) => usd >= worst / 2);
}
