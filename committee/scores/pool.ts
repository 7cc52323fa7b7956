import { poolLeaf } from "../explain/explain.ts";
import type { FeatureWindow } from "../features/engine.ts";
import type { Model } from "../inference/model.ts";
import { isOutOfDistribution } from "../inference/manifest.ts";
import { toScoreBps } from "../inference/score.ts";
import type { Hex } from "../lib/hex.ts";
import type { Market } from "../market/roster.ts";
import { chanceOfLoss, fallTable, forecastLosses } from "./pool/forecast.ts";
import type { Fall, LoanBook, PoolForecast, Prospect, Range } from "./pool/forecast.ts";
import { drawPaths, loadingsOf } from "./pool/paths.ts";
import type { PoolReading } from "../pool/reader.ts";

/** What a pool's score rests on, in whole dollars: shown by /status, and hashed into what the member signs. */
export interface PoolReport {
  readonly debtUsd: number;
  readonly borrowers: number;
  readonly liquidatedUsd: Range;
  readonly badDebtUsd: Range;
  readonly collateral: readonly { readonly asset: string; readonly badDebtUsd: Range }[];
  /** What can be sold of an asset within an hour at two per cent of slippage; nothing of those that are not listed. */
  readonly depths: readonly { readonly asset: string; readonly usd: number }[];
  readonly largest: PoolForecast["largest"];
  readonly falls: readonly Fall[];
}

export interface PoolScore {
  readonly marketId: Hex;
  readonly scoreBps: number | null;
  readonly outOfDistribution: boolean;
  readonly degraded: boolean;
  readonly explanation: string;
  /** Null where the member abstains. */
  readonly leaf: Hex | null;
  readonly report?: PoolReport;
}

export interface PoolRound {
  readonly round: bigint;
  readonly readings: readonly PoolReading[];
  readonly model: Model;
  readonly panel: readonly Hex[];
  readonly windowOf: (feed: Hex) => FeatureWindow;
  /** Hourly, oldest first. */
  readonly closesOf: (feed: Hex) => readonly (number | null)[];
}

const WHOLE_POOL: Hex = `0x${"00".repeat(20)}`;

/** The scores of markets of the kind Pool, in their order: the chance that the pool writes off more than their threshold. */
export async function scorePools(
  markets: readonly Market[],
  round: PoolRound,
): Promise<readonly PoolScore[]> {
  const outcomes = new Map<Hex, Promise<Outcome | string>>();
  const outcomeOf = (pool: Hex): Promise<Outcome | string> => {
    const known = outcomes.get(pool) ?? forecastPool(pool, round);
    outcomes.set(pool, known);
    return known;
  };
  const scores: PoolScore[] = [];
  for (const market of markets) {
    const outcome = await outcomeOf(market.target);
    scores.push(typeof outcome === "string" ? abstain(market, outcome) : scoreOf(market, outcome, round));
  }
  return scores;
}

type Outcome = Exclude<Awaited<ReturnType<typeof forecastPool>>, string>;

/** What one pool stands to lose, or why nobody can say. */
async function forecastPool(pool: Hex, round: PoolRound) {
  const reading = round.readings.find(({ config }) => config.pool === pool);
  if (reading === undefined) return `"pools" in the configuration does not name ${pool}`;
  const { config, book, depthsUsd, problem } = reading;
  if (book === null) return `the pool could not be read: ${problem}`;
  const feeds = [...new Set(Object.values(config.assets).flatMap(({ feed }) => feed ?? []))];
  const windows = feeds.map(round.windowOf);
  const missing = feeds.find((_, i) => windows[i]?.complete !== true);
  if (missing !== undefined) return `the price history of ${missing} has too many missing hours`;
  const chances = await round.model.probabilities(windows.map(({ values }) => values));
  const loadings = loadingsOf(feeds.map(round.closesOf), round.panel.map(round.closesOf));
  const { gridBps } = round.model.manifest;
  const outlooks = chances.map((probabilities, i) => ({ gridBps, probabilities, loading: loadings[i] ?? 1 }));
  const followed = book.assets.map(({ asset }) => {
    const feed = config.assets[asset]?.feed;
    return feed === undefined ? null : feeds.indexOf(feed);
  });
  const loans: LoanBook = {
    loans: book.loans,
    calls: book.calls,
    selling: depthsUsd.map((depthUsd) => ({ depthUsd, gasUsd: config.gasUsd })),
  };
  const seed = Number(BigInt.asUintN(32, round.round));
  return {
    book,
    depthsUsd,
    forecast: await forecastLosses(loans, drawPaths(outlooks, followed, seed)),
    falls: fallTable(
      loans,
      followed.map((outlook) => outlook !== null),
    ),
    outOfDistribution: windows.some(({ values }) => isOutOfDistribution(round.model.manifest, values)),
    degraded: book.disagreeing.length > 0 || windows.some((window) => window.missing > 0),
  };
}

function scoreOf(market: Market, outcome: Outcome, { round, model }: PoolRound): PoolScore {
  const { forecast, book, outOfDistribution, degraded } = outcome;
  const asset = book.assets.findIndex((reserve) => reserve.asset === market.subject);
  const prospect = market.subject === WHOLE_POOL ? forecast.pool : forecast.byCollateral[asset];
  if (prospect === undefined) return abstain(market, `the pool does not list ${market.subject}`);
  const limitUsd = (market.thresholdBps / 10_000) * forecast.debtUsd;
  const scoreBps = toScoreBps(chanceOfLoss(prospect, limitUsd));
  const report = reportOf(outcome, prospect);
  return {
    marketId: market.id,
    scoreBps,
    outOfDistribution,
    degraded,
    report,
    explanation: describe(scoreBps, limitUsd, report),
    leaf: poolLeaf({ marketId: market.id, round, modelHash: model.sha256 }, scoreBps, report),
  };
}

const abstain = ({ id }: Market, why: string): PoolScore => ({
  marketId: id,
  scoreBps: null,
  outOfDistribution: false,
  degraded: true,
  leaf: null,
  explanation: `abstained: ${why}`,
});

function reportOf(
  { book, depthsUsd, forecast, falls }: Outcome,
  { liquidatedUsd, badDebtUsd }: Prospect,
): PoolReport {
  return {
    debtUsd: Math.round(forecast.debtUsd),
    borrowers: book.loans.length,
    liquidatedUsd: whole(liquidatedUsd),
    badDebtUsd: whole(badDebtUsd),
    collateral: forecast.byCollateral
      .map((prospect, i) => ({
        asset: book.assets[i]?.asset ?? "",
        badDebtUsd: whole(prospect.badDebtUsd),
      }))
      .filter(({ badDebtUsd: { worst } }) => worst > 0)
      .sort((a, b) => b.badDebtUsd.expected - a.badDebtUsd.expected),
    depths: book.assets
      .map(({ asset }, i) => ({ asset, usd: depthsUsd[i] ?? 0 }))
      .filter(({ usd }) => usd > 0),
    largest: forecast.largest.map(({ borrower, share }) => ({
      borrower,
      share: Math.round(share * 1_000) / 1_000,
    })),
    falls: falls.map((fall) => ({
      ...fall,
      liquidatedUsd: Math.round(fall.liquidatedUsd),
      badDebtUsd: Math.round(fall.badDebtUsd),
    })),
  };
}

const whole = ({ expected, worst }: Range): Range => ({
  expected: Math.round(expected),
  worst: Math.round(worst),
});

const dollars = (usd: number): string => `$${Math.round(usd).toLocaleString("en-US")}`;

/** "1.3 % chance that more than $40,000 is written off within a day; ...". */
function describe(
  scoreBps: number,
  limitUsd: number,
  { badDebtUsd, collateral, largest }: PoolReport,
): string {
  const [main] = collateral;
  const [first] = largest;
  return [
    `${(scoreBps / 100).toFixed(1)} % chance that more than ${dollars(limitUsd)} is written off within a day`,
    `bad debt is ${dollars(badDebtUsd.expected)} on average, and over ${dollars(badDebtUsd.worst)} on one day in a hundred`,
    ...(main === undefined ? [] : [`most of it from loans against ${main.asset}`]),
    ...(first === undefined ? [] : [`${Math.round(100 * first.share)} % of it from ${first.borrower}`]),
  ].join("; ");
}
