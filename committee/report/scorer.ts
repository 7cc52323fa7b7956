import type { Calibrator, MarketCoverage } from "../calibration/calibrator.ts";
import type { CloseSeries } from "../calibration/market.ts";
import { explanationLeaf, scoreAndExplain } from "../explain/explain.ts";
import type { Explanation } from "../explain/explain.ts";
import { describeExplanation, describeWindow } from "../explain/sentence.ts";
import type { NamedCloses } from "../explain/sentence.ts";
import type { FeatureWindow } from "../features/engine.ts";
import type { Model } from "../inference/model.ts";
import { isOutOfDistribution } from "../inference/manifest.ts";
import { stopwatch } from "../lib/clock.ts";
import type { Clock } from "../lib/clock.ts";
import type { Hex } from "../lib/hex.ts";
import { merkleRoot } from "../lib/merkle.ts";
import { toPrice } from "../market/closes.ts";
import { MARKET_KIND } from "../market/roster.ts";
import type { Market } from "../market/roster.ts";
import type { SequencerState, Snapshot } from "../market/snapshot.ts";
import { scorePools } from "../scores/pool.ts";
import type { PoolReport, PoolScore } from "../scores/pool.ts";
import { createEngineKeeper } from "./engine-keeper.ts";
import type { MarketScore } from "./scores.ts";

/** A market's score and, for people, why. */
export interface ScoredMarket extends MarketScore {
  readonly marketId: Hex;
  readonly explanation: string;
  /** Of a price: what moved its score. */
  readonly attribution?: Explanation;
  /** How well the model's quantiles held in this market lately; it never moves the score. */
  readonly coverage: MarketCoverage;
  /** Of a market of the kind Pool: what its loans stand to lose. */
  readonly pool?: PoolReport;
}

interface ScorerDeps {
  readonly model: Model;
  readonly calibrator: Calibrator;
  readonly clock: Clock;
  /** The feeds of BTC and ETH, whose mean is the market. */
  readonly panel: readonly Hex[];
  readonly feedOf: (market: Market) => Hex;
}

export type Scorer = ReturnType<typeof createScorer>;
export type Grounds = Awaited<ReturnType<Scorer["score"]>>["grounds"];

interface MarketInput {
  readonly market: Market;
  readonly feed: Hex;
  readonly window: FeatureWindow;
  readonly series: CloseSeries;
}

interface Scored {
  readonly market: ScoredMarket;
  /** Binds the explanation; null where the member abstains. */
  readonly leaf: Hex | null;
}

/**
 * Turns snapshots into scores; keeps the feature engine between rounds. The number that is signed comes from
 * `scoreAndExplain`: the model's probability of the market's event, in bps. The other forecasts serve the calibrator.
 */
export function createScorer({ model, calibrator, clock, panel, feedOf }: ScorerDeps) {
  const engine = createEngineKeeper(panel);
  return {
    async score(snapshot: Snapshot, markets: readonly Market[], round: bigint) {
      const lap = stopwatch(clock);
      const features = engine.advance(snapshot);
      const windowOf = (feed: Hex) => features.window(feed, model.manifest);
      const seriesOf = (feed: Hex) => closeSeries(snapshot, feed);
      const inputs = markets
        .filter(({ kind }) => kind !== MARKET_KIND.Pool)
        .map((market) => ({ market, feed: feedOf(market) }))
        .map((input) => ({ ...input, window: windowOf(input.feed), series: seriesOf(input.feed) }));
      // A window that is not complete is an abstention, never a zero.
      const complete = inputs.filter(({ window }) => window.complete);
      const featuresMs = lap();

      // What the calibrator compares with the falls that follow: the model's whole grid for every window.
      const horizons = await model.horizons(complete.map(({ window }) => window.values));
      const forecasts = byMarket(complete, horizons);
      const inferenceMs = lap();

      const coverages = calibrator.advance(
        inputs.map(({ market: { id }, series }) => ({
          ...series,
          marketId: id,
          probabilities: forecasts.get(id) ?? { near: null, far: null },
        })),
      );
      const calibrateMs = lap();

      const events = complete.map(({ market: { thresholdBps }, window }) => ({
        window: window.values,
        thresholdBps,
      }));
      const explanations = byMarket(complete, await scoreAndExplain(model, events));
      const pricesOf = panel.map((feed, i) => ({ feed, name: PANEL_NAMES[i] ?? "", ...seriesOf(feed) }));
      const priced = inputs.map((input, i): Scored => {
        const coverage = coverages[i] as MarketCoverage;
        const explanation = explanations.get(input.market.id);
        if (explanation === undefined) return { market: abstain(input.market, coverage), leaf: null };
        const others = pricesOf.filter(({ feed }) => feed !== input.feed);
        const context = { marketId: input.market.id, round, modelHash: model.sha256 };
        return {
          market: toScoredMarket(model, input, others, coverage, explanation),
          leaf: explanationLeaf(context, explanation),
        };
      });
      const pools = await scorePools(
        markets.filter(({ kind }) => kind === MARKET_KIND.Pool),
        {
          round,
          model,
          panel,
          windowOf,
          readings: snapshot.pools ?? [],
          closesOf: (feed) => seriesOf(feed).closes,
        },
      );
      const byId = new Map([...priced, ...pools.map(ofPool)].map((one) => [one.market.marketId, one]));
      const scored = markets.flatMap(({ id }) => byId.get(id) ?? []);
      return {
        markets: scored.map(({ market }) => afterOutage(market, snapshot.sequencer)),
        explanationRoot: merkleRoot(scored.flatMap(({ leaf }) => leaf ?? [])),
        /** What the scores rest on: all that the signed roots bind, for whoever computes them again. */
        grounds: {
          hour: snapshot.hour,
          feeds: snapshot.feeds,
          modelHash: model.sha256,
          panel,
          sequencer: snapshot.sequencer ?? null,
          pools: snapshot.poolLeaves ?? [],
          /** In the order of the signed vector; `feed` has the prices that a market was scored by. */
          markets: markets.map((market) => {
            const { id: marketId, thresholdBps: fallBps } = market;
            const { scoreBps = null, attribution = null, pool = null } = byId.get(marketId)?.market ?? {};
            return { marketId, feed: feedOf(market), fallBps, scoreBps, attribution, pool };
          }),
        },
        ms: { features: featuresMs, inference: inferenceMs, calibrate: calibrateMs, explain: lap() },
      };
    },
  };
}

/** In the order of the configuration's panel. */
export const PANEL_NAMES = ["BTC", "ETH"] as const;

export function closeSeries({ hour, feeds }: Snapshot, feed: Hex): CloseSeries {
  const { closes = [], decimals = 0 } = feeds.find((entry) => entry.feed === feed) ?? {};
  return {
    hour: Number(hour),
    closes: closes.map((close) => (close === null ? null : toPrice(close, decimals))),
  };
}

const byMarket = <T>(inputs: readonly MarketInput[], results: readonly T[]): ReadonlyMap<Hex, T> =>
  new Map(inputs.map(({ market }, i) => [market.id, results[i] as T]));

const abstain = ({ id: marketId }: Market, coverage: MarketCoverage): ScoredMarket => ({
  marketId,
  scoreBps: null,
  outOfDistribution: false,
  degraded: true,
  coverage,
  explanation: "abstained: the price history has too many missing hours",
});

/**
 * Any missing hour in the window, or no price at the snapshot's hour, is degraded input, and so is a market in which the
 * model's quantiles no longer hold. The calibration changes the flag alone, never the signed score.
 */
function toScoredMarket(
  { manifest }: Model,
  { market, window, series: { closes } }: MarketInput,
  others: readonly NamedCloses[],
  coverage: MarketCoverage,
  explanation: Explanation,
): ScoredMarket {
  const situation = describeWindow(window.values, { name: market.subject, closes }, others);
  return {
    marketId: market.id,
    scoreBps: explanation.scoreBps,
    outOfDistribution: isOutOfDistribution(manifest, window.values),
    degraded: window.missing > 0 || (closes.at(-1) ?? null) === null || coverage.drifting,
    explanation: `${situation}; ${describeExplanation(explanation)}`,
    attribution: explanation,
    coverage,
  };
}

/** The quantiles behind a pool's score are watched in the markets of its assets. */
const ofPool = ({ leaf, report, ...score }: PoolScore): Scored => ({
  leaf,
  market: {
    ...score,
    coverage: { marketId: score.marketId, drifting: false, horizons: [] },
    ...(report === undefined ? {} : { pool: report }),
  },
});

/** While the sequencer was down nobody could act on a price: until its return is settled, prices count as stale. */
function afterOutage(market: ScoredMarket, sequencer: SequencerState | undefined): ScoredMarket {
  if (sequencer === undefined || sequencer.settled) return market;
  const since = new Date(Number(sequencer.since) * 1_000).toISOString();
  const why = sequencer.up ? `has been up again only since ${since}` : `has been down since ${since}`;
  return { ...market, degraded: true, explanation: `the chain's sequencer ${why}; ${market.explanation}` };
}
