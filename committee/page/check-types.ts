import type { ModelManifest } from "../scoring/inference/manifest.ts";
import type { ReportedObservation } from "../consensus/accepted.ts";
import type { Hex } from "../lib/hex.ts";
import type { Json } from "../lib/json.ts";
import type { Member } from "../chain/roster.ts";
import type { Needs, Tally } from "../consensus/quorum/aggregate.ts";
import type { RoundHeader, SigningDomain } from "../consensus/report/observation.ts";
import type { Grounds } from "../scoring/scorer.ts";

/** What an oracle made of a report on one market; both scores are null where too few members gave one. */
export type StoredState = Pick<Tally, "scoreBps" | "spreadBps" | "contributors"> & Partial<Tally>;

/** Integers that stay below 2^53. */
type InNumbers<Fields> = {
  readonly [Key in keyof Fields]: Fields[Key] extends bigint ? number : Fields[Key];
};

/** What a report said of one market, by the chain alone. */
export interface ReportState extends Needs {
  readonly marketId: Hex;
  /** The transaction that brought the report. */
  readonly txHash: Hex;
  /** The contract that it was sent through; null where it went to the oracle straight. */
  readonly through: Hex | null;
  /** The EIP-712 domain that members sign for; its version is 1. */
  readonly domain: InNumbers<Required<SigningDomain>>;
  readonly header: InNumbers<RoundHeader>;
  /** Markets in a signed vector, and which of them this one is. */
  readonly markets: number;
  readonly index: number;
  /** By index in the Committee contract. */
  readonly members: readonly Pick<Member, "signer" | "operator" | "modelHash" | "weightBps">[];
  readonly observations: readonly ReportedObservation[];
  readonly stored: StoredState;
}

/**
 * What GET /api/grounds?market=ID&round=N answers: what the answering node's own score of a market or a proposal rests on,
 * bound by the roots that it signed. Whole numbers that may pass 2^53 are decimal strings.
 */
export interface GroundsState {
  /** The member whose node answers. */
  readonly member: number;
  /** Why some of the rest is not there; null where all is. */
  readonly missing: string | null;
  /** What that node scored a proposal by, as JSON: its hash is signed. Null for a market. */
  readonly proposal: string | null;
  /** What it read of the proposal in its newest rounds since, as JSON. No report holds these. */
  readonly later?: readonly string[];
  /** The prices and the model that it scored a market by. Null for a proposal, and for a lending pool. */
  readonly prices: PricesState | null;
  /** Of a lending pool: its prices and model, and the pool as JSON while the node still has it. */
  readonly loans?: { readonly prices: PricesState; readonly inputs?: string };
  /** Why each market of the round was scored as it was, in the order of the signed vector; empty for a proposal. */
  readonly explanations: readonly ExplanationState[];
}

/** What GET /api/check?market=ID answers: all that is needed to compute the newest score of a market or a proposal again. */
export interface CheckState extends ReportState, GroundsState {}

/** Of a price `attribution` says what moved the score, of a lending pool `pool` what it stands to lose, of a peg or a reserve `forecast` what was seen. */
export type ExplanationState = Pick<
  Grounds["markets"][number],
  "marketId" | "scoreBps" | "attribution" | "pool" | "forecast"
>;

export interface PricesState extends Pick<Json<Grounds>, "feeds" | "panel" | "pools" | "sequencer"> {
  /** The last one of the hourly closes. */
  readonly hour: number;
  readonly feed: Hex;
  readonly fallBps: number;
  readonly model: Pick<ModelManifest, "id" | "steps" | "strideHours" | "gridBps"> & {
    /** Names of its tensors. */
    readonly input: string;
    readonly output: string;
    /** The file, in base64. */
    readonly onnx: string;
  };
}
