import type { MarketCoverage } from "../calibration/calibrator.ts";
import { explanationLeaf, scoreAndExplain } from "../explain/explain.ts";
import type { Explanation } from "../explain/explain.ts";
import { describeExplanation, describeWindow } from "../explain/sentence.ts";
import type { FeatureWindow } from "../features/engine.ts";
import { isOutOfDistribution } from "../inference/distribution.ts";
import type { Model } from "../inference/model.ts";
import { probabilityAt, toScoreBps } from "../inference/score.ts";
import type { Hex } from "../../lib/hex.ts";
import { percent, signedPercent } from "../../lib/words.ts";
import type { Market } from "../../chain/roster.ts";
import { abstain } from "./kind.ts";
import type { Scored, ScoreKind, ScoringRound } from "./kind.ts";

const DAY = 86_400;
/** A model forecasts this horizon with an output of its own. */
export const THREE_DAYS = 3 * DAY;

/** In the order of the configuration's panel. */
export const PANEL_NAMES = ["BTC", "ETH"] as const;

/** The chance that a collateral's price falls by its market's threshold: read off the model's forecast, in bps. */
export const collateralScore: ScoreKind = {
  name: "price",
  horizons: [DAY, THREE_DAYS],
  describe: ({ thresholdBps }) => `the price falls by ${percent(thresholdBps)} or more`,
  reads: (market, { feedOf }) => ({ feeds: [feedOf(market)], optionalFeeds: [], pools: [] }),
  score,
  leafOf: (context, { attribution }) => (attribution ? explanationLeaf(context, attribution) : null),
  reasonsOf: ({ attribution }) => (attribution ? reasonsOf(attribution) : null),
  async recompute({ feed, thresholdBps }, forecaster) {
    const { model } = forecaster;
    const [forecast = []] = await model.probabilities([forecaster.windowOf(feed).values]);
    const scoreBps = toScoreBps(probabilityAt(forecast, model.manifest.gridBps, thresholdBps));
    return { scoreBps, toleranceBps: 1, from: "prices" };
  },
};

interface Input {
  readonly market: Market;
  readonly feed: Hex;
  readonly window: FeatureWindow;
}

async function score(markets: readonly Market[], round: ScoringRound): Promise<readonly Scored[]> {
  const { model, calibrator, hour, timed } = round;
  const inputs = markets.map((market): Input => {
    const feed = round.feedOf(market);
    return { market, feed, window: round.windowOf(feed) };
  });
  const complete = inputs.filter(({ window }) => window.complete);
  timed("features");

  // What the calibrator compares with the falls that follow: the model's whole grid for every window.
  const forecasts = await model.horizons(complete.map(({ window }) => window.values));
  timed("inference");
  const coverages = calibrator.advance(
    inputs.map((input) => ({
      hour,
      closes: round.closesOf(input.feed),
      marketId: input.market.id,
      probabilities: forecasts[complete.indexOf(input)] ?? { near: null, far: null },
    })),
  );
  timed("calibrate");

  const over = (seconds: number) => complete.filter(({ market }) => market.horizonSeconds === seconds);
  const later: Model["probabilities"] = async (windows) =>
    (await model.horizons(windows)).flatMap(({ far }) => (far === null ? [] : [far]));
  const hasFar = forecasts.every(({ far }) => far !== null);
  const explanations = new Map([
    ...(await scoreBy((windows) => model.probabilities(windows), model, over(DAY))),
    ...(await scoreBy(later, model, hasFar ? over(THREE_DAYS) : [])),
  ]);
  return inputs.map((input, i): Scored => {
    const [explanation, coverage] = [explanations.get(input), coverages[i] as MarketCoverage];
    if (explanation !== undefined) return toScored(input, explanation, coverage, round);
    const why = input.window.complete
      ? `model ${model.id} has no forecast for 72 hours`
      : "the price history has too many missing hours";
    return { ...abstain(input.market, why), coverage };
  });
}

async function scoreBy(
  probabilities: Model["probabilities"],
  { manifest }: Model,
  inputs: readonly Input[],
): Promise<readonly (readonly [Input, Explanation | undefined])[]> {
  const events = inputs.map(({ window, market }) => ({
    window: window.values,
    thresholdBps: market.thresholdBps,
  }));
  const explanations = await scoreAndExplain({ manifest, probabilities }, events);
  return inputs.map((input, i) => [input, explanations[i]]);
}

/**
 * Any missing hour in the window, or no price at the snapshot's hour, is degraded input, and so is a market in which the
 * model's quantiles no longer hold. The calibration changes the flag alone, never the signed score.
 */
function toScored(
  { market, feed, window }: Input,
  explanation: Explanation,
  coverage: MarketCoverage,
  round: ScoringRound,
): Scored {
  const closes = round.closesOf(feed);
  const others = round.panel.flatMap((one, i) =>
    one === feed ? [] : { name: PANEL_NAMES[i] ?? "", closes: round.closesOf(one) },
  );
  const situation = describeWindow(window.values, { name: market.subject, closes }, others);
  return {
    marketId: market.id,
    scoreBps: explanation.scoreBps,
    outOfDistribution: isOutOfDistribution(round.model.manifest, window.values),
    degraded: window.missing > 0 || (closes.at(-1) ?? null) === null || coverage.drifting,
    explanation: `${situation}; ${describeExplanation(explanation)}`,
    attribution: explanation,
    coverage,
  };
}

function reasonsOf({ attributions, baselineBps }: Explanation): readonly string[] {
  const moved = attributions.filter(({ bps }) => bps !== 0).sort((a, b) => Math.abs(b.bps) - Math.abs(a.bps));
  return [
    `${percent(baselineBps).padStart(8)}  on a calm day`,
    ...moved.map(({ group, bps }) => `${signedPercent(bps)}  ${group}`),
  ];
}
