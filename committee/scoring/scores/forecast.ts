import { id } from "ethers";
import type { ForecasterName } from "../inference/forecasters.ts";
import { probabilityAt, toScoreBps } from "../inference/score.ts";
import { merkleLeaf } from "../../lib/merkle.ts";
import { percent, sentence } from "../../lib/words.ts";
import type { Market } from "../../chain/roster.ts";
import { abstain } from "./kind.ts";
import type { Forecaster, ForecastReport, Scored, ScoreKind, ScoringRound } from "./kind.ts";

/** What a forecaster is given for one market. */
export interface ForecasterInput extends Omit<ForecastReport, "forecaster"> {
  readonly inputs: readonly number[];
  readonly degraded: boolean;
}

/** A kind of score that a forecaster makes of a few inputs. A sentence in place of a sight says why there is none. */
interface Forecast extends Pick<ScoreKind, "name" | "describe" | "reads"> {
  readonly forecaster: ForecasterName;
  /** Thresholds for which the forecaster gives a probability, rising. */
  readonly gridBps: readonly number[];
  /** Where its skill over three days ends before the grid does. */
  readonly mostInThreeDaysBps?: number;
  /** Whether the event has come already: that needs no forecast. */
  readonly stands?: (sight: ForecasterInput, thresholdBps: number) => boolean;
  readonly see: (market: Market, round: ScoringRound) => ForecasterInput | string;
  /** The same from what a member signed. */
  readonly seeAgain: (
    signed: ForecastReport & { readonly feed: string },
    prices: Pick<Forecaster, "closesOf">,
  ) => ForecasterInput | string;
}

const DAY = 86_400;

/** Why a member whose file carries no forecasters abstains. */
export const NO_FORECASTERS =
  'the member\'s model has no forecasters: see "withForecasters" in docs/models.md';

export function forecastKind(kind: Forecast): ScoreKind {
  const { name, describe, reads, forecaster, gridBps } = kind;
  return {
    name,
    describe,
    reads,
    horizons: [DAY, 3 * DAY],
    thresholdsBps: (seconds) => [
      gridBps[0] ?? NaN,
      (seconds === DAY ? undefined : kind.mostInThreeDaysBps) ?? gridBps.at(-1) ?? NaN,
    ],
    score: (markets, round) => Promise.all(markets.map((market) => score(kind, market, round))),
    leafOf({ marketId, round, modelHash }, { scoreBps, forecast }) {
      if (forecast?.forecaster !== forecaster || scoreBps === null) return null;
      const types = ["bytes32", "uint64", "bytes32", "uint16", "bytes32"];
      return merkleLeaf(types, [marketId, round, modelHash, scoreBps, id(JSON.stringify(forecast))]);
    },
    reasonsOf: ({ forecast }) => (forecast?.forecaster === forecaster ? forecast.facts.map(sentence) : null),
    async recompute({ feed, thresholdBps, forecast }, prices) {
      const sight = forecast ? kind.seeAgain({ ...forecast, feed }, prices) : "it gives no explanation";
      if (typeof sight === "string") return { isForged: true, why: `gave a score although ${sight}` };
      const row = (await prices.model.rerun?.(forecaster, sight.inputs)) ?? null;
      if (row === null)
        return { isForged: true, why: `signed for a model without a ${forecaster} forecaster` };
      const scoreBps = scoreOf(kind, sight, row, thresholdBps);
      return { scoreBps, toleranceBps: 1, from: sight.hours === undefined ? "prices" : "readings" };
    },
  };
}

const scoreOf = (
  { stands, gridBps }: Forecast,
  sight: ForecasterInput,
  row: ArrayLike<number>,
  thresholdBps: number,
): number =>
  toScoreBps(stands?.(sight, thresholdBps) === true ? 1 : probabilityAt(row, gridBps, thresholdBps));

async function score(kind: Forecast, market: Market, round: ScoringRound): Promise<Scored> {
  const { forecaster } = kind;
  const { model } = round;
  if (model.forecast === undefined) return abstain(market, NO_FORECASTERS);
  const sight = kind.see(market, round);
  if (typeof sight === "string") return abstain(market, sight);
  const { inputs, degraded, ...report } = sight;
  const { near, far, isUnfamiliar } = await model.forecast(forecaster, inputs);
  const scoreBps = scoreOf(kind, sight, market.horizonSeconds === DAY ? near : far, market.thresholdBps);
  const chance = `${percent(scoreBps)} chance that ${kind.describe(market)} within ${market.horizonSeconds / 3_600} hours`;
  return {
    marketId: market.id,
    scoreBps,
    outOfDistribution: isUnfamiliar,
    degraded,
    forecast: { forecaster, ...report },
    explanation: [chance, ...report.facts].join("; "),
  };
}
