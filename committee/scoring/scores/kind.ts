import type { Calibrator, MarketCoverage } from "../calibration/calibrator.ts";
import type { PoolConfig } from "../../config.ts";
import type { Explanation, ExplanationContext } from "../explain/explain.ts";
import type { FeatureWindow } from "../features/engine.ts";
import type { ForecasterName } from "../inference/forecasters.ts";
import type { ModelManifest } from "../inference/manifest.ts";
import type { Model } from "../inference/model.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Market } from "../../chain/roster.ts";
import type { PoolReading, Snapshot } from "../snapshot.ts";
import type { MarketScore } from "../../consensus/report/scores.ts";
import type { PoolReport } from "./pool/report.ts";

/** One kind of score: all that the node, `doctor`, `deploy`, `verify` and the page know of it. None of it needs a key or an oracle. */
export interface ScoreKind {
  /** What the page calls it. */
  readonly name: "price" | "pool" | "peg" | "liquidity";
  /** Seconds for which it forecasts. */
  readonly horizons: readonly number[];
  /** The least and the most threshold for which it does at a horizon; any where absent. */
  readonly thresholdsBps?: (horizonSeconds: number) => readonly [number, number];
  /** The event in words, without its horizon: "the price falls by 5.0 % or more". */
  readonly describe: (event: MarketEvent) => string;
  /** What a snapshot must hold for a market. */
  readonly reads: (market: Market, sources: Sources) => Reads;
  /** Scores and explains markets of this kind whose horizons it has, in their order. */
  readonly score: (markets: readonly Market[], round: ScoringRound) => Promise<readonly Scored[]>;
  /** The hash by which a member signs an explanation; null if that is of another kind. */
  readonly leafOf: (context: ExplanationContext, explained: Explained) => Hex | null;
  /** A line for each thing that a score rests on; null if the explanation is of another kind. */
  readonly reasonsOf: (explained: Explained) => readonly string[] | null;
  /** Computes a member's score again from what it signed; a sentence if that cannot be done or was not signed. */
  readonly recompute: (signed: Signed, forecaster: Forecaster<RerunModel>) => Promise<Recomputed>;
}

export type MarketEvent = Pick<Market, "kind" | "subject" | "thresholdBps" | "horizonSeconds">;

/** Where a node finds things, by its configuration. */
export interface Sources {
  readonly feedOf: (market: Market) => Hex;
  readonly pools: readonly PoolConfig[];
}

export interface Reads {
  /** Feeds without which a round fails. */
  readonly feeds: readonly Hex[];
  /** Feeds that may be unusable: their hours are then missing. */
  readonly optionalFeeds: readonly Hex[];
  readonly pools: readonly Hex[];
  /** Markets whose target and subject are read as a lending reserve. */
  readonly reserves?: readonly Market[];
}

/** A member's model and the prices that it reads. A series is a feed's address, or a symbol where prices come from a file. */
export interface Forecaster<Used = Model> {
  readonly model: Used;
  /** The series of BTC and ETH, whose mean is the market. */
  readonly panel: readonly string[];
  windowOf(series: string): FeatureWindow;
  /** Hourly, oldest first. */
  closesOf(series: string): readonly (number | null)[];
}

/** As much of a model as a browser has. */
export type RerunModel = Pick<Model, "probabilities"> & {
  readonly manifest: Pick<ModelManifest, "gridBps">;
  /** What a forecaster in its file says for the market's horizon; null where the file has none. */
  readonly rerun?: (name: ForecasterName, inputs: readonly number[]) => Promise<ArrayLike<number> | null>;
};

export interface ScoringRound extends Forecaster, Pick<Sources, "feedOf"> {
  readonly round: bigint;
  /** Of the newest closes, unix seconds. */
  readonly hour: number;
  readonly readings: readonly PoolReading[];
  readonly reserves?: Snapshot["reserves"];
  readonly actsFromBps?: Snapshot["actsFromBps"];
  readonly calibrator: Calibrator;
  /** Counts the time since the last call for a step of the round. */
  readonly timed: (step: "features" | "inference" | "calibrate" | "explain") => void;
}

/** What a member says of why it gave a score. Each kind has a field of its own. */
export interface Explained {
  readonly scoreBps: number | null;
  /** Of a price: what moved its score. */
  readonly attribution?: Explanation | null;
  /** Of a lending pool: what its loans stand to lose. */
  readonly pool?: PoolReport | null;
  /** Of a peg or a reserve: what its forecaster saw. */
  readonly forecast?: ForecastReport | undefined;
}

/** What a member signs of a score that one of its forecasters made. */
export interface ForecastReport {
  readonly forecaster: ForecasterName;
  /** What it saw, in words. */
  readonly facts: readonly string[];
  /** Hourly figures that the inputs follow from, oldest first, where a feed's closes are not those. */
  readonly hours?: readonly (number | null)[];
}

/** A market's score and, for people, why. */
export interface Scored extends MarketScore, Explained {
  readonly marketId: Hex;
  readonly explanation: string;
  /** How well the model's quantiles held in this market lately; it never moves the score. */
  readonly coverage?: MarketCoverage;
  /** What `recompute` needs beside prices, as JSON. It is too large to be stored. */
  readonly inputs?: string | undefined;
}

/** What a member gave and said of one market in one round. */
export interface Signed extends Explained, Pick<Scored, "inputs"> {
  readonly round: bigint;
  readonly feed: Hex;
  readonly thresholdBps: number;
}

export type Recomputed =
  /** Another machine may round otherwise, and so differ by the tolerance. */
  | { readonly scoreBps: number; readonly toleranceBps: number; readonly from: string }
  | { readonly isForged: boolean; readonly why: string };

/** An abstention is never a zero. */
export const abstain = ({ id }: Pick<Market, "id">, why: string): Scored => ({
  marketId: id,
  scoreBps: null,
  outOfDistribution: false,
  degraded: true,
  explanation: `abstained: ${why}`,
});
